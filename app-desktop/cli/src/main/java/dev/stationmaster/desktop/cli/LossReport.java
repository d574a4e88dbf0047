package dev.stationmaster.desktop.cli;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.LossText;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.gateway.contract.MessageLoss;
import dev.stationmaster.gateway.endpoint.ApiCall;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/// Prints the dry run of a purge or a deletion.
final class LossReport {
    private LossReport() {}

    /// @param subject fetches the station or group; with `--json` it is printed, with the added field `loss`
    static void print(
            Remote remote, ApiClient api, ApiCall<?, ?> subject, ApiCall<?, MessageLoss> preview, String headline) {
        ObjectNode json = (ObjectNode) api.json(subject);
        List<String> lines = new ArrayList<>(List.of(headline));
        try {
            MessageLoss loss = api.send(preview);
            json.set("loss", CommandLineMain.JSON.valueToTree(loss));
            lines.addAll(LossText.lines(loss));
        } catch (LinkException e) {
            // A partition is unavailable, or the gateway is of an earlier release.
            json.putNull("loss");
            lines.add(t("loss.unknown", e.problem().message()));
        }
        remote.report(json, lines);
    }
}
