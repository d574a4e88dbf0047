package dev.stationmaster.engine.mqtt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.stationclient.StationAdministration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TopicFilterTest {

    @ParameterizedTest
    @CsvSource({"a/b/+, a/b/c/d, a/b/#", "a/b, a/bc, a/#", "a/+/x, a/+/y, a/+/#", "a/#, a, #", "+/x, a/x, #"})
    void widensToTheCommonLevels(String one, String other, String expected) {
        assertThat(TopicFilter.parse(one).widenedTo(TopicFilter.parse(other)).pattern())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "a/b, a/b, true",
        "a/b, a/bc, false",
        "a/b, a, false",
        "a, a/b, false",
        "a, a/, false",
        "a/+, a/b, true",
        "a/+, a/, true",
        "a/+, a, false",
        "a/+, a/b/c, false",
        "+/+, /a, true",
        "+, /a, false",
        "a/#, a, true",
        "a/#, a/b/c, true",
        "a/#, ab, false",
        "a/+/#, a, false",
        "a/+/#, a/b, true",
        "'#', /, true",
        "'#', $SYS/a, false",
        "+/a, $SYS/a, false",
        "$SYS/#, $SYS/a, true",
        "a//b, a//b, true",
        "$share/g/a/+, a/b, true"
    })
    void matches(String filter, String topic, boolean expected) {
        assertThat(TopicFilter.parse(filter).matches(topic)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a#", "#/a", "a/b+", "$share//a", "$share/g/", "$share/+/a"})
    void refuses(String filter) {
        assertThatThrownBy(() -> TopicFilter.parse(filter)).isInstanceOf(MqttException.class);
    }

    @Test
    void groupNamesAreLegalAndDistinct() {
        String hashed = MqttNames.session("A").substring("mqtt-".length());
        List<String> names = Stream.of("a", "A", "a b", "a-b", "a-", "ü", hashed, "x".repeat(95), "x".repeat(96))
                .map(MqttNames::session)
                .toList();

        assertThat(names).doesNotHaveDuplicates().startsWith("mqtt-a").allMatch(name -> name.length() <= 100);
        assertThat(Stream.concat(names.stream(), Stream.of(MqttNames.wholeStationGroup("_"))))
                .allMatch(
                        name -> StationAdministration.nameProblem("Group", name).isEmpty());
    }
}
