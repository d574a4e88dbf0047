package dev.stationmaster.engine.net;

import dev.stationmaster.engine.DeferredPorts;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One listening port. A loopback host means 127.0.0.1 and, where it exists, ::1, on the same port.
///
/// [#bind] claims the port and lets connections wait in the kernel's queue; [#start] begins to accept them.
/// Thread-safe. Its methods wait for the event loops, and must not be called on one.
public final class Listener implements AutoCloseable {
    private static final int ANY_PORT_TRIES = 10;
    private static final WriteBufferWaterMark WATER_MARK = new WriteBufferWaterMark(256 * 1024, 1024 * 1024);

    private final String purpose;
    private final EventLoops loops;
    private final ChannelHandler childInitializer;
    private final @Nullable Consumer<Channel> registrar;
    private volatile int port;

    // Guarded by `this`.
    private final Map<Integer, List<Channel>> channels = new HashMap<>();
    private String host = "";
    private boolean isAccepting;
    private boolean isStopped;

    /// @param purpose what the port is for, in error messages: `client`
    public Listener(String purpose, EventLoops loops, ChannelHandler childInitializer) {
        this(purpose, loops, childInitializer, null);
    }

    /// @param registrar if present, takes each accepted socket and registers it with an event loop
    Listener(String purpose, EventLoops loops, ChannelHandler childInitializer, @Nullable Consumer<Channel> registrar) {
        this.registrar = registrar;
        this.purpose = purpose;
        this.loops = loops;
        this.childInitializer = childInitializer;
    }

    /// Claims the port, 0 being any free one.
    ///
    /// @throws PortTakenException when somebody else has it
    public synchronized void bind(String host, int port) {
        List<Channel> bound = bindAll(host, port);
        this.host = host;
        this.port = portOf(bound.getFirst());
        channels.put(this.port, bound);
    }

    /// Like [#bind], but leaves a [deferred][DeferredPorts] port to [#openPort].
    synchronized void bindUnlessDeferred(String host, int port) {
        if (DeferredPorts.isSet()) {
            this.host = host;
            this.port = port;
        } else {
            bind(host, port);
        }
    }

    /// Accepts connections from now on.
    public synchronized void start() {
        isAccepting = true;
        channels.values().forEach(Listener::accept);
    }

    /// Also accepts on this port of the listener's host, with the same handlers. May be repeated.
    ///
    /// @return false if the listener has not started, or has stopped
    /// @throws RuntimeException if the port cannot be bound
    public synchronized boolean openPort(int number) {
        if (!isAccepting || isStopped) {
            return false;
        }
        accept(channels.computeIfAbsent(number, _ -> bindAll(host, number)));
        return true;
    }

    /// Frees the port for another process, if it is bound. The connections that were accepted on it stay.
    public synchronized void closePort(int number) {
        for (Channel channel : Objects.requireNonNullElse(channels.remove(number), List.<Channel>of())) {
            close(channel);
            // The JDK closes a registered socket only at the selector's next pass.
            if (!channel.eventLoop().isShuttingDown()) {
                channel.eventLoop().schedule(() -> {}, 1, TimeUnit.MILLISECONDS).awaitUninterruptibly();
            }
        }
    }

    /// Accepts no more; those that are open stay. What waits in the kernel's queue is refused.
    public synchronized void stopAccepting() {
        isStopped = true;
        channels.values().forEach(bound -> bound.forEach(Listener::close));
        channels.clear();
    }

    /// The listener's own port; stays known after closing.
    public int port() {
        return port;
    }

    @Override
    public void close() {
        stopAccepting();
    }

    private static void accept(List<Channel> bound) {
        bound.forEach(channel -> channel.config().setAutoRead(true));
    }

    private static void close(Channel channel) {
        channel.close().awaitUninterruptibly();
    }

    private List<Channel> bindAll(String host, int port) {
        if (!isLoopback(host)) {
            return List.of(bindOne(host, port));
        }
        for (int tries = 1; ; tries++) {
            Channel v4 = bindOne("127.0.0.1", port);
            try {
                return List.of(v4, bindOne("::1", portOf(v4)));
            } catch (PortTakenException e) {
                close(v4);
                if (port != 0 || tries == ANY_PORT_TRIES) {
                    throw e;
                }
            } catch (NoSuchAddressException e) {
                return List.of(v4);
            }
        }
    }

    private Channel bindOne(String host, int port) {
        ServerBootstrap bootstrap = new ServerBootstrap();
        if (registrar != null) {
            bootstrap.handler(handOverTo(registrar));
        }
        ChannelFuture bound = bootstrap
                .group(loops.group())
                .channel(loops.serverChannel())
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.SO_BACKLOG, 1024)
                .option(ChannelOption.AUTO_READ, false)
                .childOption(ChannelOption.ALLOCATOR, ConnectionBuffers.ALLOCATOR)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, WATER_MARK)
                .childHandler(childInitializer)
                .bind(new InetSocketAddress(host, port))
                .awaitUninterruptibly();
        Throwable cause = bound.cause();
        if (cause == null) {
            return bound.channel();
        }
        String text = String.valueOf(cause.getMessage());
        if (cause instanceof BindException && text.contains("in use")) {
            throw new PortTakenException(purpose, host, port, cause);
        }
        throw new NoSuchAddressException(purpose, host, port, cause);
    }

    /// Takes accepted sockets before the bootstrap's own acceptor sees them.
    private ChannelHandler handOverTo(Consumer<Channel> receiver) {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object accepted) {
                Channel channel = (Channel) accepted;
                channel.config().setWriteBufferWaterMark(WATER_MARK);
                channel.pipeline().addLast(childInitializer);
                receiver.accept(channel);
            }
        };
    }

    private static int portOf(Channel channel) {
        return ((InetSocketAddress) channel.localAddress()).getPort();
    }

    private static boolean isLoopback(String host) {
        return host.equals("localhost") || host.equals("127.0.0.1") || host.equals("::1");
    }

    /// The host has no such address, or the port may not be used.
    static final class NoSuchAddressException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        NoSuchAddressException(String purpose, String host, int port, Throwable cause) {
            super(
                    "Failed to listen for " + purpose + " connections on " + host + ":" + port + ": "
                            + cause.getMessage(),
                    cause);
        }
    }
}
