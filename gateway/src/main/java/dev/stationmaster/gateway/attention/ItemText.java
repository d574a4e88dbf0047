package dev.stationmaster.gateway.attention;

import java.util.Locale;

/// Parts of the texts of items.
public final class ItemText {
    private static final int CODE_POINTS_MAX = 160;

    private ItemText() {}

    /// `1 message`, `1,200 messages`.
    public static String count(long count, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", count, noun, count == 1 ? "" : "s");
    }

    /// The start of the first line of a text that a client chose, such as a stack trace.
    static String shorten(String text) {
        String line = text.strip().lines().findFirst().orElse("");
        return line.codePointCount(0, line.length()) <= CODE_POINTS_MAX
                ? line
                : line.substring(0, line.offsetByCodePoints(0, CODE_POINTS_MAX)) + "…";
    }
}
