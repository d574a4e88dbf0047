package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.protocolserver.ChannelServer;
import dev.stationmaster.engine.protocolserver.ProtocolContext;
import io.netty.channel.Channel;

public final class AmqpServer implements ChannelServer {
    public AmqpServer(ProtocolContext context) {}

    @Override
    public void accept(Channel channel) {
        channel.close();
    }

    @Override
    public void sweep() {}
}
