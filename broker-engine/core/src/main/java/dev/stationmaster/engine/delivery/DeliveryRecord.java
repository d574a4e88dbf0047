package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.contract.ConsumerResult;
import dev.stationmaster.engine.contract.DeliveryEvents;
import dev.stationmaster.engine.contract.DeliveryEvents.Event;
import dev.stationmaster.engine.contract.DeliveryEvents.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/// The newest delivery events of one stream: a numbered ring buffer that grows within a [RecordingBudget]. An event
/// allocates no object, and a name is retained only as long as its events. Confined to the group loop.
///
/// ```
///   words:  | sequence | ticks | kind:32 deliveries:32 |  × capacity
///   names:  | consumer | client |                         × capacity
/// ```
final class DeliveryRecord {
    static final int EVENTS_MIN = 32;
    static final int EVENTS_MAX = 1 << 15;

    /// Three words and two compressed references.
    static final int EVENT_BYTES = 32;

    /// The page size for a reader that cannot keep up with the ring.
    static final int SAMPLE_EVENTS = 1_000;

    private static final int WORDS = 3;
    private static final int NAMES = 2;
    private static final List<Kind> KINDS = List.of(Kind.values());

    private final String name = Long.toString(ThreadLocalRandom.current().nextLong(Long.MAX_VALUE), 36);
    private final RecordingBudget budget;
    private final long sinceNanos;
    private long[] words = new long[0];
    private @Nullable String[] names = new String[0];

    /// A power of two, or 0 before the first event.
    private int capacity;

    private long first = 1;
    private long last;
    private long lastTicks = Long.MIN_VALUE;

    DeliveryRecord(RecordingBudget budget, long sinceNanos) {
        this.budget = budget;
        this.sinceNanos = sinceNanos;
    }

    int capacity() {
        return capacity;
    }

    @SuppressWarnings("EnumOrdinal") // it never leaves this ring
    void add(Kind kind, String consumer, @Nullable String client, long sequence, int deliveries, long ticks) {
        if (last - first + 1 == capacity) {
            makeRoom();
        }
        int slot = slot(++last, capacity);
        // Deliveries of one turn share the time of its beginning, which an event between them may have passed.
        lastTicks = Math.max(lastTicks, ticks);
        words[slot * WORDS] = sequence;
        words[slot * WORDS + 1] = lastTicks;
        words[slot * WORDS + 2] = (long) kind.ordinal() << 32 | deliveries;
        names[slot * NAMES] = consumer;
        names[slot * NAMES + 1] = client;
    }

    /// A full ring asks the shared budget only once in [#EVENTS_MIN] events.
    private void makeRoom() {
        if (capacity == 0) {
            budget.join(EVENTS_MIN);
            resize(EVENTS_MIN);
        } else if (capacity < EVENTS_MAX && last % EVENTS_MIN == 0 && budget.tryGrow(capacity, capacity * 2)) {
            resize(capacity * 2);
        } else {
            first++;
        }
    }

    /// Drops the oldest events while other records need the memory.
    void maybeShrink() {
        while (capacity > EVENTS_MIN && budget.mustShrink(capacity)) {
            budget.release(capacity / 2);
            resize(capacity / 2);
        }
    }

    /// Returns the memory to the budget; the record is not used afterward.
    void close() {
        if (capacity > 0) {
            budget.leave(capacity);
        }
    }

    private void resize(int newCapacity) {
        long[] newWords = new long[newCapacity * WORDS];
        @Nullable String[] newNames = new String[newCapacity * NAMES];
        first = Math.max(first, last - newCapacity + 1);
        for (long number = first; number <= last; number++) {
            int from = slot(number, capacity);
            int to = slot(number, newCapacity);
            System.arraycopy(words, from * WORDS, newWords, to * WORDS, WORDS);
            System.arraycopy(names, from * NAMES, newNames, to * NAMES, NAMES);
        }
        words = newWords;
        names = newNames;
        capacity = newCapacity;
    }

    private static int slot(long number, int capacity) {
        return (int) ((number - 1) & (capacity - 1));
    }

    /// The events after number `after`, oldest first. A reader that the ring has overtaken gets a sample of the newest,
    /// because it would also lose the older ones while reading them.
    ///
    /// @param offsetNanos converts ticks to nanoseconds since 1970
    DeliveryEvents.Page page(int node, long after, int limit, long offsetNanos) {
        boolean isOvertaken = after > 0 && after < first - 1;
        long oldest = isOvertaken ? Math.max(first, last - Math.min(limit, SAMPLE_EVENTS) + 1) : first;
        Map<String, Integer> consumers = new LinkedHashMap<>();
        Map<String, Integer> clients = new LinkedHashMap<>();
        List<Event> events = new ArrayList<>();
        long from = Math.max(oldest, Math.min(after, last) + 1);
        for (long number = from; number <= last && events.size() < limit; number++) {
            int slot = slot(number, capacity);
            long packed = words[slot * WORDS + 2];
            events.add(new Event(
                    number,
                    KINDS.get((int) (packed >>> 32)),
                    words[slot * WORDS],
                    index(consumers, names[slot * NAMES]),
                    index(clients, names[slot * NAMES + 1]),
                    (int) packed,
                    words[slot * WORDS + 1] + offsetNanos));
        }
        return new DeliveryEvents.Page(
                ConsumerResult.DONE,
                node,
                name,
                sinceNanos,
                oldest,
                last,
                List.copyOf(consumers.keySet()),
                List.copyOf(clients.keySet()),
                events);
    }

    private static int index(Map<String, Integer> indexes, @Nullable String name) {
        return name == null ? -1 : indexes.computeIfAbsent(name, _ -> indexes.size());
    }
}
