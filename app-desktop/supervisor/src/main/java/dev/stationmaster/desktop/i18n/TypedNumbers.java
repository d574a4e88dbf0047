package dev.stationmaster.desktop.i18n;

import java.util.OptionalLong;
import java.util.regex.Pattern;

/// Parses the whole numbers that users type into the console, including every count that the console prints.
public final class TypedNumbers {
    private static final Pattern SPACES = Pattern.compile("[\\s\\p{Zs}]+");
    /// Separators are allowed only between groups of three digits, so `1,5` is not read as 15.
    private static final Pattern WHOLE = Pattern.compile("[0-9]{1,18}|[1-9][0-9]{0,2}(?:[ ,][0-9]{3}){1,5}");

    private TypedNumbers() {}

    /// Reads `12401`, `12 401` and `12,401`; empty for anything else, including negative numbers and fractions.
    public static OptionalLong whole(String text) {
        String normalized = SPACES.matcher(text).replaceAll(" ").strip();
        return WHOLE.matcher(normalized).matches()
                ? OptionalLong.of(Long.parseLong(normalized.replaceAll("[ ,]", "")))
                : OptionalLong.empty();
    }
}
