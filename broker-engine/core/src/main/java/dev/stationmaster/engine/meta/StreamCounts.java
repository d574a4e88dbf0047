package dev.stationmaster.engine.meta;

import dev.stationmaster.engine.replication.GroupId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The number of streams in each group, by which apply places new streams. Part of [MetaState].
final class StreamCounts {
    private final Map<String, Integer> counts = new HashMap<>();

    void add(GroupId group) {
        counts.merge(group.name(), 1, Integer::sum);
    }

    void remove(GroupId group) {
        counts.merge(group.name(), -1, Integer::sum);
    }

    void clear() {
        counts.clear();
    }

    List<GroupId> groupsWithStreams() {
        return counts.entrySet().stream()
                .filter(group -> group.getValue() > 0)
                .map(group -> new GroupId(group.getKey()))
                .toList();
    }

    /// The group with the fewest streams; the first by name among equals.
    GroupId leastUsed(List<String> groups) {
        return new GroupId(groups.stream()
                .min(Comparator.<String>comparingInt(group -> counts.getOrDefault(group, 0))
                        .thenComparing(Comparator.naturalOrder()))
                .orElseThrow(() -> new IllegalStateException("a stream needs at least one allowed group")));
    }

    /// The groups that have the fewest of a station's partitions.
    static List<String> withFewestOf(List<StreamRef> partitions, List<String> groups) {
        Map<String, Long> placed = partitions.stream()
                .collect(Collectors.groupingBy(stream -> stream.group().name(), Collectors.counting()));
        long fewest = groups.stream()
                .mapToLong(group -> placed.getOrDefault(group, 0L))
                .min()
                .orElse(0);
        return groups.stream()
                .filter(group -> placed.getOrDefault(group, 0L) == fewest)
                .toList();
    }
}
