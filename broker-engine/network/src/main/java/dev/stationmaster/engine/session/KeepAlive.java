package dev.stationmaster.engine.session;

import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Detects stale connections. Confined to the session's event loop.
///
/// The first PING is sent two seconds after CONNECT was accepted and measures the round-trip time. The delay lets the
/// client's own first PING be answered before it: SDKs accept only PONG there. Later PINGs are sent after each interval
/// without inbound data; too many unanswered ones close the connection.
final class KeepAlive {
    private static final Duration FIRST = Duration.ofSeconds(2);

    private final EventExecutor loop;
    private final long intervalNanos;
    private final int openMax;
    private final Runnable ping;
    private final Runnable onStale;
    private @Nullable Future<?> timer;
    private int open;
    private long askedNanos;
    private volatile long roundTripNanos;

    KeepAlive(EventExecutor loop, SessionLimits limits, Runnable ping, Runnable onStale) {
        this.loop = loop;
        this.intervalNanos = limits.pingInterval().toNanos();
        this.openMax = limits.pingsMax();
        this.ping = ping;
        this.onStale = onStale;
    }

    /// Times out a connection that never sends CONNECT.
    void start(Session session) {
        timer = loop.schedule(() -> onTimer(session, false), intervalNanos, TimeUnit.NANOSECONDS);
    }

    void onConnected(Session session) {
        stop();
        timer = loop.schedule(
                () -> onTimer(session, true), Math.min(FIRST.toNanos(), intervalNanos), TimeUnit.NANOSECONDS);
    }

    void onPong(long nowNanos) {
        if (open > 0) {
            roundTripNanos = Math.max(1, nowNanos - askedNanos);
        }
        open = 0;
    }

    long roundTripNanos() {
        return roundTripNanos;
    }

    void stop() {
        Future<?> running = timer;
        if (running != null) {
            running.cancel(false);
        }
    }

    private void onTimer(Session session, boolean first) {
        long now = session.nowNanos();
        boolean heard = now - session.lastInboundNanos() < intervalNanos;
        if (first || !heard) {
            if (open >= openMax) {
                onStale.run();
                return;
            }
            askedNanos = now;
            open++;
            ping.run();
        } else {
            open = 0;
        }
        timer = loop.schedule(() -> onTimer(session, false), intervalNanos, TimeUnit.NANOSECONDS);
    }
}
