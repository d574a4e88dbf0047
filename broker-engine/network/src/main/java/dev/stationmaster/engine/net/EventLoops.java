package dev.stationmaster.engine.net;

import dev.stationmaster.engine.CoreShare;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.ServerSocketChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// The I/O threads of a node, shared by clients, monitoring and leaves. They use NIO: Netty's native epoll was no
/// quicker beyond the range of the rounds of `./bench broker compare`.
public final class EventLoops implements AutoCloseable {
    private static final int THREADS_MIN = 2;

    /// All acks pass through the one thread of the origins, so more event loops would only wait for it.
    private static final int THREADS_MAX = 8;

    /// The number of threads of the node in this process.
    public static final int THREADS = threadsFor(CoreShare.ofThisNode());

    private final EventLoopGroup group;

    public EventLoops(int threads) {
        group = new MultiThreadIoEventLoopGroup(
                threads, new DefaultThreadFactory("net", true), NioIoHandler.newFactory());
    }

    /// Half of the node's cores. The other half is for the groups, the origins and Raft.
    static int threadsFor(int cores) {
        return Math.clamp(cores / 2, THREADS_MIN, THREADS_MAX);
    }

    public EventLoopGroup group() {
        return group;
    }

    public Class<? extends ServerSocketChannel> serverChannel() {
        return NioServerSocketChannel.class;
    }

    public Class<? extends SocketChannel> clientChannel() {
        return NioSocketChannel.class;
    }

    /// Ends the threads after what they have in hand, 2 s at most.
    @Override
    public void close() {
        group.shutdownGracefully(0, Duration.ofSeconds(2).toMillis(), TimeUnit.MILLISECONDS)
                .awaitUninterruptibly(3, TimeUnit.SECONDS);
    }
}
