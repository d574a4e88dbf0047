package dev.stationmaster.engine.schema.json;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/// Parses the output of [ExpressionReader#java]. Character classes are left to `java.util.regex`. For one use.
final class RegexParser {
    private static final int DEPTH_MAX = 100;
    private static final int MERGED_OPTIONS_MAX = 8;
    private static final Pattern QUANTIFIER = Pattern.compile("(?:[*+?]|\\{(\\d{1,9})(,(\\d{1,9})?)?})(\\?)?");
    private static final Pattern CLASS =
            Pattern.compile("\\[(?:\\\\.|[^\\\\\\]])*+]|\\\\(?:[pPx]\\{[^}]*}|x\\p{XDigit}{2}|.)", Pattern.DOTALL);
    private static final Pattern BACKREFERENCE = Pattern.compile("\\\\([1-9]\\d{0,3})");
    private static final Pattern GROUP = Pattern.compile("\\((\\?(?::|<?[=!]))?");

    private final String source;
    private final Map<String, IntPredicate> classes = new HashMap<>();

    /// Captures matter only to backreferences.
    private final boolean keepsCaptures;

    private int at;
    private int groupCount;
    private int highestReference;

    /// @param groupCount 0 if the tree has no captures
    record Tree(RegexNode root, int groupCount) {}

    private RegexParser(String source) {
        this.source = source;
        keepsCaptures = BACKREFERENCE.matcher(source).find();
    }

    /// Empty if the pattern is invalid or uses inline flags or other syntax that only Java has.
    static Optional<Tree> parse(String source) {
        RegexParser parser = new RegexParser(source);
        try {
            RegexNode root = parser.alternation(0);
            return parser.at < source.length() || parser.highestReference > parser.groupCount
                    ? Optional.empty()
                    : Optional.of(new Tree(root, parser.keepsCaptures ? parser.groupCount : 0));
        } catch (PatternSyntaxException _) {
            return Optional.empty();
        }
    }

    private RegexNode alternation(int depth) {
        if (depth > DEPTH_MAX) {
            throw unsupported();
        }
        List<RegexNode> options = new ArrayList<>();
        do {
            options.add(sequence(depth));
        } while (skip("|"));
        if (options.size() <= MERGED_OPTIONS_MAX && options.stream().allMatch(RegexNode.Chars.class::isInstance)) {
            // As one class, (.|\n)* needs no backtracking state for each character.
            return new RegexNode.Chars(options.stream()
                    .map(option -> ((RegexNode.Chars) option).set())
                    .reduce(IntPredicate::or)
                    .orElseThrow());
        }
        return options.size() == 1 ? options.getFirst() : new RegexNode.Alternation(options);
    }

    private RegexNode sequence(int depth) {
        List<RegexNode> parts = new ArrayList<>();
        while (at < source.length() && source.charAt(at) != '|' && source.charAt(at) != ')') {
            int firstGroup = groupCount + 1;
            parts.add(quantified(atom(depth), firstGroup));
        }
        return parts.size() == 1 ? parts.getFirst() : new RegexNode.Sequence(parts);
    }

    private RegexNode quantified(RegexNode atom, int firstGroup) {
        Matcher quantifier = next(QUANTIFIER);
        if (!quantifier.hasMatch()) {
            return atom;
        }
        char sign = quantifier.group().charAt(0);
        int min = sign == '+' ? 1 : 0;
        int max = sign == '?' ? 1 : RegexNode.UNBOUNDED;
        if (sign == '{') {
            min = Integer.parseInt(quantifier.group(1));
            if (quantifier.group(2) == null) {
                max = min;
            } else if (quantifier.group(3) != null) {
                max = Integer.parseInt(quantifier.group(3));
            }
        }
        if (min > max) {
            throw unsupported();
        }
        return new RegexNode.Repeat(
                atom, min, max, quantifier.group(4) == null, firstGroup, keepsCaptures ? groupCount : 0);
    }

    private RegexNode atom(int depth) {
        if (skip("^")) {
            return RegexNode.Anchor.START;
        } else if (skip("\\z")) {
            return RegexNode.Anchor.END;
        } else if (skip("\\b")) {
            return RegexNode.Anchor.WORD_BOUNDARY;
        } else if (skip("\\B")) {
            return RegexNode.Anchor.NOT_WORD_BOUNDARY;
        }
        Matcher token = next(GROUP);
        if (token.hasMatch()) {
            return group(token.group(), depth);
        }
        token = next(BACKREFERENCE);
        if (token.hasMatch()) {
            int group = Integer.parseInt(token.group(1));
            highestReference = Math.max(highestReference, group);
            return new RegexNode.Backreference(group);
        }
        token = next(CLASS);
        if (token.hasMatch()) {
            return new RegexNode.Chars(classes.computeIfAbsent(token.group(), RegexParser::characterClass));
        }
        int literal = source.codePointAt(at);
        if ("*+?{[\\".indexOf(literal) >= 0) {
            throw unsupported();
        }
        at += Character.charCount(literal);
        return new RegexNode.Chars(code -> code == literal);
    }

    private RegexNode group(String opening, int depth) {
        int group = opening.equals("(") ? ++groupCount : 0;
        RegexNode body = alternation(depth + 1);
        if (!skip(")")) {
            throw unsupported();
        }
        return switch (opening) {
            case "(" -> keepsCaptures ? new RegexNode.Capture(group, body) : body;
            case "(?:" -> body;
            default -> new RegexNode.Lookaround(opening.contains("<"), opening.endsWith("!"), body);
        };
    }

    private static IntPredicate characterClass(String text) {
        Pattern pattern = Pattern.compile(text);
        IntPredicate matches = code -> pattern.matcher(Character.toString(code)).matches();
        BitSet ascii = new BitSet(128);
        for (int code = 0; code < 128; code++) {
            ascii.set(code, matches.test(code));
        }
        return code -> code < 128 ? ascii.get(code) : matches.test(code);
    }

    /// Consumes the token if it is next.
    private Matcher next(Pattern token) {
        Matcher matcher = token.matcher(source).region(at, source.length());
        if (matcher.lookingAt()) {
            at = matcher.end();
        }
        return matcher;
    }

    private boolean skip(String text) {
        boolean isNext = source.startsWith(text, at);
        at += isNext ? text.length() : 0;
        return isNext;
    }

    private PatternSyntaxException unsupported() {
        return new PatternSyntaxException("unsupported syntax", source, at);
    }
}
