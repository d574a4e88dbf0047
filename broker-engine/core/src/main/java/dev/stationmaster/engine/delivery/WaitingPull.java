package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.message.Message;
import org.jspecify.annotations.Nullable;

/// One pull in the queue of its consumer. Confined to the group loop.
final class WaitingPull {
    /// A pull from another node may arrive a moment before that node's interest in its inbox does.
    private static final long GRACE_NANOS = 250_000_000;

    /// A pull with a shorter expiry than a cold read would find no message, however often it is repeated.
    private static final long COLD_READ_NANOS = 500_000_000;

    final String inbox;
    final Reader reader;
    final PullRequest request;
    /// Ticks; [Long#MAX_VALUE] when it never expires.
    long expiresAt;

    final long arrivedAt;
    long lastActivity;
    int left;
    long bytesLeft;
    int delivered;

    /// The ID in the request, or the one assigned when this pull's client was pinned; otherwise `""`.
    String pinId;

    /// Deliveries that wait for their progress record, and the status that must not overtake them.
    int held;

    @Nullable
    Message statusAfterHeld;

    WaitingPull(String inbox, Reader reader, PullRequest request, long nowTicks) {
        this.inbox = inbox;
        this.reader = reader;
        this.request = request;
        this.arrivedAt = nowTicks;
        this.lastActivity = nowTicks;
        this.expiresAt = request.expiresNanos() == 0 ? Long.MAX_VALUE : nowTicks + request.expiresNanos();
        this.left = request.batch();
        this.bytesLeft = request.maxBytes();
        this.pinId = request.priority().pinId();
    }

    /// Whether a lack of interest in its inbox may still be temporary.
    boolean isInGrace(long nowTicks) {
        return nowTicks - arrivedAt < GRACE_NANOS;
    }

    void onReadPending() {
        if (delivered == 0) {
            expiresAt = Math.max(expiresAt, arrivedAt + COLD_READ_NANOS);
        }
    }

    boolean limitsBytes() {
        return request.maxBytes() > 0;
    }

    boolean isExpired(long nowTicks) {
        return expiresAt <= nowTicks;
    }

    long heartbeatDue() {
        return request.heartbeatNanos() == 0 ? Long.MAX_VALUE : lastActivity + request.heartbeatNanos();
    }

    /// Ticks at which something must be sent to it without a message.
    long nextDue() {
        return Math.min(expiresAt, heartbeatDue());
    }

    void counted(int bytes, long nowTicks) {
        left--;
        delivered++;
        bytesLeft -= bytes;
        lastActivity = nowTicks;
    }
}
