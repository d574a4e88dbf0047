package dev.stationmaster.gateway.group;

import dev.stationmaster.engine.contract.ConsumerResult;
import dev.stationmaster.engine.contract.DeliveryEvents;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.contract.OrderView;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/// The deliveries of one station as its leaders tell them, the newest of each partition. What a leader had on
/// record is kept here when it is lost, and the time for which nothing is known is told. Thread-safe.
final class Recording {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int PAGES_MAX = 6;
    private static final int HOLES_MAX = 20;
    private static final long MILLI = 1_000_000;

    /// Longer than the pause between two questions, however slow the machine is.
    private static final long KEEP_MILLIS = 20_000;

    /// The most that a leader keeps for one partition.
    static final int EVENTS_MAX = 1 << 15;

    /// Something that happened to a delivery.
    ///
    /// @param group external name
    /// @param client what the member's connection calls itself, `""` when it is not known
    record Noted(
            int partition,
            DeliveryEvents.Kind kind,
            long sequence,
            String group,
            String client,
            int deliveries,
            long atNanos,
            int node) {
        long atMillis() {
            return atNanos / MILLI;
        }
    }

    private static final class Lane {
        Deque<Noted> events = new ArrayDeque<>();

        /// The most events that `events` has held; its array does not shrink by itself.
        int peak;

        String record = "";
        long last;
        int node;
        long knownUntilNanos;
        long sinceNanos;
        boolean isLeftBehind;

        /// Whether events were dropped while the station was not watched; the leader may still have them.
        boolean isTruncated;
    }

    private final Map<Integer, Lane> lanes = new TreeMap<>();
    private final List<OrderView.Hole> holes = new ArrayList<>();

    /// Events kept for each partition.
    private int capacity = EVENTS_MAX;

    private boolean isWatched = true;

    /// Sets the number of events kept for each partition, and drops the oldest beyond it.
    synchronized void limit(int events, boolean watched) {
        capacity = Math.clamp(events, 1, EVENTS_MAX);
        isWatched = watched;
        lanes.values().forEach(this::trim);
    }

    private void trim(Lane lane) {
        lane.peak = Math.max(lane.peak, lane.events.size());
        while (lane.events.size() > capacity) {
            lane.sinceNanos = lane.events.removeFirst().atNanos();
            lane.isTruncated |= !isWatched;
        }
        if (lane.peak > 2 * capacity) {
            lane.events = new ArrayDeque<>(lane.events);
            lane.peak = lane.events.size();
        }
    }

    /// Reads the new events of these partitions from their leaders.
    void gather(BrokerLink link, List<StationsReply.Partition> partitions) {
        for (StationsReply.Partition partition : partitions) {
            try {
                boolean isMore = true;
                for (int page = 0; page < PAGES_MAX && isMore; page++) {
                    isMore = gather(link, partition);
                }
            } catch (BrokerException | JacksonException _) {
                // Its leader does not answer; when another one does, the hole is told.
            }
        }
    }

    private boolean gather(BrokerLink link, StationsReply.Partition partition) {
        long after;
        synchronized (this) {
            after = lane(partition.partition()).last;
        }
        byte[] request = Json.bytes(new DeliveryEvents(after, DeliveryEvents.EVENTS_MAX, KEEP_MILLIS));
        DeliveryEvents.Page page = Json.read(
                link.request(DeliveryEvents.SUBJECTS + partition.stream(), request, TIMEOUT),
                DeliveryEvents.Page.class);
        return page.result() == ConsumerResult.DONE && take(partition.partition(), after, page);
    }

    private Lane lane(int partition) {
        return lanes.computeIfAbsent(partition, _ -> new Lane());
    }

    /// @return whether there is more to ask for
    private synchronized boolean take(int partition, long after, DeliveryEvents.Page page) {
        Lane lane = lane(partition);
        if (after != lane.last) {
            return true; // another thread has read a page meanwhile
        }
        if (isWatched && lane.isTruncated) {
            lane.isTruncated = false;
            if (lane.record.equals(page.record()) && page.first() <= lane.last - lane.events.size()) {
                lanes.remove(partition);
                holes.removeIf(hole -> hole.partition() == partition);
                return true;
            }
        }
        boolean isFirst = lane.record.isEmpty();
        if (!isFirst && !lane.record.equals(page.record())) {
            // Numbers of the other record mean nothing in this one: what it begins with was left out of this
            // page.
            hole(lane, partition, page, page.sinceNanos());
            lane.record = page.record();
            lane.node = page.node();
            lane.last = 0;
            lane.isLeftBehind = false;
            return true;
        }
        boolean isOverrun = !isFirst && page.first() > lane.last + 1;
        if (isOverrun && page.last() - DeliveryEvents.EVENTS_MAX > page.first()) {
            // More happens than can be kept: only the newest are read, which costs the broker least.
            lane.last = page.last() - DeliveryEvents.EVENTS_MAX;
            lane.isLeftBehind = true;
            return true;
        }
        if (isOverrun || lane.isLeftBehind) {
            lane.isLeftBehind = false;
            hole(
                    lane,
                    partition,
                    page,
                    page.events().isEmpty()
                            ? page.sinceNanos()
                            : page.events().getFirst().atNanos());
        }
        if (isFirst) {
            boolean isOverwritten = page.first() > 1 && !page.events().isEmpty();
            lane.sinceNanos = isOverwritten ? page.events().getFirst().atNanos() : page.sinceNanos();
        }
        lane.record = page.record();
        lane.node = page.node();
        for (DeliveryEvents.Event event : page.events()) {
            // Each page converts ticks with its own offset; sorting by time must still keep the order of a partition.
            lane.knownUntilNanos = Math.max(lane.knownUntilNanos, event.atNanos());
            lane.events.addLast(noted(partition, page, event, lane.knownUntilNanos));
            lane.last = event.number();
        }
        trim(lane);
        lane.knownUntilNanos = Math.max(lane.knownUntilNanos, page.sinceNanos());
        return lane.last < page.last();
    }

    private void hole(Lane lane, int partition, DeliveryEvents.Page page, long untilNanos) {
        lane.events.addLast(
                new Noted(partition, DeliveryEvents.Kind.MOVED, 0, "", "", 0, lane.knownUntilNanos, page.node()));
        if (holes.size() == HOLES_MAX) {
            holes.removeFirst();
        }
        holes.add(new OrderView.Hole(
                partition,
                lane.knownUntilNanos / MILLI,
                Math.max(lane.knownUntilNanos, untilNanos) / MILLI,
                lane.node,
                page.node()));
    }

    private static Noted noted(int partition, DeliveryEvents.Page page, DeliveryEvents.Event event, long atNanos) {
        return new Noted(
                partition,
                event.kind(),
                event.sequence(),
                // Interned, because each page brings its own copies of the same few names.
                name(page.consumers(), event.consumer()).replace('#', '.').intern(),
                name(page.readers(), event.reader()).intern(),
                event.deliveries(),
                atNanos,
                page.node());
    }

    private static String name(List<String> names, int index) {
        return index >= 0 && index < names.size() ? names.get(index) : "";
    }

    /// What is known of a partition, old to new. A `MOVED` without a group stands where something is missing.
    synchronized List<Noted> events(int partition) {
        return List.copyOf(lane(partition).events);
    }

    /// The holes that the events still reach back to.
    synchronized List<OrderView.Hole> holes() {
        return holes.stream()
                .filter(hole -> hole.untilMillis() >= lane(hole.partition()).sinceNanos / MILLI)
                .toList();
    }

    /// When the record of one partition begins; null before its leader has responded.
    synchronized @Nullable Long sinceMillis(int partition) {
        Lane lane = lane(partition);
        return lane.record.isEmpty() ? null : (Long) (lane.sinceNanos / MILLI);
    }

    /// From when on all partitions are on record; null before a leader has answered.
    synchronized @Nullable Long sinceMillis() {
        long latest = lanes.values().stream()
                .filter(lane -> !lane.record.isEmpty())
                .mapToLong(lane -> lane.sinceNanos)
                .max()
                .orElse(0);
        return latest == 0 ? null : (Long) (latest / MILLI);
    }
}
