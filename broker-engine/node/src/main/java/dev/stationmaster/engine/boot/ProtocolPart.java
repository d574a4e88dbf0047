package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.amqp.AmqpProvider;
import dev.stationmaster.engine.contract.ClientFlows;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.grpc.GrpcProvider;
import dev.stationmaster.engine.meta.LeaderDuty;
import dev.stationmaster.engine.mqtt.MqttProvider;
import dev.stationmaster.engine.net.EventLoops;
import dev.stationmaster.engine.net.Listener;
import dev.stationmaster.engine.net.ReassemblyBudget;
import dev.stationmaster.engine.protocolserver.FlowApi;
import dev.stationmaster.engine.protocolserver.IncidentApi;
import dev.stationmaster.engine.protocolserver.ProtocolApi;
import dev.stationmaster.engine.protocolserver.ProtocolContext;
import dev.stationmaster.engine.protocolserver.ProtocolHost;
import dev.stationmaster.engine.protocolserver.ProtocolProvider;
import dev.stationmaster.engine.session.ProtocolMeters;
import dev.stationmaster.engine.session.SessionServices;
import dev.stationmaster.engine.stationclient.StationBackend;
import dev.stationmaster.engine.stationclient.StationServices;
import dev.stationmaster.engine.time.Ticker;
import io.netty.channel.Channel;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A node's protocol providers and the services that they share. Thread-safe.
final class ProtocolPart implements ProtocolHost, AutoCloseable {
    private static final long REASSEMBLY_BYTES = 64L << 20;
    private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(1);

    private final NodeConfig config;
    private final NodeParts parts;
    private final ReassemblyBudget reassembly;
    private final MqttProvider mqtt;
    private final List<ProtocolProvider> providers;

    // Guarded by `this`.
    private @Nullable StationBackend backend;
    private @Nullable SessionServices sessions;
    private @Nullable StationServices stations;
    private boolean isServing;

    ProtocolPart(NodeConfig config, NodeParts parts) {
        this.config = config;
        this.parts = parts;
        this.reassembly = new ReassemblyBudget(Math.max(REASSEMBLY_BYTES, 2L * config.maxPayload()), Ticker.system());
        NodeConfig.Protocols protocols = config.protocols();
        this.mqtt = new MqttProvider(this, protocols.mqtt(), protocols.mqttAnonymous(), protocols.mqttMaxInflight());
        this.providers =
                List.of(mqtt, new AmqpProvider(this, protocols.amqp()), new GrpcProvider(this, protocols.grpc()));
    }

    /// Not called on a bare broker, which has no stations.
    synchronized void setBackend(StationBackend stationBackend) {
        backend = stationBackend;
        providers.forEach(provider -> provider.serve(new ProtocolApi(stationBackend)));
    }

    /// Prepares the listeners; connections wait until [#serve].
    synchronized void bind(SessionServices sessionServices, EventLoops eventLoops) {
        sessions = sessionServices;
        if (backend != null) {
            new FlowApi(backend, sessionServices.registry(), this::listening).serve();
            new IncidentApi(backend, sessionServices.registry(), providers).serve();
            providers.forEach(provider ->
                    provider.bind(config.clientHost(), eventLoops, parts.terms().tls()));
        }
    }

    /// Takes the MQTT connections of the WebSocket port; empty if MQTT is not served.
    Optional<Consumer<Channel>> mqttOverWebSocket() {
        return config.protocols().mqtt() < 0 || config.isBare() ? Optional.empty() : Optional.of(mqtt::accept);
    }

    void serve() {
        synchronized (this) {
            isServing = true;
        }
        providers.forEach(ProtocolProvider::start);
    }

    /// The meta leader cleans up for a protocol that the cluster has used, even if this node does not serve it.
    LeaderDuty duty() {
        return new LeaderDuty(
                "protocol sweep",
                SWEEP_INTERVAL,
                SWEEP_INTERVAL,
                () -> () -> providers.forEach(ProtocolProvider::sweep));
    }

    @Override
    public synchronized boolean isServing() {
        return isServing && backend != null;
    }

    @Override
    public synchronized boolean hasTables(String protocol) {
        String prefix = StationsReply.INTERNAL_STREAM + protocol;
        return backend != null
                && backend.directory().streams().stream()
                        .anyMatch(stream -> stream.name().startsWith(prefix));
    }

    @Override
    public synchronized boolean hasStation(String name) {
        return backend != null && backend.directory().station(name) != null;
    }

    @Override
    public synchronized ProtocolContext newContext(String protocol) {
        if (sessions == null) {
            throw new IllegalStateException("The client ports are not bound yet");
        }
        return new ProtocolContext(sessions, stations(), new ProtocolMeters(parts.metrics(), protocol), reassembly);
    }

    private synchronized Map<Long, List<ClientFlows.Listening>> listening() {
        return stations == null ? Map.of() : stations.listening();
    }

    synchronized StationServices stations() {
        if (backend == null) {
            throw new IllegalStateException("A bare broker has no stations");
        }
        if (stations == null) {
            stations = new StationServices(backend);
            for (ProtocolProvider provider : providers) {
                provider.routeTopics(stations);
            }
            stations.start();
        }
        return stations;
    }

    ReassemblyBudget reassembly() {
        return reassembly;
    }

    /// The bound ports by protocol.
    synchronized Map<String, Integer> ports() {
        Map<String, Integer> bound = new LinkedHashMap<>();
        listeners().forEach((protocol, listener) -> bound.put(protocol, listener.port()));
        return bound;
    }

    /// The listeners by protocol.
    synchronized Map<String, Listener> listeners() {
        Map<String, Listener> listeners = new LinkedHashMap<>();
        providers.forEach(provider -> provider.listener().ifPresent(open -> listeners.put(provider.name(), open)));
        return listeners;
    }

    /// Open connections stay; the registry ends them.
    void stopAccepting() {
        providers.forEach(ProtocolProvider::close);
    }

    @Override
    public synchronized void close() {
        isServing = false;
        if (stations != null) {
            stations.close();
        }
    }
}
