package dev.stationmaster.engine.schema.protobuf;

import com.squareup.wire.schema.Location;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ProtoParser;
import dev.stationmaster.engine.schema.SchemaFault;
import dev.stationmaster.engine.schema.SchemaLimits;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// The text of a `.proto` file, and where in it something stands. The parser knows the places of declarations alone,
/// not those of imports and options.
final class ProtoSource {
    private static final int CHARS_MAX = 256 * 1024;
    private static final int DEPTH_MAX = 64;
    private static final int NAME_PARTS_MAX = 256;
    private static final Pattern SYNTAX_FAULT = Pattern.compile("(?s)Syntax error in \\w+:(\\d+):(\\d+): (.*)");
    private static final Pattern DEFINED_TWICE =
            Pattern.compile("(?s)(\\S+) \\(\\w+:(\\d+):(\\d+)\\) is already defined at \\w+:(\\d+).*");

    private static final Pattern NO_NUMBER = Pattern.compile("(?s)For input string: \"([^\"]+)\".*");
    private static final Pattern TYPE = Pattern.compile("\\b(?:message|enum|service)\\s+\\w+\\s*\\{");
    private static final Pattern PROTO3 = Pattern.compile("syntax\\s*=\\s*[\"']proto3");

    /// A place in the text, both from 1.
    record Place(int line, int column) {
        static final Place UNKNOWN = new Place(0, 0);

        static Place of(Location location) {
            return new Place(Math.max(0, location.getLine()), Math.max(0, location.getColumn()));
        }

        SchemaFault fault(String text, String field) {
            return new SchemaFault(text, line, column, field);
        }
    }

    private final String text;

    /// The text with blanks for comments and for what is between quotation marks.
    private final String code;

    private final int[] lineStarts;

    ProtoSource(String text) throws SchemaFault {
        if (text.isBlank()) {
            throw new SchemaFault("the schema is empty", 0, 0, "");
        }
        SchemaLimits.check("the schema has", text.length(), "characters", CHARS_MAX);
        this.text = text;
        code = code(text);
        lineStarts = IntStream.concat(
                        IntStream.of(0),
                        IntStream.range(0, text.length())
                                .filter(i -> text.charAt(i) == '\n')
                                .map(i -> i + 1))
                .toArray();
        checkDepth();
        checkNameParts();
    }

    /// The number of messages, enums and services, counted without parsing.
    long typeCount() {
        return TYPE.matcher(code).results().count();
    }

    ProtoFileElement parse() throws SchemaFault {
        try {
            // Without a last line break it takes the end of the text for a broken comment.
            return ProtoParser.Companion.parse(Location.get("schema"), text + "\n");
        } catch (RuntimeException e) {
            // A fault of the text is an IllegalStateException; into a few the parser just runs.
            throw fault(String.valueOf(e.getMessage()));
        }
    }

    private SchemaFault fault(String problem) {
        Matcher syntax = SYNTAX_FAULT.matcher(problem);
        if (syntax.matches()) {
            String words = words(syntax.group(3));
            // A missing sign is noticed at the next word, one sign into it.
            boolean read = words.startsWith("expected '");
            int column = Integer.parseInt(syntax.group(2)) - (read ? 1 : 0);
            return new SchemaFault(words, Integer.parseInt(syntax.group(1)), Math.max(1, column), "");
        }
        Matcher twice = DEFINED_TWICE.matcher(problem);
        if (twice.matches()) {
            return new SchemaFault(
                    twice.group(1) + " is already defined at line " + twice.group(4),
                    Integer.parseInt(twice.group(2)),
                    Integer.parseInt(twice.group(3)),
                    twice.group(1));
        }
        Matcher number = NO_NUMBER.matcher(problem);
        if (number.matches()) {
            return at(Math.max(0, code.indexOf(number.group(1)))).fault(number.group(1) + " is not a valid number", "");
        }
        return new SchemaFault("failed to parse the schema: " + problem, 0, 0, "");
    }

    private String words(String problem) {
        if (problem.startsWith("'required' label forbidden")) {
            return "required fields are not allowed in proto3";
        }
        if (problem.startsWith("edition ")) {
            return "editions are not supported; use proto2 or proto3 syntax";
        }
        if (problem.startsWith("unexpected label: ")) {
            String word = problem.substring("unexpected label: ".length());
            return "unexpected \"" + word + "\""
                    + (PROTO3.matcher(text).find()
                            ? ""
                            : "; proto2 fields must be optional, required or repeated (is syntax = \"proto3\" missing?)");
        }
        if (problem.startsWith("expected field declaration")) {
            return "nested groups are not supported";
        }
        return problem.replace(" but was ", ", found ");
    }

    /// Where a file is imported.
    Place ofImport(String path) {
        Matcher imports = Pattern.compile("\\bimport\\b[^;]*").matcher(code);
        while (imports.find()) {
            if (text.substring(imports.start(), imports.end()).contains(path)) {
                return at(imports.start());
            }
        }
        return Place.UNKNOWN;
    }

    /// The first use of an option's name from a place on; that place when there is none.
    Place ofOption(Place from, String name) {
        Matcher option = Pattern.compile("(?<![\\w.])" + Pattern.quote(name) + "(?!\\w)[\\s)\\]]*[=.]")
                .matcher(code);
        return option.find(offset(from)) ? at(option.start()) : from;
    }

    private int offset(Place place) {
        int line = Math.clamp(place.line - 1, 0, lineStarts.length - 1);
        return Math.min(text.length(), lineStarts[line] + Math.max(0, place.column - 1));
    }

    private Place at(int offset) {
        int found = Arrays.binarySearch(lineStarts, offset);
        int line = found < 0 ? -found - 2 : found;
        return new Place(line + 1, offset - lineStarts[line] + 1);
    }

    /// The parser calls itself for whatever is in braces.
    private void checkDepth() throws SchemaFault {
        int depth = 0;
        for (int i = 0; i < code.length(); i++) {
            char c = code.charAt(i);
            if (c == '{' || c == '[' || c == '<') {
                if (++depth > DEPTH_MAX) {
                    throw at(i).fault("nesting depth " + depth + " exceeds the limit of " + DEPTH_MAX, "");
                }
            } else if (c == '}' || c == ']' || c == '>') {
                depth--;
            }
        }
    }

    /// The protobuf library recurses once for each part of a package name.
    private void checkNameParts() throws SchemaFault {
        int parts = 1;
        for (int i = 0; i < code.length(); i++) {
            char c = code.charAt(i);
            if (";,={}".indexOf(c) >= 0) {
                parts = 1;
            } else if (c == '.' && ++parts > NAME_PARTS_MAX) {
                throw at(i).fault("qualified name exceeds the limit of " + NAME_PARTS_MAX + " parts", "");
            }
        }
    }

    private static String code(String text) {
        char[] code = text.toCharArray();
        for (int i = 0; i < code.length; i++) {
            int end;
            if (text.startsWith("//", i)) {
                end = end(text, "\n", i);
            } else if (text.startsWith("/*", i)) {
                end = Math.min(code.length, end(text, "*/", i + 2) + 2);
            } else if (code[i] == '"' || code[i] == '\'') {
                end = quoted(text, i);
            } else {
                continue;
            }
            for (int at = i; at < end; at++) {
                code[at] = code[at] == '\n' ? '\n' : ' ';
            }
            i = end - 1;
        }
        return new String(code);
    }

    private static int end(String text, String sign, int from) {
        int found = text.indexOf(sign, from);
        return found < 0 ? text.length() : found;
    }

    private static int quoted(String text, int start) {
        for (int i = start + 1; i < text.length(); i++) {
            if (text.charAt(i) == '\\') {
                i++;
            } else if (text.charAt(i) == text.charAt(start)) {
                return i + 1;
            }
        }
        return text.length();
    }
}
