package dev.stationmaster.engine.stream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.stream.DueQueue.Due;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Comparator;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class DueQueueTest {
    @Test
    void agreesWithASortedMapThroughChangesAndImages() throws IOException {
        Random random = new Random(1);
        DueQueue queue = new DueQueue();
        TreeMap<Long, Long> model = new TreeMap<>();
        for (long sequence = 1; sequence <= 5000; sequence++) {
            long time = random.nextInt(50);
            long earlier = sequence - random.nextInt(200);
            int choice = random.nextInt(100);
            if (choice < 60) {
                queue.add(sequence, time);
                model.put(sequence, time);
            } else if (choice < 85) {
                queue.remove(earlier);
                model.remove(earlier);
            } else if (choice == 98) {
                queue.removeBelow(earlier);
                model.headMap(earlier).clear();
            } else if (choice == 99) {
                ByteArrayOutputStream image = new ByteArrayOutputStream();
                queue.write(new DataOutputStream(image));
                queue = DueQueue.read(new DataInputStream(new ByteArrayInputStream(image.toByteArray())));
            } else if (model.replace(earlier, time) != null) {
                queue.reschedule(earlier, time);
            }
            assertThat(queue.earliest(Integer.MAX_VALUE, Long.MAX_VALUE))
                    .isEqualTo(model.entrySet().stream()
                            .map(entry -> new Due(entry.getKey(), entry.getValue()))
                            .sorted(Comparator.comparingLong(Due::timeNanos))
                            .toList());
        }
    }
}
