package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.replication.LogReplica.Position;
import dev.stationmaster.engine.replication.ratis.SegmentFile.Tail;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What the Raft files of a closed replica show about what it may have forgotten.
///
/// @param mark null if the file is damaged or missing
/// @param vote null if the file is damaged or missing
/// @param copied whether the files are not those that the replica wrote
record LogAssessment(ValidPrefix log, @Nullable MarkRecord mark, VoteFile.@Nullable Vote vote, boolean copied) {
    /// Reads the whole log, and changes nothing.
    static LogAssessment of(RaftFiles files, Position checkpoint) throws IOException {
        MarkRecord mark = files.mark().orElse(null);
        return new LogAssessment(
                ValidPrefix.read(files.logDirectory(), checkpoint),
                mark,
                files.vote().read().orElse(null),
                mark != null && HighWaterMark.isCopy(files.directory(), mark));
    }

    /// Damage that no crash explains, and that may have destroyed acknowledged entries.
    Optional<String> damage() {
        if (mark != null && mark.acknowledged() > log.preservedIndex() && !mayLackUnflushedEntries()) {
            return Optional.of("entries up to " + mark.acknowledged() + " were acknowledged, but " + log.describeEnd()
                    + " is damaged or missing");
        }
        return log.tail() == Tail.DAMAGED && (mark == null || !mark.isExact())
                ? Optional.of(log.describeEnd() + " is damaged or missing")
                : Optional.empty();
    }

    /// A copy of a running node can have a newer mark than log.
    private boolean mayLackUnflushedEntries() {
        return mark != null && !mark.has(MarkRecord.CLOSED) && (copied || mark.has(MarkRecord.SYNC_INTERVAL));
    }

    /// Why the replica may have reached a later term than it remembers.
    Optional<String> lostVote() {
        if (copied) {
            return Optional.of("its files were restored from a copy");
        }
        if (vote == null) {
            return Optional.of("its record of term and vote is damaged");
        }
        if (mark == null) {
            // Neither an earlier release nor a replica that was never opened has a mark.
            return vote.checksummed() && vote.term() > 0
                    ? Optional.of("its high-water mark is damaged or missing")
                    : Optional.empty();
        }
        return unfinished(MarkRecord.VOTE_LOST);
    }

    /// Why the replica may lack entries that it acknowledged.
    Optional<String> lostEntries() {
        return damage().or(this::lostVote).or(this::lostTail).or(() -> unfinished(MarkRecord.ENTRIES_LOST));
    }

    private Optional<String> lostTail() {
        if (mark == null) {
            return log.tail() == Tail.INTACT ? Optional.empty() : Optional.of(log.describeEnd() + " is incomplete");
        }
        return mayLackUnflushedEntries() && (!mark.isExact() || mark.acknowledged() > log.preservedIndex())
                ? Optional.of("it was not shut down cleanly, and sync is set to interval")
                : Optional.empty();
    }

    private Optional<String> unfinished(int flag) {
        return mark != null && mark.has(flag) ? Optional.of("its last recovery did not finish") : Optional.empty();
    }

    /// Entries up to this index are known to have been fsynced.
    long durableIndex() {
        return mark == null || copied || mayLackUnflushedEntries() ? -1 : mark.acknowledged();
    }

    /// An index that the group has committed and must not lose.
    long committedIndex() {
        if (mark == null) {
            return -1;
        }
        boolean mustBeFound = damage().isPresent() || mark.has(MarkRecord.ENTRIES_LOST);
        return mustBeFound
                ? mark.committed()
                : Math.min(mark.committed(), log.last().index());
    }
}
