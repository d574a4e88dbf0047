package dev.stationmaster.desktop.feature.groups;

import dev.stationmaster.gateway.contract.GroupView;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A group's position in one partition, with the state of the partition's last [#RECENT] messages.
///
/// @param figures null if the partition did not respond
record PartitionRow(
        int number, GroupView.@Nullable Partition figures, long acknowledged, long unacknowledged, long undelivered) {
    static final int RECENT = 60;

    /// All partitions in order, including those that did not respond.
    static List<PartitionRow> of(GroupView view) {
        Map<Integer, PartitionRow> rows = new TreeMap<>();
        view.missing().forEach(number -> rows.put(number, new PartitionRow(number, null, 0, 0, 0)));
        view.partitions().forEach(partition -> rows.put(partition.partition(), of(partition, view.inHand())));
        return List.copyOf(rows.values());
    }

    private static PartitionRow of(GroupView.Partition partition, List<GroupView.InHand> oldestUnacknowledged) {
        long count = Math.min(RECENT, partition.lastSequence());
        long before = partition.lastSequence() - count;
        long undelivered = Math.min(count, partition.undelivered());
        long older = oldestUnacknowledged.stream()
                .filter(message -> message.partition() == partition.partition() && message.sequence() <= before)
                .count();
        long unacknowledged = Math.clamp(partition.inHand() - older, 0, count - undelivered);
        return new PartitionRow(
                partition.partition(), partition, count - undelivered - unacknowledged, unacknowledged, undelivered);
    }
}
