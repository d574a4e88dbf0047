package dev.stationmaster.engine.schema.json;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/// Says a JavaScript expression in the words of Java and RE2, and in words that the clients' languages share.
///
/// The clients' own readers are strict: npm's takes no escape that is not needed (`\@`), Go's no look ahead.
final class ExpressionReader {
    private static final Pattern REPEAT = Pattern.compile("\\{(\\d+)(?:,(\\d*))?\\}");
    private static final String BLANKS =
            "\\s\\x0B\\x{A0}\\x{1680}\\x{2000}-\\x{200A}\\x{2028}\\x{2029}\\x{202F}\\x{205F}\\x{3000}\\x{FEFF}";
    private static final Pattern GROUP_NAME =
            Pattern.compile("<([\\p{L}\\p{Nl}$_][\\p{L}\\p{Nl}\\p{Nd}\\p{M}\\p{Pc}$]*)>");
    private static final Pattern LOW_SURROGATE = Pattern.compile("\\\\u[dD][c-fC-F]");

    private final String source;
    private final StringBuilder java = new StringBuilder();
    private final StringBuilder portable = new StringBuilder();
    private boolean isPortable = true;
    private int at;

    /// The numbers of the groups that have each name. Java allows fewer names than JavaScript, so it gets numbers only.
    private final Map<String, List<Integer>> groupNumbers = new HashMap<>();

    /// The unrolled size of the enclosing groups up to where the next one opened.
    private final Deque<Double> outerSizes = new ArrayDeque<>();

    private double size;
    private double lastAtomSize;
    private int groupCount;
    private boolean isFirstPass = true;
    private boolean hasNamedReference;

    ExpressionReader(String source) {
        this.source = source;
        readAll();
        if (hasNamedReference) { // which may come before its group
            isFirstPass = false;
            java.setLength(0);
            readAll();
        }
    }

    private void readAll() {
        at = 0;
        while (at < source.length()) {
            measure();
            atom();
        }
    }

    /// About the number of atoms once counted repetitions are written out.
    double unrolledSize() {
        return size;
    }

    private void measure() {
        char c = source.charAt(at);
        Matcher repeat = REPEAT.matcher(source).region(at, source.length());
        if (c == '(') {
            outerSizes.push(size);
            size = 0;
        } else if (c == ')' && !outerSizes.isEmpty()) {
            lastAtomSize = size;
            size += outerSizes.pop();
        } else if (repeat.lookingAt()) {
            String count = repeat.group(2) == null || repeat.group(2).isEmpty() ? repeat.group(1) : repeat.group(2);
            double copies = Math.max(1, Double.parseDouble(count));
            size += lastAtomSize * (copies - 1);
            lastAtomSize *= copies;
        } else {
            lastAtomSize = 1;
            size++;
        }
    }

    String java() {
        return java.toString();
    }

    /// Null when some client cannot read it.
    @Nullable
    String portable() {
        return isPortable ? portable.toString() : null;
    }

    private void atom() {
        char c = source.charAt(at);
        switch (c) {
            case '\\' -> escape(false);
            case '[' -> set();
            case '.' -> {
                java.append("[^\\n\\r\\x{2028}\\x{2029}]");
                portable.append(c);
                at++;
            }
            case '$' -> {
                java.append("\\z");
                portable.append(c);
                at++;
            }
            case '(' -> {
                isPortable &= !source.startsWith("(?", at) || source.startsWith("(?:", at);
                group();
            }
            case '*', '+', '?' -> {
                same(c);
                repeated();
            }
            case '{' -> {
                Matcher repeat = REPEAT.matcher(source).region(at, source.length());
                if (repeat.lookingAt()) {
                    isPortable &= repeat.group(1).length() < 4
                            && (repeat.group(2) == null || repeat.group(2).length() < 4);
                    java.append(repeat.group());
                    portable.append(repeat.group());
                    at = repeat.end();
                    repeated();
                } else {
                    literal(c, false);
                    at++;
                }
            }
            case '}', ']' -> {
                literal(c, false);
                at++;
            }
            default -> same(c);
        }
    }

    private void group() {
        boolean isSpecial = source.startsWith("(?", at);
        boolean isNamed =
                source.startsWith("(?<", at) && !source.startsWith("(?<=", at) && !source.startsWith("(?<!", at);
        groupCount += isNamed || !isSpecial ? 1 : 0;
        same('(');
        if (isNamed) {
            at++;
            String name = groupName();
            if (isFirstPass) {
                groupNumbers.computeIfAbsent(name, _ -> new ArrayList<>()).add(groupCount);
            }
        }
    }

    private String groupName() {
        Matcher name = GROUP_NAME.matcher(source).region(at, source.length());
        if (!name.lookingAt()) {
            throw fault("invalid capture group name");
        }
        at = name.end();
        return name.group(1);
    }

    /// Groups in different alternatives may share a name; those that did not match count as empty.
    private void namedReference() {
        String name = groupName();
        List<Integer> numbers = groupNumbers.getOrDefault(name, List.of());
        if (numbers.isEmpty() && !isFirstPass) {
            throw fault("backreference to undefined group " + name);
        }
        java.append("(?:");
        numbers.forEach(number -> java.append('\\').append(number));
        java.append(')');
        hasNamedReference = true;
        isPortable = false;
    }

    /// After a repetition comes at most a `?`; Java would read a `+` as something of its own.
    private void repeated() {
        if (at < source.length() && source.charAt(at) == '?') {
            same('?');
        }
        if (at < source.length() && "*+?".indexOf(source.charAt(at)) >= 0) {
            throw fault("nothing to repeat");
        }
    }

    private void set() {
        int start = at++;
        java.append('[');
        portable.append('[');
        if (at < source.length() && source.charAt(at) == '^') {
            same('^');
        }
        if (at < source.length() && source.charAt(at) == ']') { // nothing, or with ^ everything
            boolean isAll = source.charAt(at - 1) == '^';
            java.setLength(java.length() - (isAll ? 2 : 1));
            java.append(isAll ? "[\\x00-\\x{10FFFF}]" : "[^\\x00-\\x{10FFFF}]");
            isPortable = false;
            at++;
            return;
        }
        boolean isAfterClass = false;
        while (at < source.length() && source.charAt(at) != ']') {
            char c = source.charAt(at);
            if (c == '\\') {
                isAfterClass = escape(true);
            } else if (c == '-' && !isAfterClass && !isBeforeClass() && source.charAt(at - 1) != '[') {
                same(c);
                isAfterClass = false;
            } else {
                int code = source.codePointAt(at);
                literal(code, true);
                at += Character.charCount(code);
                isAfterClass = false;
            }
        }
        if (at >= source.length()) {
            throw new PatternSyntaxException("unterminated character class", source, start);
        }
        java.append(']');
        portable.append(']');
        at++;
    }

    /// Whether what follows the dash at hand is a class or the end, so that it is no range.
    private boolean isBeforeClass() {
        String next = source.substring(at + 1, Math.min(at + 3, source.length()));
        return next.startsWith("]")
                || (next.length() == 2 && next.charAt(0) == '\\' && "dDwWsSpP".indexOf(next.charAt(1)) >= 0);
    }

    /// @return whether it stands for many characters
    private boolean escape(boolean isInSet) {
        if (at + 1 >= source.length()) {
            throw fault("\\ at end of pattern");
        }
        char c = source.charAt(at + 1);
        at += 2;
        switch (c) {
            case 'd', 'D', 'w', 'W' -> both(c);
            case 's' -> {
                java.append(isInSet ? BLANKS : "[" + BLANKS + "]");
                portable.append("\\s");
            }
            case 'S' -> { // within a set it lets JavaScript's rarer blanks pass
                java.append(isInSet ? "\\S" : "[^" + BLANKS + "]");
                portable.append("\\S");
            }
            case 'p', 'P' -> property(c);
            case 'n', 'r', 't', 'f' -> {
                both(c);
                return false;
            }
            case 'v' -> code(0x0B);
            case '0' -> code(0);
            case 'c' -> code(source.codePointAt(Math.min(at++, source.length() - 1)) % 32);
            case 'x' -> hex(2, isInSet);
            case 'u' -> hex(4, isInSet);
            case 'b', 'B' -> {
                if (isInSet) {
                    code(8);
                } else {
                    both(c);
                }
            }
            default -> {
                if (!isInSet && c == 'k' && source.startsWith("<", at)) {
                    namedReference();
                } else if (!isInSet && Character.isDigit(c)) {
                    both(c);
                    isPortable = false;
                } else if (Character.isLetterOrDigit(c)) {
                    at -= 2;
                    throw fault("invalid escape \\" + c);
                } else {
                    literal(c, isInSet);
                }
            }
        }
        return "dDwWsSpP".indexOf(c) >= 0;
    }

    private void property(char c) {
        int end = source.indexOf('}', at);
        if (!source.startsWith("{", at) || end < 0) {
            throw fault("\\" + c + " must be followed by a property name in braces");
        }
        String name = source.substring(at + 1, end);
        java.append('\\')
                .append(c)
                .append('{')
                .append(UnicodeProperties.toJava(name))
                .append('}');
        isPortable = false;
        at = end + 1;
    }

    private void hex(int length, boolean isInSet) {
        int end = at + length;
        int start = at;
        if (length == 4 && source.startsWith("{", at)) {
            start++;
            end = Math.max(start, source.indexOf('}', at));
        }
        try {
            int code = Integer.parseInt(source, start, Math.min(end, source.length()), 16);
            at = start == at ? end : end + 1;
            if (code == (char) code
                    && Character.isHighSurrogate((char) code)
                    && LOW_SURROGATE.matcher(source).region(at, source.length()).lookingAt()) {
                code = Character.toCodePoint((char) code, (char) Integer.parseInt(source, at + 2, at + 6, 16));
                at += 6;
            }
            if (code < ' ') {
                code(code);
            } else {
                literal(code, isInSet);
            }
        } catch (NumberFormatException | IndexOutOfBoundsException e) {
            throw fault("invalid hexadecimal escape");
        }
    }

    private void code(int code) {
        String text = "\\x%02X".formatted(code);
        java.append(text);
        portable.append(text);
    }

    private void literal(int code, boolean isInSet) {
        boolean isPlain = code > 126 || Character.isLetterOrDigit(code) || code < ' ';
        java.append(isPlain ? "" : "\\").appendCodePoint(code);
        boolean isSpecial = "^$\\.*+?()[]{}|".indexOf(code) >= 0 || (isInSet && code == '-');
        portable.append(isSpecial ? "\\" : "").appendCodePoint(code);
    }

    private void both(char escaped) {
        java.append('\\').append(escaped);
        portable.append('\\').append(escaped);
    }

    private void same(char c) {
        java.append(c);
        portable.append(c);
        at++;
    }

    private PatternSyntaxException fault(String text) {
        return new PatternSyntaxException(text, source, at);
    }
}
