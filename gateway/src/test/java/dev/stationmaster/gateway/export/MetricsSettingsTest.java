package dev.stationmaster.gateway.export;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.watch.StationFigures;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MetricsSettingsTest {
    @Test
    void theSeriesLimitDropsSeries() {
        assertThat(page(Map.of())).contains("memphis_exporter_series_dropped 0.0");
        assertThat(page(Map.of("STATIONMASTER_METRICS_SERIES_MAX", "1000")))
                .anyMatch(line -> line.matches("memphis_exporter_series_dropped [1-9].*"));
    }

    @Test
    void summedPartitionsHaveNoLabel() {
        assertThat(page(Map.of())).anyMatch(line -> line.contains("partition="));
        assertThat(page(Map.of("STATIONMASTER_METRICS_SUM_PARTITIONS", "true")))
                .noneMatch(line -> line.contains("partition="));
    }

    private static List<String> page(Map<String, String> variables) {
        return new ExporterPage(MetricsSettings.from(variables))
                .scrape(MetricsCollectorTest.reading(IntStream.range(0, 100)
                        .mapToObj(number -> ExporterPage.station("s" + number, 1))
                        .toArray(StationFigures[]::new)));
    }
}
