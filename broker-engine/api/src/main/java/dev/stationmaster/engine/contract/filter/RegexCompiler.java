package dev.stationmaster.engine.contract.filter;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Matcher;

/// Compiles the regular expressions of one filter within a common limit.
///
/// RE2/J writes out counted repetitions and recurses over the result, without a limit of its own:
/// `((a{999}){999}){999}` would exhaust the heap of a broker.
public final class RegexCompiler {
    private static final int SIZE_MAX = 2_000;
    private static final int DEPTH_MAX = 50;

    /// A repetition count, or one element: quoted text, an escape, a character class or a character.
    private static final java.util.regex.Pattern ELEMENT = java.util.regex.Pattern.compile(
            "\\{(\\d{1,4})(?:,(\\d{0,4}))?}|(\\\\Q.*?(?:\\\\E|\\z))|\\\\[pPx]\\{[^}]*}|\\\\."
                    + "|\\[\\^?+]?+(?:[^]\\[\\\\]++|\\\\.|\\[:\\^?[a-z]+:]|\\[)*+]|\\(\\?[a-zA-Z-]*\\)|.",
            java.util.regex.Pattern.DOTALL);

    private long total;

    RegexCompiler() {}

    Pattern compile(Token token, boolean ignoresCase) {
        String expression = UnicodeText.normalize(token.text());
        total += expandedSize(expression, token::error);
        check(total, problem -> token.error(problem + " per filter"));
        try {
            return Pattern.compile(expression, ignoresCase ? Pattern.CASE_INSENSITIVE : 0);
        } catch (PatternSyntaxException e) {
            throw token.error("invalid regular expression: " + e.getDescription());
        }
    }

    /// Applies the same limits to an expression outside a filter, before it is compiled.
    ///
    /// @throws IllegalArgumentException when it is too large or nested too deeply
    public static void checkSize(String expression) {
        expandedSize(expression, IllegalArgumentException::new);
    }

    private static long expandedSize(String expression, Function<String, RuntimeException> error) {
        Deque<Long> groupStarts = new ArrayDeque<>();
        long size = 0;
        long last = 0;
        Matcher element = ELEMENT.matcher(expression);
        while (element.find()) {
            String text = element.group();
            if (element.group(1) != null) {
                String upper = element.group(2);
                int count = Integer.parseInt(upper == null || upper.isEmpty() ? element.group(1) : upper);
                size += last * Math.max(0, count - 1);
                last *= Math.max(1, count);
            } else if (text.equals("(")) {
                groupStarts.push(size++);
                if (groupStarts.size() > DEPTH_MAX) {
                    throw error.apply("regular expression nesting depth of " + groupStarts.size()
                            + " exceeds the limit of " + DEPTH_MAX);
                }
            } else if (text.equals(")") && !groupStarts.isEmpty()) {
                last = ++size - groupStarts.pop();
            } else {
                size += element.group(3) == null ? 1 : text.length();
                // A count after an operator, flags or empty quoted text repeats what precedes them.
                boolean keepsLast = "*+?".contains(text) || text.startsWith("(") || text.equals("\\Q\\E");
                last = keepsLast ? last + 1 : 1;
            }
            check(size, error);
        }
        return size;
    }

    private static void check(long size, Function<String, RuntimeException> error) {
        if (size > SIZE_MAX) {
            throw error.apply(String.format(
                    Locale.ROOT,
                    "regular expression expands to at least %,d elements; the limit is %,d",
                    size,
                    SIZE_MAX));
        }
    }
}
