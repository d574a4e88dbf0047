package dev.stationmaster.engine.schema.json;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// What most expressions of schemas ask: so many signs of one kind and nothing else, like `^[A-Z]{2}$` or `^\d+$`. That
/// can be told from the bytes, without a string or a search. Immutable.
///
/// @param low a bit for each sign below 64 that is of the kind; `high` for the rest of ASCII
record Run(long low, long high, int lengthMin, int lengthMax) {
    private static final Pattern FORM =
            Pattern.compile("\\^(\\[[\\w .-]+]|\\\\[dw])(?:([*+])|\\{(\\d{1,3})(?:,(\\d{1,3}))?})\\$");

    /// Null for an expression of another form.
    static @Nullable Run of(Expression expression) {
        Matcher form = FORM.matcher(expression.source);
        if (!form.matches()) {
            return null;
        }
        Pattern kind = Pattern.compile(new ExpressionReader(form.group(1)).java());
        long[] signs = new long[2];
        for (int sign = ' '; sign < 128; sign++) {
            signs[sign / 64] |= kind.matcher(Character.toString(sign)).matches() ? 1L << sign : 0;
        }
        if (form.group(2) != null) {
            return new Run(signs[0], signs[1], form.group(2).equals("+") ? 1 : 0, Integer.MAX_VALUE);
        }
        int min = Integer.parseInt(form.group(3));
        return new Run(signs[0], signs[1], min, form.group(4) == null ? min : Integer.parseInt(form.group(4)));
    }

    /// Of bytes that are all ASCII.
    boolean fits(byte[] in, int from, int toExclusive) {
        for (int at = from; at < toExclusive; at++) {
            if (((in[at] < 64 ? low : high) & (1L << in[at])) == 0) {
                return false;
            }
        }
        return toExclusive - from >= lengthMin && toExclusive - from <= lengthMax;
    }
}
