package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.gateway.api.GroupEndpoints;
import tools.jackson.databind.JsonNode;

/// The `undo` subcommand of `dls`, `group` and `schema`.
final class Undo {
    private Undo() {}

    static String hint(Remote remote, String command, long id) {
        return "To undo this within one hour, run: " + remote.shellCommand(command, "undo", String.valueOf(id));
    }

    static int run(Remote remote, long id) {
        try (ApiClient api = remote.connect()) {
            JsonNode reply = api.json(GroupEndpoints.UNDO.call(id));
            remote.report(reply, "Undone: " + reply.path("what").asString("") + ".");
        }
        return 0;
    }
}
