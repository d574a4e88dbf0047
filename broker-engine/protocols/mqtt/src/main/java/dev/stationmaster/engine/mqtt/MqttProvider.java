package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.protocolserver.ChannelProvider;
import dev.stationmaster.engine.protocolserver.ProtocolApi;
import dev.stationmaster.engine.protocolserver.ProtocolContext;
import dev.stationmaster.engine.protocolserver.ProtocolHost;
import dev.stationmaster.engine.stationclient.TopicAddress;
import java.util.Optional;

/// Provides MQTT. Thread-safe.
public final class MqttProvider extends ChannelProvider<MqttServer> {
    private final ProtocolHost host;
    private final String anonymousUser;
    private final int inflightMax;
    private final long startNanos = System.nanoTime();

    /// @param port negative if MQTT is disabled
    /// @param anonymousUser whose rights a client without credentials gets; `""` to refuse it
    /// @param inflightMax unacknowledged deliveries to a client that cannot state a Receive Maximum
    public MqttProvider(ProtocolHost host, int port, String anonymousUser, int inflightMax) {
        super(host, "MQTT", port);
        this.host = host;
        this.anonymousUser = anonymousUser;
        this.inflightMax = inflightMax;
    }

    @Override
    public String name() {
        return "mqtt";
    }

    @Override
    public void serve(ProtocolApi api) {
        new PublishApi(() -> server().services()).serve(api);
        new SessionApi(api, () -> server().services(), () -> host.hasTables(SessionRecords.TABLE)).serve(api);
        api.aroundDeletions((station, delete) -> {
            Optional<MqttServer> server = usedServer();
            if (server.isPresent()) {
                return server.get().deleteStation(station, delete);
            }
            boolean _ = delete.getAsBoolean();
            return "";
        });
    }

    @Override
    protected boolean hasStoredState(ProtocolHost node) {
        return super.hasStoredState(node) || node.hasStation(TopicAddress.DEFAULT_STATION);
    }

    @Override
    protected MqttServer newServer(ProtocolContext context) {
        return new MqttServer(context, anonymousUser, inflightMax, startNanos);
    }
}
