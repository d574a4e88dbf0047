package dev.stationmaster.desktop.feature.topics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.TopicSeries;
import java.util.List;
import org.junit.jupiter.api.Test;

class TopicSamplesTest {
    @Test
    void aValueHoldsUntilTheNextAndAShortPeakStaysVisible() {
        List<TopicSeries.Point> points = List.of(
                new TopicSeries.Point(0, -1), new TopicSeries.Point(600_001, 90), new TopicSeries.Point(600_002, 2));

        List<Double> values =
                TopicSamples.chart("t", points, 3_600_000).series().getFirst().values();

        assertThat(values.stream().distinct()).containsExactly(-1.0, 90.0, 2.0);
        assertThat(values).containsOnlyOnce(90.0).hasSizeBetween(300, 601);
    }
}
