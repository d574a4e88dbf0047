package dev.stationmaster.desktop.link;

import dev.stationmaster.engine.contract.ExchangeGraph;
import dev.stationmaster.engine.contract.ExchangeMessage;
import dev.stationmaster.engine.contract.ExchangeRoute;

/// The part of a [ConsoleLink] that shows AMQP exchanges and sends to them.
public interface ExchangesLink {
    /// The first exchanges and bindings that match; the gateway limits their number.
    ExchangeGraph graph(String vhost, String filter);

    /// Sends nothing.
    ExchangeRoute route(ExchangeMessage message);

    ExchangeRoute send(ExchangeMessage message);
}
