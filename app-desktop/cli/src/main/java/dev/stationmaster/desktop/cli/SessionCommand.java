package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.i18n.MqttSessionText;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.MqttSessionCalls;
import dev.stationmaster.engine.contract.MqttSessionDetails;
import dev.stationmaster.engine.contract.MqttSessionRequests;
import dev.stationmaster.gateway.api.MqttSessionEndpoints;
import dev.stationmaster.gateway.contract.MqttSessionsView;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Lists, shows and deletes MQTT sessions.
@Command(name = "session", mixinStandardHelpOptions = true, description = "Manage MQTT sessions.")
final class SessionCommand extends CommandGroup {
    private static final String CLIENT_ID = "Client ID, exactly as the client sent it.";

    /// The options that select a page.
    static final class PageOptions {
        @Option(names = "--offset", paramLabel = "N", description = "Number of rows to skip (default: 0).")
        private int offset;

        @Option(names = "--limit", paramLabel = "N", description = "Maximum number of rows, 1 to 1000 (default: 100).")
        private int limit = 100;

        void validate() {
            TypedValues.requireAtLeast("--offset", offset, 0);
            TypedValues.requireRange("--limit", limit, 1, MqttSessionEndpoints.LIMIT_MAX);
        }
    }

    @Command(
            name = "ls",
            mixinStandardHelpOptions = true,
            description = "List the persistent MQTT sessions, and the clean ones that have a will.")
    int list(
            @Mixin Remote remote,
            @Option(
                            names = "--filter",
                            paramLabel = "TEXT",
                            defaultValue = "",
                            description =
                                    "Words in the client ID or the user, the name of a session's group, is:online or is:offline.")
                    String filter,
            @Option(
                            names = "--sort",
                            paramLabel = "ORDER",
                            defaultValue = "id",
                            description = "id, backlog or offline (default: id).")
                    String sort,
            @Mixin PageOptions page) {
        page.validate();
        try (ApiClient api = remote.connect()) {
            MqttSessionsView view = new MqttSessionCalls(api).list(filter, sort, page.offset, page.limit);
            remote.report(view, SessionLines.list(view, System.currentTimeMillis()));
        }
        return 0;
    }

    @Command(
            name = "info",
            mixinStandardHelpOptions = true,
            description = "Show a session's backlog, will and topic filters.")
    int info(
            @Mixin Remote remote,
            @Parameters(paramLabel = "CLIENT_ID", description = CLIENT_ID) String clientId,
            @Option(
                            names = "--filter",
                            paramLabel = "TEXT",
                            defaultValue = "",
                            description = "List only the topic filters that contain this text.")
                    String filter,
            @Mixin PageOptions page) {
        page.validate();
        try (ApiClient api = remote.connect()) {
            MqttSessionDetails details = new MqttSessionCalls(api)
                    .get(new MqttSessionRequests.Query(clientId, filter, page.offset, page.limit));
            QueueArgument.loadLabels(api, remote);
            remote.report(details, SessionLines.details(details, System.currentTimeMillis()));
        }
        return 0;
    }

    @Command(
            name = "rm",
            mixinStandardHelpOptions = true,
            description =
                    "Delete a session with its subscriptions and undelivered messages, and disconnect its client.")
    int remove(
            @Mixin Remote remote,
            @Parameters(paramLabel = "CLIENT_ID", description = CLIENT_ID) String clientId,
            @Option(names = "--yes", description = "Confirm the deletion.") boolean yes) {
        try (ApiClient api = remote.connect()) {
            MqttSessionCalls sessions = new MqttSessionCalls(api);
            if (!yes) {
                MqttSessionDetails details = sessions.get(new MqttSessionRequests.Query(clientId, "", 0, 1));
                remote.confirmation()
                        .require("Deleting session '" + clientId + "' cannot be undone. "
                                + String.join(" ", MqttSessionText.consequences(details)));
            }
            MqttSessionRequests.Deleted deleted = sessions.delete(clientId);
            remote.report(deleted, MqttSessionText.deleted(deleted) + ".");
        }
        return 0;
    }
}
