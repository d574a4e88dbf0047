package dev.stationmaster.engine.contract.filter;

import dev.stationmaster.engine.contract.DispositionQuery;
import dev.stationmaster.engine.input.Instants;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.engine.input.Sizes;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Locale;
import java.util.regex.Pattern;

/// Decides what a typed value means, and refuses one that has several plausible meanings. Quotes always make it text.
final class LiteralParser {
    private static final Pattern KEYWORD = Pattern.compile("(?i)true|false|null");
    /// The minus sign, and the dashes that word processors and chats put in its place.
    private static final Pattern MINUS = Pattern.compile("[−‐‑‒–—－]");

    private static final Pattern LONG_NUMBER = Pattern.compile("[+-]?\\d+(?:\\.\\d+)?");
    private static final Pattern DIGITS_AND_SEPARATORS = Pattern.compile("[+-]?[.,]?\\p{Nd}[\\p{Nd}.,'’，٫٬]*");
    private static final Pattern DIGITS_AND_POINTS = Pattern.compile("[+-]?[\\d.]+");
    /// Three groups at most with points: four are an IP address.
    private static final Pattern GROUPED =
            Pattern.compile("[+-]?[1-9]\\d{0,2}(?:(?:_\\d{3}){1,20}(?:\\.\\d+)?|(?:\\.\\d{3}){2})");

    private static final Pattern LIKE_NUMBER = Pattern.compile("\\P{L}*\\p{Nd}.*");
    private static final Pattern LIKE_TIME = Pattern.compile("(?:\\d{4}-\\d\\d|\\d\\d:\\d\\d).*");

    private LiteralParser() {}

    /// A value for `=`, `!=` or an ordering operator.
    static Literal value(Token token, Operator operator) {
        if (token.isQuoted()) {
            return Literal.ofText(token.text());
        }
        boolean isOrdered = operator != Operator.EQUAL && operator != Operator.DIFFERENT;
        String text = token.text();
        if (KEYWORD.matcher(text).matches()) {
            if (isOrdered) {
                throw token.error(text + " can only be compared with = or !=");
            }
            return Literal.ofKeyword(text);
        }
        String signed = MINUS.matcher(text).replaceAll("-");
        BigDecimal number = Literal.number(signed);
        if (number != null) {
            return Literal.ofNumber(signed, number);
        }
        checkNumber(token, signed, isOrdered);
        if (text.contains(",")) {
            throw token.error(text + " is ambiguous; join alternatives with 'or', or quote text that contains a comma");
        }
        if (text.contains("*")) {
            throw token.error("wildcards are not supported here; use 'contains' or 'matches', or quote the text");
        }
        return Literal.ofText(text);
    }

    private static void checkNumber(Token token, String text, boolean isOrdered) {
        if (LONG_NUMBER.matcher(text).matches()) {
            throw token.error(String.format(
                    Locale.ROOT,
                    "number of %,d characters exceeds the limit of %,d",
                    text.length(),
                    Literal.NUMBER_LENGTH_MAX));
        }
        boolean isLocalized = DIGITS_AND_SEPARATORS.matcher(text).matches()
                && !DIGITS_AND_POINTS.matcher(text).matches();
        if (isLocalized || GROUPED.matcher(text).matches()) {
            throw token.error(token.text() + " is ambiguous; write numbers with the digits 0-9, a decimal point and no"
                    + " thousands separator (1234.5), or quote it to compare as text");
        }
        if (isOrdered
                && LIKE_NUMBER.matcher(text).matches()
                && !LIKE_TIME.matcher(text).matches()) {
            throw token.error(token.text() + " is not a number or an ISO 8601 date; quote it to compare as text");
        }
    }

    static Literal size(Token token) {
        BigDecimal number = Literal.number(token.text());
        if (number != null && DIGITS_AND_POINTS.matcher(token.text()).matches() && number.signum() >= 0) {
            return Literal.ofNumber(number.toPlainString(), number);
        }
        try {
            long bytes = Sizes.parse(token.text());
            return Literal.ofNumber(Long.toString(bytes), BigDecimal.valueOf(bytes));
        } catch (InvalidInputException e) {
            throw token.error(String.valueOf(e.getMessage()));
        }
    }

    /// Accepts what a size does, so `10K` is 10,000.
    static Literal sequence(Token token) {
        try {
            return size(token);
        } catch (FilterSyntaxException _) {
            throw token.error("invalid sequence '" + token.text() + "': expected a number such as 120");
        }
    }

    static Literal time(Token token, ZoneId zone) {
        Instant time = instant(token, zone);
        BigDecimal nanos =
                BigDecimal.valueOf(time.getEpochSecond()).movePointRight(9).add(BigDecimal.valueOf(time.getNano()));
        return Literal.ofNumber(time.toString(), nanos);
    }

    private static Instant instant(Token token, ZoneId zone) {
        try {
            return Instants.parse(token.text(), zone, Instant.now());
        } catch (InvalidInputException e) {
            try {
                // With the name of a zone, or a year of more than four digits.
                return ZonedDateTime.parse(token.text().replace(' ', 'T'))
                        .withZoneSameInstant(ZoneOffset.UTC)
                        .toInstant();
            } catch (DateTimeException _) {
                throw token.error(String.valueOf(e.getMessage()));
            }
        }
    }

    static Literal disposition(Token token) {
        if (!DispositionQuery.LABELS.contains(token.text())) {
            throw token.error(
                    "unknown disposition " + token.text() + "; expected " + String.join(", ", DispositionQuery.LABELS));
        }
        return Literal.ofText(token.text());
    }
}
