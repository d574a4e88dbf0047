package dev.stationmaster.desktop.feature.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.stationmaster.desktop.control.PositionBar;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.gateway.contract.GroupView;
import java.util.List;
import org.junit.jupiter.api.Test;

class PartitionRowTest {
    @Test
    void allBarsHaveTheScaleOfTheLargestLag() {
        GroupView billing = new PreviewLink().group("orders", "billing");
        GroupView view = GroupView.builder(billing.summary(), billing.settings())
                .partitions(List.of(
                        new GroupView.Partition(1, 1, 256, 281, 573, 3, 292, 0, null, null),
                        new GroupView.Partition(3, 1, 266, 271, 343, 1, 72, 0, null, null)))
                .missing(List.of(2))
                .build();

        assertThat(PartitionRow.of(view))
                .extracting(PartitionRow::number, row -> row.figures() != null, PartitionRow::scale)
                .containsExactly(tuple(1, true, 295L), tuple(2, false, 295L), tuple(3, true, 295L));
    }

    @Test
    void theLengthOfABarIsItsLag() {
        PositionBar bar = new PositionBar(0, 1, 72, 295);
        bar.resize(590, 20);
        bar.layout();

        assertThat(bar.getChildren())
                .extracting(part -> part.getLayoutBounds().getWidth())
                .containsExactly(0.0, 2.0, 144.0);
    }
}
