package dev.stationmaster.engine.amqp;

import com.rabbitmq.client.AMQP;
import dev.stationmaster.engine.amqpcodec.Envelope;
import dev.stationmaster.engine.amqpcodec.WireFormat;
import dev.stationmaster.engine.session.ProtocolMeters.Refusal;
import dev.stationmaster.engine.stationclient.ReplyInboxes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// RabbitMQ's direct reply-to for one channel. A reply is not stored, and is dropped if the client has fallen behind.
/// It travels as `body length:u32 | envelope | body`. Confined to the event loop, except [#onReply].
final class DirectReplies {
    static final String QUEUE = "amq.rabbitmq.reply-to";

    private static final String ADDRESS_PREFIX = QUEUE + ".";
    private static final long BACKLOG_BYTES_MAX = 4 << 20;

    private final ConnectionScope scope;
    private final AmqpChannel channel;
    private final UnackedDeliveries tags;
    private final AtomicLong queuedBytes = new AtomicLong();
    private ReplyInboxes.@Nullable Inbox inbox;
    private String consumerTag = "";

    DirectReplies(ConnectionScope scope, AmqpChannel channel, UnackedDeliveries tags) {
        this.scope = scope;
        this.channel = channel;
        this.tags = tags;
    }

    static boolean isAddress(String name) {
        return name.startsWith(ADDRESS_PREFIX);
    }

    /// For `queue.declare`, with which a server finds out whether its client still waits.
    boolean exists(String name) {
        return name.equals(QUEUE) || scope.services().replies().isOpen(name.substring(ADDRESS_PREFIX.length()));
    }

    void consume(AMQP.Basic.Consume request, String tag) {
        if (!request.getNoAck()) {
            throw AmqpException.precondition("a consumer of " + QUEUE + " must use no-ack");
        }
        if (inbox != null) {
            throw AmqpException.precondition("this channel already consumes " + QUEUE);
        }
        consumerTag = tag;
        inbox = scope.services().replies().open(this::onReply);
    }

    boolean hasConsumer(String tag) {
        return inbox != null && consumerTag.equals(tag);
    }

    /// What replaces the pseudo-queue's name in the property `reply_to`.
    String address() {
        if (inbox == null) {
            throw AmqpException.precondition("reply_to is " + QUEUE + ", which this channel does not consume");
        }
        return ADDRESS_PREFIX + inbox.id();
    }

    /// @return false if nobody consumes at the address
    boolean send(String address, Envelope envelope, byte[] body) {
        byte[] encoded = envelope.encode();
        int bytesMax = scope.services().context().stations().payloadBytesMax();
        int bytes = 4 + encoded.length + body.length;
        if (bytes > bytesMax) {
            throw AmqpException.tooLarge(ReplyCode.PRECONDITION_FAILED, "a reply with properties", bytes, bytesMax);
        }
        byte[] reply = ByteBuffer.allocate(bytes)
                .putInt(body.length)
                .put(encoded)
                .put(body)
                .array();
        return scope.services().replies().send(address.substring(ADDRESS_PREFIX.length()), reply);
    }

    /// Any thread.
    private void onReply(byte[] reply) {
        if (queuedBytes.get() + scope.out().pendingBytes() > BACKLOG_BYTES_MAX) {
            scope.counters().countRefusal(Refusal.LIMIT);
            return;
        }
        queuedBytes.addAndGet(reply.length);
        scope.client().executor().execute(() -> {
            queuedBytes.addAndGet(-reply.length);
            deliver(reply);
        });
    }

    private void deliver(byte[] reply) {
        ByteBuf in = Unpooled.wrappedBuffer(reply);
        int bodyBytes = reply.length < 4 ? -1 : in.readInt();
        if (inbox != null && bodyBytes >= 0) {
            Envelope.read(in, bodyBytes).ifPresent(envelope -> {
                scope.counters().onMessageSent(reply.length);
                scope.out()
                        .deliver(
                                channel.number(),
                                consumerTag,
                                tags.nextTag(),
                                false,
                                envelope,
                                WireFormat.readBytes(in, bodyBytes));
            });
        }
    }

    void cancel() {
        if (inbox != null) {
            inbox.close();
            inbox = null;
        }
    }
}
