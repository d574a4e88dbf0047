package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.api.StationEndpoints;
import dev.stationmaster.gateway.station.StationDefaultsAdmin;

/// Serves the defaults of new stations.
public final class StationDefaultsRoutes {
    private final StationDefaultsAdmin defaults;

    public StationDefaultsRoutes(StationDefaultsAdmin defaults) {
        this.defaults = defaults;
    }

    public void addTo(ApiRouter router) {
        router.add(StationEndpoints.DEFAULTS, _ -> defaults.view());
        router.add(StationEndpoints.SET_DEFAULTS, request -> defaults.update(request.body()));
    }
}
