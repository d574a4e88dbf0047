package dev.stationmaster.engine.grpc;

import io.netty.channel.AbstractServerChannel;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import io.netty.channel.local.LocalAddress;
import java.net.SocketAddress;

/// The server channel that grpc-java binds. It has no socket, and reports the connections that the node's own listener
/// has accepted. Thread-safe.
final class HandoverChannel extends AbstractServerChannel {
    static final SocketAddress ADDRESS = new LocalAddress("grpc");

    private final ChannelConfig config = new DefaultChannelConfig(this);

    // Written by the channel's event loop, read by any thread.
    private volatile boolean isBound;
    private volatile boolean isClosed;

    /// Only between bind and close.
    ///
    /// @param connection not yet registered with an event loop
    void accept(Channel connection) {
        pipeline().fireChannelRead(connection);
    }

    @Override
    public ChannelConfig config() {
        return config;
    }

    @Override
    public boolean isOpen() {
        return !isClosed;
    }

    @Override
    public boolean isActive() {
        return isBound && !isClosed;
    }

    @Override
    protected boolean isCompatible(EventLoop loop) {
        return true;
    }

    @Override
    protected SocketAddress localAddress0() {
        return ADDRESS;
    }

    @Override
    protected void doBind(SocketAddress address) {
        isBound = true;
    }

    @Override
    protected void doClose() {
        isClosed = true;
    }

    @Override
    protected void doBeginRead() {}
}
