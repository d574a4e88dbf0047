package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.LocalSupervisor;
import dev.stationmaster.gateway.SupervisorClient;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// Brings a running cluster to the release that is installed.
@Command(
        name = "restart",
        mixinStandardHelpOptions = true,
        description = "Perform a rolling restart of the nodes, then the gateway, using the installed release.")
final class RestartCommand implements Callable<Integer> {
    private record Done(boolean restarted, String release) {}

    @Mixin
    private final Common common = new Common();

    @Override
    public Integer call() {
        SupervisorClient supervisor = LocalSupervisor.require(common.data());
        if (!common.json()) {
            Output.stdout().println("Restarting one node at a time. The restart continues even if you press Ctrl-C.");
        }
        String release = supervisor.restart().release().running();
        common.report(
                new Done(true, release),
                "Restart complete. The nodes and the gateway are running release " + release + ".");
        return 0;
    }
}
