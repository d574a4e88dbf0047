package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.jsapi.Events;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.Message;

/// Which client of a `pinned_client` consumer receives its messages. All groups of the consumer share the pin.
///
/// The pin is not replicated: a new leader answers the old ID with status 423 and pins a client again. Confined to the
/// group loop.
public final class ClientPin {
    private static final String HEADER = "Nats-Pin-Id";

    private final StreamDelivery stream;
    private final String consumer;
    private String id = "";
    private String group = "";
    private long pinnedNanos;
    private long expiresAt = Long.MAX_VALUE;

    ClientPin(StreamDelivery stream, String consumer) {
        this.stream = stream;
        this.consumer = consumer;
    }

    /// `""` while no client is pinned.
    public String id() {
        return id;
    }

    /// When the client was pinned, in nanoseconds since 1970; 0 while none is.
    public long pinnedNanos() {
        return pinnedNanos;
    }

    /// In ticks; [Long#MAX_VALUE] while no client is pinned.
    long expiresAt() {
        return expiresAt;
    }

    boolean isHeld() {
        return !id.isEmpty();
    }

    /// Whether a request carries the ID of an earlier pin.
    boolean isStale(String pinId) {
        return !pinId.isEmpty() && !pinId.equals(id);
    }

    /// The ID for the next delivery: the current one, or a new one that takes effect with [#assign].
    String idForDelivery() {
        return isHeld() ? id : Events.newId();
    }

    /// Sets the pin header. One that the publisher set is removed, because the client would adopt it.
    static Message withHeader(Message frame, String pinId) {
        byte[] headers =
                HeaderBlock.appendLines(HeaderBlock.without(frame.headers(), HEADER), HEADER + ": " + pinId + "\r\n");
        return new Message(frame.subject(), frame.reply(), headers, frame.payload());
    }

    void assign(WaitingPull pull, String pinId, long timeoutNanos) {
        id = pinId;
        pull.pinId = pinId;
        group = pull.request.priority().group();
        pinnedNanos = stream.context().leaderTimeNanos();
        renew(timeoutNanos);
        stream.advisories().pinned(streamName(), consumer, group, id);
    }

    void renew(long timeoutNanos) {
        expiresAt = stream.context().ticker() + Math.min(timeoutNanos, Long.MAX_VALUE / 2);
    }

    void expire(long nowTicks) {
        if (expiresAt <= nowTicks) {
            release(group, "timeout");
        }
    }

    void release(String releasedGroup, String reason) {
        clear();
        stream.advisories().unpinned(streamName(), consumer, releasedGroup, reason);
    }

    void clear() {
        id = "";
        pinnedNanos = 0;
        expiresAt = Long.MAX_VALUE;
    }

    private String streamName() {
        return stream.partition().config().name();
    }
}
