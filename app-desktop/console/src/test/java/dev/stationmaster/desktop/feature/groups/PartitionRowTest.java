package dev.stationmaster.desktop.feature.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.gateway.contract.GroupView;
import java.util.List;
import org.junit.jupiter.api.Test;

class PartitionRowTest {
    @Test
    void theBarsCountTheLastSixtyMessages() {
        GroupView billing = new PreviewLink().group("orders", "billing");
        List<GroupView.Partition> partitions = List.of(
                new GroupView.Partition(1, 1, 44, 60, 427, 2, 367, 0, null, null),
                new GroupView.Partition(3, 1, 980, 995, 1000, 15, 5, 0, null, null),
                new GroupView.Partition(4, 1, 99, 1000, 1000, 1, 0, 1, null, null),
                new GroupView.Partition(5, 1, 4, 6, 10, 2, 4, 0, null, null));
        List<GroupView.InHand> stuck = List.of(new GroupView.InHand(4, 100, "b-1", 3, 0, false));
        GroupView view =
                new GroupView(billing.summary(), billing.settings(), partitions, List.of(), stuck, 0, List.of(2));

        assertThat(PartitionRow.of(view))
                .extracting(
                        PartitionRow::number,
                        row -> row.figures() != null,
                        PartitionRow::acknowledged,
                        PartitionRow::unacknowledged,
                        PartitionRow::undelivered)
                .containsExactly(
                        tuple(1, true, 0L, 0L, 60L),
                        tuple(2, false, 0L, 0L, 0L),
                        tuple(3, true, 40L, 15L, 5L),
                        tuple(4, true, 60L, 0L, 0L),
                        tuple(5, true, 4L, 2L, 4L));
    }
}
