package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.protocolserver.ChannelServer;
import dev.stationmaster.engine.protocolserver.ProtocolContext;
import io.netty.channel.Channel;

public final class MqttServer implements ChannelServer {
    public MqttServer(ProtocolContext context, String anonymousUser) {}

    @Override
    public void accept(Channel channel) {
        channel.close();
    }

    @Override
    public void sweep() {}
}
