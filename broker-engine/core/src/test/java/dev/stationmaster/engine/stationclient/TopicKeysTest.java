package dev.stationmaster.engine.stationclient;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.TopicKeys;
import dev.stationmaster.engine.subject.SubjectPattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TopicKeysTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "/",
                "a//b",
                "a.b/*/>",
                "%",
                "%2E",
                "50%/x",
                " a b ",
                "\r\nNats-Rollup: all",
                "Küche/温度/😀",
                "a$1"
            })
    void everyKeySurvivesAsSubjectAndAsHeader(String key) {
        String tokens = TopicKeys.toTokens(key);

        assertThat(SubjectPattern.isValidSubject(tokens)).isTrue();
        assertThat(SubjectPattern.hasWildcards(tokens)).isFalse();
        assertThat(TopicKeys.fromTokens(tokens)).isEqualTo(key);
        byte[] block = HeaderBlock.of("sm-key", TopicKeys.toHeader(key));
        assertThat(TopicKeys.unescape(HeaderBlock.value(block, "sm-key"))).isEqualTo(key);
    }

    @ParameterizedTest
    @CsvSource({
        "a/+, a/b, true",
        "a/+, a/, true",
        "a/+, a, false",
        "a/#, a, true",
        "a/#, a/b/c, true",
        "a/*, a/b, false",
        "a.b, a/b, false",
        "+/+, /x, true"
    })
    void filtersMatchAsInMqtt(String filter, String key, boolean matches) {
        String subject = "s." + TopicKeys.toTokens(key);

        assertThat(TopicKeys.patterns("s", filter).stream()
                        .anyMatch(pattern -> SubjectPattern.matches(pattern, subject)))
                .isEqualTo(matches);
    }
}
