package dev.stationmaster.desktop.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.util.HexFormat;

/// Replaces the characters that a terminal would act on with visible escapes, such as `\n` and `\x1b`.
final class TerminalText {
    private static final HexFormat HEX = HexFormat.of();

    private TerminalText() {}

    /// Control characters, line and paragraph separators, and the marks, embeddings, overrides and isolates that
    /// reorder bidirectional text.
    static boolean isControl(int character) {
        return Character.isISOControl(character)
                || character == 0x061C
                || character == 0x200E
                || character == 0x200F
                || (character >= 0x2028 && character <= 0x202E)
                || (character >= 0x2066 && character <= 0x2069);
    }

    /// The result is a single line.
    static String escape(String text) {
        StringBuilder escaped = new StringBuilder(text.length());
        append(escaped, text, false);
        return escaped.toString();
    }

    /// Also escapes bytes that are not valid UTF-8.
    ///
    /// @param keepLayout leaves line breaks and tabs as they are
    static String escape(byte[] bytes, boolean keepLayout) {
        StringBuilder escaped = new StringBuilder(bytes.length);
        CharsetDecoder decoder = UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer decoded = CharBuffer.allocate(bytes.length);
        while (in.hasRemaining()) {
            CoderResult result = decoder.decode(in, decoded.clear(), true);
            append(escaped, decoded.flip(), keepLayout);
            if (result.isError()) {
                escaped.append("\\x").append(HEX.toHexDigits(in.get()));
            }
        }
        return escaped.toString();
    }

    /// Escapes the control characters that JSON allows inside strings. The document's values do not change.
    static String escapeJson(String json) {
        StringBuilder escaped = new StringBuilder(json.length());
        for (int i = 0; i < json.length(); i++) {
            char character = json.charAt(i);
            if (character > ' ' && isControl(character)) {
                escaped.append("\\u").append(HEX.toHexDigits(character));
            } else {
                escaped.append(character);
            }
        }
        return escaped.toString();
    }

    private static void append(StringBuilder escaped, CharSequence text, boolean keepLayout) {
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            if (!isControl(character) || (keepLayout && isLayout(text, i))) {
                escaped.append(character);
            } else {
                escaped.append(escapeOf(character));
            }
        }
    }

    /// A carriage return without a line feed would overwrite its line.
    private static boolean isLayout(CharSequence text, int index) {
        char character = text.charAt(index);
        return character == '\n'
                || character == '\t'
                || (character == '\r' && index + 1 < text.length() && text.charAt(index + 1) == '\n');
    }

    private static String escapeOf(char character) {
        return switch (character) {
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default ->
                character < 0x80 ? "\\x" + HEX.toHexDigits((byte) character) : "\\u" + HEX.toHexDigits(character);
        };
    }
}
