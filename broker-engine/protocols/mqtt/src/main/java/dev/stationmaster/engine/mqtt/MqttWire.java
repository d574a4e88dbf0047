package dev.stationmaster.engine.mqtt;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;

/// Writes MQTT's data types (section 1.5 of the specification).
final class MqttWire {
    private static final int STRING_BYTES_MAX = 0xffff;

    private MqttWire() {}

    /// Whether a client must accept this as a string.
    static boolean isString(String text) {
        return text.indexOf('\0') < 0
                && (text.length() <= STRING_BYTES_MAX / 3 || ByteBufUtil.utf8Bytes(text) <= STRING_BYTES_MAX);
    }

    static int stringSize(String text) {
        return 2 + ByteBufUtil.utf8Bytes(text);
    }

    static void writeString(ByteBuf out, String text) {
        int bytes = ByteBufUtil.utf8Bytes(text);
        ByteBufUtil.reserveAndWriteUtf8(out.writeShort(bytes), text, bytes);
    }

    static int variableIntSize(int value) {
        return Math.max(1, Math.ceilDiv(Integer.SIZE - Integer.numberOfLeadingZeros(value), 7));
    }

    static void writeVariableInt(ByteBuf out, int value) {
        int rest = value;
        while (rest > 0x7f) {
            out.writeByte((rest & 0x7f) | 0x80);
            rest >>>= 7;
        }
        out.writeByte(rest);
    }
}
