package dev.stationmaster.gateway.watch;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.contract.StoredKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Raft groups in words for people, who know stations and partitions only.
public final class PartitionNames {
    private static final String META = "meta";

    private final Map<String, List<String>> byGroup = new HashMap<>();
    private final Map<String, String> byStream = new HashMap<>();
    private final Map<String, String> stationsByStream = new HashMap<>();

    public PartitionNames(List<StationFigures> stations) {
        for (StationFigures station : stations) {
            List<StationsReply.Partition> partitions = station.facts().partitionList();
            for (StationsReply.Partition partition : partitions) {
                String name = partitions.size() == 1 ? station.name() : station.name() + "/" + partition.partition();
                byGroup.computeIfAbsent(partition.group(), _ -> new ArrayList<>())
                        .add(name);
                byStream.put(partition.stream(), name);
                stationsByStream.put(partition.stream(), station.name());
            }
        }
    }

    /// The partition that a stream holds, such as `orders/2`.
    String ofStream(String stream) {
        return byStream.getOrDefault(stream, stream);
    }

    public String stationOf(String stream) {
        return stationsByStream.getOrDefault(stream, StationsReply.STREAM + stream);
    }

    /// With its kind, such as `station orders/2` or `bucket prices`.
    public String describeStream(String stream) {
        String name = byStream.getOrDefault(stream, StationsReply.STREAM + stream);
        StoredKind kind = StoredKind.ofName(name);
        return kind.label() + " " + name.substring(kind.namePrefix().length());
    }

    /// Whether anything rests on the group.
    public boolean isUsed(String group) {
        return isMeta(group) || byGroup.containsKey(group);
    }

    static boolean isMeta(String group) {
        return group.equals(META);
    }

    List<String> partitions(List<String> groups) {
        return groups.stream()
                .flatMap(group -> byGroup.getOrDefault(group, List.of()).stream())
                .toList();
    }

    /// `orders/2 and 13 more partitions`
    String of(List<String> groups) {
        List<String> names = partitions(groups);
        if (names.isEmpty()) {
            return "Cluster metadata";
        }
        return switch (names.size()) {
            case 1 -> names.getFirst();
            case 2 -> names.getFirst() + " and " + names.getLast();
            default -> names.getFirst() + " and " + (names.size() - 1) + " more partitions";
        };
    }
}
