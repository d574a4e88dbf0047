package dev.stationmaster.engine.schema.graphql;

/// Refuses texts with many brackets in one another before the library reads them: its parser takes seconds for some
/// thousand.
final class Brackets {
    private static final int DEPTH_MAX = 200;

    private Brackets() {}

    /// Brackets in texts and remarks do not count.
    ///
    /// @throws TooDeep when there are more than the limit
    static void refuseDeep(String text) {
        int depth = 0;
        for (int at = 0; at < text.length(); at++) {
            switch (text.charAt(at)) {
                case '{', '[', '(' -> {
                    if (++depth > DEPTH_MAX) {
                        throw new TooDeep();
                    }
                }
                case '}', ']', ')' -> depth--;
                case '#' -> at = end(text, "\n", at + 1);
                case '"' -> at = text.startsWith("\"\"\"", at) ? end(text, "\"\"\"", at + 3) : quoted(text, at + 1);
                default -> {}
            }
        }
    }

    private static int quoted(String text, int from) {
        int at = from;
        while (at < text.length() && text.charAt(at) != '"' && text.charAt(at) != '\n') {
            at += text.charAt(at) == '\\' ? 2 : 1;
        }
        return at;
    }

    /// Position of the last character of the next `mark`.
    private static int end(String text, String mark, int from) {
        int at = text.indexOf(mark, from);
        return at < 0 ? text.length() : at + mark.length() - 1;
    }

    static final class TooDeep extends RuntimeException {
        private static final long serialVersionUID = 1;

        private TooDeep() {
            super("exceeds the nesting limit of " + DEPTH_MAX + " levels", null, false, false);
        }
    }
}
