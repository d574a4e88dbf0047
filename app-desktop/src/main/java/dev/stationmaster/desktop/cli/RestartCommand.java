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
        description = "Restarts node by node, then the gateway, as the installed release.")
final class RestartCommand implements Callable<Integer> {
    private record Done(boolean restarted, String release) {}

    @Mixin
    private final Common common = new Common();

    @Override
    public Integer call() {
        SupervisorClient supervisor = LocalSupervisor.require(common.data());
        if (!common.json()) {
            System.out.println("Restarting node by node; Ctrl-C ends only the waiting.");
        }
        String release = supervisor.restart().release().running();
        System.out.println(
                common.json()
                        ? CommandLineMain.JSON.writeValueAsString(new Done(true, release))
                        : "Nodes and gateway run " + release + ".");
        return 0;
    }
}
