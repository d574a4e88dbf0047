package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.metrics.NodeMetrics;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.HeartbeatChannel;
import dev.stationmaster.engine.replication.LogReplica;
import dev.stationmaster.engine.replication.ReplicatedLog;
import dev.stationmaster.engine.replication.ReplicatedLogs;
import dev.stationmaster.engine.replication.local.LocalLogs;
import dev.stationmaster.engine.replication.ratis.RatisLogs;
import dev.stationmaster.engine.worker.IdleDetector;
import dev.stationmaster.engine.worker.Worker;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A node's logs: groups of several by Raft, groups of one in files of the node (architecture.md#local-log). A
/// cluster's meta group is
/// by
/// Raft from its first node on, since it grows with the cluster; and a group stays with the log that it began with.
public final class GroupLogs implements ReplicatedLogs {
    private final NodeConfig config;
    private final Set<GroupId> alwaysRaft;
    private final LocalLogs local;
    private final NodeMetrics metrics;
    private volatile DiskIds diskIds = DiskIds.UNKNOWN;
    private volatile @Nullable HeartbeatChannel heartbeats;
    private volatile IdleDetector idle = IdleDetector.neverIdle();
    private volatile @Nullable RatisLogs raft;

    /// Guarded by `this`.
    private List<NodeConfig.Member> nodes;

    private GroupLogs(NodeConfig config, Set<GroupId> alwaysRaft, NodeMetrics metrics) {
        this.config = config;
        this.nodes = config.members();
        this.alwaysRaft = alwaysRaft;
        this.local = new LocalLogs(config, metrics);
        this.metrics = metrics;
    }

    public static GroupLogs ofCluster(NodeConfig config) {
        return ofCluster(config, NodeMetrics.NONE);
    }

    static GroupLogs ofCluster(NodeConfig config, NodeMetrics metrics) {
        return new GroupLogs(config, Set.of(GroupId.META), metrics);
    }

    /// A broker by itself starts no Raft server, unless an earlier version began its groups so.
    static GroupLogs bare(NodeConfig config, NodeMetrics metrics) {
        return new GroupLogs(config, Set.of(), metrics);
    }

    @Override
    public void lookUpDisksWith(DiskIds lookup) {
        diskIds = lookup;
    }

    @Override
    public void mergeHeartbeatsOver(HeartbeatChannel channel) {
        heartbeats = channel;
    }

    @Override
    public void backOffWhileIdle(IdleDetector detector) {
        idle = detector;
    }

    @Override
    public synchronized void setNodes(List<NodeConfig.Member> members) {
        nodes = members;
        RatisLogs running = raft;
        if (running != null) {
            running.setNodes(members);
        }
    }

    @Override
    public void start() {
        local.start();
    }

    @Override
    public ReplicatedLog open(GroupId group, List<Integer> members, LogReplica replica) {
        boolean byRaft = members.size() > 1 || alwaysRaft.contains(group) || RatisLogs.holds(config, group);
        return byRaft ? raft().open(group, members, replica) : local.open(group, members, replica);
    }

    private synchronized RatisLogs raft() {
        RatisLogs running = raft;
        if (running == null) {
            running = new RatisLogs(config, metrics);
            running.lookUpDisksWith(diskIds);
            running.backOffWhileIdle(idle);
            HeartbeatChannel channel = heartbeats;
            if (channel != null) {
                running.mergeHeartbeatsOver(channel);
            }
            running.setNodes(nodes);
            running.start();
            raft = running;
        }
        return running;
    }

    @Override
    public void close(GroupId group) {
        local.close(group);
        RatisLogs running = raft;
        if (running != null) {
            running.close(group);
        }
    }

    @Override
    public long indexBeforeLog(GroupId group) {
        return raft().indexBeforeLog(group);
    }

    @Override
    public byte[] membership(GroupId group) {
        return raft().membership(group);
    }

    @Override
    public void adoptMembership(GroupId group, byte[] membership) {
        raft().adoptMembership(group, membership);
    }

    @Override
    public long flushes() {
        return local.flushes();
    }

    @Override
    public List<Worker> workers() {
        RatisLogs running = raft;
        return running == null
                ? local.workers()
                : Stream.concat(local.workers().stream(), running.workers().stream())
                        .toList();
    }

    @Override
    public synchronized void close() {
        local.close();
        RatisLogs running = raft;
        if (running != null) {
            running.close();
        }
    }
}
