package dev.stationmaster.engine.leader;

import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.partition.PartitionView.Stats;
import dev.stationmaster.engine.replication.PartitionCommand.PurgeStream;
import dev.stationmaster.engine.stream.SubjectFilter;
import java.util.List;

/// Splits a purge that takes long to apply into commands that each purge up to a higher sequence. The leader proposes
/// the next when the one before is applied, so the group's other streams get their turns in between. The last command
/// is the one that was requested. Confined to the group loop.
final class PurgeSlices {
    /// Messages for one command where each costs a lookup of its subject.
    static final int MESSAGES_MAX = 32_768;

    /// Messages for one command where they are counted from summaries or indexes.
    private static final int COUNTED_MESSAGES_MAX = 4 * MESSAGES_MAX;

    private static final int FEW_SUBJECTS = 1024;

    private final PartitionView partition;
    private final PurgeStream request;
    private final long sliceMessages;
    private final long toInclusive;

    /// Messages that the purge removes at most, as of its start; exactly those if it keeps some.
    private final long removable;

    private final long goneAtStart;
    private long from;
    private boolean finished;

    PurgeSlices(PartitionView partition, PurgeStream request) {
        Stats stats = partition.stats();
        List<String> filters = request.filter().isEmpty() ? List.of() : List.of(request.filter());
        SubjectFilter filter = SubjectFilter.of(filters);
        boolean fewSubjects = stats.subjectCount() <= FEW_SUBJECTS;
        this.partition = partition;
        this.request = request;
        this.sliceMessages = filter.isAll() && fewSubjects ? COUNTED_MESSAGES_MAX : MESSAGES_MAX;
        this.toInclusive = request.beforeSequence() > 0
                ? Math.min(request.beforeSequence() - 1, stats.lastSequence())
                : stats.lastSequence();
        this.goneAtStart = gone();
        this.from = stats.firstSequence();
        boolean emptiesStream = request.keep() == 0 && toInclusive == stats.lastSequence();
        if (filter.isAll() && (emptiesStream || stats.subjectCount() == 1)) {
            this.removable = 0; // applied in one step for each segment
        } else if (request.keep() == 0 && !filter.isLiteral() && !fewSubjects) {
            this.removable = stats.messages(); // counting the matches would test every subject
        } else {
            this.removable = partition.count(from, filters) - request.keep();
        }
    }

    boolean hasNext() {
        return !finished;
    }

    PurgeStream next() {
        // Whatever else was removed meanwhile counts too, so that no slice reaches the messages to keep.
        long left = removable - (gone() - goneAtStart);
        long messagesFrom = messagesFrom(from);
        if (left <= sliceMessages || messagesFrom - messagesFrom(toInclusive + 1) <= sliceMessages) {
            finished = true;
            return request;
        }
        long low = from;
        for (long high = toInclusive; low < high; ) {
            long middle = (low + high) >>> 1;
            if (messagesFrom - messagesFrom(middle) < sliceMessages) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        from = low;
        return new PurgeStream(request.streamId(), request.filter(), from, 0);
    }

    private long messagesFrom(long sequence) {
        return partition.count(sequence, List.of());
    }

    /// Sequences that have no message any more.
    private long gone() {
        Stats stats = partition.stats();
        return stats.lastSequence() - stats.messages();
    }
}
