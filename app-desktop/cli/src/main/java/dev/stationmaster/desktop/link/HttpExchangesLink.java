package dev.stationmaster.desktop.link;

import dev.stationmaster.engine.contract.ExchangeGraph;
import dev.stationmaster.engine.contract.ExchangeMessage;
import dev.stationmaster.engine.contract.ExchangeRoute;
import dev.stationmaster.gateway.api.ExchangeEndpoints;

/// An [ExchangesLink] on the management API.
record HttpExchangesLink(ApiClient api) implements ExchangesLink {
    @Override
    public ExchangeGraph graph(String vhost, String filter) {
        return api.send(ExchangeEndpoints.GRAPH
                .call()
                .query(ExchangeEndpoints.VHOST, vhost)
                .queryIfSet(ExchangeEndpoints.FILTER, filter));
    }

    @Override
    public ExchangeRoute route(ExchangeMessage message) {
        return api.send(ExchangeEndpoints.ROUTE.call().body(message));
    }

    @Override
    public ExchangeRoute send(ExchangeMessage message) {
        return api.send(ExchangeEndpoints.SEND.call().body(message));
    }
}
