package dev.stationmaster.engine.schema.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.regex.PatternSyntaxException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The expected results are those of JavaScript's `new RegExp(pattern, "u").test(text)`.
class ExpressionTest {
    private static boolean matches(String pattern, String text) {
        return new Expression(pattern).isIn(text, new Effort(text.length()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ' ', quoteCharacter = '`', textBlock = """
            ^(?<$year_4>\\d{4})-\\k<$year_4>$ 2026-2026 2026-2027
            ^(?<größe>\\d)(x)\\2$ 1xx 1x1
            ^\\k<late>(?<late>a)$ a aa
            ^(?:(?<n>a)|(?<n>b))\\k<n>1$ bb1 ba1
            ^(')?abc\\1$ abc 'abc
            ^(?:(a)|b)*\\1$ ab aba
            (?<=^(?:ab)+)c ababc abac
            (?<!a\\d*b*)c x12bc a12bc
            (?<=\\1(.))x aax abx
            ^(?=(a+))\\1b aab aac
            ^(?!.*--)(?:[a-z]|-){2,4}?$ a-b a--b
            ^(?=.)(?:a*)*b$ aab aac
            ^(?=.).{2}$ 🚂🚃 🚂
            (?=.)\\bcat\\B a-cats a-cat
            ^\\p{Lowercase_Letter}\\p{gc=Decimal_Number}$ é٣ É3
            ^\\p{Script=Greek}+\\P{Alphabetic}$ αβ1 αβγ
            ^\\p{Emoji_Presentation}\\p{Any}$ 🚂x xx
            """)
    void followsEcma262(String pattern, String matching, String other) {
        assertThat(matches(pattern, matching)).isTrue();
        assertThat(matches(pattern, other)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"^(?:(?!DROP).)*$", "^(?=.*a)(?:\\w+|\\s)*?(?<!DROP)$", "^(?:ab|[c-z ])*$"})
    void longTextsDoNotOverflowTheStack(String pattern) {
        String text = "cab ride ".repeat(50_000);

        assertThat(matches(pattern, text)).isTrue();
        assertThat(matches(pattern.replace("\\w+", "\\w"), text + "DROP")).isFalse();
    }

    @Test
    void exponentialBacktrackingEnds() {
        assertThatThrownBy(() -> matches("^(?=a)(?:a+)+$", "a".repeat(50) + "!"))
                .isInstanceOf(OutOfTime.class);
    }

    @Test
    void nestedCountsAreNotUnrolled() {
        assertThat(matches("((a{1000}){1000}){1000}", "aaa")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"(?<1a>x)", "(?<a>x)\\k<b>", "(?=a", "(?=a))", "(?=a)b{2,1}", "(?=a)[z-a]", "\\p{Nope}"})
    void invalidPatternsAreRejected(String pattern) {
        assertThatThrownBy(() -> new Expression(pattern)).isInstanceOf(PatternSyntaxException.class);
    }

    /// Not JavaScript, but earlier releases stored them.
    @ParameterizedTest
    @ValueSource(strings = {"(?i)^ABC$", "(?i)(?=A)ABC", "^(?>a)\\p{Alpha}+$"})
    void javaSyntaxStillWorks(String pattern) {
        assertThat(matches(pattern, "abc")).isTrue();
    }
}
