package dev.stationmaster.engine.protocolserver;

import io.netty.channel.Channel;

/// A protocol that the node serves on its client event loops. It is created at its first connection or sweep.
/// Thread-safe.
public interface ChannelServer {
    /// Adds handlers to a new connection, whose pipeline passes plain bytes; the channel may be active already. Called
    /// on its event loop. The server must call `LoginDeadline.cancel` after the login.
    void accept(Channel channel);

    /// Does what one node does for the cluster, such as cleaning up after lost nodes. Called about once a second on the
    /// meta group's leader, once one of the protocol's record tables exists; may block.
    void sweep();
}
