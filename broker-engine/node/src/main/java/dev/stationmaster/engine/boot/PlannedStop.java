package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.group.NodeGroups;
import dev.stationmaster.engine.ingest.PendingAcks;
import dev.stationmaster.engine.replication.GroupId;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/// The first steps when a node of a cluster stops. It transfers its leaderships while it still serves clients, then
/// disconnects them, and forwards the acks of their last publishes to the nodes that they reconnect to. When the
/// whole cluster stops, it skips all of that.
final class PlannedStop {
    /// Bounds the delay when clients have no other node to reconnect to.
    private static final Duration ACK_TIMEOUT = Duration.ofMillis(1500);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    private PlannedStop() {}

    /// Call after everything that serves clients was added to the steps, which run in reverse order.
    static void register(
            Steps steps, NodeGroups groups, ClientPart clients, PendingAcks acks, BooleanSupplier isClusterStopping) {
        steps.add("client connections", () -> {
            if (!isClusterStopping.getAsBoolean()
                    && groups.members(GroupId.META).size() > 1) {
                drain(clients, acks);
            }
        });
        steps.add("leaderships", () -> {
            if (isClusterStopping.getAsBoolean()) {
                groups.keepLeadershipsOnClose();
            } else {
                groups.handLeadershipsOver();
            }
        });
    }

    private static void drain(ClientPart clients, PendingAcks acks) throws InterruptedException {
        acks.hold();
        clients.disconnectAll();
        long deadline = System.nanoTime() + ACK_TIMEOUT.toNanos();
        while (System.nanoTime() - deadline < 0) {
            boolean disconnected = clients.connections() == 0;
            if (acks.flush() && disconnected) {
                return;
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }
}
