package dev.stationmaster.engine.group;

import dev.stationmaster.engine.metrics.NodeMetrics;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.worker.IdleDetector;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// The host of a [GroupLoop]: receives its events and supplies node-wide state. Called on any thread; must not block.
interface LoopListener {
    void onLeaderChanged(GroupId group, int node, long term);

    /// A request came when this node led, and waits for the next leader.
    void onPassedOn(GroupRequest request);

    /// Whether the group may store messages: the disks of its nodes have room.
    boolean hasRoom();

    /// Whether this node has disk space and heap left for [GroupMachine#mayUseReserve].
    default boolean hasReserve() {
        return false;
    }

    /// See [GroupScope#spareDiskBytes].
    default long spareDiskBytes() {
        return Long.MAX_VALUE;
    }

    default IdleDetector idle() {
        return IdleDetector.neverIdle();
    }

    default NodeMetrics metrics() {
        return NodeMetrics.NONE;
    }

    /// The highest among the group's nodes.
    default MemoryPressure memoryPressure() {
        return MemoryPressure.NONE;
    }

    /// The machine holds so many bytes of heap more, or fewer if negative.
    default void onHeapChanged(long bytes) {}

    /// The replica stopped by itself.
    void onBroken(GroupId group, String reason);

    /// The other members of the group.
    List<Integer> peers();

    /// Calls [GroupLoop#answerReplica] on another node.
    CompletableFuture<byte[]> askReplica(int node, byte[] request);

    ReplicaHealth health();

    FeatureLevel features();

    /// Called once for each loop.
    default ClusterClock clock(GroupRuntime runtime) {
        return ClusterClock.standalone(runtime.ticker(), runtime.wallClock());
    }

    /// See [GroupScope#requestSnapshot].
    void onSnapshotNeeded(String reason);

    /// Called once for each loop.
    default LogRetention newLogRetention() {
        return new LogRetention(LogLimits.DEFAULT, () -> Long.MAX_VALUE);
    }
}
