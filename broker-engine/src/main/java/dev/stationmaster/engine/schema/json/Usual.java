package dev.stationmaster.engine.schema.json;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/// Values of which the length tells that they fit. A [Routine] looks for these first.
sealed interface Usual {
    int NONE = -1;
    int DIGITS_MAX = 7;
    long EACH_BYTE = 0x0101010101010101L;

    /// Of ASCII, without escapes.
    record Text(int lettersMin, int lettersMax) implements Usual {}

    /// A positive number of less than eight bytes.
    ///
    /// @param digits a bit for each count of digits before the point with which every one fits
    record Figure(int digits, int decimalsMax) implements Usual {}

    /// Null where every value needs a closer look.
    static @Nullable Usual of(Outline value) {
        Shape shape = value.shape;
        int types = value.isPlain && shape.choices == null ? shape.types : 0;
        Shape.Texts texts = shape.texts == null ? new Shape.Texts(0, Long.MAX_VALUE, null, null) : shape.texts;
        if ((types & Shape.TEXT) != 0 && texts.pattern() == null && texts.format() == null) {
            return new Text(
                    Math.clamp(texts.min(), 0, Integer.MAX_VALUE), Math.clamp(texts.max(), NONE, Integer.MAX_VALUE));
        }
        int decimalsMax = (types & Shape.FRACTION) == 0 ? 0 : DIGITS_MAX;
        return (types & Shape.WHOLE) == 0 ? null : new Figure(digits(shape), decimalsMax);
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

    /// Behind the [Text] that begins at `from`, or [#NONE].
    static int textEnd(byte[] in, int from, int lettersMin, int lettersMax) {
        if (from >= in.length || in[from] != '"') {
            return NONE;
        }
        int quote = Spellings.plainEnd(in, from + 1);
        int letters = quote - from - 1;
        return quote < in.length && in[quote] == '"' && letters >= lettersMin && letters <= lettersMax
                ? quote + 1
                : NONE;
    }

    /// Behind the [Figure] that begins at `from`, or [#NONE].
    static int numberEnd(byte[] in, int from, int digits, int decimalsMax) {
        long bytes = Spellings.eight(in, from);
        // Those that are no digits get their highest bit set.
        long others = (((bytes ^ ('0' * EACH_BYTE)) + (0x80 - 10) * EACH_BYTE) | bytes) & (EACH_BYTE << 7);
        int count = Long.numberOfTrailingZeros(others) >>> 3;
        if (((digits >>> count) & 1) == 0 || (byte) bytes == '0') {
            return NONE;
        }
        if ((byte) (bytes >>> (8 * count)) == '.') {
            int all = Long.numberOfTrailingZeros(others & (others - 1)) >>> 3;
            if (decimalsMax == 0 || all == count + 1) {
                return NONE;
            }
            count = all;
        }
        return count == 8 || ((byte) (bytes >>> (8 * count)) | ' ') == 'e' ? NONE : from + count;
    }
}
