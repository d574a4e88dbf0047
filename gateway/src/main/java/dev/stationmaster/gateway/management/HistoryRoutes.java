package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.cluster.NodesHistoryQuery;
import dev.stationmaster.gateway.contract.NodesHistoryView;
import dev.stationmaster.gateway.contract.StationHistoryView;
import dev.stationmaster.gateway.http.Parameter;
import dev.stationmaster.gateway.http.Response;
import dev.stationmaster.gateway.http.Route;
import dev.stationmaster.gateway.http.Router;
import dev.stationmaster.gateway.station.StationHistoryQuery;

/// `/api/console/history/*`.
public final class HistoryRoutes {
    private static final Parameter.Whole SECONDS = Parameter.seconds("seconds", 1, 604_800)
            .or(900)
            .means("Length of the history in seconds, or a duration such as `2h`");

    private final StationHistoryQuery station;
    private final NodesHistoryQuery nodes;

    public HistoryRoutes(StationHistoryQuery station, NodesHistoryQuery nodes) {
        this.station = station;
        this.nodes = nodes;
    }

    public void addTo(Router router) {
        router.add(Route.get(
                                "/api/console/history/stations/{name}",
                                request -> json(station.view(request.pathValue("name"), SECONDS.of(request))))
                        .says("Get the metrics history of a station")
                        .with(SECONDS)
                        .answers(StationHistoryView.class)
                        .refuses(400, 404))
                .add(Route.get("/api/console/history/nodes", request -> json(nodes.view(SECONDS.of(request))))
                        .says("Get the metrics history of all nodes")
                        .with(SECONDS)
                        .answers(NodesHistoryView.class)
                        .refuses(400));
    }

    private static Response json(Object value) {
        return Response.json(200, Json.bytes(value));
    }
}
