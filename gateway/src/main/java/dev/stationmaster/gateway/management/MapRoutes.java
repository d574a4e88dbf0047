package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.api.ConnectionEndpoints;
import dev.stationmaster.gateway.map.MapQuery;

/// Serves [ConnectionEndpoints#MAP].
public record MapRoutes(MapQuery map) {
    public void addTo(ApiRouter router) {
        router.add(ConnectionEndpoints.MAP, request -> map.view(request.rights()));
    }
}
