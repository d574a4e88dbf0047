package dev.stationmaster.desktop.cluster;

import dev.stationmaster.gateway.contract.ScaleChange;
import dev.stationmaster.gateway.contract.ScalePlan;
import dev.stationmaster.gateway.contract.ScaleProgress;
import dev.stationmaster.gateway.scaling.ScaleClient;
import dev.stationmaster.gateway.scaling.ScalePlanner;
import dev.stationmaster.metadata.OwnedDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Accepts requests to change the number of nodes, records them durably, and has a [ScaleRun] carry them out.
/// Thread-safe; calls block, except [#progress].
final class Scaler {
    static final String CODE = ScaleClient.CODE;

    /// The node processes.
    interface NodeControl {
        Set<Integer> ready();

        /// Starts the node unless it runs, and returns at once.
        void launch(int node);

        /// Returns when the process has ended.
        void stop(int node);
    }

    private final SupervisedNodes nodes;
    private final NodeControl control;
    private final ScaleClient client;
    private final AtomicBoolean busy;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile @Nullable ScaleRun run;
    private boolean closed;

    /// @param busy set during any operation on the whole cluster
    Scaler(SupervisedNodes nodes, NodeControl control, ScaleClient client, AtomicBoolean busy) {
        this.nodes = nodes;
        this.control = control;
        this.client = client;
        this.busy = busy;
    }

    /// Its requests go to the standard port, which outlasts any change.
    static ScaleClient clientOf(ClusterPlan plan) {
        Secrets secrets = plan.secrets();
        return new ScaleClient((subject, body) -> BrokerProbe.ofCluster(plan, ScaleClient.TIMEOUT)
                .request(secrets.internalUser(), secrets.internalPassword(), subject, body));
    }

    /// Continues a change that an earlier supervisor did not finish.
    void maybeResume() {
        lock.lock();
        try {
            intent().ifPresent(intent -> {
                busy.set(true);
                start(intent);
            });
        } finally {
            lock.unlock();
        }
    }

    /// Returns when the change is recorded; it continues in the background.
    ///
    /// @throws ClusterException or [Refusal] if it is refused; nothing has changed then
    ScalePlan scale(ScaleChange change) {
        int to = change.nodes();
        boolean raise = Boolean.TRUE.equals(change.raiseReplicas());
        ScalePlanner.problem(change).ifPresent(problem -> {
            throw ClusterException.wrongUsage(problem);
        });
        lock.lock();
        try {
            Optional<ScaleIntent> unfinished = intent();
            if (unfinished.isPresent()) {
                return repeat(unfinished.get(), to, raise);
            }
            requireAllReady();
            ScalePlan plan = ScalePlanner.plan(client, nodes.processes().size(), to, raise);
            if (!Boolean.TRUE.equals(change.dryRun())
                    && (plan.from() != to || !plan.moves().isEmpty())) {
                if (to < plan.from() && !Boolean.TRUE.equals(change.shrink())) {
                    throw ScalePlanner.shrinkRequired(plan);
                }
                begin(ScaleIntent.of(plan.from(), to, raise));
            }
            return plan;
        } finally {
            lock.unlock();
        }
    }

    Optional<ScaleProgress> progress() {
        ScaleRun current = run;
        return intent().map(intent -> current == null ? ScaleRun.starting(intent) : current.progress());
    }

    /// @throws ClusterException while a change is in progress
    void requireIdle() {
        intent().ifPresent(intent -> {
            throw inProgress(intent);
        });
    }

    /// Interrupts the change in progress, which continues at the next start.
    void close() {
        lock.lock();
        try {
            closed = true;
            ScaleRun current = run;
            if (current != null) {
                current.stop();
            }
        } finally {
            lock.unlock();
        }
    }

    private Optional<ScaleIntent> intent() {
        return Optional.ofNullable(nodes.plan().identity().scaling());
    }

    private static ScalePlan repeat(ScaleIntent intent, int to, boolean raise) {
        if (intent.to() != to || (raise && !intent.raiseReplicas())) {
            throw inProgress(intent);
        }
        return new ScalePlan(intent.from(), to, List.of(), 0, 0);
    }

    private static ClusterException inProgress(ScaleIntent intent) {
        return ClusterException.failed(
                CODE, intent + " is in progress; retry when `stationmaster status` no longer shows it");
    }

    private void requireAllReady() {
        Set<Integer> ready = control.ready();
        for (int node : nodes.processes().keySet()) {
            if (!ready.contains(node)) {
                throw ClusterException.failed(
                        CODE,
                        "node " + node + " is not running, but scaling requires all nodes; run `stationmaster node"
                                + " start " + node + "` first");
            }
        }
    }

    private void begin(ScaleIntent intent) {
        for (int node = intent.from() + 1; node <= intent.to(); node++) {
            requireUnused(nodes.plan().data().node(node));
        }
        ClusterPorts ports = nodes.portsFor(intent.nodes());
        if (closed) {
            throw ClusterException.failed("SM-STOPPED", "the cluster is stopping");
        }
        if (!busy.compareAndSet(false, true)) {
            throw ClusterException.failed(CODE, "a restart or drill is in progress; retry when it has finished");
        }
        try {
            run = null;
            nodes.record(identity -> identity.withScaling(intent), ports);
        } catch (RuntimeException failure) {
            busy.set(false);
            throw failure;
        }
        start(intent);
    }

    /// An empty directory may be a mount point for the new node.
    private static void requireUnused(Path directory) {
        try {
            if (Files.exists(directory) && !(Files.isDirectory(directory) && OwnedDirectory.isEmpty(directory))) {
                throw ClusterException.failed(
                        CODE, directory + " already exists and is not an empty directory; move or delete it first");
            }
        } catch (IOException cause) {
            throw ClusterException.failed(CODE, "failed to list " + directory + ": " + DataDirectory.reason(cause));
        }
    }

    private void start(ScaleIntent intent) {
        if (!closed) {
            ScaleRun started = new ScaleRun(intent, nodes, control, client, () -> busy.set(false));
            run = started;
            started.start();
        }
    }
}
