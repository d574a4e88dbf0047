package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.amqpcodec.Envelope;
import dev.stationmaster.engine.amqpcodec.MessageProperties;
import dev.stationmaster.engine.amqpcodec.WireFormat;
import dev.stationmaster.engine.net.ReassemblyBudget;
import io.netty.buffer.ByteBuf;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Collects the frames of the message that a channel is publishing. What it keeps between frames counts against the
/// node's [ReassemblyBudget] as it arrives, not as it is announced. Confined to the event loop.
final class ContentAssembler {
    /// Properties up to this size are not worth the shared counter.
    private static final int UNCOUNTED_BYTES = 512;

    private static final int FIXED_HEADER_BYTES = 12;
    private static final byte[] EMPTY = new byte[0];

    private final ReassemblyBudget budget;
    private final ReassemblyBudget.Reservation reservation;
    private final int messageBytesMax;
    private boolean isActive;
    private String exchange = "";
    private String routingKey = "";
    private boolean isMandatory;

    /// Parsed only at the end, because the parsed form is larger. Null until the content header has come.
    private byte @Nullable [] properties;

    private byte[] body = EMPTY;
    private int bodyBytes;
    private int receivedBytes;
    private long reservedBytes;
    private int ageTicks;

    record Content(Envelope envelope, byte[] body, boolean isMandatory) {}

    /// @param onEvicted runs on any thread; call [#checkEviction] afterwards
    ContentAssembler(ReassemblyBudget budget, int messageBytesMax, Runnable onEvicted) {
        this.reservation = budget.newReservation(onEvicted);
        this.budget = budget;
        this.messageBytesMax = messageBytesMax;
    }

    /// Whether content frames must come next.
    boolean isActive() {
        return isActive;
    }

    /// @param fields of `basic.publish`
    void begin(ByteBuf fields) {
        WireFormat.skip(fields, 2);
        exchange = WireFormat.readShortString(fields);
        routingKey = WireFormat.readShortString(fields);
        WireFormat.require(fields, 1);
        int flags = fields.readByte();
        WireFormat.requireEnd(fields, "basic.publish");
        if ((flags & 2) != 0) {
            throw AmqpException.unsupported("the flag 'immediate'");
        }
        isMandatory = (flags & 1) != 0;
        isActive = true;
        ageTicks = 0;
    }

    /// @return the message if this frame completes it
    @Nullable
    Content add(Frame frame) {
        byte[] header = properties;
        int expected = header == null ? Frame.HEADER : Frame.BODY;
        if (!isActive || frame.type() != expected) {
            String wanted = !isActive ? "a method" : header == null ? "a content header" : "a content body";
            throw new AmqpException(
                    ReplyCode.UNEXPECTED_FRAME, "expected " + wanted + " on channel " + frame.channel());
        }
        if (header == null) {
            header = readHeader(frame.payload());
        } else {
            readBody(frame.payload());
        }
        if (receivedBytes < bodyBytes) {
            reserve(body.length + (header.length > UNCOUNTED_BYTES ? header.length : 0L));
            return null;
        }
        byte[] whole = body;
        reset();
        return new Content(new Envelope(exchange, routingKey, MessageProperties.parse(header)), whole, isMandatory);
    }

    private byte[] readHeader(ByteBuf in) {
        WireFormat.require(in, FIXED_HEADER_BYTES);
        int classId = in.readUnsignedShort();
        long size = in.skipBytes(2).readLong();
        if (classId != Frame.BASIC_CLASS) {
            throw new AmqpException(ReplyCode.UNEXPECTED_FRAME, "the content header has class " + classId + ", not 60");
        }
        if (size < 0 || size > messageBytesMax) {
            throw AmqpException.tooLarge(ReplyCode.PRECONDITION_FAILED, "a message", size, messageBytesMax);
        }
        bodyBytes = (int) size;
        byte[] header = WireFormat.readBytes(in, in.readableBytes());
        properties = header;
        return header;
    }

    private void readBody(ByteBuf in) {
        int needed = receivedBytes + in.readableBytes();
        if (needed > bodyBytes) {
            throw new AmqpException(
                    ReplyCode.FRAME_ERROR, "the body exceeds the " + bodyBytes + " bytes that its header announced");
        }
        if (needed > body.length) {
            body = Arrays.copyOf(body, Math.clamp(2L * body.length, needed, bodyBytes));
        }
        in.readBytes(body, receivedBytes, in.readableBytes());
        receivedBytes = needed;
    }

    private void reserve(long totalBytes) {
        if (totalBytes > reservedBytes && !reservation.tryGrow(totalBytes - reservedBytes)) {
            throw AmqpException.limit(
                    ReplyCode.CONTENT_TOO_LARGE,
                    "the node's limit of " + budget.bytesMax()
                            + " bytes for partly received messages is reached; try again later");
        }
        reservedBytes = totalBytes;
    }

    /// Drops the message if the budget has evicted it.
    Optional<AmqpException> checkEviction() {
        if (!reservation.isEvicted()) {
            return Optional.empty();
        }
        reset();
        return Optional.of(AmqpException.limit(
                ReplyCode.RESOURCE_ERROR,
                "a slow message was dropped at the node's limit of " + budget.bytesMax() + " bytes for those"));
    }

    /// Call only while the socket is being read.
    void onTick() {
        if (isActive && ++ageTicks > ConnectionWatch.STALL_TICKS) {
            throw AmqpException.limit(
                    ReplyCode.RESOURCE_ERROR,
                    "a message was not completed within " + ConnectionWatch.STALL_SECONDS + " s");
        }
    }

    void reset() {
        reservation.release();
        isActive = false;
        properties = null;
        body = EMPTY;
        bodyBytes = 0;
        receivedBytes = 0;
        reservedBytes = 0;
    }
}
