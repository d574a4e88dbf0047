package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.gateway.api.ScaleEndpoints;
import dev.stationmaster.gateway.contract.MovesView;
import dev.stationmaster.gateway.contract.RebalanceOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Starts the moves that even out the load.
@Command(
        name = "rebalance",
        mixinStandardHelpOptions = true,
        description = "Move partitions and streams so that the nodes carry similar loads.")
final class RebalanceCommand implements Callable<Integer> {
    @Mixin
    private final Remote remote = new Remote();

    @Option(names = "--dry-run", description = "Show what would move, without changing anything.")
    private boolean dryRun;

    @Override
    public Integer call() {
        try (ApiClient api = remote.connect()) {
            QueueArgument.loadLabels(api, remote);
            MovesView view = api.send(ScaleEndpoints.REBALANCE.call().body(new RebalanceOptions(dryRun)));
            List<String> lines = new ArrayList<>(MovesCommand.table(view.moves()));
            if (view.moves().isEmpty()) {
                lines.add("The cluster is balanced; nothing needs to move.");
            } else {
                lines.add(dryRun ? "No changes were made." : MovesCommand.started(view.moves(), remote));
            }
            remote.report(view, lines);
        }
        return 0;
    }
}
