package dev.stationmaster.desktop.export;

import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.gateway.Json;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;

/// Splits a file of any size into JSON values: the elements if it begins with an array, and otherwise the values that
/// each begin a line. It keeps their text, because a parser would respell numbers and escapes. Confined to one thread.
final class JsonValues {
    private static final ObjectReader READER =
            Json.mapper().reader().with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private final TextLines in;
    private final StringBuilder text = new StringBuilder();
    private long count;
    private long line;
    private boolean isInValue;
    private int arrays;
    private boolean isArrayOpen;
    private boolean needsComma;

    JsonValues(TextLines in) {
        this.in = in;
    }

    /// @throws InvalidInputException in words of our own, because the parser's name its classes and settings
    static JsonNode parse(String json, String subject) {
        try {
            return READER.readTree(json);
        } catch (StreamConstraintsException e) {
            throw new InvalidInputException(subject + " is nested too deeply, or has too long a name or number", e);
        } catch (JacksonException e) {
            long offset = e.getLocation() == null ? -1 : e.getLocation().getCharOffset();
            throw new InvalidInputException(
                    subject + " is not valid JSON" + (offset < 0 ? "" : " near its character " + (offset + 1)), e);
        }
    }

    /// A valid value as a payload: unchanged if it is on one line, and otherwise without the white space between its
    /// tokens, so that neither indentation nor line endings matter.
    static String onOneLine(String json) {
        if (json.indexOf('\n') < 0 && json.indexOf('\r') < 0) {
            return json;
        }
        StringBuilder compact = new StringBuilder();
        boolean isQuoted = false;
        boolean isEscaped = false;
        for (int i = 0; i < json.length(); i++) {
            char next = json.charAt(i);
            isQuoted ^= next == '"' && !isEscaped;
            isEscaped = next == '\\' && !isEscaped;
            if (isQuoted || next > ' ') {
                compact.append(next);
            }
        }
        return compact.toString();
    }

    /// How many arrays have begun at the top level; 0 unless the values are elements.
    int arrays() {
        return arrays;
    }

    /// Of the last value: its position among the elements, or else its line.
    long number() {
        return arrays > 0 ? count : line;
    }

    /// Names the last value, or what was read instead of one.
    String place() {
        if (!isInValue) {
            return "Line " + in.line();
        }
        return arrays > 0 ? "Element " + count + " (line " + line + ")" : "Line " + line;
    }

    /// The text of the next value, which need not be valid; null at the end.
    @Nullable
    String next() throws IOException {
        isInValue = false;
        int first = skipBlanks();
        if (arrays > 0 || (count == 0 && first == '[')) {
            return nextElement();
        }
        if (first < 0) {
            return null;
        }
        String value = scan();
        // What is left of an array when its brackets are removed.
        if (first == '{' && in.peek() == ',') {
            in.read();
        }
        while (in.peek() == ' ' || in.peek() == '\t') {
            in.read();
        }
        if (in.peek() >= 0 && in.peek() != '\n' && in.peek() != '\r') {
            parse(value, "it");
            throw new InvalidInputException("it has more text after its JSON value");
        }
        return value;
    }

    private @Nullable String nextElement() throws IOException {
        for (int next = skipBlanks(); next >= 0; next = skipBlanks()) {
            if (!isArrayOpen) {
                expect('[', "it has more text after the end of the array");
                arrays++;
                isArrayOpen = true;
                needsComma = false;
            } else if (next == ']') {
                in.read();
                isArrayOpen = false;
            } else if (needsComma) {
                expect(',', "a comma is missing after element " + count);
                needsComma = false;
            } else {
                needsComma = true;
                return scan();
            }
        }
        if (isArrayOpen) {
            throw new InvalidInputException("the array has no closing bracket; the file may be cut off");
        }
        return null;
    }

    private void expect(char wanted, String problem) throws IOException {
        if (in.peek() != wanted) {
            throw new InvalidInputException(problem);
        }
        in.read();
    }

    private int skipBlanks() throws IOException {
        while (isBlank(in.peek())) {
            in.read();
        }
        return in.peek();
    }

    /// Includes the record separator of RFC 7464, and the byte-order mark that joined files have in the middle.
    static boolean isBlank(int character) {
        return Character.isWhitespace(character) || character == '\uFEFF';
    }

    /// Reads up to the end of a value, or up to where it cannot be one.
    private String scan() throws IOException {
        count++;
        line = in.line();
        isInValue = true;
        text.setLength(0);
        int depth = 0;
        boolean isQuoted = false;
        boolean isEscaped = false;
        for (int next = in.read(); next >= 0; next = in.read()) {
            text.append((char) next);
            if (isQuoted) {
                if (next == '\n' || next == '\r') {
                    break;
                }
                isQuoted = next != '"' || isEscaped;
                isEscaped = next == '\\' && !isEscaped;
            } else if (next == '"') {
                isQuoted = true;
            } else if (next == '{' || next == '[') {
                depth++;
            } else if (next == '}' || next == ']') {
                depth--;
            }
            if (depth <= 0 && !isQuoted && (next == '}' || next == ']' || endsValue(in.peek()))) {
                break;
            }
            if (text.length() > TextLines.LINE_CHARS_MAX) {
                throw new InvalidInputException(
                        "its JSON value does not end within " + TextLines.LINE_CHARS_MAX + " characters");
            }
        }
        return text.toString();
    }

    private static boolean endsValue(int next) {
        return next == ',' || next == ']' || isBlank(next);
    }
}
