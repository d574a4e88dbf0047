package dev.stationmaster.engine.input;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses sizes such as `4096`, `500KB`, `10gb` and `1.5 GiB` into bytes. Units are case-insensitive.
public final class Sizes {
    private static final String KIND = "size";
    private static final String PREFIXES = "kmgtp";
    private static final Pattern SIZE =
            Pattern.compile("(" + TypedText.NUMBER + ") ?(?:([" + PREFIXES + "])(i?)b?|b|bytes?)?");

    private Sizes() {}

    /// `kB` is 1000 bytes and `KiB` is 1024, as in all sizes that the product prints.
    ///
    /// @throws InvalidInputException when the text is not a size
    public static long parse(String text) {
        return parse(text, 1000);
    }

    /// `kB` and `KiB` are both 1024 bytes, for settings that follow the JVM or nats-server.
    ///
    /// @throws InvalidInputException when the text is not a size
    public static long parseBinary(String text) {
        return parse(text, 1024);
    }

    private static long parse(String text, int base) {
        Matcher size = SIZE.matcher(TypedText.normalize(KIND, text).toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            throw TypedText.invalid(KIND, text, "expected a number of bytes, or a size such as 500KB, 10GB or 1.5GiB");
        }
        String prefix = size.group(2);
        BigDecimal bytes = TypedText.number(KIND, text, size.group(1), prefix == null);
        if (prefix != null) {
            BigDecimal factor = BigDecimal.valueOf(size.group(3).isEmpty() ? base : 1024);
            bytes = bytes.multiply(factor.pow(PREFIXES.indexOf(prefix) + 1));
        } else if (bytes.scale() > 0) {
            throw TypedText.invalid(KIND, text, "a number of bytes must be an integer");
        }
        if (bytes.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
            throw TypedText.invalid(KIND, text, "exceeds the limit of " + Long.MAX_VALUE + " bytes");
        }
        return bytes.setScale(0, RoundingMode.HALF_UP).longValueExact();
    }
}
