package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.protocolserver.ChannelProvider;
import dev.stationmaster.engine.protocolserver.ProtocolContext;
import dev.stationmaster.engine.protocolserver.ProtocolHost;
import dev.stationmaster.engine.stationclient.StationServices;

/// Provides AMQP, and routes the topic publishes of other protocols through its bindings. Thread-safe.
public final class AmqpProvider extends ChannelProvider<AmqpServer> {
    /// @param port negative if AMQP is disabled
    public AmqpProvider(ProtocolHost host, int port) {
        super(host, "AMQP", port);
    }

    @Override
    public String name() {
        return AmqpServer.PROTOCOL;
    }

    @Override
    public void routeTopics(StationServices stations) {
        stations.routeTopics(name(), AmqpServer.TABLE, () -> server().topicRouter());
    }

    @Override
    protected AmqpServer newServer(ProtocolContext context) {
        return new AmqpServer(context);
    }
}
