package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.amqpcodec.WireFormat;
import io.netty.buffer.ByteBuf;

/// One frame. Its payload is a view of the [FrameReader]'s buffer, valid until that is next changed.
record Frame(int type, int channel, ByteBuf payload) {
    static final int METHOD = 1;
    static final int HEADER = 2;
    static final int BODY = 3;
    static final int HEARTBEAT = 8;
    static final int END = 0xce;

    /// `type:u8 | channel:u16 | size:u32` before the payload.
    static final int PREFIX_BYTES = 7;

    static final int OVERHEAD_BYTES = PREFIX_BYTES + 1;
    static final int BYTES_MIN = 4096;
    static final int BYTES_MAX = 128 * 1024;

    /// The only class that has content.
    static final int BASIC_CLASS = 60;

    /// Class and method; 0 for other frames. Valid whatever was read of the payload.
    int methodId() {
        return type == METHOD && payload.writerIndex() >= 4 ? payload.getInt(0) : 0;
    }

    /// What follows class and method.
    ByteBuf methodFields() {
        WireFormat.skip(payload, 4);
        return payload;
    }
}
