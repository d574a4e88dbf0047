package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.api.HistoryEndpoints;
import dev.stationmaster.gateway.cluster.NodesHistoryQuery;
import dev.stationmaster.gateway.station.StationHistoryQuery;

/// `/api/console/history/*`.
public final class HistoryRoutes {
    private final StationHistoryQuery station;
    private final NodesHistoryQuery nodes;

    public HistoryRoutes(StationHistoryQuery station, NodesHistoryQuery nodes) {
        this.station = station;
        this.nodes = nodes;
    }

    public void addTo(ApiRouter router) {
        router.add(
                HistoryEndpoints.GET_STATION,
                request -> station.view(
                        request.pathValue("name"), HistoryEndpoints.SECONDS.of(request), request.rights()));
        router.add(
                HistoryEndpoints.GET_NODES,
                request -> nodes.view(HistoryEndpoints.SECONDS.of(request), request.rights()));
    }
}
