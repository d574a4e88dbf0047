package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.contract.ConnectionEvidence;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.net.LoginDeadline;
import dev.stationmaster.engine.session.ClosedReason;
import dev.stationmaster.engine.session.ProtocolConnection;
import dev.stationmaster.engine.session.ProtocolMeters.Refusal;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.mqtt.MqttConnectMessage;
import io.netty.handler.codec.mqtt.MqttConnectVariableHeader;
import io.netty.handler.codec.mqtt.MqttDecoder;
import io.netty.handler.codec.mqtt.MqttIdentifierRejectedException;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttUnacceptableProtocolVersionException;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One network connection: it passes packets to its session in order, applies backpressure, and closes. Confined to
/// the event loop.
///
/// While a packet waits for the cluster, reading stops and the packets already decoded wait in a queue. They are still
/// handled after the socket has closed, because a client may publish, disconnect and close without waiting.
final class MqttConnection extends ChannelInboundHandlerAdapter
        implements ProtocolConnection.Handler, PacketFramer.Observer {
    private static final Logger LOG = LoggerFactory.getLogger(MqttConnection.class);
    private static final int QUEUED_PACKET_OVERHEAD_BYTES = 64;

    /// Beyond one packet of the largest size: for queued packets, and for responses that the client does not read.
    private static final int BACKLOG_BYTES_MAX = 4 << 20;

    private static final long LINGER_SECONDS = 1;

    private final MqttServices services;
    private final Channel channel;
    private final ProtocolConnection counters;
    private final PacketFramer framer;
    private final ProtocolDialect dialect = new ProtocolDialect();
    private final PacketWriter writer;
    private final ConnectionTimers timers;
    private final ArrayDeque<Queued> queue = new ArrayDeque<>(1);
    private long queuedBytes;
    private @Nullable MqttMessage decoded;
    private @Nullable MqttSession session;
    private @Nullable CompletableFuture<Void> writable;
    private int pauses;
    private boolean isAdmitted;
    private boolean hasConnectPacket;
    private boolean isAccepted;
    private boolean isDraining;
    private boolean isClosed;

    /// Set from a takeover until the client has closed its side in response, or has failed to.
    private boolean awaitsCloseAfterTakeover;

    /// @param action handles a packet, or what ended the input after the packets before it
    private record Queued(Runnable action, @Nullable MqttMessage packet, int bytes) {}

    MqttConnection(MqttServices services, Channel channel) {
        this.services = services;
        this.channel = channel;
        this.counters = services.context().newConnection(channel.remoteAddress(), channel.eventLoop(), this);
        this.framer = new PacketFramer(services.context().reassembly(), services.packetBytesMax(), this);
        this.writer = new PacketWriter(channel, services.statistics().sent());
        this.timers = new ConnectionTimers(channel, writer, this);
    }

    void install() {
        isAdmitted = counters.onOpened();
        counters.watch(channel);
        channel.pipeline().addLast(framer, dialect, new MqttDecoder(Integer.MAX_VALUE, Integer.MAX_VALUE), this);
        channel.closeFuture().addListener(_ -> channel.eventLoop().execute(this::onSocketClosed));
    }

    PacketWriter writer() {
        return writer;
    }

    ProtocolConnection counters() {
        return counters;
    }

    boolean isClosed() {
        return isClosed;
    }

    @Override
    public void onBytes() {
        counters.onActivity();
        timers.onActivity();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ReferenceCountUtil.release(decoded);
        decoded = (MqttMessage) message;
    }

    @Override
    public void onPacketEnd(int bytes) {
        services.statistics().received().onPacket(bytes);
        MqttMessage packet = decoded;
        decoded = null;
        if (packet == null) {
            onFramingError(MqttException.malformed("a field is longer than its packet of " + bytes + " bytes"));
        } else if (packet.decoderResult().isFailure()) {
            ReferenceCountUtil.release(packet);
            onFramingError(decodingError(packet.decoderResult().cause()));
        } else {
            submit(new Queued(() -> handle(packet), packet, bytes + QUEUED_PACKET_OVERHEAD_BYTES));
        }
    }

    private static MqttException decodingError(Throwable cause) {
        ReasonCode code = switch (cause) {
            case MqttUnacceptableProtocolVersionException _ -> ReasonCode.UNSUPPORTED_PROTOCOL_VERSION;
            // An empty one in MQTT 3.1.
            case MqttIdentifierRejectedException _ -> ReasonCode.CLIENT_IDENTIFIER_NOT_VALID;
            default -> ReasonCode.MALFORMED_PACKET;
        };
        return new MqttException(code, "invalid packet: " + cause.getMessage());
    }

    @Override
    public void onFramingError(MqttException error) {
        framer.stop();
        submit(new Queued(() -> fail(error), null, 0));
    }

    private void onSocketClosed() {
        if (awaitsCloseAfterTakeover) {
            counters.onFault(ConnectionEvidence.TAKEN_OVER, "", "");
        }
        framer.stop();
        onWritable();
        submit(new Queued(() -> end(ClosedReason.CLIENT_CLOSED, "no DISCONNECT was sent"), null, 0));
    }

    private void submit(Queued item) {
        queue.addLast(item);
        queuedBytes += item.bytes();
        long limit = (long) services.packetBytesMax() + BACKLOG_BYTES_MAX;
        if (queuedBytes > limit) {
            fail(new MqttException(
                    ReasonCode.QUOTA_EXCEEDED,
                    "packets waiting to be handled exceed the limit of " + limit + " bytes"));
        }
        drain();
    }

    private void drain() {
        if (isDraining) {
            return;
        }
        isDraining = true;
        while ((pauses == 0 || isClosed) && !queue.isEmpty()) {
            Queued item = queue.removeFirst();
            queuedBytes -= item.bytes();
            try {
                if (!isClosed) {
                    item.action().run();
                }
            } catch (RuntimeException e) {
                fail(e);
            } finally {
                ReferenceCountUtil.release(item.packet());
            }
        }
        isDraining = false;
    }

    private void handle(MqttMessage packet) {
        if (packet instanceof MqttConnectMessage connect) {
            handleConnect(connect);
        } else if (session != null) {
            session.handle(packet);
        }
        if (!channel.isWritable()
                && channel.isActive()
                && channel.bytesBeforeWritable() > (long) services.packetBytesMax() + BACKLOG_BYTES_MAX) {
            writable = new CompletableFuture<>();
            pauseUntil(writable);
        }
    }

    private void handleConnect(MqttConnectMessage packet) {
        if (hasConnectPacket) {
            throw MqttException.protocolError("a connection can send only one CONNECT");
        }
        hasConnectPacket = true;
        MqttConnectVariableHeader header = packet.variableHeader();
        if (header.version() == ConnectRequest.LEVEL_V5) {
            writer.useVersion5();
        }
        ConnectRequest request = ConnectRequest.of(packet, dialect.isBridge(), services.inflightMax());
        writer.setClientLimits(
                PropertyIds.number(header.properties(), PropertyIds.MAXIMUM_PACKET_SIZE, Long.MAX_VALUE),
                PropertyIds.number(header.properties(), PropertyIds.REQUEST_PROBLEM_INFORMATION, 1) != 0);
        counters.describe(request.clientId(), request.versionName(), "");
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls != null) {
            counters.onTls(tls.engine().getSession());
        }
        if (!isAdmitted) {
            counters.countRefusal(Refusal.LIMIT);
            close(ReasonCode.QUOTA_EXCEEDED, "the node has too many connections", ClosedReason.CONNECTIONS_EXCEEDED);
            return;
        }
        int keepAliveSeconds = header.keepAliveTimeSeconds();
        pauseUntil(LoginDeadline.extendFor(channel, MqttLogin.check(services, counters, packet.payload()))
                .thenCombineAsync(services.stations().queuesKnown(), (identity, _) -> identity, channel.eventLoop())
                .thenCompose(identity -> openSession(identity, request, keepAliveSeconds)));
    }

    private CompletableFuture<Void> openSession(ClientIdentity identity, ConnectRequest request, int keepAliveSeconds) {
        if (isClosed) {
            return CompletableFuture.completedFuture(null);
        }
        LoginDeadline.cancel(channel);
        framer.onLoggedIn();
        timers.startKeepAlive(keepAliveSeconds);
        CompletableFuture<Boolean> abandoned =
                queue.isEmpty() ? InputProbe.hasEnded(channel) : CompletableFuture.completedFuture(false);
        return abandoned.thenCompose(isAbandoned -> {
            if (isAbandoned) {
                endWithoutSession(request);
            }
            if (isClosed) {
                return CompletableFuture.completedFuture(null);
            }
            MqttSession opened = new MqttSession(services, this, identity, request, channel.eventLoop());
            session = opened;
            return opened.open();
        });
    }

    /// The client has left after its CONNECT, for example because this node was frozen. A session would displace the
    /// client's next connection, and publish its will. The CONNACK is for a health check that has closed only its
    /// output.
    private void endWithoutSession(ConnectRequest request) {
        if (!isClosed) {
            writer.accept(false, request.isIdAssigned() ? request.clientId() : "", -1, services.packetBytesMax());
            end(ClosedReason.CLIENT_CLOSED);
        }
    }

    /// The session has written a successful CONNACK.
    void onAccepted() {
        isAccepted = true;
        counters.onAccepted();
        services.statistics().countClients(1);
    }

    /// Handles no further packet until the future completes, which it must do on the event loop. Its failure closes
    /// the connection.
    void pauseUntil(CompletableFuture<?> done) {
        if (pauses++ == 0 && !isClosed) {
            channel.config().setAutoRead(false);
        }
        done.whenComplete((_, failure) -> {
            if (failure != null) {
                fail(failure);
            }
            pauses--;
            drain();
            if (pauses == 0) {
                timers.onActivity();
                channel.config().setAutoRead(true);
            }
        });
    }

    /// Offers the waiting packets in order, and removes them for as long as the taker handles them.
    void takeQueued(Predicate<MqttMessage> taker) {
        for (Queued next = queue.peekFirst(); next != null; next = queue.peekFirst()) {
            MqttMessage packet = next.packet();
            if (packet == null || !taker.test(packet)) {
                return;
            }
            queuedBytes -= queue.removeFirst().bytes();
            ReferenceCountUtil.release(packet);
        }
    }

    boolean isPaused() {
        return pauses > 0;
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (channel.isWritable()) {
            // This event can come from inside a write.
            channel.eventLoop().execute(this::onWritable);
        } else {
            timers.onUnwritable();
        }
    }

    private void onWritable() {
        CompletableFuture<Void> awaited = writable;
        writable = null;
        if (awaited != null) {
            awaited.complete(null);
        }
        if (session != null) {
            session.onWritable();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        // A device that has restarted resets its old connection.
        awaitsCloseAfterTakeover = false;
        if (cause instanceof IOException || cause.getCause() instanceof SSLException) {
            LOG.debug("[client {}] {}", counters.clientId(), cause.getMessage());
            context.close();
        } else {
            fail(cause);
        }
    }

    @Override
    public long pendingBytes() {
        return channel.isActive() ? channel.bytesBeforeWritable() : 0;
    }

    @Override
    public void close(ClosedReason reason, String error) {
        ReasonCode code = switch (reason) {
            case SERVER_SHUTDOWN -> ReasonCode.SERVER_SHUTTING_DOWN;
            case AUTHENTICATION_REVOKED -> ReasonCode.NOT_AUTHORIZED;
            default -> ReasonCode.ADMINISTRATIVE_ACTION;
        };
        close(code, error.isEmpty() ? reason.text() : error, reason);
    }

    /// Counts a refusal after which the connection stays open.
    void count(ReasonCode code) {
        code.counter().ifPresent(counters::countRefusal);
    }

    /// Closes the connection, and tells the client why if its version can.
    void fail(Throwable failure) {
        MqttException error = MqttException.of(failure);
        if (!isClosed) {
            count(error.code());
            close(error.code(), String.valueOf(error.getMessage()), error.code().closedReason());
        }
    }

    private void close(ReasonCode code, String error, ClosedReason reason) {
        if (isClosed) {
            return;
        }
        LOG.debug("[client {}] Closing the MQTT connection with {}: {}", counters.clientId(), code, error);
        if (isAccepted) {
            writer.disconnect(code, error);
        } else if (hasConnectPacket
                || code == ReasonCode.UNSUPPORTED_PROTOCOL_VERSION
                || code == ReasonCode.CLIENT_IDENTIFIER_NOT_VALID) {
            writer.refuseConnect(code, error);
        }
        end(reason, error);
    }

    /// Closes the connection without a notice.
    void end(ClosedReason reason) {
        end(reason, "");
    }

    private void end(ClosedReason reason, String error) {
        if (isClosed) {
            return;
        }
        isClosed = true;
        framer.stop();
        timers.stop();
        drain();
        counters.onClosed(reason, error);
        services.statistics().countClients(isAccepted ? -1 : 0);
        // Its client ID must be free before the client hears of the end.
        if (session != null) {
            session.close();
        }
        awaitsCloseAfterTakeover =
                reason == ClosedReason.DUPLICATE_CLIENT_ID && isAccepted && !isPaused() && channel.isActive();
        closeSocket();
    }

    /// Closing a socket with unread input resets it, and the client could lose the last packets. So the output ends
    /// first, and the input is discarded until the client closes too.
    private void closeSocket() {
        writer.flush().addListener(written -> {
            SslHandler tls = channel.pipeline().get(SslHandler.class);
            awaitsCloseAfterTakeover &= written.isSuccess();
            if (channel instanceof DuplexChannel socket && tls == null) {
                socket.shutdownOutput();
            } else if (tls != null && awaitsCloseAfterTakeover) {
                tls.closeOutbound();
            } else {
                closeUnanswered();
            }
        });
        if (channel.isOpen()) {
            channel.config().setAutoRead(true);
            Future<?> linger = channel.eventLoop().schedule(this::closeUnanswered, LINGER_SECONDS, TimeUnit.SECONDS);
            channel.closeFuture().addListener(_ -> linger.cancel(false));
        }
    }

    private void closeUnanswered() {
        awaitsCloseAfterTakeover = false;
        channel.close();
    }
}
