package dev.stationmaster.desktop.cluster;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/// Serves the control socket's `drill` operation, for one drill at a time. Thread-safe.
final class DrillRequests {
    private static final Logger LOG = LoggerFactory.getLogger(DrillRequests.class);

    private record Current(FaultLease lease, NodeFault fault) {}

    private final AtomicBoolean busy;
    private volatile @Nullable Current current;

    /// @param busy set during any operation that takes nodes down
    DrillRequests(AtomicBoolean busy) {
        this.busy = busy;
    }

    FaultStatus handle(JsonNode request, Supplier<NodeFault.Cluster> cluster) {
        String action = request.path("action").asString("");
        if (action.equals("begin")) {
            return begin(request, cluster);
        }
        String station = request.path("station").asString("");
        Current drill = current;
        if (drill == null || !drill.lease().station().equals(station)) {
            throw ClusterException.failed("SM-DRILL", "drill " + station + " is not running; its lease has expired");
        }
        return drill.lease().request(action);
    }

    /// @throws ClusterException while a drill runs
    void requireIdle() {
        if (current != null) {
            throw ClusterException.failed("SM-DRILL", "a drill is in progress; retry when it has finished");
        }
    }

    /// A frozen node could not shut down gracefully.
    void onClusterStopping() {
        Current drill = current;
        if (drill != null) {
            drill.fault().maybeResume();
        }
    }

    private FaultStatus begin(JsonNode request, Supplier<NodeFault.Cluster> cluster) {
        Fault kind = Fault.parse(request.path("fault").asString(""));
        int node = request.path("node").asInt(0);
        int seconds = request.path("seconds").asInt(0);
        if (seconds < 1 || seconds > Fault.SECONDS_MAX) {
            throw ClusterException.wrongUsage(
                    "seconds must be between 1 and " + Fault.SECONDS_MAX + ", but is " + seconds);
        }
        if (!busy.compareAndSet(false, true)) {
            throw ClusterException.failed(
                    "SM-DRILL", "another drill, a restart or scaling is in progress; retry when it has finished");
        }
        try {
            NodeFault fault = new NodeFault(cluster.get(), kind, node, Duration.ofSeconds(seconds));
            fault.requireSupported();
            fault.requireSafe();
            String station = "drill-" + Long.toString(System.currentTimeMillis(), 36);
            FaultLease lease = new FaultLease(station, Duration.ofSeconds(seconds), fault, System::nanoTime);
            LOG.info("{}: {} on node {} for {} s", station, kind.id(), node, seconds);
            current = new Current(lease, fault);
            Thread.ofPlatform().daemon().name("drill").start(() -> run(lease));
            return lease.request("renew");
        } catch (RuntimeException refusal) {
            busy.set(false);
            throw refusal;
        }
    }

    private void run(FaultLease lease) {
        try {
            while (lease.advance()) {
                Supervisor.pause();
            }
        } finally {
            current = null;
            busy.set(false);
        }
    }
}
