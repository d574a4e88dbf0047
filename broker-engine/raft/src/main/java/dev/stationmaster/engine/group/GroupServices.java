package dev.stationmaster.engine.group;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.metrics.NodeMetrics;
import dev.stationmaster.engine.origin.OriginPump;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.ReplicatedLogs;
import dev.stationmaster.engine.worker.IdleDetector;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// What all groups of a node share.
///
/// @param nodes the cluster's nodes as they are now
/// @param waitingBytes of commands in all origins
/// @param diskSpace null until the groups are started
/// @param onBroken called on any thread when a replica has stopped by itself, with the reason
record GroupServices(
        NodeConfig config,
        Supplier<List<NodeConfig.Member>> nodes,
        NodeMetrics metrics,
        LogLimits logLimits,
        ReplicatedLogs logs,
        BatchTransport transport,
        PeerRpc peers,
        MemoryAdmission memory,
        FeatureLevel features,
        PeerDamage peerDamage,
        ClusterClock clock,
        OriginPump pump,
        IdleDetector idle,
        Checkpointer checkpointer,
        AtomicLong waitingBytes,
        DiskRoom room,
        Supplier<@Nullable DiskSpace> diskSpace,
        GroupMachine.Factory metaMachine,
        GroupMachine.Factory dataMachine,
        GroupHost.LeaderListener onLeader,
        BiConsumer<GroupId, String> onBroken) {

    /// See [GroupHost#askReplica].
    CompletableFuture<byte[]> askReplica(GroupId group, int node, byte[] request) {
        String method = LocalReplica.method(group);
        return node == config.node() ? peers.onCall(node, method, request) : peers.call(node, method, request);
    }
}
