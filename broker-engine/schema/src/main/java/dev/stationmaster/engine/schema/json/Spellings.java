package dev.stationmaster.engine.schema.json;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A few texts that are found by their bytes in a message, without a string being made of these. Immutable.
final class Spellings {
    /// So many may have to be compared, if all of them begin alike.
    static final int COUNT_MAX = 256;

    private static final long EACH_BYTE = 0x0101010101010101L;
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    /// @param head its first eight bytes
    /// @param next another of the same slot
    private record Spelling(
            long head,
            int length,
            byte[] bytes,
            int index,
            @Nullable Spelling next) {}

    private final @Nullable Spelling[] slots;

    Spellings(List<String> texts) {
        slots = new @Nullable Spelling[8 * Integer.highestOneBit(texts.size() + 1)];
        for (int index = 0; index < texts.size(); index++) {
            byte[] bytes = texts.get(index).getBytes(StandardCharsets.UTF_8);
            // Half a surrogate pair has no bytes of its own: a message can only have it as an escape.
            if (new String(bytes, StandardCharsets.UTF_8).equals(texts.get(index))) {
                long head = eight(bytes, 0);
                int slot = slot(head, bytes.length);
                slots[slot] = new Spelling(head, bytes.length, bytes, index, slots[slot]);
            }
        }
    }

    /// Which of the texts stands there, -1 for none.
    int indexOf(byte[] in, int from, int toExclusive) {
        int length = toExclusive - from;
        long head = length < 8 ? eight(in, from) & ((1L << (8 * length)) - 1) : eight(in, from);
        for (Spelling one = slots[slot(head, length)]; one != null; one = one.next) {
            if (one.head == head
                    && one.length == length
                    && (length <= 8 || Arrays.equals(one.bytes, 0, length, in, from, toExclusive))) {
                return one.index;
            }
        }
        return -1;
    }

    private int slot(long head, int length) {
        return (int) (((head + length) * 0x9E3779B97F4A7C15L) >>> 48) & (slots.length - 1);
    }

    /// Eight bytes, the first one lowest; zeros for those behind the end.
    private static long eight(byte[] in, int from) {
        return from < in.length - 7 ? inside(in, from) : last(in, from);
    }

    private static long inside(byte[] in, int from) {
        return (long) LONGS.get(in, from);
    }

    private static long last(byte[] in, int from) {
        byte[] enough = in.length < 8 ? Arrays.copyOf(in, 8) : in;
        return from < in.length ? inside(enough, enough.length - 8) >>> (8 * (from + 8 - enough.length)) : 0;
    }

    /// Where the first quote, backslash, control sign or byte beyond ASCII is, or the message ends. Looks at eight
    /// bytes at once: a subtraction sets the highest bit of the first one that is below what is taken from it, and
    /// no byte beyond ASCII loses that bit in both.
    static int plainEnd(byte[] in, int from) {
        for (int at = from; ; at += 8) {
            long bytes = eight(in, at);
            // With this bit turned, the quote comes right after the control signs.
            long quotes = (bytes ^ (2 * EACH_BYTE)) - '!' * EACH_BYTE;
            long backslashes = (bytes ^ ('\\' * EACH_BYTE)) - EACH_BYTE;
            long found = (quotes | backslashes) & (EACH_BYTE << 7);
            if (found != 0) {
                return at + (Long.numberOfTrailingZeros(found) >>> 3);
            }
        }
    }
}
