package dev.stationmaster.engine.group;

import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.LogProblem;
import java.util.Map;
import java.util.Optional;

/// A replica of this node as it sees its group. Immutable.
///
/// @param leader node that leads, 0 when unknown
/// @param leaderCommitIndex as this replica last heard it, or `ReplicatedLog.Status.UNKNOWN`
/// @param followerLags entries that each other member is behind, by node; empty unless this node leads
/// @param pauseMillis how long there was no leader before this one; 0 when that was not seen
/// @param broken why this replica has stopped, `""` while it runs
/// @param logProblem why its open log is not fit to lead
public record GroupStatus(
        GroupId group,
        int leader,
        long term,
        long commitIndex,
        long leaderCommitIndex,
        long appliedIndex,
        Map<Integer, Long> followerLags,
        long pauseMillis,
        String broken,
        RepairStatus repair,
        Optional<LogProblem> logProblem) {
    public GroupStatus {
        followerLags = Map.copyOf(followerLags);
    }

    /// For a log without a problem.
    public GroupStatus(
            GroupId group,
            int leader,
            long term,
            long commitIndex,
            long leaderCommitIndex,
            long appliedIndex,
            Map<Integer, Long> followerLags,
            long pauseMillis,
            String broken,
            RepairStatus repair) {
        this(
                group,
                leader,
                term,
                commitIndex,
                leaderCommitIndex,
                appliedIndex,
                followerLags,
                pauseMillis,
                broken,
                repair,
                Optional.empty());
    }
}
