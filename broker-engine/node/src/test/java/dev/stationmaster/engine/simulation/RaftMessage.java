package dev.stationmaster.engine.simulation;

import dev.stationmaster.engine.replication.LogReplica.Position;
import java.util.List;

/// What one [SimulatedLog] sends to another.
sealed interface RaftMessage {
    long term();

    record RequestVote(long term, Position last) implements RaftMessage {}

    record VoteGranted(long term) implements RaftMessage {}

    /// @param round number of the leader's latest request for confirmation
    /// @param compacted whether the leader has no entry before `previous`
    /// @param leastCommit the lowest commit index of all replicas
    record Append(
            long term,
            long round,
            Position previous,
            boolean compacted,
            List<RaftStore.Entry> entries,
            long commit,
            long leastCommit)
            implements RaftMessage {}

    /// @param index the last entry that is known to match, or after a rejection the one to continue from
    record AppendResult(long term, long round, boolean accepted, long index, long commit) implements RaftMessage {}

    record TimeoutNow(long term) implements RaftMessage {}
}
