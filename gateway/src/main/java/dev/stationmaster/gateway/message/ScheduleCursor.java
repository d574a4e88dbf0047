package dev.stationmaster.gateway.message;

import dev.stationmaster.engine.contract.ScheduleList;
import dev.stationmaster.engine.contract.ScheduleListRequest;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// Reads the pending schedules of one partition in order, a page at a time. For one thread at a time.
final class ScheduleCursor {
    static final Comparator<ScheduleCursor> BY_NEXT_TIME = Comparator.<ScheduleCursor>comparingLong(
                    cursor -> cursor.buffered.getFirst().nextNanos())
            .thenComparingInt(ScheduleCursor::partition);

    private final PartitionReader reader;
    private final int depth;
    private final Deque<ScheduleList.Entry> buffered = new ArrayDeque<>();

    /// A repeating schedule that fires between two pages moves to a later one.
    private final Set<Long> seen = new HashSet<>();

    private int offset;
    private long total;
    private boolean isExhausted;
    private Optional<RuntimeException> failure = Optional.empty();

    /// @param depth how many schedules are read at most
    ScheduleCursor(PartitionReader reader, int depth) {
        this.reader = reader;
        this.depth = depth;
    }

    int partition() {
        return reader.number();
    }

    /// As of the last page; 0 if none was read.
    long total() {
        return total;
    }

    /// Why the cursor ended early.
    Optional<RuntimeException> failure() {
        return failure;
    }

    /// Reads the next page if necessary.
    boolean hasNext() {
        while (buffered.isEmpty() && !isExhausted) {
            try {
                read();
            } catch (Refusal | BrokerException e) {
                failure = Optional.of(e);
                isExhausted = true;
            }
        }
        return !buffered.isEmpty();
    }

    ScheduleList.Entry next() {
        return buffered.removeFirst();
    }

    private void read() {
        int limit = Math.min(ScheduleListRequest.LIMIT_MAX, depth - offset);
        ScheduleList page = reader.schedules(new ScheduleListRequest(offset, limit));
        for (ScheduleList.Entry entry : page.schedules()) {
            if (seen.add(entry.sequence())) {
                buffered.add(entry);
            }
        }
        total = page.total();
        offset += page.schedules().isEmpty() ? limit : page.schedules().size();
        isExhausted = offset >= Math.min(depth, total);
    }
}
