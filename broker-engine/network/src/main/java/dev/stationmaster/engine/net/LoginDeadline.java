package dev.stationmaster.engine.net;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/// Closes a connection that has not logged in after 10 s, or is the oldest of too many such connections.
public final class LoginDeadline {
    /// What a client may send before it has logged in.
    public static final int BYTES_MAX = 64 * 1024;

    private static final long SECONDS = 10;
    private static final AttributeKey<Runnable> CANCEL = AttributeKey.valueOf(LoginDeadline.class, "cancel");

    private LoginDeadline() {}

    static void start(Channel channel, Strangers pendingLogins) {
        Future<?> timer = channel.eventLoop().schedule(() -> channel.close(), SECONDS, TimeUnit.SECONDS);
        channel.attr(CANCEL).set(() -> {
            timer.cancel(false);
            pendingLogins.leave(channel);
        });
        pendingLogins.enter(channel);
        channel.closeFuture().addListener(_ -> cancel(channel));
    }

    /// Call when the client has logged in.
    public static void cancel(Channel channel) {
        Runnable cancel = channel.attr(CANCEL).getAndSet(null);
        if (cancel != null) {
            cancel.run();
        }
    }
}
