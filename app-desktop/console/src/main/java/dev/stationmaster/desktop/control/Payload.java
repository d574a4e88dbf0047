package dev.stationmaster.desktop.control;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.json.JsonMapper;

/// Bytes as a text to read: JSON laid out without touching its values, text, or hex. Knows no toolkit.
public final class Payload {
    /// How the bytes are read.
    public enum Form {
        /// As a schema reads them.
        FIELDS,
        JSON,
        TEXT,
        MESSAGEPACK,
        CBOR,
        PICTURE,
        HEX,
        /// Of a packed payload, its bytes before they are unpacked, as hex.
        STORED
    }

    /// What a piece of a line is.
    public enum Kind {
        KEY,
        TEXT,
        NUMBER,
        WORD,
        MARK,
        /// Of no colour.
        PLAIN,
        ADDED,
        REMOVED
    }

    /// A piece of a line.
    public record Piece(Kind kind, String text) {}

    private static final int HEAD = 8 * 1024;
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private Payload() {}

    /// The form that fits best. What is a text is never taken for anything else.
    public static Form guess(byte[] bytes) {
        if (Picture.isOne(bytes)) {
            return Form.PICTURE;
        }
        String text = utf8(bytes);
        if (text != null) {
            return looksLikeJson(text) && problem(text).isEmpty()
                    ? Form.JSON
                    : text.indexOf('\0') < 0 ? Form.TEXT : Form.HEX;
        }
        return FieldText.ofMessagePack(bytes).isSurelyMeant()
                ? Form.MESSAGEPACK
                : FieldText.ofCbor(bytes).isSurelyMeant() ? Form.CBOR : Form.HEX;
    }

    /// The first byte that makes this no UTF-8, counted from 0; -1 where there is none.
    static int faultyByte(byte[] bytes) {
        ByteBuffer left = ByteBuffer.wrap(bytes);
        CharBuffer signs = CharBuffer.allocate(HEAD);
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        CoderResult result = CoderResult.OVERFLOW;
        while (result.isOverflow()) {
            signs.clear();
            result = decoder.decode(left, signs, true);
        }
        return result.isError() ? left.position() : -1;
    }

    /// Whether somebody who writes this means JSON.
    public static boolean looksLikeJson(String text) {
        String begin = text.stripLeading();
        return begin.startsWith("{") || begin.startsWith("[");
    }

    /// Why the text is not JSON and where, or nothing when it is.
    public static String problem(String text) {
        try (JsonParser parser = JSON.createParser(text)) {
            while (parser.nextToken() != null) {
                // only the reading matters: it fails where the text is wrong
            }
            return "";
        } catch (JacksonException wrong) {
            if (wrong.getLocation() == null) {
                // Too long or too deep for the parser, which names no place then.
                return wrong.getOriginalMessage().replaceAll(", from `.*`", "");
            }
            return "line " + wrong.getLocation().getLineNr() + ", column "
                    + wrong.getLocation().getColumnNr() + ": " + wrong.getOriginalMessage();
        }
    }

    /// The beginning of a large payload, for the time until all of it is prepared.
    static CodeRows head(byte[] bytes) {
        int end = Math.min(bytes.length, HEAD);
        while (end > 0 && end < bytes.length && (bytes[end] & 0xc0) == 0x80) {
            end--;
        }
        byte[] head = Arrays.copyOf(bytes, end);
        boolean isJson = end > 0 && (head[0] == '{' || head[0] == '[');
        return rows(head, isJson ? Form.JSON : Form.TEXT);
    }

    public static boolean isText(byte[] bytes) {
        return faultyByte(bytes) < 0;
    }

    /// The bytes in a form; what is no text is hex, whatever was asked.
    public static CodeRows rows(byte[] bytes, Form form) {
        String text = form == Form.JSON || form == Form.TEXT ? utf8(bytes) : null;
        return text == null ? new HexRows(bytes) : rows(text, form);
    }

    static CodeRows rows(String text, Form form) {
        return new TextRows(form == Form.JSON ? json(text) : text, form == Form.JSON);
    }

    private static @org.jspecify.annotations.Nullable String utf8(byte[] bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException notText) {
            return null;
        }
    }

    private static String json(String text) {
        return new JsonLayout(text.toCharArray()).laidOut();
    }

    /// Lays out valid JSON token by token, so that numbers and escapes stay as they were written. Works on plain
    /// arrays,
    /// since a payload may have millions of tokens.
    private static final class JsonLayout {
        private static final int DEPTH_SHOWN = 60;

        private final char[] text;
        private char[] out;
        private int length;
        private int at;
        private int depth;
        private boolean isLineEmpty = true;

        JsonLayout(char[] text) {
            this.text = text;
            this.out = new char[text.length + text.length / 2 + 64];
        }

        String laidOut() {
            while (at < text.length) {
                char next = text[at];
                switch (next) {
                    case '{', '[' -> open(next);
                    case '}', ']' -> close(next);
                    case ',' -> {
                        sign(',');
                        at++;
                        endLine();
                    }
                    case ':' -> {
                        sign(':');
                        sign(' ');
                        at++;
                    }
                    case '"' -> take(endOfString());
                    default -> {
                        if (Character.isWhitespace(next)) {
                            at++;
                        } else {
                            take(endOfWord());
                        }
                    }
                }
            }
            return new String(out, 0, length > 0 && out[length - 1] == '\n' ? length - 1 : length);
        }

        private void open(char bracket) {
            at++;
            int close = skipBlank(at);
            char closing = bracket == '{' ? '}' : ']';
            sign(bracket);
            if (close < text.length && text[close] == closing) {
                sign(closing);
                at = close + 1;
                return;
            }
            endLine();
            depth++;
        }

        private void close(char bracket) {
            endLine();
            depth = Math.max(0, depth - 1);
            sign(bracket);
            at++;
        }

        private int endOfString() {
            int end = at + 1;
            while (end < text.length && text[end] != '"') {
                end += text[end] == '\\' ? 2 : 1;
            }
            return Math.min(text.length, end + 1);
        }

        private int endOfWord() {
            int end = at;
            while (end < text.length && ",]}:".indexOf(text[end]) < 0 && !Character.isWhitespace(text[end])) {
                end++;
            }
            return Math.max(end, at + 1);
        }

        private int skipBlank(int from) {
            int index = from;
            while (index < text.length && Character.isWhitespace(text[index])) {
                index++;
            }
            return index;
        }

        private void take(int end) {
            begin(end - at);
            System.arraycopy(text, at, out, length, end - at);
            length += end - at;
            at = end;
        }

        private void sign(char sign) {
            begin(1);
            out[length++] = sign;
        }

        /// Makes room for so many signs, behind the indentation where a line begins.
        private void begin(int signs) {
            int spaces = isLineEmpty ? 2 * Math.min(depth, DEPTH_SHOWN) : 0;
            int needed = length + spaces + signs + 1;
            if (needed > out.length) {
                out = Arrays.copyOf(out, Math.max(needed, out.length + out.length / 2));
            }
            Arrays.fill(out, length, length + spaces, ' ');
            length += spaces;
            isLineEmpty = false;
        }

        private void endLine() {
            if (!isLineEmpty) {
                out[length++] = '\n';
                isLineEmpty = true;
            }
        }
    }
}
