package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.message.RemovalCause;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.sequence.SequenceSet;
import dev.stationmaster.engine.stream.StreamState;
import dev.stationmaster.engine.stream.SubjectFilter;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/// Applies the purges of a [Partition]. Runs inside [Partition#change]. Confined to the group loop.
final class StreamPurges {
    private final StreamState stream;
    private final StreamReads reads;
    private final ConsumerTable consumers;

    /// No message up to `purgedThrough` matches `purgedFilters`, so the next slice of that purge begins there. This is
    /// an optimization: it is not stored and does not affect results.
    private List<String> purgedFilters = List.of();

    private long purgedThrough;

    StreamPurges(StreamState stream, StreamReads reads, ConsumerTable consumers) {
        this.stream = stream;
        this.reads = reads;
        this.consumers = consumers;
    }

    /// The reply is the number of removed messages.
    Outcome apply(PartitionCommand.PurgeStream command) {
        Optional<JetStreamError> problem = stream.purgeProblem(command.beforeSequence(), command.keep());
        if (problem.isPresent()) {
            return new Outcome.Refused(problem.get());
        }
        List<String> filters = command.filter().isEmpty() ? List.of() : List.of(command.filter());
        long purged = SubjectFilter.of(filters).isAll()
                ? purgeAll(command.beforeSequence(), command.keep())
                : purgeMatching(filters, command.beforeSequence(), command.keep());
        return new Outcome.Done(ByteBuffer.allocate(8).putLong(purged).array());
    }

    private long purgeAll(long beforeSequence, long keep) {
        long purged = beforeSequence > 0
                ? stream.removeBelow(beforeSequence, RemovalCause.PURGE)
                : stream.keepNewest(keep, RemovalCause.PURGE);
        consumers.onPurgedBelow(stream.firstSequence());
        return purged;
    }

    private long purgeMatching(List<String> filters, long beforeSequence, long keep) {
        long to = beforeSequence > 0 ? beforeSequence - 1 : stream.lastSequence();
        long before = stream.messages();
        long from = Math.max(stream.firstSequence(), filters.equals(purgedFilters) ? purgedThrough + 1 : 0);
        if (keep == 0 && reads.coversAll(filters)) {
            stream.removeThrough(to, RemovalCause.PURGE);
        } else {
            SequenceSet matching = new SequenceSet();
            reads.forEach(from, to, filters, matching::add);
            long left = matching.count() - keep;
            for (long at = matching.first(); at != 0 && left > 0; at = matching.next(at + 1), left--) {
                stream.remove(at, RemovalCause.PURGE);
            }
        }
        if (keep == 0) {
            purgedFilters = filters;
            purgedThrough = Math.min(to, stream.lastSequence());
        }
        return before - stream.messages();
    }
}
