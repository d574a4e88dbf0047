package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.contract.NodeHealth;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import tools.jackson.core.JacksonException;

/// Waits until a restarted node has applied what it missed. Until then it has outdated metadata and little CPU time
/// for clients.
final class CatchUpWait {
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    /// A Raft group that has no leader after this time probably has no quorum, which waiting does not change.
    static final Duration LEADER_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

    private CatchUpWait() {}

    /// Blocks for about [#TIMEOUT] at most.
    ///
    /// @param monitor the node's monitoring address
    static void await(String monitor, BooleanSupplier isRunning) {
        long start = System.nanoTime();
        while (isRunning.getAsBoolean() && !isOver(health(monitor), Duration.ofNanos(System.nanoTime() - start))) {
            Supervisor.pause();
        }
    }

    /// @param health empty if the node did not respond
    static boolean isOver(Optional<NodeHealth> health, Duration waited) {
        boolean awaitsLeaders = waited.compareTo(LEADER_TIMEOUT) < 0;
        return waited.compareTo(TIMEOUT) >= 0
                || (health.isPresent() && !HealthProbe.isCatchingUp(health.get(), awaitsLeaders));
    }

    private static Optional<NodeHealth> health(String monitor) {
        try {
            return Optional.ofNullable(HealthProbe.healthIn(HealthProbe.report(monitor, PROBE_TIMEOUT)));
        } catch (IOException | JacksonException _) {
            return Optional.empty();
        }
    }
}
