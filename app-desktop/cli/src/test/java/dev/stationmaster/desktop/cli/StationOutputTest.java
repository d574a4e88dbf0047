package dev.stationmaster.desktop.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.StationView;
import dev.stationmaster.gateway.contract.StationsView;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StationOutputTest {

    @Test
    void onlyATerminalGetsTheLagAndTheRetention() {
        StationsView.Row row = StationsView.Row.builder()
                .name("orders")
                .partitions(2)
                .replicas(1)
                .groups(3)
                .maxLag(90L)
                .deadLetters(0L)
                .retention("kept 7 d")
                .build();
        StationsView view = new StationsView(List.of(row), 0, List.of(), null);

        assertThat(StationOutput.list(view, true).getLast())
                .isEqualToNormalizingWhitespace("orders 2 1 ? 3 90 0 kept 7 d");
        assertThat(StationOutput.list(view, false).getLast()).isEqualToNormalizingWhitespace("orders 2 1 ? 3 0");
    }

    @Test
    void infoShowsWhatASilentPartitionHoldsAsUnknown() {
        StationView.Settings settings = new StationView.Settings(
                "orders", "messages", 10, "", "file", 1, 1, 1000, true, true, "", "", "always", "root", 0, List.of());
        StationView view = StationView.builder(settings, new StationView.History(0, 0, List.of(), List.of(), Map.of()))
                .partitions(
                        List.of(new StationView.Partition(1, 0, 1, 0, false, null, null, null, null, null, List.of())))
                .missing(List.of("orders/1"))
                .build();

        assertThat(StationOutput.info(view).stream().map(line -> line.strip().replaceAll(" +", " ")))
                .startsWith("Warning: no response from orders/1. Figures may be incomplete.")
                .contains("Retention: messages=10", "Dead letter count: ?", "1 none 0 of 1 ? ? ?");
    }
}
