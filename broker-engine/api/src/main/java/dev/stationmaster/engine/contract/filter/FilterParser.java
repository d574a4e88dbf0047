package dev.stationmaster.engine.contract.filter;

import com.google.re2j.Pattern;
import dev.stationmaster.engine.contract.filter.Condition.All;
import dev.stationmaster.engine.contract.filter.Condition.Any;
import dev.stationmaster.engine.contract.filter.Condition.Comparison;
import dev.stationmaster.engine.contract.filter.Condition.Not;
import dev.stationmaster.engine.contract.filter.Field.Kind;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads a filter:
///
/// ```
/// any        = all { "or" all }
/// all        = one { "and" one }
/// one        = "not" one | "(" any ")" | comparison | "id(" text ")" | text
/// comparison = path operator value | path "exists" | "disposition(" path ")" operator value
/// ```
final class FilterParser {
    private static final int LENGTH_MAX = 4_000;
    private static final int DEPTH_MAX = 50;
    private static final String OPERATORS = "=!<>≠≤≥";
    private static final String DOUBLE_QUOTES = "“”„‟";
    private static final String SINGLE_QUOTES = "‘’‚‛";
    /// Whether spaces inside these belong to the text depends on the language, or they are not quotes at all.
    private static final String OTHER_QUOTES = "«»‹›「」『』＂＇`´′″";

    private static final java.util.regex.Pattern SUBJECT =
            java.util.regex.Pattern.compile("[^\\s.]++(?:\\.[^\\s.]++)*+");
    private static final java.util.regex.Pattern OPERATOR_INSIDE = java.util.regex.Pattern.compile("[=<>≠≤≥＝＜＞]");
    private static final java.util.regex.Pattern FOREIGN_SYNTAX = java.util.regex.Pattern.compile("&&|\\|\\||;$");

    private record Path(int from, int to, List<String> steps, boolean isQuoted) {}

    private final String text;
    private final ZoneId zone;
    private final boolean hasSubjects;
    private final RegexCompiler regexes = new RegexCompiler();
    private int at;
    private int depth;

    FilterParser(String text, ZoneId zone, boolean hasSubjects) {
        this.text = text;
        this.zone = zone;
        this.hasSubjects = hasSubjects;
    }

    Condition parse() {
        if (text.length() > LENGTH_MAX) {
            throw wrong(LENGTH_MAX, text.length(), tooLong("filter of %,d characters", text.length()));
        }
        Condition all = any();
        if (at < text.length()) {
            checkVisible(at);
            throw text.charAt(at) == ')'
                    ? wrong(at, at + 1, "unmatched ')'")
                    : wrong(at, text.length(), unexpectedText());
        }
        // Gateways and brokers parse the printed form again.
        int printed = all.toString().length();
        if (printed > LENGTH_MAX) {
            throw wrong(0, text.length(), tooLong("filter of %,d characters in normalized form", printed));
        }
        return all;
    }

    private static String tooLong(String what, int length) {
        return String.format(Locale.ROOT, what, length)
                + String.format(Locale.ROOT, " exceeds the limit of %,d", LENGTH_MAX);
    }

    private String unexpectedText() {
        String before = UnicodeText.normalize(text.substring(0, at)).strip();
        boolean splitsNumber = !before.isEmpty()
                && Character.isDigit(before.charAt(before.length() - 1))
                && Character.isDigit(text.charAt(at));
        return splitsNumber
                ? "unexpected space; write numbers without a thousands separator, and quote text that contains spaces"
                : "expected 'and', 'or' or the end of the filter; quote text that contains spaces";
    }

    /// The whole text as the way to a field of the payload.
    List<String> bodyPath() {
        skipSpace();
        Path path = path().orElseThrow(
                        () -> wrong(at, at + 1, "expected a field, such as amount or order.lines[0].amount"));
        skipSpace();
        if (at < text.length()) {
            throw wrong(
                    at, text.length(), "expected the end of the field; quote names that contain special characters");
        }
        String first = path.steps.getFirst();
        boolean isWord = !path.isQuoted && FieldPath.WORDS.contains(first);
        boolean isBody = isWord && first.equals(Kind.BODY.word) && path.steps.size() > 1;
        if (isWord && !isBody) {
            throw wrong(
                    path.from,
                    path.to,
                    first + " is a reserved word; use body." + first + " for a payload field of that name");
        }
        return isBody ? path.steps.subList(1, path.steps.size()) : path.steps;
    }

    private Condition any() {
        return joined("or", this::all, Any::new);
    }

    private Condition all() {
        return joined("and", this::one, All::new);
    }

    private Condition joined(String word, Supplier<Condition> part, Function<List<Condition>, Condition> join) {
        List<Condition> parts = new ArrayList<>();
        do {
            parts.add(part.get());
        } while (takeWord(word));
        return parts.size() == 1 ? parts.getFirst() : join.apply(List.copyOf(parts));
    }

    private Condition one() {
        skipSpace();
        int start = at;
        boolean isGroup = take('(');
        if (!isGroup && !takeWord("not")) {
            return comparison();
        }
        if (++depth > DEPTH_MAX) {
            throw wrong(start, at, "nesting depth of " + depth + " exceeds the limit of " + DEPTH_MAX);
        }
        Condition inside = isGroup ? any() : new Not(one());
        if (isGroup && !take(')')) {
            throw at < text.length()
                    ? wrong(at, text.length(), "expected 'and', 'or' or ')'; quote text that contains spaces")
                    : wrong(start, start + 1, "missing closing ')'");
        }
        depth--;
        skipSpace();
        return inside;
    }

    private Condition comparison() {
        int start = at;
        if (at >= text.length() || isWord("and") || isWord("or") || text.charAt(at) == ')') {
            throw wrong(at, at + 1, "expected a comparison, such as amount > 100 or \"text\"");
        }
        if (text.startsWith(Kind.DISPOSITION.word + "(", at)) {
            return disposition();
        }
        if (text.startsWith(Operator.HAS_ID.word, at)) {
            return id();
        }
        Optional<Path> path = path();
        Optional<Operator> operator = path.isPresent() ? operator() : Optional.empty();
        if (operator.isEmpty()) {
            at = start;
            return textSearch();
        }
        Field field = field(path.get());
        if (operator.get() == Operator.EXISTS) {
            if (field.kind() != Kind.BODY && field.kind() != Kind.HEADER && field.kind() != Kind.PRODUCER) {
                throw wrong(start, at, field + " always exists");
            }
            return new Comparison(field, Operator.EXISTS, Literal.ofText(""), null);
        }
        return compare(field, operator.get());
    }

    private Comparison disposition() {
        int start = at;
        at += Kind.DISPOSITION.word.length() + 1;
        Optional<Path> group = path();
        Optional<Operator> operator = group.isPresent() && take(')') ? operator() : Optional.empty();
        if (operator.isEmpty() || (operator.get() != Operator.EQUAL && operator.get() != Operator.DIFFERENT)) {
            throw wrong(start, at, "expected a comparison such as disposition(billing) = skipped");
        }
        Field field = new Field(Kind.DISPOSITION, List.of(String.join(".", group.orElseThrow().steps)));
        return compare(field, operator.get());
    }

    private Comparison id() {
        int start = at;
        at += Operator.HAS_ID.word.length();
        skipSpace();
        Token token = token(Operator.HAS_ID);
        if (token.text().isEmpty() || !take(')')) {
            throw wrong(start, at, "expected one ID, such as id(4711) or id(\"order 4711\")");
        }
        skipSpace();
        return new Comparison(Field.of(Kind.CONTENT), Operator.HAS_ID, Literal.ofText(token.text()), null);
    }

    private Comparison textSearch() {
        Token token = token(Operator.CONTAINS);
        if (!token.isQuoted() && OPERATOR_INSIDE.matcher(token.text()).find()) {
            throw token.error(token.text() + " is not a valid comparison; quote a field name that contains special"
                    + " characters, or quote all of it to search for it as text");
        }
        return new Comparison(Field.of(Kind.CONTENT), Operator.CONTAINS, Literal.ofText(token.text()), null);
    }

    private Comparison compare(Field field, Operator operator) {
        Token token = token(operator);
        Kind kind = field.kind();
        if (operator == Operator.CONTAINS || operator == Operator.MATCHES) {
            if (kind == Kind.SEQUENCE || kind == Kind.SIZE || kind == Kind.TIME) {
                throw token.error(field + " only supports =, !=, <, <=, > and >=");
            }
            Pattern pattern = operator == Operator.MATCHES ? regexes.compile(token, kind == Kind.PRODUCER) : null;
            return new Comparison(field, operator, Literal.ofText(token.text()), pattern);
        }
        if (kind == Kind.SUBJECT) {
            return subject(operator, token);
        }
        Literal literal = switch (kind) {
            case SEQUENCE -> LiteralParser.sequence(token);
            case SIZE -> LiteralParser.size(withSpaces(token));
            case TIME -> LiteralParser.time(withSpaces(token), zone);
            // Producer names are case-insensitive.
            case PRODUCER ->
                LiteralParser.value(
                        new Token(token.from(), token.to(), token.text().toLowerCase(Locale.ROOT), token.isQuoted()),
                        operator);
            case DISPOSITION -> LiteralParser.disposition(token);
            case SUBJECT, TEXT, CONTENT, HEADER, BODY -> LiteralParser.value(token, operator);
        };
        return new Comparison(field, operator, literal, null);
    }

    /// Extends a size or a time to the end of its comparison, because they are printed with spaces: `1.5 MB`.
    private Token withSpaces(Token first) {
        if (first.isQuoted()) {
            return first;
        }
        int end = first.to();
        while (at < text.length() && "()".indexOf(text.charAt(at)) < 0 && !isWord("and") && !isWord("or")) {
            end = token(Operator.EQUAL).to();
        }
        return new Token(first.from(), end, text.substring(first.from(), end), false);
    }

    private static Comparison subject(Operator operator, Token token) {
        if (operator != Operator.EQUAL && operator != Operator.DIFFERENT) {
            throw token.error("subject only supports =, !=, contains and matches");
        }
        String subject = token.text();
        boolean isOpen = subject.equals(">") || subject.endsWith(".>");
        String closed = isOpen ? subject.substring(0, subject.length() - 1) + "x" : subject;
        if (!SUBJECT.matcher(closed).matches() || ("." + closed + ".").contains(".>.")) {
            throw token.error("invalid subject; expected one such as orders.new, orders.* or orders.>");
        }
        return new Comparison(Field.of(Kind.SUBJECT), operator, Literal.ofText(subject), wildcards(subject));
    }

    /// `*` stands for one token, `>` at the end for one or more.
    private static Pattern wildcards(String subject) {
        return Pattern.compile(Stream.of(subject.split("\\."))
                .map(token -> token.equals("*") ? "[^.]+" : token.equals(">") ? ".+" : Pattern.quote(token))
                .collect(Collectors.joining("\\.", "^", "$")));
    }

    private Field field(Path path) {
        List<String> steps = path.steps;
        if (path.isQuoted) {
            return new Field(Kind.BODY, steps);
        }
        String first = steps.getFirst();
        List<String> rest = steps.subList(1, steps.size());
        return switch (first) {
            case "header", "headers" -> {
                if (rest.isEmpty()) {
                    throw wrong(path.from, path.to, "missing header name; expected headers.NAME");
                }
                yield new Field(Kind.HEADER, List.of(String.join(".", rest)));
            }
            case "body" -> rest.isEmpty() ? Field.of(Kind.TEXT) : new Field(Kind.BODY, rest);
            default -> {
                for (Kind kind : Kind.values()) {
                    boolean isBuiltIn = kind != Kind.DISPOSITION && (kind != Kind.SUBJECT || hasSubjects);
                    if (kind.word.equals(first) && rest.isEmpty() && isBuiltIn) {
                        yield Field.of(kind);
                    }
                }
                yield new Field(Kind.BODY, steps);
            }
        };
    }

    /// Names and places in arrays with points between; empty where none stands here.
    private Optional<Path> path() {
        int start = at;
        boolean isQuoted = isQuote();
        List<String> steps = new ArrayList<>();
        do {
            int from = at;
            String step = isQuote() ? quoted(false).text() : name();
            if (step.isEmpty()) {
                return Optional.empty();
            }
            if (Field.isIndex(step)) {
                throw wrong(
                        from, at, "a field named " + step + " cannot be searched; write array indexes without quotes");
            }
            steps.add(step);
            while (at < text.length() && text.charAt(at) == '[') {
                int close = text.indexOf(']', at);
                if (close < 0 || !text.substring(at + 1, close).matches("\\d{1,9}")) {
                    return Optional.empty();
                }
                steps.add("[" + Integer.parseInt(text.substring(at + 1, close)) + "]");
                at = close + 1;
            }
        } while (take('.'));
        return Optional.of(new Path(start, at, steps, isQuoted));
    }

    private boolean take(char sign) {
        boolean there = at < text.length() && text.charAt(at) == sign;
        at += there ? 1 : 0;
        return there;
    }

    private String name() {
        int start = at;
        while (at < text.length() && isNamePart(text.codePointAt(at))) {
            at += Character.charCount(text.codePointAt(at));
        }
        return text.substring(start, at);
    }

    private static boolean isNamePart(int character) {
        return Character.isLetterOrDigit(character) || UnicodeText.isMark(character) || "_$-".indexOf(character) >= 0;
    }

    private Optional<Operator> operator() {
        skipSpace();
        int start = at;
        while (at < text.length() && OPERATORS.indexOf(text.charAt(at)) >= 0) {
            at++;
        }
        if (at == start) {
            name();
        }
        Optional<Operator> operator = Operator.of(text.substring(start, at));
        if (operator.isEmpty() && at > start && !isNamePart(text.codePointAt(start))) {
            throw wrong(start, at, "expected =, !=, <, <=, >, >=, contains, matches or exists");
        }
        if (operator.isEmpty()) {
            at = start;
        }
        skipSpace();
        return operator;
    }

    private Token token(Operator operator) {
        Token token = isQuote() ? quoted(operator == Operator.MATCHES) : unquoted(operator);
        skipSpace();
        return token;
    }

    private Token unquoted(Operator operator) {
        int start = at;
        while (at < text.length() && !UnicodeText.isSpace(text.charAt(at)) && "()".indexOf(text.charAt(at)) < 0) {
            checkVisible(at++);
        }
        if (at == start) {
            throw wrong(start, start + 1, "missing value after " + operator.word);
        }
        String value = text.substring(start, at);
        if (OTHER_QUOTES.indexOf(value.charAt(0)) >= 0) {
            throw wrong(start, start + 1, value.charAt(0) + " is not supported as a quote; use \" or '");
        }
        if (("\"'" + DOUBLE_QUOTES + SINGLE_QUOTES).indexOf(text.charAt(at - 1)) >= 0) {
            throw wrong(at - 1, at, "missing opening quote");
        }
        Matcher foreign = FOREIGN_SYNTAX.matcher(value);
        if (foreign.find()) {
            throw wrong(
                    start + foreign.start(),
                    start + foreign.end(),
                    "unexpected " + foreign.group() + "; join comparisons with 'and' or 'or', or quote the text");
        }
        return new Token(start, at, value, false);
    }

    /// Copying from a web page brings along zero-width characters. Some scripts and emoji need the two joiners.
    private void checkVisible(int index) {
        char character = text.charAt(index);
        boolean isJoiner = character == 0x200C || character == 0x200D;
        if (Character.isISOControl(character) || (Character.getType(character) == Character.FORMAT && !isJoiner)) {
            throw wrong(index, index + 1, String.format(Locale.ROOT, "invisible character U+%04X; remove it", (int)
                    character));
        }
    }

    private boolean isQuote() {
        return at < text.length() && !closingQuotes(text.charAt(at)).isEmpty();
    }

    /// Curly quotes come in pairs that differ by language, and a user may have corrected only the second.
    private static String closingQuotes(char opening) {
        if (DOUBLE_QUOTES.indexOf(opening) >= 0) {
            return DOUBLE_QUOTES + '"';
        }
        if (SINGLE_QUOTES.indexOf(opening) >= 0) {
            return SINGLE_QUOTES + '\'';
        }
        return opening == '"' || opening == '\'' ? String.valueOf(opening) : "";
    }

    private Token quoted(boolean isRegex) {
        int start = at;
        String closing = closingQuotes(text.charAt(at++));
        StringBuilder inside = new StringBuilder();
        while (at < text.length() && closing.indexOf(text.charAt(at)) < 0) {
            inside.append(text.charAt(at) == '\\' && at + 1 < text.length() ? escape(isRegex) : text.charAt(at++));
        }
        if (at >= text.length()) {
            throw wrong(start, text.length(), "missing closing quote");
        }
        at++;
        return new Token(start, at, inside.toString(), true);
    }

    /// A backslash that starts no escape stands for itself, as in a regular expression or a Windows path.
    private char escape(boolean isRegex) {
        int start = at;
        char next = text.charAt(at + 1);
        if (JsonEscapes.isUnicodeEscape(text, at)) {
            at += 6;
            return JsonEscapes.unicodeEscape(text, start);
        }
        if ("\\\"'/".indexOf(next) >= 0) {
            at += 2;
            return next;
        }
        int control = "nrt".indexOf(next);
        if (control >= 0 && !isRegex) {
            throw wrong(
                    start,
                    start + 2,
                    String.format(
                            Locale.ROOT,
                            "\\%1$c is ambiguous; write \\\\%1$c for a backslash and %1$c, or \\u%2$04x for the control character",
                            next,
                            (int) "\n\r\t".charAt(control)));
        }
        at++;
        return '\\';
    }

    private boolean isWord(String word) {
        int end = at + word.length();
        return text.regionMatches(true, at, word, 0, word.length())
                && (end == text.length()
                        || (!isNamePart(text.codePointAt(end)) && (OPERATORS + ".").indexOf(text.charAt(end)) < 0));
    }

    private boolean takeWord(String word) {
        if (!isWord(word)) {
            return false;
        }
        at += word.length();
        skipSpace();
        return true;
    }

    private void skipSpace() {
        while (at < text.length() && UnicodeText.isSpace(text.charAt(at))) {
            at++;
        }
    }

    private static FilterSyntaxException wrong(int from, int to, String message) {
        return new FilterSyntaxException(from, to, message);
    }
}
