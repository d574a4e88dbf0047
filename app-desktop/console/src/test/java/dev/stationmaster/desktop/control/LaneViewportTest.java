package dev.stationmaster.desktop.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.stationmaster.desktop.control.LanesChart.Axis;
import dev.stationmaster.desktop.control.LanesChart.Lane;
import dev.stationmaster.desktop.control.LanesChart.Mark;
import dev.stationmaster.desktop.control.LanesChart.Stop;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LaneViewportTest {
    private static Lane lane(long... times) {
        return new Lane(
                "",
                LongStream.of(times)
                        .mapToObj(time -> new Mark(Stop.SETTLED, 1, time, 1, "", "", time))
                        .toList());
    }

    @Test
    void lanesShareColumnsWithoutReorderingTime() {
        LaneLayout layout = new LaneLayout(List.of(lane(10, 20, 50), lane(30, 40)), Axis.DELIVERY);
        assertThat(List.of(layout.age(0, 0), layout.age(0, 1), layout.age(0, 2)))
                .containsExactly(2.0, 1.0, 0.0);
        assertThat(List.of(layout.age(1, 0), layout.age(1, 1))).containsExactly(1.0, 0.0);
        assertThat(layout.ageOf(35)).isEqualTo(0.5);
        assertThat(new LaneLayout(List.of(lane(10, 50)), Axis.TIME).span()).isEqualTo(40);
    }

    @Test
    void zoomKeepsItsAnchorAndScrollingStopsAtBothEnds() {
        LaneViewport viewport = new LaneViewport(Axis.DELIVERY);
        viewport.setEdges(0, 1_000);
        viewport.setSpan(400);
        assertThat(viewport.isNearOldest()).isFalse();
        double anchor = viewport.age(300);
        viewport.zoom(2, 300);
        assertThat(viewport.x(anchor)).isCloseTo(300, within(1e-6));
        viewport.scroll(Double.MAX_VALUE);
        assertThat(viewport.x(400)).isCloseTo(0, within(1e-6));
        assertThat(viewport.isNearOldest()).isTrue();
        viewport.scroll(-1e9);
        assertThat(viewport.isAtNewest()).isTrue();
    }
}
