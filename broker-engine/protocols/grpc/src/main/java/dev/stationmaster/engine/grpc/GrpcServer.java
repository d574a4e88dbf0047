package dev.stationmaster.engine.grpc;

import dev.stationmaster.engine.net.EventLoops;
import dev.stationmaster.engine.net.Listener;
import dev.stationmaster.engine.net.ProtocolPort;
import dev.stationmaster.engine.net.TlsSettings;
import dev.stationmaster.engine.protocolserver.ProtocolContext;
import io.grpc.Attributes;
import io.grpc.BindableService;
import io.grpc.Codec;
import io.grpc.DecompressorRegistry;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerStreamTracer;
import io.grpc.ServerTransportFilter;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A node's gRPC port. A [ProtocolPort] accepts connections and does TLS, as for the other protocols; grpc-java then
/// speaks plain HTTP/2 on them. Thread-safe.
public final class GrpcServer implements AutoCloseable {
    static final int CALLS_MAX = 128;
    static final int CALL_WINDOW_BYTES = 1 << 20;

    private static final int REQUEST_BYTES_MIN = 4 << 20;
    private static final int REQUEST_OVERHEAD_BYTES = 64 * 1024;
    private static final int METADATA_BYTES_MAX = 8 * 1024;
    private static final long KEEPALIVE_SECONDS = 30;
    private static final long CLIENT_KEEPALIVE_SECONDS_MIN = 1;
    private static final long HEALTH_INTERVAL_MILLIS = 500;

    private final ProtocolContext context;
    private final EventLoops loops;
    private final HandoverChannel handover = new HandoverChannel();
    private final HealthStatusManager health = new HealthStatusManager();
    private final Semaphore callsBeforeLogin = new Semaphore(ConnectionGuard.SHARED_CALLS_MAX);
    private final Map<Addresses, GrpcConnection> connections = new ConcurrentHashMap<>();
    private final ProtocolPort port;
    private final Server server;

    /// Guarded by `this`.
    private @Nullable Future<?> healthUpdates;

    /// All that grpc-java reveals of a transport's channel.
    private record Addresses(
            @Nullable SocketAddress local, @Nullable SocketAddress remote) {}

    public GrpcServer(ProtocolContext context, EventLoops loops, Optional<TlsSettings> tls) {
        this.context = context;
        this.loops = loops;
        this.port = ProtocolPort.ofHttp2("gRPC", loops, tls, this::onAccepted, handover::accept);
        this.server = newServer();
    }

    // grpcio's reflection client and other tools know only the deprecated v1alpha service.
    @SuppressWarnings("deprecation")
    private Server newServer() {
        return NettyServerBuilder.forAddress(HandoverChannel.ADDRESS)
                .channelFactory(() -> handover)
                .bossEventLoopGroup(loops.group())
                .workerEventLoopGroup(loops.group())
                .withChildOption(ChannelOption.ALLOCATOR, ByteBufAllocator.DEFAULT)
                .withChildOption(ChannelOption.TCP_NODELAY, true)
                .directExecutor()
                .maxConcurrentCallsPerConnection(CALLS_MAX)
                .flowControlWindow(CALL_WINDOW_BYTES)
                .maxInboundMetadataSize(METADATA_BYTES_MAX)
                .maxInboundMessageSize(
                        Math.max(REQUEST_BYTES_MIN, context.stations().payloadBytesMax() + REQUEST_OVERHEAD_BYTES))
                // The limits count bytes on the wire, which a compressed request would evade.
                .decompressorRegistry(DecompressorRegistry.emptyInstance().with(Codec.Identity.NONE, false))
                .keepAliveTime(KEEPALIVE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(KEEPALIVE_SECONDS, TimeUnit.SECONDS)
                .permitKeepAliveTime(CLIENT_KEEPALIVE_SECONDS_MIN, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .addTransportFilter(new ServerTransportFilter() {
                    @Override
                    public Attributes transportReady(Attributes transport) {
                        return withConnection(transport);
                    }
                })
                .addStreamTracerFactory(new ServerStreamTracer.Factory() {
                    @Override
                    public ServerStreamTracer newServerStreamTracer(String method, Metadata metadata) {
                        return new CallTracer(context);
                    }
                })
                .addService(BrokerService.definition())
                .addService(health.getHealthService())
                .addService(oneResponseAtATime(ProtoReflectionServiceV1.newInstance()))
                .addService(oneResponseAtATime(io.grpc.protobuf.services.ProtoReflectionService.newInstance()))
                .build();
    }

    /// By default, each call of an unauthenticated client that reads nothing could hold 32 KB of responses.
    private static ServerServiceDefinition oneResponseAtATime(BindableService service) {
        return ServerInterceptors.intercept(service, new ServerInterceptor() {
            @Override
            public <Q, R> ServerCall.Listener<Q> interceptCall(
                    ServerCall<Q, R> call, Metadata metadata, ServerCallHandler<Q, R> next) {
                call.setOnReadyThreshold(1);
                return next.startCall(call, metadata);
            }
        });
    }

    /// Binds and accepts. Must not be called on an event loop.
    ///
    /// @throws dev.stationmaster.engine.net.PortTakenException if the port is in use
    public synchronized void start(String host, int number) {
        GrpcLibraryLog.install();
        port.bind(host, number);
        try {
            server.start();
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to start the gRPC server", e);
        }
        updateHealth();
        healthUpdates = loops.group()
                .scheduleWithFixedDelay(
                        this::updateHealth, HEALTH_INTERVAL_MILLIS, HEALTH_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
        port.start();
    }

    public Listener listener() {
        return port.listener();
    }

    /// Stops accepting connections and sends GOAWAY, so that new calls go to another node. Running calls continue until
    /// the registry ends their connections.
    @Override
    public synchronized void close() {
        port.close();
        if (healthUpdates != null) {
            healthUpdates.cancel(false);
            healthUpdates = null;
            health.enterTerminalState();
        }
        server.shutdown();
    }

    private void onAccepted(Channel channel) {
        Addresses addresses = new Addresses(channel.localAddress(), channel.remoteAddress());
        GrpcConnection connection = new GrpcConnection(context, channel, callsBeforeLogin);
        connections.put(addresses, connection);
        channel.closeFuture().addListener(_ -> connections.remove(addresses, connection));
        connection.open();
    }

    private Attributes withConnection(Attributes transport) {
        GrpcConnection connection = connections.get(new Addresses(
                transport.get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR), transport.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)));
        return connection == null
                ? transport
                : transport.toBuilder().set(GrpcConnection.KEY, connection).build();
    }

    private void updateHealth() {
        boolean takesLogins = context.stations().unavailableReason("gRPC").isEmpty();
        ServingStatus status = takesLogins ? ServingStatus.SERVING : ServingStatus.NOT_SERVING;
        health.setStatus(HealthStatusManager.SERVICE_NAME_ALL_SERVICES, status);
        health.setStatus(BrokerService.NAME, status);
    }
}
