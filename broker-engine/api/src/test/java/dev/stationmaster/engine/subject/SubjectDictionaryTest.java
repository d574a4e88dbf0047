package dev.stationmaster.engine.subject;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.TestRun;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SubjectDictionaryTest {
    private final SubjectDictionary dictionary = new SubjectDictionary(2);

    @Test
    void agreesWithAMapWhileItGrowsAndShrinks() {
        Random random = new Random(TestRun.seed());
        Map<String, Long> expected = new HashMap<>();
        for (int target : new int[] {3, 0, 257, 255, 3000, 256, 1500, 0}) {
            while (expected.size() != target) {
                if (expected.isEmpty() || random.nextInt(5) < (expected.size() < target ? 3 : 2)) {
                    String subject = "é." + random.nextLong() + ".x".repeat(random.nextInt(40));
                    assertThat(dictionary.find(subject.getBytes(UTF_8))).isEqualTo(SubjectDictionary.ABSENT);
                    int number = dictionary.add(subject.getBytes(UTF_8));
                    assertThat(dictionary.getLong(number, 0)).isZero();
                    long value = random.nextLong();
                    dictionary.setLong(number, 0, value);
                    expected.put(subject, value);
                } else {
                    int number = random.nextInt(dictionary.size());
                    assertThat(expected.remove(dictionary.subject(number))).isEqualTo(dictionary.getLong(number, 0));
                    dictionary.remove(number);
                }
            }
            assertThat(dictionary.size()).isEqualTo(target);
            expected.forEach(
                    (subject, value) -> assertThat(dictionary.getLong(dictionary.find(subject.getBytes(UTF_8)), 0))
                            .isEqualTo(value));
        }
        assertThat(dictionary.heapBytes()).isZero();
    }

    @Test
    void aSubjectCostsItsBytesAndItsCells() {
        for (int i = 0; i < 20_000; i++) {
            dictionary.add(("devices." + (100_000 + i)).getBytes(UTF_8));
        }
        assertThat(dictionary.heapBytes() / 20_000).isEqualTo(14 + 20 + 2 * 4);
    }
}
