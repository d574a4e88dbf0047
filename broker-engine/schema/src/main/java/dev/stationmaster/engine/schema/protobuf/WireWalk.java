package dev.stationmaster.engine.schema.protobuf;

import static com.google.protobuf.WireFormat.WIRETYPE_END_GROUP;
import static com.google.protobuf.WireFormat.WIRETYPE_FIXED32;
import static com.google.protobuf.WireFormat.WIRETYPE_FIXED64;
import static com.google.protobuf.WireFormat.WIRETYPE_LENGTH_DELIMITED;
import static com.google.protobuf.WireFormat.WIRETYPE_START_GROUP;
import static com.google.protobuf.WireFormat.WIRETYPE_VARINT;

import com.google.protobuf.UnsafeByteOperations;
import dev.stationmaster.engine.schema.protobuf.WirePlan.Field;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/// One walk over the bytes of a message. Each byte is looked at once, and no deeper than protobuf's own readers go.
///
/// They skip a known field that comes in another wire form, as if it were unknown, and its value is lost without a
/// word: here it is refused.
final class WireWalk {
    private static final int DEPTH_MAX = 100;
    private static final boolean[] NONE = {};
    private static final long HIGH_BITS = 0x8080808080808080L;
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private final byte[] in;
    private int at;

    private WireWalk(byte[] in) {
        this.in = in;
    }

    static void check(WirePlan plan, byte[] payload) throws Misfit {
        new WireWalk(payload).message(plan, payload.length, 0, 0);
    }

    /// @param group the number whose end is awaited, 0 for a message that ends with its bytes
    private void message(@Nullable WirePlan plan, int end, int group, int depth) throws Misfit {
        int start = at;
        if (depth > DEPTH_MAX) {
            throw new Misfit("depth", "", "exceeds the nesting limit of " + DEPTH_MAX + " levels", at);
        }
        boolean[] seen = plan == null || plan.required.length == 0 ? NONE : new boolean[plan.required.length];
        while (hasUnusual(plan, end, depth)) {
            int tagAt = at;
            long tag = varint(end);
            int number = (int) (tag >>> 3);
            int wireType = (int) tag & 7;
            if (number == 0 || tag >>> 32 != 0) {
                throw new Misfit("wire", "", "is not valid Protobuf: invalid field number " + (tag >>> 3), tagAt);
            }
            if (wireType == WIRETYPE_END_GROUP) {
                if (number != group) {
                    throw new Misfit(
                            "wire", "", "is not valid Protobuf: unmatched end-group tag for field " + number, tagAt);
                }
                checkRequired(plan, seen, tagAt);
                return;
            }
            Field field = plan == null ? null : plan.field(number);
            try {
                if (field == null || wireType > WIRETYPE_FIXED32) {
                    skip(number, wireType, end, depth);
                } else {
                    value(field, number, wireType, end, depth);
                    if (field.required >= 0) {
                        seen[field.required] = true;
                    }
                }
            } catch (Misfit e) {
                throw field == null ? e : e.within(path(field, number, start, tagAt));
            }
        }
        if (group != 0) {
            throw new Misfit("wire", "", "is truncated: missing end-group tag for field " + group, at);
        }
        checkRequired(plan, seen, at);
    }

    /// Goes over what surely fits, the short way; tells whether anything is left.
    private boolean hasUnusual(@Nullable WirePlan plan, int end, int depth) {
        if (plan != null && depth < DEPTH_MAX) {
            at = usualEnd(plan, at, end, true);
        }
        return at < end;
    }

    /// Where the first field begins that is no small or fixed number, short text, or short message of those.
    private int usualEnd(WirePlan plan, int from, int end, boolean entersMessages) {
        int next = from;
        while (next + 1 < end) {
            Field field = plan.byTag[in[next] & 0xFF];
            int to = field == null ? Integer.MAX_VALUE : valueEnd(field.wireType, next + 1);
            if (field == null || to > end || (field.utf8 && !isAscii(next + 2, to))) {
                break;
            }
            WirePlan inner = field.inner;
            if (inner != null
                    && (!entersMessages || inner.required.length > 0 || usualEnd(inner, next + 2, to, false) < to)) {
                break;
            }
            next = to;
        }
        return next;
    }

    /// Beyond all ends where its first byte does not tell.
    private int valueEnd(int wireType, int from) {
        return switch (wireType) {
            case WIRETYPE_LENGTH_DELIMITED -> in[from] < 0 ? Integer.MAX_VALUE : from + 1 + in[from];
            case WIRETYPE_VARINT -> in[from] < 0 ? Integer.MAX_VALUE : from + 1;
            case WIRETYPE_FIXED64 -> from + 8;
            case WIRETYPE_FIXED32 -> from + 4;
            default -> Integer.MAX_VALUE;
        };
    }

    private static void checkRequired(@Nullable WirePlan plan, boolean[] seen, int position) throws Misfit {
        for (int i = 0; i < seen.length; i++) {
            if (!seen[i] && plan != null) {
                throw new Misfit("required", plan.required[i], "is required but missing", position);
            }
        }
    }

    private void value(Field field, int number, int wireType, int end, int depth) throws Misfit {
        if (wireType != field.wireType) {
            if (wireType == WIRETYPE_LENGTH_DELIMITED && field.packable) {
                packed(field, length(end));
                return;
            }
            throw new Misfit("type", "", WirePlan.mistyped(field.descriptor, wireType), at);
        }
        if (field.inner != null) {
            if (wireType == WIRETYPE_START_GROUP) {
                message(field.inner, end, number, depth + 1);
            } else {
                message(field.inner, length(end), 0, depth + 1);
            }
        } else if (field.utf8) {
            int from = at;
            int to = length(end);
            int textAt = at;
            at = to;
            if (!isAscii(textAt, to)
                    && !UnsafeByteOperations.unsafeWrap(in, textAt, to - textAt).isValidUtf8()) {
                throw new Misfit("type", "", "must be a UTF-8 string, found invalid UTF-8", from);
            }
        } else {
            skip(number, wireType, end, depth);
        }
    }

    /// Whether it surely is: most texts are, and that is seen eight bytes at a time.
    private boolean isAscii(int from, int toExclusive) {
        long bits = 0;
        int next = from;
        for (; next + 8 < toExclusive; next += 8) {
            bits |= (long) LONGS.get(in, next);
        }
        // The last eight, without those before the text; at the very beginning there are not as many.
        return toExclusive >= 8
                && ((bits | ((long) LONGS.get(in, toExclusive - 8) >>> (8 * (next + 8 - toExclusive)))) & HIGH_BITS)
                        == 0;
    }

    private void packed(Field field, int end) throws Misfit {
        while (at < end) {
            skip(0, field.wireType, end, 0);
        }
    }

    private void skip(int number, int wireType, int end, int depth) throws Misfit {
        switch (wireType) {
            case WIRETYPE_VARINT -> varint(end);
            case WIRETYPE_FIXED64 -> forward(8, end);
            case WIRETYPE_FIXED32 -> forward(4, end);
            case WIRETYPE_LENGTH_DELIMITED -> at = length(end);
            case WIRETYPE_START_GROUP -> message(null, end, number, depth + 1);
            default -> throw new Misfit("wire", "", "is not valid Protobuf: invalid wire type " + wireType, at - 1);
        }
    }

    /// @return where what is announced ends
    private int length(int end) throws Misfit {
        int from = at;
        long length = varint(end);
        if (length < 0 || length > end - at) {
            throw new Misfit("wire", "", "is truncated: expected " + length + " bytes, found " + (end - at), from);
        }
        return at + (int) length;
    }

    private void forward(int count, int end) throws Misfit {
        if (count > end - at) {
            throw new Misfit("wire", "", "is truncated: expected " + count + " bytes, found " + (end - at), at);
        }
        at += count;
    }

    private long varint(int end) throws Misfit {
        if (at < end && in[at] >= 0) {
            return in[at++];
        }
        return longVarint(end);
    }

    private long longVarint(int end) throws Misfit {
        int from = at;
        long value = 0;
        for (int shift = 0; shift < 70; shift += 7) {
            if (at == end) {
                throw new Misfit("wire", "", "is truncated in the middle of a varint", from);
            }
            byte next = in[at++];
            value |= (long) (next & 0x7F) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new Misfit("wire", "", "is not valid Protobuf: varint is longer than 10 bytes", from);
    }

    /// The name of a field, with its place among those of the same number when there may be several.
    private String path(Field field, int number, int start, int tagAt) throws Misfit {
        if (!field.repeated) {
            return field.name;
        }
        int index = 0;
        at = start;
        while (at < tagAt) {
            long tag = varint(tagAt);
            index += tag >>> 3 == number ? 1 : 0;
            skip((int) (tag >>> 3), (int) tag & 7, tagAt, 0);
        }
        return field.name + "[" + index + "]";
    }
}
