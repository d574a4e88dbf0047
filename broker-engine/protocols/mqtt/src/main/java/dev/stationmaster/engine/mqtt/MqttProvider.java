package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.protocolserver.ChannelProvider;
import dev.stationmaster.engine.protocolserver.ProtocolContext;
import dev.stationmaster.engine.protocolserver.ProtocolHost;

/// Provides MQTT. Thread-safe.
public final class MqttProvider extends ChannelProvider<MqttServer> {
    private final String anonymousUser;

    /// @param port negative if MQTT is disabled
    public MqttProvider(ProtocolHost host, int port, String anonymousUser) {
        super(host, "MQTT", port);
        this.anonymousUser = anonymousUser;
    }

    @Override
    public String name() {
        return "mqtt";
    }

    @Override
    protected MqttServer newServer(ProtocolContext context) {
        return new MqttServer(context, anonymousUser);
    }
}
