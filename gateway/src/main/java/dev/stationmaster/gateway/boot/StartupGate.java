package dev.stationmaster.gateway.boot;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.SupervisorClient;
import dev.stationmaster.gateway.contract.SupervisorStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import tools.jackson.core.JacksonException;

/// Holds the gateway back while its supervisor is still starting the database and the nodes, so that it neither
/// refuses requests nor reports an outage during a normal start. It never waits at any other time. Thread-safe.
final class StartupGate {
    static final StartupGate OPEN = new StartupGate(Optional::empty, () -> true);

    private static final String STARTING = "starting";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /// The supervisor ends a start that makes no progress long before this.
    private static final Duration START_TIMEOUT = Duration.ofHours(1);

    /// A cluster may start without a node that hangs.
    private static final Duration OTHER_NODES_TIMEOUT = Duration.ofMinutes(1);

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(5);

    /// The states of the nodes that a start waits for.
    record Progress(List<String> nodes, boolean isScaling) {
        boolean hasReadyNode() {
            return nodes.contains("healthy");
        }

        boolean isSettled() {
            return !nodes.contains(STARTING);
        }
    }

    private final Supplier<Optional<Progress>> progress;
    private final BooleanSupplier connect;
    private volatile boolean isOver;

    /// @param progress empty unless the cluster is starting
    /// @param connect requests a connection to the nodes, and returns whether there is one
    StartupGate(Supplier<Optional<Progress>> progress, BooleanSupplier connect) {
        this.progress = progress;
        this.connect = connect;
    }

    static StartupGate of(SupervisorClient supervisor, BooleanSupplier connect) {
        return new StartupGate(() -> progress(supervisor), connect);
    }

    private static Optional<Progress> progress(SupervisorClient supervisor) {
        try {
            return Optional.of(supervisor.status())
                    .filter(status -> STARTING.equals(status.state()))
                    .map(status -> new Progress(
                            status.nodes().stream()
                                    .map(SupervisorStatus.Node::state)
                                    .toList(),
                            status.scaling() != null));
        } catch (Refusal | JacksonException _) {
            return Optional.empty();
        }
    }

    /// Waits until the gateway can serve requests.
    void awaitDependencies(BooleanSupplier isDatabaseReady) {
        await(START_TIMEOUT, now -> now.hasReadyNode() || now.isSettled());
        await(CONNECT_TIMEOUT, _ -> connect.getAsBoolean());
        // The start does not wait for the nodes that a resumed scaling adds.
        await(OTHER_NODES_TIMEOUT, now -> now.isSettled() || now.isScaling());
        await(START_TIMEOUT, _ -> isDatabaseReady.getAsBoolean());
    }

    /// Waits until the supervisor has seen the replicas catch up, and the gateway is ready.
    void awaitRunning() {
        await(SYNC_TIMEOUT, _ -> false);
    }

    /// Whether a wait has found that the cluster is not starting.
    boolean isOver() {
        return isOver;
    }

    private void await(Duration timeout, Predicate<Progress> isDone) {
        long start = System.nanoTime();
        try {
            while (!isOver && System.nanoTime() - start < timeout.toNanos()) {
                Optional<Progress> now = progress.get();
                isOver = now.isEmpty();
                if (now.isEmpty() || isDone.test(now.get())) {
                    return;
                }
                Thread.sleep(POLL_INTERVAL);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
