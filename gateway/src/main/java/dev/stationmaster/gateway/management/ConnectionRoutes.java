package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.api.ConnectionEndpoints;
import dev.stationmaster.gateway.connection.ConnectionAdmin;
import dev.stationmaster.gateway.connection.ConnectionsQuery;
import dev.stationmaster.gateway.contract.ConnectionsView;
import dev.stationmaster.gateway.contract.DoneView;
import java.util.Locale;

/// Serves [ConnectionEndpoints].
public final class ConnectionRoutes {
    private final ConnectionsQuery query;
    private final ConnectionAdmin admin;

    public ConnectionRoutes(ConnectionsQuery query, ConnectionAdmin admin) {
        this.query = query;
        this.admin = admin;
    }

    public void addTo(ApiRouter router) {
        router.add(ConnectionEndpoints.LIST, this::list);
        router.add(
                ConnectionEndpoints.GET,
                request -> admin.get(ConnectionEndpoints.NODE.countOf(request), ConnectionEndpoints.ID.of(request)));
        router.add(ConnectionEndpoints.DISCONNECT, request -> {
            admin.disconnect(request.body());
            return DoneView.OK;
        });
    }

    private ConnectionsView list(ApiRequest<Void> request) {
        return query.list(
                ConnectionEndpoints.FILTER.of(request),
                ConnectionsView.Order.valueOf(
                        ConnectionEndpoints.SORT.of(request).toUpperCase(Locale.ROOT)),
                ConnectionEndpoints.LIMIT.countOf(request));
    }
}
