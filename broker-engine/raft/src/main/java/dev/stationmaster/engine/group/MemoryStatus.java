package dev.stationmaster.engine.group;

import java.nio.ByteBuffer;

/// The heap that the streams of one node use.
///
/// @param limitBytes from here on new subjects are refused, and a tenth above it all messages
public record MemoryStatus(long usedBytes, long limitBytes, MemoryPressure pressure) {
    private static final int BYTES = 1 + 2 * Long.BYTES;

    /// `pressure:u8 | usedBytes:i64 | limitBytes:i64`.
    byte[] toBytes() {
        int code = switch (pressure) {
            case NONE -> 0;
            case NEW_SUBJECTS -> 1;
            case MESSAGES -> 2;
        };
        return ByteBuffer.allocate(BYTES)
                .put((byte) code)
                .putLong(usedBytes)
                .putLong(limitBytes)
                .array();
    }

    static MemoryStatus read(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        MemoryPressure pressure = switch (in.get()) {
            case 0 -> MemoryPressure.NONE;
            case 1 -> MemoryPressure.NEW_SUBJECTS;
            default -> MemoryPressure.MESSAGES;
        };
        return new MemoryStatus(in.getLong(), in.getLong(), pressure);
    }
}
