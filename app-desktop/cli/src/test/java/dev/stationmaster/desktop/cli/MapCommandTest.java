package dev.stationmaster.desktop.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.SystemMapView;
import dev.stationmaster.gateway.contract.SystemMapView.Flow;
import dev.stationmaster.gateway.contract.SystemMapView.Vertex;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MapCommandTest {
    @ParameterizedTest
    @CsvSource({"true, gone", "false, unknown"})
    void anUnseenFlowIsGoneOnlyOnACompleteMap(boolean isComplete, String state) {
        Vertex client =
                new Vertex("service:a", SystemMapView.SERVICE, "a", "a", "", List.of("mqtt"), 0, 0L, 1_000, List.of());
        Vertex station = new Vertex("station:s", SystemMapView.STATION, "s", "s", "", List.of(), 0, 0L, 0, List.of());
        Flow flow = new Flow(client.id(), station.id(), SystemMapView.PUBLISH, "", "", null, null, 1_000, List.of());
        List<String> gaps = isComplete ? List.of() : List.of("The clients of node 3 are missing.");

        List<String> lines = MapCommand.lines(new SystemMapView(List.of(client, station), List.of(flow), gaps));

        assertThat(lines.get(1)).startsWith("service a").endsWith(state);
    }
}
