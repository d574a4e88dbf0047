package dev.stationmaster.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TopicRulesTest {
    private static final List<String> NONE = List.of();

    private static TopicRules allowing(String pattern, String clientId) {
        return TopicRules.of(List.of(TopicPattern.normalize(pattern)), NONE, "dves_user", clientId);
    }

    private static TopicRules denying(String pattern, String clientId) {
        return TopicRules.of(List.of("*"), List.of(TopicPattern.normalize(pattern)), "dves_user", clientId);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a/b/#          | a/b             | true
            a/b/#          | a/b/c/d         | true
            a/b/#          | a/bc            | false
            a/b/#          | a/B             | false
            a/+/c          | a//c            | true
            a/+/c          | a/b/c/d         | false
            a/b            | a/+             | false
            topic:a        | a               | true
            topic:a        | a/b             | false
            '#'            | $SYS/x          | false
            $SYS/#         | $SYS/x          | true
            a/%u           | a/DVES_USER     | true
            a/%u           | a/dveſ_user     | false
            a/x-%u         | a/X-dves_user   | false
            a/plug-%c/#    | a/plug-Id1/set  | true
            a/%c           | a/id1           | false
            a/b c/%25u%2a  | a/b c/%u*       | true
            """)
    void anAllowPatternIsAnMqttFilter(String pattern, String topic, boolean isAllowed) {
        assertThat(allowing(pattern, "Id1").allows("mqtt", topic)).isEqualTo(isAllowed);
        assertThat(allowing(pattern, "Id1").allows("a", topic)).isEqualTo(isAllowed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"+", "#", "other/set", "/", "*", ">", "other.set", "%u", "%c", "%2a", "$1", ""})
    void aValueNeverWidensARight(String clientId) {
        TopicRules allow = allowing("devices/%c/#", clientId);
        for (String topic : List.of("devices/other/set", "devices/dves_user", "devices//x", "devices")) {
            assertThat(allow.allows("mqtt", topic)).as(topic).isFalse();
        }
        assertThat(allow.allowsAll("mqtt", "devices/+/#")).isFalse();
        assertThat(allow.allowsAll("mqtt", "devices/#")).isFalse();
        assertThat(denying("devices/%c/config", clientId).allows("mqtt", "devices/" + clientId + "/config"))
                .isFalse();
    }

    @Test
    void withoutAClientIdADenyPatternMatchesEveryClient() {
        assertThat(denying("devices/%c/config", "").allows("mqtt", "devices/a/config"))
                .isFalse();
        assertThat(denying("devices/%c/config", "").allows("mqtt", "devices/a/state"))
                .isTrue();
        assertThat(denying("devices/%c/config", "b").allows("mqtt", "devices/a/config"))
                .isTrue();
    }

    @Test
    void aClientIdDoesNotOpenTheBrokersTopics() {
        assertThat(allowing("%c/#", "$SYS").allows("mqtt", "$SYS/broker/version"))
                .isFalse();
    }

    @Test
    void theAnswersForFiltersAgreeWithThoseForTheirTopics() {
        List<String> filters = paths(List.of("a", "b", "+", "#"), 3).stream()
                .filter(filter -> filter.indexOf('#') < 0 || filter.indexOf('#') == filter.length() - 1)
                .map(filter -> TopicPattern.PREFIX + filter)
                .toList();
        List<String> topics = paths(List.of("a", "b", "c"), 4);
        for (String text : filters) {
            TopicRules selects = allowing(text, "");
            List<String> selected =
                    topics.stream().filter(one -> selects.allows("mqtt", one)).toList();
            String filter = text.substring(TopicPattern.PREFIX.length());
            for (String pattern : filters) {
                for (TopicRules rules : List.of(allowing(pattern, ""), denying(pattern, ""))) {
                    long allowed = selected.stream()
                            .filter(one -> rules.allows("mqtt", one))
                            .count();
                    assertThat(rules.allowsAll("mqtt", filter))
                            .as("all of %s by %s", filter, pattern)
                            .isEqualTo(allowed == selected.size());
                    assertThat(rules.allowsSome("mqtt", filter))
                            .as("some of %s by %s", filter, pattern)
                            .isEqualTo(allowed > 0);
                }
            }
        }
    }

    private static List<String> paths(List<String> levels, int depth) {
        List<String> paths = new ArrayList<>(levels);
        if (depth > 1) {
            paths(levels, depth - 1).forEach(rest -> levels.forEach(level -> paths.add(level + "/" + rest)));
        }
        return paths;
    }

    @Test
    void aDeniedTopicClosesTheStationsThatCanHoldIt() {
        List<String> stations = List.of("mqtt", "devices", "ann", "orders");
        assertThat(closed(stations, "devices/a/#")).containsExactly("mqtt", "devices");
        assertThat(closed(stations, "%u/secret")).containsExactly("mqtt", "ann");
        assertThat(closed(stations, "+/secret")).isEqualTo(stations);
        assertThat(closed(stations, "%c/secret")).isEqualTo(stations);
        assertThat(closed(stations, "orders")).isEmpty();
    }

    private static List<String> closed(List<String> stations, String denied) {
        return stations.stream()
                .filter(station -> TopicRules.closingPattern(List.of(denied), "ann", station)
                        .isPresent())
                .toList();
    }

    @Test
    void aTopicPatternMatchesNoName() {
        assertThat(NamePatterns.matchAny(List.of("a/b", "+"), "a/b")).isFalse();
    }

    @Test
    void anEarlierReleaseReadsADeniedTopicAsDenyingEverything() {
        Permissions role = new Permissions(List.of("*"), List.of("*"), List.of("a/b"), List.of("orders"));
        assertThat(role.denyRead()).hasSize(2).anyMatch(pattern -> pattern.matches("\\*+"));
        assertThat(role.denyWrite()).containsExactly("orders");
        assertThat(NamePatterns.matchAny(role.denyRead(), "other")).isFalse();
        assertThat(new Permissions(role.allowRead(), role.allowWrite(), role.denyRead(), role.denyWrite()))
                .isEqualTo(role);
    }

    @Test
    void aDenyPatternSurvivesAnEditorThatLowersItsCase() {
        assertThat(denying("cmnd/living room/power", "").allows("mqtt", "cmnd/Living Room/POWER"))
                .isFalse();
    }
}
