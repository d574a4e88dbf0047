package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.amqp.AmqpServer;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.grpc.GrpcServer;
import dev.stationmaster.engine.meta.LeaderDuty;
import dev.stationmaster.engine.mqtt.MqttServer;
import dev.stationmaster.engine.net.EventLoops;
import dev.stationmaster.engine.net.ProtocolPort;
import dev.stationmaster.engine.net.ReassemblyBudget;
import dev.stationmaster.engine.protocolserver.ChannelServer;
import dev.stationmaster.engine.protocolserver.ProtocolContext;
import dev.stationmaster.engine.session.ProtocolMeters;
import dev.stationmaster.engine.session.SessionServices;
import dev.stationmaster.engine.stationclient.StationBackend;
import dev.stationmaster.engine.stationclient.StationServices;
import dev.stationmaster.engine.time.Ticker;
import io.netty.channel.Channel;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A node's MQTT, AMQP and gRPC servers. The first two load their classes at the first connection. Thread-safe.
final class ProtocolPart implements AutoCloseable {
    private static final String MQTT = "mqtt";
    private static final String AMQP = "amqp";
    private static final String GRPC = "grpc";
    private static final long REASSEMBLY_BYTES = 64L << 20;
    private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(1);

    private final NodeConfig config;
    private final NodeParts parts;
    private final ReassemblyBudget reassembly;

    // Guarded by `this`.
    private final Map<String, ProtocolPort> ports = new LinkedHashMap<>();
    private final Map<String, ChannelServer> servers = new HashMap<>();
    private @Nullable StationBackend backend;
    private @Nullable SessionServices sessions;
    private @Nullable EventLoops loops;
    private @Nullable StationServices stations;
    private @Nullable GrpcServer grpc;
    private boolean isServing;

    ProtocolPart(NodeConfig config, NodeParts parts) {
        this.config = config;
        this.parts = parts;
        this.reassembly = new ReassemblyBudget(Math.max(REASSEMBLY_BYTES, 2L * config.maxPayload()), Ticker.system());
    }

    /// Not called on a bare broker, which has no stations.
    synchronized void setBackend(StationBackend stationBackend) {
        backend = stationBackend;
    }

    /// Claims the ports of MQTT and AMQP; connections wait until [#serve].
    synchronized void bind(SessionServices sessionServices, EventLoops eventLoops) {
        sessions = sessionServices;
        loops = eventLoops;
        bind(MQTT, "MQTT", config.protocols().mqtt(), eventLoops);
        bind(AMQP, "AMQP", config.protocols().amqp(), eventLoops);
    }

    private void bind(String protocol, String title, int number, EventLoops eventLoops) {
        if (number >= 0 && backend != null) {
            ProtocolPort port = new ProtocolPort(
                    title,
                    eventLoops,
                    parts.terms().tls(),
                    channel -> server(protocol).accept(channel));
            port.bind(config.clientHost(), number);
            ports.put(protocol, port);
        }
    }

    /// Takes the connections on the WebSocket port's path `/mqtt`; empty if MQTT is not served.
    Optional<Consumer<Channel>> mqttOverWebSocket() {
        return config.protocols().mqtt() < 0 || config.isBare()
                ? Optional.empty()
                : Optional.of(channel -> server(MQTT).accept(channel));
    }

    void serve() {
        GrpcServer server = null;
        synchronized (this) {
            isServing = true;
            ports.values().forEach(ProtocolPort::start);
            if (config.protocols().grpc() >= 0 && backend != null && loops != null && grpc == null) {
                server = new GrpcServer(context(GRPC), loops, parts.terms().tls());
                grpc = server;
            }
        }
        // Binding waits for the event loops, which take the lock for each MQTT or AMQP connection.
        if (server != null) {
            server.start(config.clientHost(), config.protocols().grpc());
        }
    }

    /// The meta leader cleans up for a protocol that the cluster has used, even if this node does not serve it.
    LeaderDuty duty() {
        return new LeaderDuty("protocol sweep", SWEEP_INTERVAL, SWEEP_INTERVAL, () -> () -> {
            usedServer(MQTT).ifPresent(ChannelServer::sweep);
            usedServer(AMQP).ifPresent(ChannelServer::sweep);
        });
    }

    private synchronized Optional<ChannelServer> usedServer(String protocol) {
        String prefix = StationsReply.INTERNAL_STREAM + protocol;
        boolean isUsed = isServing
                && backend != null
                && (servers.containsKey(protocol)
                        || backend.directory().streams().stream()
                                .anyMatch(stream -> stream.name().startsWith(prefix)));
        return isUsed ? Optional.of(server(protocol)) : Optional.empty();
    }

    private synchronized ChannelServer server(String protocol) {
        return servers.computeIfAbsent(
                protocol,
                _ -> protocol.equals(MQTT)
                        ? new MqttServer(context(MQTT), config.protocols().mqttAnonymous())
                        : new AmqpServer(context(AMQP)));
    }

    private ProtocolContext context(String protocol) {
        if (sessions == null) {
            throw new IllegalStateException("The client ports are not bound yet");
        }
        return new ProtocolContext(sessions, stations(), new ProtocolMeters(parts.metrics(), protocol), reassembly);
    }

    synchronized StationServices stations() {
        if (backend == null) {
            throw new IllegalStateException("A bare broker has no stations");
        }
        if (stations == null) {
            stations = new StationServices(backend);
            stations.routeTopics(AMQP, AmqpServer.TABLE, () -> ((AmqpServer) server(AMQP)).topicRouter());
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
        ports.forEach((protocol, port) -> bound.put(protocol, port.port()));
        if (grpc != null) {
            bound.put(GRPC, grpc.port());
        }
        return bound;
    }

    /// Open connections stay; the registry ends them.
    void stopAccepting() {
        Iterable<ProtocolPort> open;
        GrpcServer grpcServer;
        // Closing waits for the event loops, which may be waiting for this lock.
        synchronized (this) {
            open = List.copyOf(ports.values());
            grpcServer = grpc;
        }
        open.forEach(ProtocolPort::close);
        if (grpcServer != null) {
            grpcServer.close();
        }
    }

    @Override
    public synchronized void close() {
        isServing = false;
        if (stations != null) {
            stations.close();
        }
    }
}
