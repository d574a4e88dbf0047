package dev.stationmaster.desktop.feature.groups;

import dev.stationmaster.gateway.contract.GroupView;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A group's position in one partition.
///
/// @param figures null if the partition did not respond
/// @param scale the lag that fills a bar; the same for all partitions of a group
record PartitionRow(int number, GroupView.@Nullable Partition figures, long scale) {
    /// A few messages in flight do not fill a bar.
    private static final long SCALE_MIN = 50;

    /// All partitions in order, including those that did not respond.
    static List<PartitionRow> of(GroupView view) {
        long scale = view.partitions().stream()
                .mapToLong(partition -> partition.inHand() + partition.undelivered())
                .reduce(SCALE_MIN, Math::max);
        Map<Integer, PartitionRow> rows = new TreeMap<>();
        view.missing().forEach(number -> rows.put(number, new PartitionRow(number, null, scale)));
        view.partitions()
                .forEach(partition ->
                        rows.put(partition.partition(), new PartitionRow(partition.partition(), partition, scale)));
        return List.copyOf(rows.values());
    }
}
