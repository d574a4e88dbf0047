package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.LocalSupervisor;
import dev.stationmaster.desktop.cluster.NodeService;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.gateway.SupervisorClient;
import dev.stationmaster.gateway.api.ClusterEndpoints;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// One node of a running cluster, or one by itself.
@Command(name = "node", mixinStandardHelpOptions = true, description = "Manage individual nodes.")
final class NodeCommand extends CommandGroup {

    @Command(
            name = "kill",
            mixinStandardHelpOptions = true,
            description = "Kill a node with SIGKILL. It stays down until 'node start'.")
    int kill(
            @Mixin Common common,
            @Parameters(paramLabel = "NODE", description = "Node number, starting at 1.") int node) {
        return act(common, node, "kill", "killed");
    }

    @Command(
            name = "stop",
            mixinStandardHelpOptions = true,
            description = "Stop a node gracefully. It stays down until 'node start'.")
    int stop(
            @Mixin Common common,
            @Parameters(paramLabel = "NODE", description = "Node number, starting at 1.") int node) {
        return act(common, node, "stop", "stopped");
    }

    @Command(name = "start", mixinStandardHelpOptions = true, description = "Start a node and wait until it is ready.")
    int start(
            @Mixin Common common,
            @Parameters(paramLabel = "NODE", description = "Node number, starting at 1.") int node) {
        return act(common, node, "start", "started");
    }

    @Command(
            name = "restart",
            mixinStandardHelpOptions = true,
            description = "Stop a node gracefully and start it again.")
    int restart(
            @Mixin Common common,
            @Parameters(paramLabel = "NODE", description = "Node number, starting at 1.") int node) {
        LocalSupervisor.require(common.data()).node("node-stop", node);
        return act(common, node, "start", "restarted");
    }

    @Command(
            name = "step-down",
            mixinStandardHelpOptions = true,
            description =
                    "Transfer a node's leaderships to other nodes. It gets none back by rebalancing for a minute.")
    int stepDown(
            @Mixin Remote remote,
            @Parameters(paramLabel = "NODE", description = "Node number, starting at 1.") int node) {
        try (ApiClient api = remote.connect()) {
            api.execute(ClusterEndpoints.CHANGE_NODE.call(node, "step-down"));
        }
        remote.report(Map.of("ok", true, "node", node), "Node " + node + " stepped down.");
        return 0;
    }

    @Command(
            name = "replace",
            mixinStandardHelpOptions = true,
            description = "Replace a node whose disk is lost or damaged. It rejoins empty and copies its replicas "
                    + "from the other nodes.")
    int replace(
            @Mixin Common common,
            @Parameters(paramLabel = "NODE", description = "Node number, starting at 1.") int node,
            @Option(
                            names = "--yes",
                            description = "Confirm the replacement. Without it, first show what would be lost.")
                    boolean yes) {
        SupervisorClient supervisor = LocalSupervisor.require(common.data());
        String consequences = supervisor.describeReplacement(node);
        if (!yes) {
            common.confirmation().require(consequences, "No changes were made. Add --yes to replace the node");
        } else {
            (common.json() ? Output.stderr() : Output.stdout()).println(consequences);
        }
        return act(common, node, "replace", "replaced");
    }

    @Command(
            name = "run",
            mixinStandardHelpOptions = true,
            description =
                    "Run one node of a multi-machine cluster in the foreground. It formats its data directory at the first start.")
    int run(@Mixin ServiceOptions options) {
        NodeService.run(options.config(), options.data());
        return 0;
    }

    private static int act(Common common, int node, String action, String done) {
        LocalSupervisor.require(common.data()).node("node-" + action, node);
        common.report(
                CommandLineMain.JSON.createObjectNode().put("ok", true).put("node", node),
                "Node " + node + " " + done + ".");
        return 0;
    }
}
