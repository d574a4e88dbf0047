package dev.stationmaster.desktop.cluster;

import dev.stationmaster.gateway.contract.ScaleProgress;
import dev.stationmaster.gateway.contract.SupervisorStatus;
import java.util.concurrent.TimeUnit;

/// The life-cycle phase of a [Supervisor], and the status report that includes it.
final class SupervisorState {
    private final SupervisorLoop loop;
    private final long startedNanos = System.nanoTime();
    private volatile boolean stopping;
    /// Confined to the loop.
    private boolean running;

    SupervisorState(SupervisorLoop loop) {
        this.loop = loop;
    }

    void markRunning() {
        loop.execute(() -> running = true);
    }

    void markStopping() {
        stopping = true;
    }

    boolean isStopping() {
        return stopping;
    }

    /// Must be called on the loop.
    boolean hasStarted() {
        return running;
    }

    /// Must be called on the loop.
    String phase() {
        return stopping ? "stopping" : running ? "running" : "starting";
    }

    /// Must not be called on the loop.
    SupervisorStatus status(ManagedCluster made) {
        return loop.callAndWait(() -> {
            // The progress first: once it is absent, the nodes are final.
            ScaleProgress scaling = made.scaler().progress().orElse(null);
            SupervisedNodes.Current now = made.members().current();
            return StatusReport.of(
                    now.plan(),
                    made.database(),
                    now.processes(),
                    made.gateway(),
                    made.releases(),
                    scaling,
                    made.members().ports().status(),
                    phase(),
                    uptimeMillis());
        });
    }

    private long uptimeMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNanos);
    }
}
