package dev.stationmaster.engine.partition;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeadLetterOutboxTest {
    private final DeadLetterOutbox outbox = new DeadLetterOutbox(10_000);

    private static Partition.ExhaustedMessage message(long sequence, int bytes) {
        StoredMessage message = new StoredMessage(sequence, 1, "s", new byte[0], new byte[bytes]);
        return new Partition.ExhaustedMessage("c", 2, "", message);
    }

    private static List<Long> ids(DeadLetterOutbox outbox) {
        List<Long> ids = new ArrayList<>();
        outbox.forEach((stream, letter) -> ids.add(letter.outboxId()));
        return ids;
    }

    @Test
    void whatFindsNoRoomIsRefusedAndNothingIsDropped() {
        for (int i = 1; i <= 9; i++) {
            assertThat(outbox.add(7, message(i, 1_000), 5)).isNotNull();
        }
        assertThat(outbox.add(7, message(10, 1_000), 5)).isNull();
        assertThat(ids(outbox)).containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L);
        outbox.done(new long[] {4});
        assertThat(outbox.add(7, message(10, 1_000), 5)).isNotNull();
        assertThat(outbox.add(7, message(11, 0), 5))
                .isNotNull()
                .satisfies(letter -> assertThat(letter.outboxId()).isEqualTo(11));
        outbox.removeStream(7);
        assertThat(outbox.add(7, message(12, 50_000), 5)).isNotNull();
        assertThat(outbox.add(7, message(13, 1), 5)).isNull();
    }

    @Test
    void anImageKeepsLettersAndRoom() throws IOException {
        while (outbox.add(7, message(1, 1_000), 5) != null) {
            assertThat(ids(outbox)).hasSizeLessThan(10);
        }
        ByteArrayOutputStream image = new ByteArrayOutputStream();
        outbox.writeImage(new DataOutputStream(image));
        DeadLetterOutbox copy = new DeadLetterOutbox(10_000);
        copy.restore(new DataInputStream(new ByteArrayInputStream(image.toByteArray())));
        assertThat(ids(copy)).isEqualTo(ids(outbox));
        assertThat(copy.add(7, message(2, 1_000), 5)).isNull();
    }
}
