package dev.stationmaster.desktop.drill;

import dev.stationmaster.desktop.cluster.FaultStatus;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.SupervisorClient;
import java.time.Duration;
import java.util.Map;

/// A drill's lease with the supervisor, which undoes the fault unless this process keeps renewing it. Thread-safe.
final class LeaseHolder implements AutoCloseable {
    private static final Duration RENEW_INTERVAL = Duration.ofSeconds(1);

    private final SupervisorClient supervisor;
    private final String station;
    private final Thread renewer;

    /// @throws Refusal if the supervisor does not allow the drill now
    LeaseHolder(SupervisorClient supervisor, DrillPlan plan) {
        this.supervisor = supervisor;
        Map<String, Object> begin =
                Map.of("action", "begin", "fault", plan.fault().id(), "node", plan.node(), "seconds", plan.seconds());
        this.station = supervisor.drill(begin, FaultStatus.class).station();
        this.renewer = Thread.ofPlatform().daemon().name("drill-lease").start(this::renew);
    }

    String station() {
        return station;
    }

    /// @param action `renew`, `inject`, `undo` or `release`
    FaultStatus send(String action) {
        return supervisor.drill(Map.of("action", action, "station", station), FaultStatus.class);
    }

    private void renew() {
        try {
            while (true) {
                Thread.sleep(RENEW_INTERVAL);
                send("renew");
            }
        } catch (InterruptedException | Refusal _) {
            // The drill is over, or finds out with its next request.
        }
    }

    /// Stops renewing. Without a `release`, the supervisor then undoes the fault and deletes the station.
    @Override
    public void close() {
        renewer.interrupt();
    }
}
