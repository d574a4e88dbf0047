package dev.stationmaster.engine.input;

import java.math.BigDecimal;
import java.util.regex.Pattern;

/// The lexical rules that times, durations and sizes share.
final class TypedText {
    /// Digits with any separators; [#number] decides whether they are unambiguous.
    static final String NUMBER = "[0-9](?:[0-9.,_' ]*[0-9])?";

    private static final int LENGTH_MAX = 100;
    private static final Pattern SPACES = Pattern.compile("[\\s\\p{Zs}\\uFEFF\\u200B]+");
    private static final Pattern PLAIN = Pattern.compile("[0-9]+(?:\\.[0-9]+)?");
    /// A single comma is not accepted as grouping: `1,500 MB` is 1.5 MB in much of the world.
    private static final Pattern GROUPED =
            Pattern.compile("[1-9][0-9]{0,2}(?:(?:[_' ][0-9]{3})+|(?:,[0-9]{3}){2,})(?:\\.[0-9]+)?");

    private static final Pattern THOUSANDS = Pattern.compile("[1-9][0-9]{0,2},[0-9]{3}");

    private TypedText() {}

    /// Trims the text and replaces each run of Unicode spaces with one space.
    ///
    /// @param kind names the value in an error, such as `duration`
    static String normalize(String kind, String text) {
        if (text.length() > LENGTH_MAX) {
            throw new InvalidInputException(
                    "Invalid " + kind + ": " + text.length() + " characters exceed the limit of " + LENGTH_MAX);
        }
        return SPACES.matcher(text).replaceAll(" ").strip();
    }

    /// @param indivisible whether the unit has no fractions, so that `1,024` can only mean 1024
    static BigDecimal number(String kind, String text, String digits, boolean indivisible) {
        if (PLAIN.matcher(digits).matches()
                || GROUPED.matcher(digits).matches()
                || (indivisible && THOUSANDS.matcher(digits).matches())) {
            return new BigDecimal(digits.replaceAll("[,_' ]", ""));
        }
        throw invalid(
                kind, text, "the number " + digits + " is ambiguous; use a decimal point and no thousands separator");
    }

    static InvalidInputException invalid(String kind, String text, String reason) {
        return new InvalidInputException("Invalid " + kind + " '" + text + "': " + reason);
    }
}
