package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.LocalSupervisor;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// Stops a running cluster; nothing running is fine.
@Command(name = "down", mixinStandardHelpOptions = true, description = "Stop the local cluster gracefully.")
final class DownCommand implements Callable<Integer> {
    @Mixin
    private final Common common = new Common();

    @Override
    public Integer call() {
        boolean ran = LocalSupervisor.stop(common.data());
        common.report(
                Map.of("stopped", ran), ran ? "Cluster stopped." : "No cluster is running in " + common.data() + ".");
        return 0;
    }
}
