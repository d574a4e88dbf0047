package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.api.ConnectionEndpoints;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.SystemMapView;
import java.util.function.Function;
/// Serves [ConnectionEndpoints#MAP].

public record MapRoutes(Function<Rights, SystemMapView> map) {
    public void addTo(ApiRouter router) {
        router.add(ConnectionEndpoints.MAP, request -> map.apply(request.rights()));
    }
}
