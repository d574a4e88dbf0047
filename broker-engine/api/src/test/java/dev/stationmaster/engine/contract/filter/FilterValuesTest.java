package dev.stationmaster.engine.contract.filter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.stationmaster.engine.contract.filter.MessageFilterTest.Order;
import java.time.ZoneOffset;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A filter compares what the user and the sender mean, however either wrote it down, or it is refused.
class FilterValuesTest {
    private static MessageFilter parse(String filter) {
        return MessageFilter.parse(filter, ZoneOffset.UTC);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            town = „Köln“                       | {"town":"Köln"}                        | true
            town = ‘Den Haag’ and n = 1         | {"town":"Den Haag","n":1}              | true
            “odd name” = “x"                    | {"odd name":"x"}                       | true
            n\u00a0>\u202f7\u3000and\u00a0n < 9 | {"n":8}                                | true
            town = "Den\u00a0Haag"              | {"town":"Den Haag"}                    | true
            t < −3 and t≥–4.5 and t≠0           | {"t":-4}                               | true
            ok = FALSE and gone = Null          | {"ok":false,"gone":null}               | true
            ok = true                           | {"ok":"True"}                          | true
            ok = "TRUE"                         | {"ok":true}                            | false
            name > "a" or name contains ul      | {"name":null}                          | false
            name > "a" or name matches "."      | {"name":{}}                            | false
            tags exists and tags != x           | {"tags":[]}                            | true
            n > "900"                           | {"n":95}                               | false
            n > "900"                           | {"n":"1000"}                           | true
            n < abc                             | {"n":95}                               | false
            n = 18446744073709551615            | {"n":"18446744073709551614"}           | false
            n = 0.1                             | {"n":0.10000000000000000001}           | false
            n = 2500                            | {"n":2.5E+3}                           | true
            b = 1 and c > 1e400 and not a > 0   | {"a":NaN,"b":1,"c":Infinity}           | true
            ip = 192.168.100.200 and v = 1.2.3  | {"ip":"192.168.100.200","v":"1.2.3"}   | true
            caf\u00e9 = cr\u00e8me              | {"cafe\u0301":"cre\u0300me"}           | true
            cafe\u0301 matches "^cr.me$"        | {"caf\\u00e9":"cre\u0300me"}           | true
            नाम=सीता                             | {"नाम":"सीता"}                           | true
            STRASSE and ΟΔΟΣ and izmir          | Straße οδοσα İZMİR                     | true
            "d’arc"                             | Jeanne D'Arc                           | true
            "ŁÓDŹ" and "a/b" and 😀             | ["\\u0141\\u00f3d\\u017a a\\/b \\ud83d\\ude00"] | true
            'said "no"'                         | {"a":"said \\"no\\""}                  | true
            "ö"                                 | {"a":"\\\\u00f6"}                      | false
            a = "\\u00e5\\u000a"                | {"a":"å\\n"}                           | true
            a = "C:\\users\\\\new"              | {"a":"C:\\\\users\\\\new"}             | true
            at > 2031-05-01T10:00:00Z           | {"at":"2031-05-01T10:00:00.250Z"}      | true
            at = 2031-05-01T10:00:00Z           | {"at":"2031-05-01T12:00:00+02:00"}     | true
            at < "2031-05-01 11:00"             | {"at":"2031-05-01T10:00:00Z"}          | true
            producer = CHECKOUT and producer matches ^Check | {}                         | true
            size = 10 kB and size < 10KiB and size = 10,000 | {}                         | true
            time = 2026-12-24 13:05:30 and size > 1         | {}                         | true
            time < 2500-01-01 and time > 1500-01-01         | {}                         | true
            time < 9999-12-31T23:59-05:00                   | {}                         | true
            time = 2026-12-24T14:05:30+01:00[Europe/Berlin] | {}                         | true
            time > 90000 days ago                           | {}                         | true
            """)
    void comparesDecodedValues(String typed, String payload, boolean matches) {
        MessageFilter filter = parse(typed);
        assertThat(filter.matches(new Order(payload))).isEqualTo(matches);
        MessageFilter printed = parse(filter.toString());
        assertThat(printed).hasToString(filter.toString());
        assertThat(printed.matches(new Order(payload))).isEqualTo(matches);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            total < 25,000          | 8  | 25,000 is ambiguous
            total = 7,25            | 8  | 7,25 is ambiguous
            total = −1.234,50       | 8  | is ambiguous
            total = 2.500.000       | 8  | is ambiguous
            total = 12'500          | 8  | is ambiguous
            total = 12_500          | 8  | is ambiguous
            total = １２             | 8  | is ambiguous
            total > 12\u202f500     | 11 | without a thousands separator
            total > €40             | 8  | is not a number
            total > 5k              | 8  | is not a number
            day > 24.12.2026        | 6  | is not a number or an ISO 8601 date
            ok > True               | 5  | can only be compared with = or !=
            land = no,se            | 7  | join alternatives with 'or'
            name = Jo*              | 7  | wildcards are not supported
            land = «no»             | 7  | is not supported as a quote
            land = no”              | 9  | missing opening quote
            land = "no”             | 7  | missing closing quote
            land = no\u200b         | 9  | invisible character U+200B
            \ufeffland=no           | 0  | invisible character U+FEFF
            a=1&&b=2                | 3  | unexpected &&
            a = 1;                  | 5  | unexpected ;
            items[*].n=3            | 0  | is not a valid comparison
            total＞5                 | 0  | is not a valid comparison
            dir = "C:\\new"         | 9  | \\n is ambiguous
            size > 1,5 MB           | 7  | is ambiguous
            time > 01/02/2026       | 7  | Invalid time
            """)
    void refusesWhatIsAmbiguousWithItsPosition(String filter, int from, String reason) {
        FilterSyntaxException error = catchThrowableOfType(FilterSyntaxException.class, () -> parse(filter));
        assertThat(error).hasMessageContaining(reason);
        assertThat(error.from()).isEqualTo(from);
    }

    @Test
    void comparesLongNumbersExactly() {
        String digits = "7".repeat(200);
        Order order = new Order("{\"huge\":" + "1".repeat(2_000) + ",\"n\":" + digits + "}");
        assertThat(parse("n > 8 and n < " + digits + ".1").matches(order)).isTrue();
        assertThatThrownBy(() -> parse("n > " + "1".repeat(1_001)))
                .hasMessage("number of 1,001 characters exceeds the limit of 1,000");
    }

    @Test
    void limitsLengthAndDepth() {
        assertThatThrownBy(() -> parse("x".repeat(4_001)))
                .hasMessage("filter of 4,001 characters exceeds the limit of 4,000");
        assertThatThrownBy(() -> parse("x or ".repeat(699) + "x"))
                .hasMessage("filter of 4,896 characters in normalized form exceeds the limit of 4,000");
        assertThatThrownBy(() -> parse("not ".repeat(51) + "x"))
                .hasMessage("nesting depth of 51 exceeds the limit of 50");
        MessageFilter deepest = parse("a = 1 or b = 1 and (".repeat(50) + "c = 1 or d = 1" + ")".repeat(50));
        assertThat(parse(deepest.toString())).hasToString(deepest.toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            text matches "((a{999}){999}){999}"
            text matches "(a{999}[)]){2,999}"
            text matches "(a{999}(?i){999})"
            text matches "(a{600}){2}" or text matches "(b{600}){2}"
            """)
    void limitsTheExpansionOfRegularExpressions(String filter) {
        assertThatThrownBy(() -> parse(filter)).hasMessageContaining("the limit is 2,000");
    }

    /// Brokers search on virtual threads.
    @Test
    void regularExpressionsAtTheLimitsFitTheStack() throws Exception {
        assertThatThrownBy(() -> parse("text matches \"" + "(".repeat(51) + ")".repeat(51) + "\""))
                .hasMessage("regular expression nesting depth of 51 exceeds the limit of 50");
        FutureTask<Boolean> search = new FutureTask<>(() -> Stream.of("(){999}", "a{0,999}b{0,999}", "a?".repeat(999))
                .allMatch(start -> parse("text matches \"" + start + "z\"").matches(new Order("aaz"))));
        Thread.startVirtualThread(search);
        assertThat(search.get()).isTrue();
    }
}
