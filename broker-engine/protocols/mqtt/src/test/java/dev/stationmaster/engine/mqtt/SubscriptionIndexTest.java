package dev.stationmaster.engine.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SubscriptionIndexTest {
    private static final List<String> LEVELS = List.of("a", "b", "", "$c", "d", "e", "f", "g");

    private final Random random = new Random(1);

    @Test
    void findsWhatAScanFindsAndCoversIt() {
        SubscriptionIndex index = new SubscriptionIndex();
        List<TopicFilter> filters = new ArrayList<>();
        for (int step = 0; step < 4000; step++) {
            if (step < 2000) {
                filters.add(TopicFilter.parse(randomFilter()));
                index.put(new MqttSubscription(filters.getLast(), 0, false, false, 0, 0, Map.of()));
            } else {
                index.remove(filters.remove(random.nextInt(filters.size())).text());
            }
            String topic = randomTopic();
            List<MqttSubscription> expected = index.all().stream()
                    .filter(each -> each.filter().matches(topic))
                    .toList();

            assertThat(index.matching(topic)).as(topic).containsExactlyInAnyOrderElementsOf(expected);
            assertThat(index.cover()).hasSizeLessThanOrEqualTo(FilterCover.PATTERNS_MAX);
            if (!expected.isEmpty() && !topic.startsWith("$")) {
                assertThat(index.cover()).anyMatch(pattern -> new TopicFilter("", pattern).matches(topic));
                assertThat(index.cover(topic.split("/", -1)[0]))
                        .anyMatch(pattern -> new TopicFilter("", pattern).matches(topic));
            }
        }
        assertThat(index.cover()).isEmpty();
        assertThat(index.firstLevels()).isEmpty();
    }

    private String randomTopic() {
        return IntStream.range(0, 2 + random.nextInt(4))
                .mapToObj(_ -> LEVELS.get(random.nextInt(LEVELS.size())))
                .collect(Collectors.joining("/"));
    }

    private String randomFilter() {
        return Stream.of(randomTopic().split("/", -1))
                        .map(level -> random.nextInt(5) == 0 ? "+" : level)
                        .collect(Collectors.joining("/"))
                + (random.nextInt(5) == 0 ? "/#" : "");
    }
}
