package dev.stationmaster.engine.group;

import dev.stationmaster.engine.NodeConfig;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Keeps [DiskRoom] informed of the nodes that have used up their disk reserve. Such a node reports it to all others
/// each second, and a report that is not renewed expires. Thread-safe, but one thread calls [#turn].
final class DiskReserveReports {
    private static final String METHOD = "disk-reserve-used";
    private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long EXPIRY_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final int self;
    private final Supplier<List<NodeConfig.Member>> nodes;
    private final PeerRpc peers;
    private final DiskRoom room;
    private final Map<Integer, Long> receivedTicks = new ConcurrentHashMap<>();
    private long reportedTicks = System.nanoTime() - REPORT_NANOS;

    DiskReserveReports(int self, Supplier<List<NodeConfig.Member>> nodes, PeerRpc peers, DiskRoom room) {
        this.self = self;
        this.nodes = nodes;
        this.peers = peers;
        this.room = room;
        peers.register(METHOD, (node, _) -> {
            receivedTicks.put(node, System.nanoTime());
            return CompletableFuture.completedFuture(new byte[0]);
        });
    }

    void turn(boolean hasReserve, long now) {
        room.setReserve(self, hasReserve);
        receivedTicks.forEach((node, ticks) ->
                room.setReserve(node, now - ticks >= EXPIRY_NANOS && receivedTicks.remove(node, ticks)));
        if (hasReserve || now - reportedTicks < REPORT_NANOS) {
            return;
        }
        reportedTicks = now;
        for (NodeConfig.Member member : nodes.get()) {
            if (member.node() != self) {
                var _ = peers.call(member.node(), METHOD, new byte[0]);
            }
        }
    }
}
