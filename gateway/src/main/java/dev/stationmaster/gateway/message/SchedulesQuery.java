package dev.stationmaster.gateway.message;

import dev.stationmaster.engine.contract.ScheduleList;
import dev.stationmaster.engine.contract.ScheduleListRequest;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.message.MessageTopics;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.contract.SchedulesView;
import dev.stationmaster.gateway.station.StationAdmin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Lists the pending schedules of a station, merged over its partitions by their next time. Thread-safe.
public final class SchedulesQuery {
    /// How long the other partitions wait for one that does not respond.
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final BrokerLink link;
    private final StationAdmin stations;

    private final @Nullable MessageSchemas schemas;

    /// @deprecated does not decode payloads; use the constructor with [MessageSchemas]
    @Deprecated
    public SchedulesQuery(BrokerLink link, StationAdmin stations) {
        this(link, stations, null);
    }

    public SchedulesQuery(BrokerLink link, StationAdmin stations, @Nullable MessageSchemas schemas) {
        this.schemas = schemas;
        this.link = link;
        this.stations = stations;
    }

    /// Partitions that cannot be read are reported as missing; if none can be read, the call fails.
    public SchedulesView page(String name, int offset, int limit) {
        return page(stations.get(name), offset, limit);
    }

    SchedulesView page(StationsReply.Station station, int offset, int limit) {
        int depth = Math.min(offset + limit, ScheduleListRequest.DEPTH_MAX);
        List<ScheduleCursor> cursors = station.partitions().stream()
                .map(partition -> new ScheduleCursor(new PartitionReader(link, station, partition, TIMEOUT), depth))
                .toList();
        readFirstPages(cursors);
        if (cursors.stream().allMatch(cursor -> cursor.failure().isPresent())) {
            throw cursors.getFirst().failure().orElseThrow();
        }
        return new SchedulesView(
                decode(station, merge(cursors, offset, depth, station.name())),
                cursors.stream().mapToLong(ScheduleCursor::total).sum(),
                cursors.stream()
                        .filter(cursor -> cursor.failure().isPresent())
                        .map(ScheduleCursor::partition)
                        .sorted()
                        .toList());
    }

    private List<SchedulesView.Schedule> decode(StationsReply.Station station, List<SchedulesView.Schedule> page) {
        if (schemas == null) {
            return page;
        }
        FieldReader reader = new FieldReader(schemas, station);
        return page.stream().map(schedule -> decode(reader, schedule)).toList();
    }

    /// The start of a Protobuf or Avro payload is left out: it cannot be decoded, so its fields could not be masked.
    private static SchedulesView.Schedule decode(FieldReader reader, SchedulesView.Schedule schedule) {
        if (schedule.payload() == null) {
            return schedule;
        }
        byte[] head = Base64.getDecoder().decode(schedule.payload());
        return reader.of(TimeUnit.MILLISECONDS.toNanos(schedule.createdMillis()), head)
                .map(fields -> head.length < schedule.payloadBytes()
                        ? schedule.withPayload(null, null)
                        : schedule.withPayload(schedule.payload(), fields))
                .orElse(schedule);
    }

    private static void readFirstPages(List<ScheduleCursor> cursors) {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            CompletableFuture.allOf(cursors.stream()
                            .map(cursor -> CompletableFuture.supplyAsync(cursor::hasNext, threads))
                            .toArray(CompletableFuture[]::new))
                    .join();
        }
    }

    private static List<SchedulesView.Schedule> merge(
            List<ScheduleCursor> cursors, int fromInclusive, int toExclusive, String station) {
        PriorityQueue<ScheduleCursor> queue = new PriorityQueue<>(ScheduleCursor.BY_NEXT_TIME);
        cursors.stream().filter(ScheduleCursor::hasNext).forEach(queue::add);
        List<SchedulesView.Schedule> page = new ArrayList<>();
        for (int position = 0; position < toExclusive && !queue.isEmpty(); position++) {
            ScheduleCursor cursor = queue.remove();
            ScheduleList.Entry entry = cursor.next();
            if (position >= fromInclusive) {
                page.add(view(cursor.partition(), entry, station));
            }
            if (cursor.hasNext()) {
                queue.add(cursor);
            }
        }
        return page;
    }

    private static SchedulesView.Schedule view(int partition, ScheduleList.Entry entry, String station) {
        boolean isStream = StationsReply.isStream(station);
        return SchedulesView.Schedule.builder()
                .partition(partition)
                .sequence(entry.sequence())
                .schedule(entry.schedule())
                .timeZone(entry.timeZone())
                .nextMillis(entry.nextNanos() == 0 ? null : (Long) TimeUnit.NANOSECONDS.toMillis(entry.nextNanos()))
                .createdMillis(TimeUnit.NANOSECONDS.toMillis(entry.createdNanos()))
                .payloadBytes(entry.payloadBytes())
                .subject(isStream ? entry.subject() : "")
                .target(isStream ? entry.target() : "")
                .topic(
                        isStream
                                ? ""
                                : MessageTopics.ofSubject(station, entry.target())
                                        .orElse(""))
                .holdReason(entry.holdReason())
                .payload(entry.payload())
                .build();
    }
}
