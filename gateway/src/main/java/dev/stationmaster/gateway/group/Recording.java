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
    private static final int EVENTS_MAX = 20_000;
    private static final int PAGES_MAX = 4;
    private static final int HOLES_MAX = 20;
    private static final long MILLI = 1_000_000;

    /// Longer than the pause between two questions, however slow the machine is.
    private static final long KEEP_MILLIS = 20_000;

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
        final Deque<Noted> events = new ArrayDeque<>();
        String record = "";
        long last;
        int node;
        long knownUntilNanos;
        long sinceNanos;
        boolean isLeftBehind;
    }

    private final Map<Integer, Lane> lanes = new TreeMap<>();
    private final List<OrderView.Hole> holes = new ArrayList<>();

    /// Asks the leaders what happened since the last time, and has them go on.
    void gather(BrokerLink link, StationsReply.Station station) {
        for (StationsReply.Partition partition : station.partitionList()) {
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
        return page.result() == ConsumerResult.DONE && take(partition.partition(), page);
    }

    private Lane lane(int partition) {
        return lanes.computeIfAbsent(partition, _ -> new Lane());
    }

    /// @return whether there is more to ask for
    private synchronized boolean take(int partition, DeliveryEvents.Page page) {
        Lane lane = lane(partition);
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
            lane.sinceNanos = page.sinceNanos();
        }
        lane.record = page.record();
        lane.node = page.node();
        for (DeliveryEvents.Event event : page.events()) {
            if (event.number() <= lane.last) {
                continue; // somebody else asked at the same time
            }
            lane.events.addLast(noted(partition, page, event));
            lane.last = event.number();
            lane.knownUntilNanos = event.atNanos();
            if (lane.events.size() > EVENTS_MAX) {
                lane.sinceNanos = lane.events.removeFirst().atNanos();
            }
        }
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

    private static Noted noted(int partition, DeliveryEvents.Page page, DeliveryEvents.Event event) {
        return new Noted(
                partition,
                event.kind(),
                event.sequence(),
                name(page.consumers(), event.consumer()).replace('#', '.'),
                name(page.readers(), event.reader()),
                event.deliveries(),
                event.atNanos(),
                page.node());
    }

    private static String name(List<String> names, int index) {
        return index >= 0 && index < names.size() ? names.get(index) : "";
    }

    /// What is known of a partition, old to new. A `MOVED` without a group stands where something is missing.
    synchronized List<Noted> events(int partition) {
        return List.copyOf(lane(partition).events);
    }

    synchronized List<OrderView.Hole> holes() {
        return List.copyOf(holes);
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
