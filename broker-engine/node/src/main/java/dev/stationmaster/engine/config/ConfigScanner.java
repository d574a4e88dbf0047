package dev.stationmaster.engine.config;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/// Reads the strings, white space and comments of nats-server's configuration syntax, and counts lines.
final class ConfigScanner {
    private static final String TYPOGRAPHIC_QUOTES = "“”„‘’‚«»";

    private final String text;
    private final Location start;
    private int position;
    private int line;

    ConfigScanner(String text, Location start) {
        this.text = text.replace('\r', '\n');
        this.start = start;
        this.line = start.line();
    }

    Location location() {
        return new Location(start.file(), line);
    }

    ConfigException error(String message) {
        return new ConfigException(location(), message);
    }

    boolean atEnd() {
        return position == text.length();
    }

    /// Whether the next character is one of these.
    boolean at(String characters) {
        return !atEnd() && characters.indexOf(text.charAt(position)) >= 0;
    }

    /// Consumes the next character if it is one of these.
    boolean accept(String characters) {
        boolean found = at(characters);
        if (found) {
            next();
        }
        return found;
    }

    /// The next character, for an error message.
    String describeNext() {
        if (atEnd()) {
            return "the end of the file";
        }
        int next = text.codePointAt(position);
        if (next == '\n') {
            return "the end of the line";
        }
        return Character.isISOControl(next) ? "U+%04X".formatted(next) : "'" + Character.toString(next) + "'";
    }

    /// Skips white space within the line.
    void skipSpaces() {
        while (atWhiteSpace() && !at("\n")) {
            next();
        }
    }

    /// Skips white space and comments, and returns whether they contained a line break.
    boolean skipLines() {
        int firstLine = line;
        while (true) {
            if (atWhiteSpace()) {
                next();
            } else if (at("#") || text.startsWith("//", position)) {
                int end = text.indexOf('\n', position);
                position = end < 0 ? text.length() : end;
            } else {
                return line > firstLine;
            }
        }
    }

    /// A string in double quotes, with escapes, or in single quotes, without.
    String quoted() {
        Location opening = location();
        char quote = next();
        StringBuilder value = new StringBuilder();
        while (!atEnd()) {
            char next = next();
            if (next == quote) {
                return value.toString();
            }
            value.append(next == '\\' && quote == '"' ? escape() : String.valueOf(next));
        }
        throw new ConfigException(opening, "the string that starts here has no closing " + quote);
    }

    /// The text up to white space or one of the terminators; may be empty.
    String unquoted(String terminators) {
        if (at(TYPOGRAPHIC_QUOTES)) {
            throw error("found the typographic quote " + describeNext() + "; use straight quotes (\")");
        }
        StringBuilder value = new StringBuilder();
        while (!atEnd() && !atWhiteSpace() && !at(terminators)) {
            char next = next();
            value.append(next == '\\' ? escape() : String.valueOf(next));
        }
        return value.toString();
    }

    /// The text between `(` and a line that contains only `)`.
    String blockString() {
        int end = text.indexOf("\n)\n", position);
        if (end < 0 && text.endsWith("\n)")) {
            end = text.length() - 2;
        }
        if (end < 0) {
            throw error("the block string that starts here has no closing ')' on a line of its own");
        }
        String value = text.substring(position + 1, end + 1);
        while (position < end + 2) {
            next();
        }
        return value;
    }

    /// The escapes of nats-server and of JSON.
    private String escape() {
        char kind = atEnd() ? ' ' : next();
        return switch (kind) {
            case '"', '\\', '/' -> String.valueOf(kind);
            case 'b' -> "\b";
            case 'f' -> "\f";
            case 'n' -> "\n";
            case 'r' -> "\r";
            case 't' -> "\t";
            case 'u' -> String.valueOf((char) hexDigits(4));
            case 'x' -> escapedBytes();
            default -> throw invalidEscape();
        };
    }

    /// Consecutive byte escapes are one UTF-8 sequence.
    private String escapedBytes() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(hexDigits(2));
        while (text.startsWith("\\x", position)) {
            position += 2;
            bytes.write(hexDigits(2));
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }

    private int hexDigits(int count) {
        int value = 0;
        for (int i = 0; i < count; i++) {
            if (atEnd() || !HexFormat.isHexDigit(text.charAt(position))) {
                throw invalidEscape();
            }
            value = value * 16 + HexFormat.fromHexDigit(next());
        }
        return value;
    }

    private ConfigException invalidEscape() {
        return error("invalid escape sequence; write a backslash as \\\\, or put the value in single quotes");
    }

    /// Includes the no-break spaces of text that was copied from a web page.
    private boolean atWhiteSpace() {
        return !atEnd()
                && (Character.isWhitespace(text.charAt(position)) || Character.isSpaceChar(text.charAt(position)));
    }

    private char next() {
        char next = text.charAt(position++);
        if (next == '\n') {
            line++;
        }
        return next;
    }
}
