package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.api.ConnectionEndpoints;
import dev.stationmaster.gateway.connection.ClosedConnectionsQuery;
import dev.stationmaster.gateway.contract.ClosedConnectionsView.Outcome;
import java.util.Locale;

/// Serves [ConnectionEndpoints#CLOSED].
public record ClosedConnectionRoutes(ClosedConnectionsQuery query) {
    public void addTo(ApiRouter router) {
        router.add(
                ConnectionEndpoints.CLOSED,
                request -> query.list(
                        Outcome.valueOf(ConnectionEndpoints.OUTCOME.of(request).toUpperCase(Locale.ROOT)),
                        ConnectionEndpoints.FILTER.of(request),
                        ConnectionEndpoints.LIMIT.countOf(request)));
    }
}
