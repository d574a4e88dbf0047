package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.contract.ConsumerResult;
import dev.stationmaster.engine.contract.DeliveryEvents;
import dev.stationmaster.engine.contract.DeliveryEvents.Event;
import dev.stationmaster.engine.contract.DeliveryEvents.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/// What happened to the deliveries of one stream since somebody looks: a ring of numbered events, the newest of
/// them. Costs a few words of memory for each event and no objects. Confined to the group loop.
///
/// ```
///   words:  | sequence | ticks | kind:4 consumer:14 reader:14 deliveries:32 |  × capacity
/// ```
public final class DeliveryRecord {
    /// Events kept; it grows up to there.
    static final int EVENTS_MAX = 1 << 15;

    /// While more happens than is kept, the record is samples between holes: small ones tell as much.
    static final int SAMPLE_EVENTS = 1_000;

    private static final int WORDS = 3;
    private static final int NAMES_MAX = (1 << 14) - 1;
    private static final int UNKNOWN = NAMES_MAX;
    private static final List<Kind> KINDS = List.of(Kind.values());

    private final String name = Long.toString(ThreadLocalRandom.current().nextLong(Long.MAX_VALUE), 36);
    private final long sinceNanos;
    private final Map<Object, Integer> consumerNumbers = new HashMap<>();
    private final List<String> consumers = new ArrayList<>();
    private final Map<Object, Integer> readerNumbers = new HashMap<>();
    private final List<String> readers = new ArrayList<>();
    private long[] words = new long[1024 * WORDS];
    private long last;
    private long lastTicks = Long.MIN_VALUE;
    private long untilTicks;
    private String lastConsumer = "";
    private @Nullable Reader lastReader;
    private long lastWho = (long) UNKNOWN << 46 | (long) UNKNOWN << 32;

    DeliveryRecord(long sinceNanos) {
        this.sinceNanos = sinceNanos;
    }

    /// Goes on at least until then.
    void keepUntil(long ticks) {
        untilTicks = Math.max(untilTicks, ticks);
    }

    boolean isOver(long nowTicks) {
        return nowTicks > untilTicks;
    }

    @SuppressWarnings("EnumOrdinal") // it never leaves this ring
    void add(Kind kind, String consumer, @Nullable Reader reader, long sequence, int deliveries, long ticks) {
        long number = ++last;
        if (number > capacity() && capacity() < EVENTS_MAX) {
            words = Arrays.copyOf(words, words.length * 2);
        }
        int at = at(number);
        words[at] = sequence;
        // Deliveries of one turn share the time of its beginning, which an event between them may have passed.
        lastTicks = Math.max(lastTicks, ticks);
        words[at + 1] = lastTicks;
        words[at + 2] = (long) kind.ordinal() << 60 | who(consumer, reader) | deliveries;
    }

    /// Consumer and reader as they stand in an event. Mostly they are those of the event before.
    private long who(String consumer, @Nullable Reader reader) {
        if (!consumer.equals(lastConsumer) || reader != lastReader) {
            int who = reader == null
                    ? UNKNOWN
                    : number(readerNumbers, readers, reader, reader.client().name());
            int whose = number(consumerNumbers, consumers, consumer, consumer);
            lastWho = (long) whose << 46 | (long) who << 32;
            lastConsumer = consumer;
            lastReader = reader;
        }
        return lastWho;
    }

    /// Index of a name; those beyond the last that fits have none.
    private static int number(Map<Object, Integer> numbers, List<String> names, Object key, String name) {
        Integer known = numbers.get(key);
        if (known != null) {
            return known;
        }
        if (names.size() == UNKNOWN) {
            return UNKNOWN;
        }
        numbers.put(key, names.size());
        names.add(name);
        return names.size() - 1;
    }

    /// A power of two.
    private int capacity() {
        return words.length / WORDS;
    }

    private int at(long number) {
        return (int) ((number - 1) & (capacity() - 1)) * WORDS;
    }

    private long first() {
        return Math.max(1, last - capacity() + 1);
    }

    /// The events after one that the asker has, the oldest first. Whom the ring has overtaken gets a sample of the
    /// newest: he would lose the older ones as well while he reads them.
    ///
    /// @param offsetNanos what makes ticks a time since 1970
    DeliveryEvents.Page page(int node, long after, int limit, long offsetNanos) {
        List<Event> events = new ArrayList<>();
        boolean isOvertaken = after > 0 && after + 1 < first();
        long first = isOvertaken ? last - Math.min(limit, SAMPLE_EVENTS) + 1 : first();
        for (long number = Math.max(first, after + 1); number <= last && events.size() < limit; number++) {
            int at = at(number);
            long packed = words[at + 2];
            events.add(new Event(
                    number,
                    KINDS.get((int) (packed >>> 60)),
                    words[at],
                    known(packed >>> 46),
                    known(packed >>> 32),
                    (int) packed,
                    words[at + 1] + offsetNanos));
        }
        return new DeliveryEvents.Page(
                ConsumerResult.DONE, node, name, sinceNanos, first, last, consumers, readers, events);
    }

    private static int known(long shifted) {
        int number = (int) (shifted & NAMES_MAX);
        return number == UNKNOWN ? -1 : number;
    }
}
