package dev.stationmaster.gateway.http;

import dev.stationmaster.engine.net.http.RequestHeadMeter;
import dev.stationmaster.gateway.TrustedProxies;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpServerCodec;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/// All HTTP listeners of the process: one event loop, one virtual thread a request. Thread-safe.
public final class HttpServer implements AutoCloseable {

    /// Where a listener can be reached.
    public record Port(String scheme, String host, int port) {
        public String url() {
            return scheme + "://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
        }
    }

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final ExecutorService workers = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("request-", 0).factory());
    private final Unpacking unpacking = new Unpacking();
    private final List<Channel> listeners = new ArrayList<>();
    private final List<Admission> admissions = new ArrayList<>();

    private final TrustedProxies proxies;
    private final RequestMemory memory;

    /// A server that ignores forwarding headers.
    public HttpServer() {
        this(TrustedProxies.NONE);
    }

    public HttpServer(TrustedProxies proxies) {
        this(proxies, RequestMemory.ofHeap());
    }

    public HttpServer(TrustedProxies proxies, RequestMemory memory) {
        this.proxies = proxies;
        this.memory = memory;
    }

    /// Has Netty do what it does once in a process: look at the machine and its addresses. Nothing stays open.
    public static void load() {
        new NioServerSocketChannel().unsafe().closeForcibly();
        var _ = new HttpServerCodec();
    }

    /// Opens a listener. Loopback means both of its addresses, the IPv6 one only where the machine has it.
    ///
    /// @param port 0 for any free one
    /// @throws IOException when the port is taken or the address is not ours
    public Port open(String host, int port, Limits limits, Site site) throws IOException {
        return open(host, port, limits, site, Optional.empty());
    }

    /// The same for callers who must speak TLS, where it is given.
    public synchronized Port open(String host, int port, Limits limits, Site site, Optional<Tls> tls)
            throws IOException {
        Admission admission = new Admission(limits, proxies, memory);
        admissions.add(admission);
        ServerBootstrap bootstrap = bootstrap(admission, site, tls);
        Channel channel = bind(bootstrap, host, port);
        int bound = ((InetSocketAddress) channel.localAddress()).getPort();
        if (host.equals("127.0.0.1") || host.equals("localhost")) {
            try {
                bind(bootstrap, "::1", bound);
            } catch (IOException _) {
                // No IPv6 here, or its port is another's: IPv4 serves.
            }
        }
        return new Port(tls.isPresent() ? "https" : "http", host, bound);
    }

    private Channel bind(ServerBootstrap bootstrap, String host, int port) throws IOException {
        var bound = bootstrap.bind(new InetSocketAddress(host, port)).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(
                    "Failed to listen on " + host + ":" + port + ": "
                            + bound.cause().getMessage(),
                    bound.cause());
        }
        listeners.add(bound.channel());
        return bound.channel();
    }

    private ServerBootstrap bootstrap(Admission admission, Site site, Optional<Tls> tls) {
        HttpDecoderConfig decoder = new HttpDecoderConfig()
                .setMaxInitialLineLength(admission.limits().lineBytesMax())
                .setMaxHeaderSize(admission.limits().headerBytesMax())
                .setMaxChunkSize(64 * 1024);
        // Small turns, so that one loud caller cannot keep the loop from the others.
        var reads = new AdaptiveRecvByteBufAllocator(512, 2048, 16 * 1024).maxMessagesPerRead(2);
        return new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_BACKLOG, 512)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.ALLOCATOR, UnpooledByteBufAllocator.DEFAULT)
                .childOption(ChannelOption.RECVBUF_ALLOCATOR, reads)
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, new WriteBufferWaterMark(128 * 1024, 256 * 1024))
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        tls.ifPresent(shown -> channel.pipeline().addLast("tls", shown.handler(channel)));
                        Connection connection = new Connection(channel, admission, site, unpacking, workers);
                        channel.pipeline().addLast("head timer", connection.headTimer());
                        RequestHeadMeter.addCodec(channel.pipeline(), "codec", decoder)
                                .addLast("requests", connection);
                    }
                });
    }

    /// Stops listening, gives requests at work half a second, and ends.
    @Override
    public synchronized void close() {
        listeners.forEach(Channel::close);
        loop.execute(() -> admissions.forEach(Admission::stop));
        workers.shutdown();
        try {
            if (!workers.awaitTermination(500, TimeUnit.MILLISECONDS)) {
                workers.shutdownNow();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            workers.shutdownNow();
        }
        loop.shutdownGracefully(0, 200, TimeUnit.MILLISECONDS).awaitUninterruptibly(400);
    }
}
