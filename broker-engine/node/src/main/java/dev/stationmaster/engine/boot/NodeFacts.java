package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.engine.group.NodeGroups;
import dev.stationmaster.engine.ingest.OccurrenceCheck;
import dev.stationmaster.engine.leader.ClusterFacts;
import dev.stationmaster.engine.meta.Directory;
import dev.stationmaster.engine.nodeapi.FollowerReports;
import dev.stationmaster.engine.partition.ScheduleCheck;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.ReplicatedLog.Follower;
import dev.stationmaster.engine.replication.ReplicatedLog.Status;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/// The cluster as the infos of this node's streams show it.
record NodeFacts(
        String clusterName,
        Supplier<NodeGroups> groups,
        Directory directory,
        IntFunction<String> names,
        FollowerReports reports)
        implements ClusterFacts {
    @Override
    public String name() {
        return isAlone() ? "" : clusterName;
    }

    private boolean isAlone() {
        return groups.get().nodes().size() == 1;
    }

    @Override
    public List<Replica> replicas(GroupId group) {
        Status status = groups.get().logStatus(group);
        return status.followers().stream()
                .map(follower -> replica(group, status, follower))
                .toList();
    }

    /// The match index alone would call a follower current that has the log but cannot apply it, or has lost it.
    private Replica replica(GroupId group, Status status, Follower follower) {
        Optional<NodeHealth.Replica> unhealthy = reports.unhealthy(follower.node(), group);
        long unapplied = unhealthy.map(NodeHealth.Replica::lag).orElse(0L);
        return new Replica(
                follower.node(),
                names.apply(follower.node()),
                follower.reachable() && follower.matchIndex() >= status.commitIndex() && unhealthy.isEmpty(),
                !follower.reachable(),
                Math.max(unapplied, status.lastIndex() - follower.matchIndex()));
    }

    @Override
    public List<String> alternates(String stream) {
        return isAlone() ? List.of() : directory.alternates(stream);
    }

    @Override
    public ScheduleCheck scheduleCheck() {
        return new OccurrenceCheck(directory, groups.get().features());
    }

    @Override
    public int plannedReplicas(long streamId, int current) {
        return directory.plannedReplicas(streamId, current);
    }
}
