package dev.stationmaster.gateway.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.stationmaster.gateway.contract.TopicCoverage;
import dev.stationmaster.gateway.contract.TopicTree;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TopicSetTest {
    @Test
    void topicsAreOrderedByLevelAndNumbersByValue() {
        List<String> ordered =
                List.of("/a", "a", "a/", "a/b", "a/b/c", "a b", "a-b", "a2", "a2/z", "a9x", "a10", "ab", "ü");

        assertThat(ordered.reversed().stream().sorted(TopicOrder::compare)).containsExactlyElementsOf(ordered);
    }

    @Test
    void randomBatchesComeBackInOrderFromAnyTopic() {
        Random random = new Random(62);
        TopicSet set = new TopicSet();
        NavigableSet<String> model = new TreeSet<>(TopicOrder::compare);
        Set<String> distinct = new HashSet<>();
        for (int batch = 0; batch < 40; batch++) {
            List<String> topics = Stream.generate(() -> topic(random))
                    .limit(random.nextInt(400))
                    .toList();
            set.addAll(topics);
            model.addAll(topics);
            distinct.addAll(topics);

            String first = batch % 4 == 0 ? "" : topic(random);
            assertThat(from(set, first)).isEqualTo(List.copyOf(model.tailSet(first)));
        }
        assertThat(model).hasSameSizeAs(distinct);
    }

    @Test
    void aTopicTakesFewerBytesThanItsName() {
        TopicSet set = new TopicSet();
        set.addAll(IntStream.range(0, 10_000)
                .mapToObj(number -> "plant/line1/machine" + number + "/temperature")
                .toList());

        assertThat(set.bytes()).isLessThan(10_000 * 20);
    }

    @Test
    void aWindowHasTheRowsOfTheExpandedLevelsWithTheirCounts() {
        TreeWindow window = new TreeWindow(new TopicTree.Query(null, null, null, List.of("", "a", "b/x"), "b", 1, 4));
        Stream.of("/lead", "a", "a/", "a/b/c", "a/b/d", "ab", "b/x/y")
                .forEach(name -> window.add(new KnownTopic(name, List.of(), null, name.equals("ab") ? Double.NaN : 1)));

        TopicTree tree = window.toTree(Map.of(), TopicCoverage.COMPLETE);

        assertThat(tree.rows())
                .extracting(
                        TopicTree.Row::path,
                        TopicTree.Row::topic,
                        TopicTree.Row::expanded,
                        TopicTree.Row::topicsBelow,
                        TopicTree.Row::perSecond)
                .containsExactly(
                        tuple("/lead", true, false, 0L, 1.0),
                        tuple("a", true, true, 3L, 4.0),
                        tuple("a/", true, false, 0L, 1.0),
                        tuple("a/b", false, false, 2L, 2.0));
        assertThat(tree)
                .extracting(TopicTree::rowCount, TopicTree::selectedRow, TopicTree::topics, TopicTree::perSecond)
                .containsExactly(7, 6, 7L, null);
    }

    private static String topic(Random random) {
        List<String> parts = List.of("a", "b", "/", "/", "0", "1", "9", "-", "ü", "é", "😀");
        return random.ints(1 + random.nextInt(7), 0, parts.size())
                .mapToObj(parts::get)
                .collect(Collectors.joining());
    }

    private static List<String> from(TopicSet set, String first) {
        TopicMerge<TopicSet> merge = new TopicMerge<>();
        set.addTo(merge, set, first);
        List<String> topics = new ArrayList<>();
        merge.forEachRemaining(topic -> {
            if (topics.isEmpty() || !topics.getLast().equals(topic)) {
                topics.add(topic);
            }
        });
        return topics;
    }
}
