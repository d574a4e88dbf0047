package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.i18n.AttentionText;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.gateway.api.AttentionEndpoints;
import dev.stationmaster.gateway.contract.AttentionView;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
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
            description = "schema-rejections, dropped-messages, dead-letters, refused-clients or single-replica.")
    private String kind = "";

    @Option(
            names = "--station",
            paramLabel = "NAME",
            converter = QueueArgument.class,
            description = "Station of the rejections or dead letters.")
    private String station = "";

    @Option(names = "--exchange", paramLabel = "NAME", description = "Exchange that dropped the messages.")
    private @Nullable String exchange;

    @Option(names = "--vhost", paramLabel = "NAME", description = "Virtual host of that exchange (default: /).")
    private @Nullable String vhost;

    @Override
    public Integer call() {
        AttentionView.Dismissal dismissal = new AttentionView.Dismissal(kind, station, vhost, exchange);
        try (ApiClient api = remote.connect()) {
            AttentionView.Item item = api
                    .send(AttentionEndpoints.LIST.call().query(AttentionEndpoints.LIMIT, AttentionEndpoints.LIMIT_MAX))
                    .items()
                    .stream()
                    .filter(dismissal::matches)
                    .findFirst()
                    .orElseThrow(this::notListed);
            api.execute(AttentionEndpoints.DISMISS.call().body(dismissal));
            remote.report(item, "Dismissed: " + AttentionText.title(item));
        }
        return 0;
    }

    private ClusterException notListed() {
        String subject = kind.equals(AttentionView.DROPPED_MESSAGES)
                ? (exchange == null ? "without --exchange" : "for exchange " + exchange)
                : (station.isEmpty() ? "without --station" : "for station " + station);
        return ClusterException.wrongUsage("No problem of kind '" + kind + "' is listed "
                + subject + ". To list them, run: "
                + remote.shellCommand("status", "--json"));
    }
}
