package dev.stationmaster.desktop.cluster;

import dev.stationmaster.gateway.contract.SupervisorStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;

/// Restarts a cluster as the installed release while it serves: the metadata's schema, which also shows that the
/// release runs at all, then node by node, then the gateway. A node is stopped only while all replicas are in sync,
/// so that every group keeps its quorum. The exception is a node with a replica that stays out of sync: it goes
/// first, because the restart may be the cure. The first failure ends it, and the rest goes on as it was. Blocks;
/// not for the loop.
final class RollingRestart {
    private static final Duration MIGRATION_PATIENCE = Duration.ofMinutes(10);
    private static final Duration STEP_PATIENCE = Duration.ofMinutes(2);

    /// A replica that has not caught up after this time counts as stuck.
    private static final Duration STUCK_AFTER = Duration.ofSeconds(15);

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
            throw ClusterException.failed("SM-RESTART", "cannot restart while the cluster is " + status.state());
        }
        for (SupervisorStatus.Node node : status.nodes()) {
            if (node.pid() == null) {
                throw ClusterException.failed(
                        "SM-RESTART",
                        "node " + node.id() + " is " + node.state()
                                + ", but a rolling restart requires all nodes; run `stationmaster node start "
                                + node.id()
                                + "` first, or use `down` and `up`");
            }
        }
    }

    void run(Map<Integer, Supervised> nodes, Supervised gateway) {
        List<Integer> remaining = new ArrayList<>(nodes.keySet());
        int asked = remaining.getFirst();
        awaitNext(asked, remaining);
        migrate(releases.holdInstalled());
        try {
            for (Optional<Integer> next = awaitNext(asked, remaining);
                    next.isPresent();
                    next = awaitNext(asked, remaining)) {
                asked = next.get();
                remaining.remove(/* element */ next.get());
                replace(Objects.requireNonNull(nodes.get(asked)));
            }
            replace(gateway);
        } catch (ClusterException cause) {
            throw ClusterException.failed(
                    cause.code(), cause.text() + "; the rolling restart was aborted. Check `stationmaster status`");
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
                    "SM-PROCESS-START", "failed to run the installed release: " + cause.getMessage());
        }
    }

    /// Waits until one of the remaining nodes may be stopped and returns it. With none remaining, waits until all
    /// replicas are in sync.
    private Optional<Integer> awaitNext(int asked, List<Integer> remaining) {
        BrokerProbe probe = BrokerProbe.ofNode(plan, asked);
        Secrets secrets = plan.secrets();
        long start = System.nanoTime();
        while (true) {
            long waited = System.nanoTime() - start;
            String why;
            try {
                RestartOrder order = new RestartOrder(JsonFile.JSON.readTree(
                        probe.request(secrets.internalUser(), secrets.internalPassword(), "$SM.API.CLUSTER")));
                why = order.whyNotInSync();
                if (why.isEmpty()) {
                    return remaining.stream().findFirst();
                }
                Optional<Integer> stuck = order.stuckNode(remaining);
                if (stuck.isPresent() && waited > STUCK_AFTER.toNanos()) {
                    return stuck;
                }
            } catch (IOException | JacksonException cause) {
                why = "node " + asked + " is not responding: " + cause.getMessage();
            }
            if (waited > STEP_PATIENCE.toNanos()) {
                throw ClusterException.failed(
                        "SM-RESTART",
                        "the replicas are not in sync after " + STEP_PATIENCE.toSeconds() + " s: " + why
                                + "; use `down` and `up` to restart all nodes at once");
            }
            Supervisor.pause();
        }
    }
}
