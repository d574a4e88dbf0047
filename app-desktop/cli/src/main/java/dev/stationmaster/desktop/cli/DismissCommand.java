package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.i18n.AttentionText;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.api.AttentionEndpoints;
import dev.stationmaster.gateway.contract.AttentionView;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Hides an item of the list that `status` prints.
@Command(
        name = "dismiss",
        mixinStandardHelpOptions = true,
        description = "Hide a problem that 'status' lists from all users, until it occurs again. Deletes nothing.")
final class DismissCommand implements Callable<Integer> {
    @Mixin
    private final Remote remote = new Remote();

    @Parameters(
            paramLabel = "KIND",
            description = "schema-rejections, dead-letters, refused-clients or single-replica.")
    private String kind = "";

    @Option(
            names = "--station",
            paramLabel = "NAME",
            converter = QueueArgument.class,
            description = "Station of the rejections or dead letters.")
    private String station = "";

    @Override
    public Integer call() {
        try (ApiClient api = remote.connect()) {
            AttentionView.Item item = api
                    .send(AttentionEndpoints.LIST.call().query(AttentionEndpoints.LIMIT, AttentionEndpoints.LIMIT_MAX))
                    .items()
                    .stream()
                    .filter(listed ->
                            listed.kind().equals(kind) && listed.station().equals(StationsReply.nameOf(station)))
                    .findFirst()
                    .orElseThrow(this::notListed);
            api.execute(AttentionEndpoints.DISMISS.call().body(new AttentionView.Dismissal(kind, station)));
            remote.report(item, "Dismissed: " + AttentionText.title(item));
        }
        return 0;
    }

    private ClusterException notListed() {
        return ClusterException.wrongUsage("No problem of kind '" + kind + "' is listed "
                + (station.isEmpty() ? "without --station" : "for station " + station) + ". To list them, run: "
                + remote.shellCommand("status", "--json"));
    }
}
