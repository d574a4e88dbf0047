package dev.stationmaster.engine.amqpcodec;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// AMQP's strings. The readers check each declared length against the bytes that are there.
public final class WireFormat {
    public static final int SHORT_STRING_BYTES_MAX = 255;

    private WireFormat() {}

    public static void require(ByteBuf in, long bytes) {
        if (bytes > in.readableBytes()) {
            throw new AmqpSyntaxException(
                    "a field needs " + bytes + " bytes, but only " + in.readableBytes() + " are left");
        }
    }

    public static void requireEnd(ByteBuf in, String what) {
        if (in.isReadable()) {
            throw new AmqpSyntaxException(in.readableBytes() + " bytes follow the last field of " + what);
        }
    }

    public static void skip(ByteBuf in, int bytes) {
        require(in, bytes);
        in.skipBytes(bytes);
    }

    /// Reads a length of one byte.
    public static int readShortLength(ByteBuf in) {
        require(in, 1);
        int length = in.readUnsignedByte();
        require(in, length);
        return length;
    }

    /// Reads a length of four bytes.
    public static int readLongLength(ByteBuf in) {
        require(in, 4);
        long length = in.readUnsignedInt();
        require(in, length);
        return (int) length;
    }

    public static String readShortString(ByteBuf in) {
        int length = readShortLength(in);
        if (length == 0) {
            return "";
        }
        if (!ByteBufUtil.isText(in, in.readerIndex(), length, StandardCharsets.UTF_8)) {
            throw new AmqpSyntaxException("a name or routing key is not valid UTF-8");
        }
        return in.readString(length, StandardCharsets.UTF_8);
    }

    public static byte[] readBytes(ByteBuf in, int length) {
        require(in, length);
        byte[] bytes = new byte[length];
        in.readBytes(bytes);
        return bytes;
    }

    /// @param text fits, see [#isShort]
    public static void writeShortString(ByteBuf out, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.writeByte(bytes.length).writeBytes(bytes);
    }

    public static boolean isShort(String text) {
        return ByteBufUtil.utf8Bytes(text) <= SHORT_STRING_BYTES_MAX;
    }

    /// Cuts a text between two characters, so that it fits a short string.
    public static String shortened(String text) {
        if (isShort(text)) {
            return text;
        }
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        int end = SHORT_STRING_BYTES_MAX;
        while ((bytes[end] & 0xc0) == 0x80) {
            end--;
        }
        return new String(bytes, 0, end, StandardCharsets.UTF_8);
    }

    /// Empty unless the bytes are valid UTF-8.
    public static Optional<String> text(byte[] bytes, int offset, int length) {
        return ByteBufUtil.isText(Unpooled.wrappedBuffer(bytes), offset, length, StandardCharsets.UTF_8)
                ? Optional.of(new String(bytes, offset, length, StandardCharsets.UTF_8))
                : Optional.empty();
    }
}
