package dev.stationmaster.gateway.management;

import dev.stationmaster.engine.contract.ExchangeRequests;
import dev.stationmaster.gateway.api.ExchangeEndpoints;
import dev.stationmaster.gateway.station.Exchanges;

/// Serves [ExchangeEndpoints].
public final class ExchangeRoutes {
    private final Exchanges exchanges;

    public ExchangeRoutes(Exchanges exchanges) {
        this.exchanges = exchanges;
    }

    public void addTo(ApiRouter router) {
        router.add(
                ExchangeEndpoints.GRAPH,
                request -> exchanges.graph(new ExchangeRequests.Query(
                        request.user(),
                        ExchangeEndpoints.VHOST.of(request),
                        ExchangeEndpoints.EXCHANGE.maybeOf(request).orElse(null),
                        ExchangeEndpoints.FILTER.of(request),
                        ExchangeEndpoints.LIMIT.countOf(request))));
        router.add(ExchangeEndpoints.ROUTE, request -> exchanges.route(request.user(), request.body()));
        router.add(ExchangeEndpoints.SEND, request -> exchanges.send(request.user(), request.body()));
    }
}
