package dev.stationmaster.engine.mqtt;

import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.DuplexChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Tests whether the client has closed a connection on which reading is paused.
final class InputProbe {
    private InputProbe() {}

    /// Reads at most once, without waiting; any data goes through the pipeline. The channel stays writable if its input
    /// has ended. Call on the event loop, where the result also completes.
    static CompletableFuture<Boolean> hasEnded(Channel channel) {
        if (!(channel instanceof DuplexChannel socket)) {
            return CompletableFuture.completedFuture(false);
        }
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        ChannelConfig config = socket.config();
        config.setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        socket.read();
        Runnable finish = () -> {
            // Turning automatic reading off cancels the pending read.
            config.setAutoRead(true).setAutoRead(false);
            config.setOption(ChannelOption.ALLOW_HALF_CLOSURE, false);
            result.complete(socket.isInputShutdown());
        };
        // Unlike a plain task, a scheduled one runs after the loop has polled its sockets.
        var _ = socket.eventLoop().schedule(finish, 0, TimeUnit.NANOSECONDS);
        return result;
    }
}
