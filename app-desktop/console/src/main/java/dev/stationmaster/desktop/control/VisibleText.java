package dev.stationmaster.desktop.control;

/// Replaces control and bidirectional formatting characters with visible marks, so that users' text can neither break
/// a row nor reorder its neighbors. Each character maps to exactly one, which keeps positions valid.
public final class VisibleText {
    private static final int CONTROL_PICTURES = 0x2400;
    private static final char DELETE_MARK = '\u2421';
    private static final char NEWLINE_MARK = '\u2424';
    private static final char DIRECTION_MARK = '\u21c4';
    private static final char REPLACEMENT = '\ufffd';

    private VisibleText() {}

    /// For text that must stay on one line.
    public static String line(String text) {
        return marked(text, false);
    }

    /// Keeps line breaks.
    public static String lines(String text) {
        return marked(text.replace("\r\n", "\n"), true);
    }

    private static String marked(String text, boolean keepsLineFeeds) {
        char[] marked = null;
        for (int i = 0; i < text.length(); i++) {
            char original = text.charAt(i);
            char shown = keepsLineFeeds && original == '\n' ? original : mark(original);
            if (shown != original) {
                marked = marked == null ? text.toCharArray() : marked;
                marked[i] = shown;
            }
        }
        return marked == null ? text : new String(marked);
    }

    private static char mark(char character) {
        if (character < ' ') {
            return character == '\t' ? character : (char) (CONTROL_PICTURES + character);
        }
        return switch (character) {
            case 0x7f -> DELETE_MARK;
            case 0x85, 0x2028, 0x2029 -> NEWLINE_MARK;
            case 0x061c, 0x200e, 0x200f, 0x202a, 0x202b, 0x202c, 0x202d, 0x202e, 0x2066, 0x2067, 0x2068, 0x2069 ->
                DIRECTION_MARK;
            default -> Character.isISOControl(character) ? REPLACEMENT : character;
        };
    }
}
