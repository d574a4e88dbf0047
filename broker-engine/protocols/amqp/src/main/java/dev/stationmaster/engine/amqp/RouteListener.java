package dev.stationmaster.engine.amqp;

/// Observes a message's way through the exchanges. It is called on the publish path.
interface RouteListener {
    void onExchange(Exchange exchange);

    /// @param isFirst false if the destination does not exist, or another binding has already reached it
    void onBinding(Binding binding, boolean isFirst);

    void onAlternate(Exchange exchange, String alternate);
}
