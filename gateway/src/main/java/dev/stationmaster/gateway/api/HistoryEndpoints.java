package dev.stationmaster.gateway.api;

import static dev.stationmaster.gateway.endpoint.Permission.Global.AUTHENTICATED;
import static dev.stationmaster.gateway.endpoint.RequestField.path;

import dev.stationmaster.gateway.contract.NodesHistoryView;
import dev.stationmaster.gateway.contract.StationHistoryView;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.gateway.endpoint.Parameter;
import dev.stationmaster.gateway.endpoint.Permission.Read;

/// The history of metrics.
public final class HistoryEndpoints {
    public static final Parameter.Whole SECONDS = Parameter.seconds("seconds", 1, 604_800)
            .or(900)
            .means("Length of the history in seconds, or a duration such as `2h`");

    public static final ApiEndpoint<Void, StationHistoryView> GET_STATION = ApiEndpoint.get(
                    "/api/console/history/stations/{name}", new Read(path("name")))
            .summary("Get the metrics history of a station")
            .parameters(SECONDS)
            .returns(StationHistoryView.class)
            .errors(400, 404);

    public static final ApiEndpoint<Void, NodesHistoryView> GET_NODES = ApiEndpoint.get(
                    "/api/console/history/nodes", AUTHENTICATED)
            .summary("Get the metrics history of all nodes")
            .parameters(SECONDS)
            .returns(NodesHistoryView.class)
            .errors(400);

    private HistoryEndpoints() {}
}
