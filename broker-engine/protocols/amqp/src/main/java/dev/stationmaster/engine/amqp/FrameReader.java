package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.amqpcodec.WireFormat;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.ByteToMessageDecoder;
import org.jspecify.annotations.Nullable;

/// Cuts a connection's input into frames. Confined to its event loop.
final class FrameReader {
    private final ByteBufAllocator allocator;
    private ByteBuf input = Unpooled.EMPTY_BUFFER;
    private int frameBytesMax = Frame.BYTES_MAX;

    FrameReader(ByteBufAllocator allocator) {
        this.allocator = allocator;
    }

    void setFrameBytesMax(int bytes) {
        frameBytesMax = bytes;
    }

    /// Takes ownership of the buffer.
    void append(ByteBuf bytes) {
        input = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(allocator, input, bytes);
    }

    /// Takes bytes that are not a frame; null until that many are there.
    byte @Nullable [] take(int count) {
        return input.readableBytes() < count ? null : WireFormat.readBytes(input, count);
    }

    /// The next frame, which stays until [#skip]; null until all of it is there.
    @Nullable
    Frame peek() {
        if (input.readableBytes() < Frame.PREFIX_BYTES) {
            return null;
        }
        int start = input.readerIndex();
        int type = input.getUnsignedByte(start);
        if (type != Frame.HEARTBEAT && (type < Frame.METHOD || type > Frame.BODY)) {
            throw new AmqpException(ReplyCode.FRAME_ERROR, "unknown frame type " + type);
        }
        long size = input.getUnsignedInt(start + 3);
        // Some clients do not count the overhead, which RabbitMQ tolerates too.
        if (size > frameBytesMax) {
            throw AmqpException.tooLarge(ReplyCode.FRAME_ERROR, "a frame", size, frameBytesMax);
        }
        if (input.readableBytes() < size + Frame.OVERHEAD_BYTES) {
            return null;
        }
        if (input.getUnsignedByte(start + Frame.PREFIX_BYTES + (int) size) != Frame.END) {
            throw new AmqpException(ReplyCode.FRAME_ERROR, "a frame does not end with 0xce");
        }
        return new Frame(type, input.getUnsignedShort(start + 1), input.slice(start + Frame.PREFIX_BYTES, (int) size));
    }

    void skip(Frame frame) {
        input.skipBytes(frame.payload().writerIndex() + Frame.OVERHEAD_BYTES);
    }

    /// Frees the memory of the frames that were skipped.
    void compact() {
        if (!input.isReadable()) {
            clear();
        } else if (input.refCnt() == 1) {
            input.discardSomeReadBytes();
        }
    }

    void clear() {
        input.release();
        input = Unpooled.EMPTY_BUFFER;
    }
}
