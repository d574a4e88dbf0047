package dev.stationmaster.engine.subject;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.SplittableRandom;

/// Hash of a subject's bytes for in-memory tables. It is seeded for each process, so that a publisher cannot choose
/// colliding subjects; nothing stored or replicated may depend on it.
public final class SubjectHash {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long SEED = new SplittableRandom().nextLong();
    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    private SubjectHash() {}

    public static int of(byte[] bytes, int offset, int length) {
        long hash = mix(SEED ^ length);
        int at = offset;
        int end = offset + length;
        for (; at + Long.BYTES <= end; at += Long.BYTES) {
            hash = mix(hash ^ (long) LONGS.get(bytes, at));
        }
        long rest = 0;
        for (; at < end; at++) {
            rest = rest << 8 | (bytes[at] & 0xFF);
        }
        return Long.hashCode(mix(mix(hash ^ rest)));
    }

    private static long mix(long value) {
        return (value * MULTIPLIER) ^ Math.unsignedMultiplyHigh(value, MULTIPLIER);
    }
}
