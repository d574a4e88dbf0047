package dev.stationmaster.gateway.management;

import dev.stationmaster.engine.contract.MqttSessionRequests;
import dev.stationmaster.gateway.api.MqttSessionEndpoints;
import dev.stationmaster.gateway.connection.MqttSessionAdmin;
import dev.stationmaster.gateway.contract.MqttSessionsView;
import java.util.Locale;

/// Serves [MqttSessionEndpoints].
public record MqttSessionRoutes(MqttSessionAdmin sessions) {
    public void addTo(ApiRouter router) {
        router.add(
                MqttSessionEndpoints.LIST,
                request -> sessions.list(
                        MqttSessionEndpoints.FILTER.of(request),
                        MqttSessionsView.Order.valueOf(
                                MqttSessionEndpoints.SORT.of(request).toUpperCase(Locale.ROOT)),
                        MqttSessionEndpoints.OFFSET.countOf(request),
                        MqttSessionEndpoints.LIMIT.countOf(request)));
        router.add(
                MqttSessionEndpoints.GET,
                request -> sessions.get(new MqttSessionRequests.Query(
                        MqttSessionEndpoints.CLIENT_ID.of(request),
                        MqttSessionEndpoints.FILTER_TEXT.of(request),
                        MqttSessionEndpoints.OFFSET.countOf(request),
                        MqttSessionEndpoints.LIMIT.countOf(request))));
        router.add(MqttSessionEndpoints.DELETE, request -> sessions.delete(request.body()));
        router.add(
                MqttSessionEndpoints.NAMES,
                request -> sessions.names(MqttSessionEndpoints.KNOWN.of(request), request.rights()));
    }
}
