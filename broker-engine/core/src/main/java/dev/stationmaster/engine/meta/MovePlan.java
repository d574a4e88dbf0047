package dev.stationmaster.engine.meta;

import dev.stationmaster.engine.partition.StreamLoad;
import dev.stationmaster.engine.replication.GroupId;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Chooses target groups for streams by the groups' weights, counting each choice toward the next. A stream that is
/// already moving counts at its destination. Confined to one thread.
final class MovePlan {
    /// Added to each stream's weight, so that empty streams are spread too.
    private static final long STREAM_WEIGHT = 1L << 20;

    private final Map<GroupId, Map<Long, StreamLoad>> loads;
    private final Map<Long, GroupId> places = new HashMap<>();
    private final Map<GroupId, Long> weights = new HashMap<>();
    private final Map<StationIn, Integer> partitions = new HashMap<>();
    private final Map<StreamRef, GroupId> targets = new LinkedHashMap<>();
    private final List<StreamRef> streams;

    private record StationIn(String station, GroupId group) {}

    MovePlan(
            Collection<StreamRef> streams,
            Function<StreamRef, GroupId> destinations,
            Map<GroupId, Map<Long, StreamLoad>> loads) {
        this.loads = loads;
        this.streams = streams.stream()
                .sorted(Comparator.<StreamRef>comparingLong(this::weight).reversed())
                .toList();
        this.streams.forEach(stream -> count(stream, destinations.apply(stream), 1));
    }

    /// The heaviest first.
    List<StreamRef> streams() {
        return streams;
    }

    GroupId place(StreamRef stream) {
        return places.getOrDefault(stream.id(), stream.group());
    }

    /// The chosen moves.
    Map<StreamRef, GroupId> targets() {
        return targets;
    }

    /// Moves the stream to one of the groups: its own if that is among them, else the lightest of those with the fewest
    /// partitions of its station.
    void moveToOneOf(StreamRef stream, List<GroupId> groups) {
        move(
                stream,
                groups.contains(stream.group())
                        ? stream.group()
                        : groups.stream()
                                .min(Comparator.<GroupId>comparingInt(group -> siblings(stream, group))
                                        .thenComparingLong(this::weight))
                                .orElseThrow());
    }

    /// Moves streams from heavier to lighter groups while that narrows their difference noticeably.
    /// A group whose load is unknown is left alone.
    void balance(List<GroupId> candidates) {
        List<GroupId> groups = candidates.stream()
                .filter(group -> loads.containsKey(group)
                        || streams.stream().noneMatch(stream -> stream.group().equals(group)))
                .toList();
        boolean moved = true;
        while (moved) {
            List<GroupId> ascending = groups.stream()
                    .sorted(Comparator.comparingLong(this::weight))
                    .toList();
            moved = ascending.reversed().stream().anyMatch(heavy -> tryBalance(heavy, ascending.getFirst()));
        }
    }

    private boolean tryBalance(GroupId heavy, GroupId light) {
        long gap = weight(heavy) - weight(light);
        if (gap <= weight(heavy) / 10) {
            return false;
        }
        Optional<StreamRef> best = streams.stream()
                .filter(stream ->
                        stream.group().equals(heavy) && place(stream).equals(heavy) && weight(stream) <= gap / 4 * 3)
                .min(Comparator.<StreamRef>comparingLong(stream -> Math.abs(gap - 2 * weight(stream)))
                        .thenComparingInt(stream -> siblings(stream, light) - siblings(stream, heavy)));
        best.ifPresent(stream -> move(stream, light));
        return best.isPresent();
    }

    private void move(StreamRef stream, GroupId target) {
        count(stream, place(stream), -1);
        count(stream, target, 1);
        targets.put(stream, target);
    }

    private void count(StreamRef stream, GroupId group, int sign) {
        places.put(stream.id(), group);
        weights.merge(group, sign * weight(stream), Long::sum);
        partitions.merge(new StationIn(stream.station(), group), sign, Integer::sum);
    }

    private int siblings(StreamRef stream, GroupId group) {
        return stream.station().isEmpty() ? 0 : partitions.getOrDefault(new StationIn(stream.station(), group), 0);
    }

    private long weight(GroupId group) {
        return weights.getOrDefault(group, 0L);
    }

    private long weight(StreamRef stream) {
        StreamLoad load = loads.getOrDefault(stream.group(), Map.of()).get(stream.id());
        return STREAM_WEIGHT + (load == null ? 0 : GroupLoads.weight(load));
    }
}
