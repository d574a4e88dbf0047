package dev.stationmaster.engine.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.amqpcodec.FieldTable;
import dev.stationmaster.engine.amqpcodec.FieldValue;
import dev.stationmaster.testing.TestRun;
import io.netty.buffer.Unpooled;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BindingIndexTest {
    private final BindingIndex index = new BindingIndex();

    @Test
    void topicBindingsMatchAsTheDefinitionSays() {
        Random random = new Random(TestRun.seed());
        Set<String> patterns = new HashSet<>();
        for (int round = 0; round < TestRun.repetitions(2_000, 100_000); round++) {
            String pattern = words(random, "a", "b", "", "*", "#", "a*");
            if (patterns.add(pattern)) {
                index.put(pattern, binding(pattern, FieldTable.EMPTY));
            }
            if (patterns.size() > round % 40) {
                String removed = List.copyOf(patterns).get(random.nextInt(patterns.size()));
                patterns.remove(removed);
                index.remove(removed, binding(removed, FieldTable.EMPTY));
            }
            String key = words(random, "a", "b", "", "a*", "#");

            assertThat(matching(Exchange.Type.TOPIC, key))
                    .as("key '%s', seed %d", key, TestRun.seed())
                    .isEqualTo(patterns.stream()
                            .filter(each -> matches(split(each), split(key)))
                            .collect(Collectors.toSet()));
            assertThat(matching(Exchange.Type.DIRECT, key)).isEqualTo(patterns.contains(key) ? Set.of(key) : Set.of());
            assertThat(matching(Exchange.Type.FANOUT, key)).isEqualTo(patterns);
        }
    }

    @Test
    @Timeout(60)
    void manyHashesDoNotTakeExponentialTime() {
        index.put("key", binding("#.a.".repeat(60) + "b", FieldTable.EMPTY));

        assertThat(matching(Exchange.Type.TOPIC, "a.".repeat(120) + "c")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "all, 1, 2, other, true",
        "all, 1, 3, other, false",
        "any, 1, 3, other, true",
        "any, 0, 3, wanted, false",
        "all-with-x, 1, 2, other, false",
        "all-with-x, 1, 2, wanted, true",
        "any-with-x, 0, 3, wanted, true"
    })
    void headersMatchByMode(String mode, byte first, long second, String extension, boolean isMatch) {
        FieldTable arguments = FieldTable.EMPTY
                .with("x-match", FieldValue.of(mode))
                .with("first", FieldValue.of(1))
                .with("second", FieldValue.of(2))
                .with("x-third", FieldValue.of("wanted"));
        FieldTable headers = FieldTable.EMPTY
                .with("first", FieldValue.read(Unpooled.wrappedBuffer(new byte[] {'b', first})))
                .with("second", FieldValue.of(second))
                .with("x-third", FieldValue.of(extension));

        assertThat(binding("", arguments).matches(headers)).isEqualTo(isMatch);
    }

    private Set<String> matching(Exchange.Type type, String key) {
        Set<String> found = new HashSet<>();
        index.forEachMatch(type, key, FieldTable.EMPTY, binding -> found.add(binding.key()));
        return found;
    }

    private static Binding binding(String key, FieldTable arguments) {
        return new Binding("source", "queue", false, key, arguments, "user");
    }

    private static String words(Random random, String... choices) {
        return random.ints(random.nextInt(5), 0, choices.length)
                .mapToObj(i -> choices[i])
                .collect(Collectors.joining("."));
    }

    private static List<String> split(String key) {
        return key.isEmpty() ? List.of() : List.of(key.split("\\.", -1));
    }

    private static boolean matches(List<String> pattern, List<String> words) {
        if (pattern.isEmpty()) {
            return words.isEmpty();
        }
        List<String> rest = pattern.subList(1, pattern.size());
        if (pattern.getFirst().equals("#")) {
            return IntStream.rangeClosed(0, words.size()).anyMatch(i -> matches(rest, words.subList(i, words.size())));
        }
        return !words.isEmpty()
                && (pattern.getFirst().equals("*") || pattern.getFirst().equals(words.getFirst()))
                && matches(rest, words.subList(1, words.size()));
    }
}
