package dev.stationmaster.desktop.map;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.preview.PreviewAttention;
import dev.stationmaster.desktop.services.Service;
import dev.stationmaster.desktop.services.ServiceDirectory;
import dev.stationmaster.desktop.services.ServiceText;
import dev.stationmaster.gateway.contract.SystemMapView;
import dev.stationmaster.gateway.contract.SystemMapView.Flow;
import dev.stationmaster.gateway.contract.SystemMapView.Vertex;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A client that is missing from an incomplete map may still be connected.
class IncompleteMapTest {
    @ParameterizedTest
    @CsvSource({"true, disconnected", "false, unknown"})
    void anUnseenClientIsDisconnectedOnlyOnACompleteMap(boolean isComplete, String state) {
        Vertex client =
                new Vertex("service:a", SystemMapView.SERVICE, "a", "a", "", List.of("mqtt"), 0, 0L, 1_000, List.of());
        Vertex station = new Vertex("station:s", SystemMapView.STATION, "s", "s", "", List.of(), 0, 0L, 0, List.of());
        Flow flow = new Flow(client.id(), station.id(), SystemMapView.PUBLISH, "", "", null, null, 1_000, List.of());
        SystemMapView map = new SystemMapView(
                List.of(client, station),
                List.of(flow),
                isComplete ? List.of() : List.of("The clients of node 3 are missing."));

        for (String focus : List.of("", station.id())) {
            MapGraph graph = MapGraph.of(MapSelection.of(map, focus, ""));
            assertThat(MapText.detail(graph.box(client.id()))).isEqualTo(state);
        }
        Service service = new ServiceDirectory(map, List.of())
                .list(PreviewAttention.listOf())
                .getFirst()
                .service();
        assertThat(service.outputs()).extracting(ServiceText::rate).containsExactly(state);
    }
}
