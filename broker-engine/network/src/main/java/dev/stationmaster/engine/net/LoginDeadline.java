package dev.stationmaster.engine.net;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/// Closes a connection that has not logged in after 10 s, or is the oldest of too many such connections.
public final class LoginDeadline {
    /// What a client may send before it has logged in.
    public static final int BYTES_MAX = 64 * 1024;

    private static final long SECONDS = 10;
    private static final AttributeKey<Runnable> CANCEL = AttributeKey.valueOf(LoginDeadline.class, "cancel");

    private static final AttributeKey<CompletableFuture<?>> CHECK = AttributeKey.valueOf(LoginDeadline.class, "check");

    private LoginDeadline() {}

    static void start(Channel channel, Strangers pendingLogins) {
        Future<?> timer =
                channel.eventLoop().scheduleWithFixedDelay(() -> expire(channel), SECONDS, SECONDS, TimeUnit.SECONDS);
        channel.attr(CANCEL).set(() -> {
            timer.cancel(false);
            pendingLogins.leave(channel);
        });
        pendingLogins.enter(channel);
        channel.closeFuture().addListener(_ -> cancel(channel));
    }

    private static void expire(Channel channel) {
        CompletableFuture<?> check = channel.attr(CHECK).get();
        if (check == null) {
            channel.close();
        } else if (check.isDone()) {
            channel.attr(CHECK).set(null);
        }
    }

    /// Extends the deadline to at least 10 s after the client's password was checked. When many clients return at once,
    /// the check waits in a queue.
    public static <T> CompletableFuture<T> extendFor(Channel channel, CompletableFuture<T> check) {
        if (!check.isDone()) {
            channel.attr(CHECK).set(check);
        }
        return check;
    }

    /// Call when the client has logged in.
    public static void cancel(Channel channel) {
        Runnable cancel = channel.attr(CANCEL).getAndSet(null);
        if (cancel != null) {
            cancel.run();
        }
    }
}
