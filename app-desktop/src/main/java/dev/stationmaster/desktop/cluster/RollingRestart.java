package dev.stationmaster.desktop.cluster;

import dev.stationmaster.gateway.contract.SupervisorStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// Restarts a cluster as the installed release while it serves: the metadata's schema, which also shows that the
/// release runs at all, then node by node, then the gateway. A node is stopped only while all copies are in step, so
/// that a majority stays. The first failure ends it, and the rest goes on as it was. Blocks; not for the loop.
final class RollingRestart {
    private static final Duration MIGRATION_PATIENCE = Duration.ofMinutes(10);
    private static final Duration STEP_PATIENCE = Duration.ofMinutes(2);

    /// Entries behind its leader up to which a copy is in step: under load it is always some behind.
    private static final long LAG_MAX = 64;

    private final ClusterPlan plan;
    private final Releases releases;
    private final Consumer<Supervised> stop;
    private final Consumer<Supervised> start;

    /// @param stop returns when the process has ended
    /// @param start returns when it is ready
    RollingRestart(ClusterPlan plan, Releases releases, Consumer<Supervised> stop, Consumer<Supervised> start) {
        this.plan = plan;
        this.releases = releases;
        this.stop = stop;
        this.start = start;
    }

    /// Refuses a cluster that has no node to spare, or does not run.
    static void requireWhole(SupervisorStatus status) {
        if (!status.state().equals("running")) {
            throw ClusterException.failed("SM-RESTART", "the cluster is " + status.state());
        }
        for (SupervisorStatus.Node node : status.nodes()) {
            if (node.pid() == null) {
                throw ClusterException.failed(
                        "SM-RESTART",
                        "node " + node.id() + " is " + node.state()
                                + ", and a restart needs all nodes: `stationmaster node start " + node.id()
                                + "` first, or `down` and `up`");
            }
        }
    }

    void run(Map<Integer, Supervised> nodes, Supervised gateway) {
        awaitInStep(plan.nodes().getFirst());
        migrate(releases.holdInstalled());
        try {
            nodes.forEach((number, node) -> {
                replace(node);
                awaitInStep(number);
            });
            replace(gateway);
        } catch (ClusterException cause) {
            throw ClusterException.failed(
                    cause.code(),
                    cause.text() + "; the restart went no further, `stationmaster status` says what runs");
        }
    }

    private void replace(Supervised process) {
        stop.accept(process);
        releases.moveOn(process.name());
        start.accept(process);
    }

    private void migrate(List<Path> classPath) {
        List<String> command = JavaCommand.supervisor(classPath, MigrationMain.class.getName());
        command.add(plan.data().toString());
        try {
            Child migration = Child.start(
                    "the installed release",
                    command,
                    Map.of(),
                    new BoundedLog(plan.data().log("migration")));
            if (!migration.awaitExit(MIGRATION_PATIENCE)) {
                migration.kill();
            }
            migration.ready().join();
        } catch (CompletionException failed) {
            throw Supervisor.unwrapped(failed);
        } catch (IOException cause) {
            throw ClusterException.failed(
                    "SM-PROCESS-START", "the installed release cannot be run: " + cause.getMessage());
        }
    }

    private void awaitInStep(int asked) {
        BrokerProbe probe = new BrokerProbe(
                plan.reachableHost(),
                plan.ports().of(PortKey.CLIENT, asked),
                plan.tls().map(files -> files.ofOwnClients().clientContext()));
        long deadline = System.nanoTime() + STEP_PATIENCE.toNanos();
        for (String why = whyNotInStep(probe); !why.isEmpty(); why = whyNotInStep(probe)) {
            if (System.nanoTime() > deadline) {
                throw ClusterException.failed(
                        "SM-RESTART", "the nodes are not in step after " + STEP_PATIENCE.toSeconds() + " s: " + why);
            }
            Supervisor.pause();
        }
    }

    private String whyNotInStep(BrokerProbe probe) {
        try {
            Secrets secrets = plan.secrets();
            return whyNotInStep(JsonFile.JSON.readTree(
                    probe.request(secrets.internalUser(), secrets.internalPassword(), "$SM.API.CLUSTER")));
        } catch (IOException | JacksonException cause) {
            return "a node does not answer: " + cause.getMessage();
        }
    }

    /// `""` when every group has a leader, and all its copies follow closely.
    static String whyNotInStep(JsonNode cluster) {
        for (JsonNode group : cluster.path("groups")) {
            if (group.path("leader").asInt(0) == 0) {
                return "a leader is still being chosen";
            }
            for (JsonNode member : group.path("members")) {
                if (member.path("state").asString("").equals("down")
                        || member.path("lag").asLong(0) > LAG_MAX) {
                    return "node " + member.path("node") + " is away or behind";
                }
            }
        }
        return cluster.path("groups").isEmpty() ? "a node knows nothing of the cluster yet" : "";
    }
}
