package dev.stationmaster.engine.amqp;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Method;
import dev.stationmaster.engine.amqpcodec.Envelope;
import dev.stationmaster.engine.amqpcodec.WireFormat;
import dev.stationmaster.engine.stationclient.Delivery;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// Writes a connection's frames. Those of one event loop turn share a buffer and a flush. Confined to the event loop.
final class FrameWriter {
    /// From this size on, the buffer is handed to the socket, so that its writability follows.
    private static final int BATCH_BYTES = 64 * 1024;

    private static final int INITIAL_BYTES = 512;

    private final Channel socket;
    private final Executor executor;
    private @Nullable ByteBuf batch;
    private int lastBatchBytes;
    private int frameBytesMax = Frame.BYTES_MAX;
    private boolean isFlushScheduled;
    private boolean isSealed;
    private long batchesStarted;
    private long batchesSent;

    /// Written by the event loop, read by reports.
    private volatile long pendingBytes;

    FrameWriter(Channel socket, Executor executor) {
        this.socket = socket;
        this.executor = executor;
    }

    void setFrameBytesMax(int bytes) {
        frameBytesMax = bytes;
    }

    void method(int channel, Method method) {
        ByteBuf out = buffer();
        int start = begin(out, Frame.METHOD, channel);
        MethodCodec.encode(method, out);
        end(out, start);
        onWritten(out);
    }

    void heartbeat() {
        ByteBuf out = buffer();
        end(out, begin(out, Frame.HEARTBEAT, 0));
        onWritten(out);
    }

    /// @param methodId `basic.ack` or `basic.nack`
    void confirm(int channel, int methodId, long number, boolean isMultiple) {
        ByteBuf out = buffer();
        int start = begin(out, Frame.METHOD, channel);
        end(out.writeInt(methodId).writeLong(number).writeBoolean(isMultiple), start);
        onWritten(out);
    }

    void deliver(int channel, String consumerTag, long tag, boolean isRedelivered, Envelope envelope, byte[] body) {
        ByteBuf out = buffer();
        int start = begin(out, Frame.METHOD, channel);
        WireFormat.writeShortString(out.writeInt(MethodCodec.BASIC_DELIVER), consumerTag);
        end(address(out.writeLong(tag).writeBoolean(isRedelivered), envelope), start);
        content(out, channel, envelope, body);
    }

    void getOk(int channel, long tag, Delivery delivery, Envelope envelope, byte[] body) {
        ByteBuf out = buffer();
        int start = begin(out, Frame.METHOD, channel);
        out.writeInt(MethodCodec.BASIC_GET_OK).writeLong(tag).writeBoolean(delivery.count() > 1);
        end(address(out, envelope).writeInt(Math.clamp(delivery.remaining(), 0, Integer.MAX_VALUE)), start);
        content(out, channel, envelope, body);
    }

    void returnUnroutable(int channel, Envelope envelope, byte[] body) {
        ByteBuf out = buffer();
        int start = begin(out, Frame.METHOD, channel);
        WireFormat.writeShortString(out.writeInt(MethodCodec.BASIC_RETURN).writeShort(AMQP.NO_ROUTE), "NO_ROUTE");
        end(address(out, envelope), start);
        content(out, channel, envelope, body);
    }

    private static ByteBuf address(ByteBuf out, Envelope envelope) {
        WireFormat.writeShortString(out, envelope.exchange());
        WireFormat.writeShortString(out, envelope.routingKey());
        return out;
    }

    private void content(ByteBuf out, int channel, Envelope envelope, byte[] body) {
        int start = begin(out, Frame.HEADER, channel);
        out.writeShort(Frame.BASIC_CLASS).writeShort(0).writeLong(body.length);
        end(out.writeBytes(envelope.properties().encoded()), start);
        int partBytes = frameBytesMax - Frame.OVERHEAD_BYTES;
        for (int offset = 0; offset < body.length; offset += partBytes) {
            start = begin(out, Frame.BODY, channel);
            end(out.writeBytes(body, offset, Math.min(partBytes, body.length - offset)), start);
        }
        onWritten(out);
    }

    private static int begin(ByteBuf out, int type, int channel) {
        return out.writeByte(type).writeShort(channel).writeInt(0).writerIndex();
    }

    private static void end(ByteBuf out, int payloadStart) {
        out.setInt(payloadStart - 4, out.writerIndex() - payloadStart).writeByte(Frame.END);
    }

    private ByteBuf buffer() {
        if (batch == null) {
            batch = socket.alloc().ioBuffer(Math.clamp(lastBatchBytes, INITIAL_BYTES, 2 * BATCH_BYTES));
        }
        return batch;
    }

    private void onWritten(ByteBuf out) {
        if (isSealed) {
            batch = null;
            out.release();
        } else if (out.readableBytes() >= BATCH_BYTES) {
            flush();
        } else if (!isFlushScheduled) {
            isFlushScheduled = true;
            executor.execute(() -> {
                isFlushScheduled = false;
                flush();
            });
        }
    }

    private void flush() {
        ByteBuf out = batch;
        if (out == null) {
            return;
        }
        batch = null;
        int bytes = out.readableBytes();
        lastBatchBytes = bytes;
        batchesStarted++;
        addPending(bytes);
        socket.writeAndFlush(out).addListener(_ -> {
            batchesSent++;
            addPending(-bytes);
        });
    }

    private void addPending(int bytes) {
        long sum = pendingBytes + bytes;
        pendingBytes = sum;
    }

    /// Sends what was written, and drops all later frames.
    void seal() {
        isSealed = true;
        flush();
    }

    /// What the socket has not taken yet. Any thread.
    long pendingBytes() {
        return pendingBytes;
    }

    /// Changes when frames are handed to the socket.
    long batchesStarted() {
        return batchesStarted;
    }

    /// Changes when the socket has taken frames.
    long batchesSent() {
        return batchesSent;
    }
}
