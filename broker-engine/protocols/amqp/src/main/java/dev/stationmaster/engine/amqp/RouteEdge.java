package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.contract.ExchangeGraph.ExchangeEdge;

/// A way between two qualified names.
///
/// @param kind as in [ExchangeEdge]
record RouteEdge(String kind, String from, String to) {
    static RouteEdge of(Binding binding) {
        String kind = binding.isToExchange() ? ExchangeEdge.TO_EXCHANGE : ExchangeEdge.TO_QUEUE;
        return new RouteEdge(kind, binding.source(), binding.destination());
    }

    static RouteEdge ofAlternate(Exchange exchange, String alternate) {
        return new RouteEdge(ExchangeEdge.ALTERNATE, exchange.name(), alternate);
    }

    static RouteEdge ofDefault(String defaultExchange, String queue) {
        return new RouteEdge(ExchangeEdge.TO_QUEUE, defaultExchange, queue);
    }

    boolean leadsToQueue() {
        return kind.equals(ExchangeEdge.TO_QUEUE);
    }
}
