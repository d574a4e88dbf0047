package dev.stationmaster.engine.schema.json;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A property as programs mostly write it: behind the one before it in the schema, without blanks, and a text or a
/// number of which the length mostly tells that it fits. Immutable.
///
/// @param leadBytes of what stands before the value, like `,"name":`; `head` and `tail` are those bytes
/// @param lettersMax of a text that surely fits; -1 where none does
/// @param run what the signs of such a text are, null for any
/// @param digits a bit for each count of digits before the point with which every positive number fits
record Usual(
        int leadBytes,
        long head,
        long headMask,
        long tail,
        long tailMask,
        int lettersMin,
        int lettersMax,
        @Nullable Run run,
        int digits,
        boolean takesFraction) {
    private static final int NONE = -1;
    private static final int DIGITS_MAX = 7;
    private static final long EACH_BYTE = 0x0101010101010101L;
    private static final long HIGH_BITS = EACH_BYTE << 7;

    static Usual of(String name, boolean isFirst, Outline value) {
        if (!name.matches("[\\w$@.-]{0,12}")) {
            // No bytes are 1 under an empty mask: such a name is always looked up.
            return new Usual(0, 1, 0, 0, 0, 0, NONE, null, 0, false);
        }
        byte[] lead = ((isFirst ? "{\"" : ",\"") + name + "\":").getBytes(StandardCharsets.US_ASCII);
        byte[] mask = new byte[lead.length];
        Arrays.fill(mask, (byte) -1);
        Shape shape = value.shape;
        int types = value.isPlain && shape.choices == null ? shape.types : 0;
        Shape.Texts texts = shape.texts == null ? new Shape.Texts(0, Long.MAX_VALUE, null, null) : shape.texts;
        Expression pattern = texts.pattern();
        Run run = pattern == null ? null : Run.of(pattern);
        boolean takesText = (types & Shape.TEXT) != 0 && (pattern == null || run != null) && texts.format() == null;
        return new Usual(
                lead.length,
                Spellings.eight(lead, 0),
                Spellings.eight(mask, 0),
                Spellings.eight(lead, 8),
                Spellings.eight(mask, 8),
                Math.clamp(texts.min(), 0, Integer.MAX_VALUE),
                takesText ? Math.clamp(texts.max(), NONE, Integer.MAX_VALUE) : NONE,
                run,
                (types & Shape.WHOLE) == 0 ? 0 : digits(shape),
                (types & Shape.FRACTION) != 0);
    }

    private static int digits(Shape shape) {
        Shape.Numbers numbers = shape.numbers == null ? new Shape.Numbers(null, null, null) : shape.numbers;
        int digits = 0;
        for (int count = 1; count <= DIGITS_MAX && numbers.multipleOf() == null; count++) {
            Shape.Bound min = numbers.min();
            Shape.Bound max = numbers.max();
            boolean isAbove =
                    min == null || BigDecimal.TEN.pow(count - 1).compareTo(min.value()) >= (min.isExclusive() ? 1 : 0);
            boolean isBelow = max == null || BigDecimal.TEN.pow(count).compareTo(max.value()) <= 0;
            digits |= (isAbove && isBelow) ? (1 << count) : 0;
        }
        return digits;
    }

    /// Goes over as many properties as are usual, from the one at `index` on. It calls nothing that the compiler
    /// does not take in, so that all stays in registers.
    ///
    /// @return the index of the first other one in the upper half, the offset reached in the lower
    static long pass(Usual[] all, int index, byte[] in, int from) {
        int at = from;
        int next = index;
        for (; next < all.length && at < in.length - 16; next++) {
            Usual usual = all[next];
            if (!usual.isLedAt(in, at)) {
                break;
            }
            int value = at + usual.leadBytes;
            int end = in[value] == '"' ? usual.textEnd(in, value + 1) : usual.numberEnd(in, value);
            if (end == NONE) {
                break;
            }
            at = end;
        }
        return ((long) next << 32) | at;
    }

    boolean isLedAt(byte[] in, int at) {
        return at < in.length - 16
                && (Spellings.inside(in, at) & headMask) == head
                && (Spellings.inside(in, at + 8) & tailMask) == tail;
    }

    private int textEnd(byte[] in, int from) {
        if (lettersMax == NONE) {
            return NONE;
        }
        int quote = Spellings.plainEnd(in, from);
        return quote < in.length
                        && in[quote] == '"'
                        && quote - from >= lettersMin
                        && quote - from <= lettersMax
                        && (run == null || run.fits(in, from, quote))
                ? quote + 1
                : NONE;
    }

    /// Of a number of less than eight bytes; those that are no digits get their highest bit set.
    private int numberEnd(byte[] in, int from) {
        long bytes = Spellings.eight(in, from);
        long others = (((bytes ^ ('0' * EACH_BYTE)) + (0x80 - 10) * EACH_BYTE) | bytes) & HIGH_BITS;
        int count = Long.numberOfTrailingZeros(others) >>> 3;
        if (((digits >>> count) & 1) == 0 || (byte) bytes == '0') {
            return NONE;
        }
        if ((byte) (bytes >>> (8 * count)) == '.') {
            int all = Long.numberOfTrailingZeros(others & (others - 1)) >>> 3;
            if (!takesFraction || all == count + 1) {
                return NONE;
            }
            count = all;
        }
        return count == 8 || ((byte) (bytes >>> (8 * count)) | ' ') == 'e' ? NONE : from + count;
    }
}
