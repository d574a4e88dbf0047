package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.partition.PartitionView.ReadRange;
import dev.stationmaster.engine.storage.RecordHead;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Runs the background reads of one group's [MessageReader]s, and bounds the heap of their results.
///
/// A stream has one task at a time, which serves several of its readers, so a stream whose reads hang occupies one
/// thread. Streams and readers take turns. Confined to the group loop.
public final class Prefetcher {
    private static final int TASKS_MAX = 4;
    private static final long TASK_BYTES_MAX = 2 << 20;

    /// Beyond this the oldest runs are evicted, but never the newest one.
    private static final long HEAP_BYTES_MAX = 8 << 20;

    private static final long RETENTION_NANOS = TimeUnit.SECONDS.toNanos(5);

    private record Read(MessageReader reader, ReadRange range, Supplier<List<RecordHead>> records) {}

    private record Retained(MessageReader reader, long untilTicks) {}

    private final GroupScope group;

    /// A request stays here until its result has arrived.
    private final SequencedMap<PartitionView, Map<MessageReader, ReadRange>> requests = new LinkedHashMap<>();

    private final Set<PartitionView> running = new HashSet<>();

    /// The oldest first.
    private final SequencedMap<PrefetchedRun, Retained> retained = new LinkedHashMap<>();

    private long heapBytes;
    private boolean isExpiryScheduled;

    public Prefetcher(GroupScope group) {
        this.group = group;
    }

    /// A reader that goes from old messages to new ones.
    ///
    /// @param filters the subjects of the messages that are worth reading ahead
    /// @param resume runs in a later task of the loop, after each [ReadPendingException]
    public MessageReader ascending(PartitionView stream, Supplier<List<String>> filters, Runnable resume) {
        return new MessageReader(this, stream, true, filters, resume);
    }

    /// As [#ascending], through all messages from new to old.
    public MessageReader descending(PartitionView stream, Runnable resume) {
        return new MessageReader(this, stream, false, List::of, resume);
    }

    void request(MessageReader reader, ReadRange range) {
        requests.computeIfAbsent(reader.stream(), _ -> new LinkedHashMap<>()).put(reader, range);
        startTasks();
    }

    /// False when a run that nobody needs yet might evict one that is in use.
    boolean hasRoomToReadAhead() {
        return heapBytes + TASK_BYTES_MAX <= HEAP_BYTES_MAX;
    }

    /// @return whether the reader had a request
    boolean cancel(MessageReader reader) {
        Map<MessageReader, ReadRange> ofStream = requests.get(reader.stream());
        if (ofStream == null || ofStream.remove(reader) == null) {
            return false;
        }
        if (ofStream.isEmpty()) {
            requests.remove(reader.stream());
        }
        return true;
    }

    private void startTasks() {
        for (var next : requests.entrySet()) {
            if (running.size() == TASKS_MAX) {
                return;
            }
            PartitionView stream = next.getKey();
            if (!running.contains(stream)) {
                List<Read> reads = plan(stream, next.getValue());
                group.runInBackground("read", () -> run(stream, reads));
                running.add(stream);
            }
        }
    }

    private static List<Read> plan(PartitionView stream, Map<MessageReader, ReadRange> ranges) {
        List<Read> reads = new ArrayList<>();
        long bytes = 0;
        for (var request : ranges.entrySet()) {
            reads.add(new Read(request.getKey(), request.getValue(), stream.planRead(request.getValue())));
            bytes += request.getValue().bytesMax();
            if (bytes >= TASK_BYTES_MAX) {
                break;
            }
        }
        return reads;
    }

    /// On a background thread. Large messages may end the task early; the other readers then wait for the next one.
    private void run(PartitionView stream, List<Read> reads) {
        try {
            long bytes = 0;
            for (int i = 0; i < reads.size() && bytes < TASK_BYTES_MAX; i++) {
                Read read = reads.get(i);
                PrefetchedRun run =
                        new PrefetchedRun(read.range(), read.records().get());
                bytes += run.heapBytes();
                group.execute(() -> onRead(read.reader(), run));
            }
        } finally {
            group.execute(() -> onTaskEnded(stream));
        }
    }

    private void onRead(MessageReader reader, PrefetchedRun run) {
        if (!cancel(reader)) {
            return;
        }
        heapBytes += run.heapBytes();
        while (heapBytes > HEAP_BYTES_MAX && !retained.isEmpty()) {
            evict(retained.firstEntry().getKey());
        }
        retained.put(run, new Retained(reader, group.ticker() + RETENTION_NANOS));
        scheduleExpiry();
        reader.onRead(run);
    }

    private void onTaskEnded(PartitionView stream) {
        running.remove(stream);
        Map<MessageReader, ReadRange> remaining = requests.get(stream);
        if (remaining != null) {
            requests.putLast(stream, remaining);
        }
        startTasks();
    }

    void evict(PrefetchedRun run) {
        Retained entry = retained.remove(run);
        if (entry != null) {
            heapBytes -= run.heapBytes();
            entry.reader().onEvicted(run);
        }
    }

    private void scheduleExpiry() {
        if (!isExpiryScheduled && !retained.isEmpty()) {
            isExpiryScheduled = true;
            group.schedule(retained.firstEntry().getValue().untilTicks() - group.ticker(), this::expire);
        }
    }

    private void expire() {
        isExpiryScheduled = false;
        while (!retained.isEmpty() && retained.firstEntry().getValue().untilTicks() - group.ticker() <= 0) {
            evict(retained.firstEntry().getKey());
        }
        scheduleExpiry();
    }
}
