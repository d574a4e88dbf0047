package dev.stationmaster.engine.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.consumer.ConsumerConfig;
import dev.stationmaster.engine.consumer.ConsumerConfig.AckPolicy;
import dev.stationmaster.engine.consumer.ConsumerConfig.DeliverPolicy;
import dev.stationmaster.engine.partition.Partition;
import dev.stationmaster.engine.partition.Settings;
import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.replication.PartitionCommand.PurgeStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConsumerCursorTest {
    private static final byte[] ROLLUP = "NATS/1.0\r\nNats-Rollup: sub\r\n\r\n".getBytes(StandardCharsets.UTF_8);
    private static final byte[] ROLLUP_ALL = "NATS/1.0\r\nNats-Rollup: all\r\n\r\n".getBytes(StandardCharsets.UTF_8);

    @TempDir
    private Path directory;

    private final Settings settings = new Settings();

    /// A consumer's cursor beside what it should say, counted from nothing each time.
    private static final class Reader {
        final Partition partition;
        final ConsumerConfig config;
        final DeliveryState state;
        final ConsumerCursor cursor;
        final StartPosition start;

        Reader(Partition partition, DeliverPolicy deliver, String... filters) {
            this.partition = partition;
            this.config = Settings.consumer("c", AckPolicy.NONE, deliver, 0, filters);
            this.start = StartPosition.of(partition.start(config));
            this.state = new DeliveryState(config, start.first(), new ProgressDraft());
            this.cursor = new ConsumerCursor(partition, state, config, start);
        }

        long counted() {
            long chosen = start.chosen().stream()
                    .filter(sequence -> sequence > state.deliveredStream() && partition.has(sequence))
                    .count();
            return chosen + partition.count(Math.max(state.nextSequence(), start.courseFrom()), config.filters());
        }

        long deliverOne() {
            StoredMessage message = cursor.next(FakeGroup.readerOf(partition));
            if (message == null) {
                return 0;
            }
            cursor.onDelivered(message.sequence());
            state.delivered(message.sequence(), 0, null, true);
            return message.sequence();
        }
    }

    private static void append(Partition partition, String subject, byte[] headers) {
        partition.append(subject, headers, new byte[1], 1_000);
        partition.flushWrites();
    }

    @Test
    void whatIsReplacedInsideAnAppendIsNotPending() {
        settings.maxPerSubject = 1;
        Partition partition = Partition.create(1, settings.stream(), 1_000, directory.resolve("s"));
        append(partition, "s.fixed", new byte[0]);
        Reader reader = new Reader(partition, DeliverPolicy.ALL);
        assertThat(reader.cursor.undelivered()).isEqualTo(1);
        for (int i = 0; i < 40; i++) {
            append(partition, "s.k" + i % 2, new byte[0]);
            reader.cursor.onStored();
        }
        assertThat(reader.cursor.undelivered()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void theCountIsExactWhateverIsStoredReplacedAndRemoved(long seed) {
        Random random = new Random(seed);
        settings.maxPerSubject = random.nextInt(3);
        settings.maxMessages = random.nextBoolean() ? 40 : -1;
        settings.allowRollup = true;
        Partition partition = Partition.create(1, settings.stream(), 1_000, directory.resolve("s"));
        for (int i = 0; i < 30; i++) {
            append(partition, "s." + random.nextInt(12), new byte[0]);
        }
        List<Reader> readers = new ArrayList<>();
        readers.add(new Reader(partition, DeliverPolicy.ALL));
        readers.add(new Reader(partition, DeliverPolicy.ALL, "s.1", "s.2", "s.3"));
        readers.add(new Reader(partition, DeliverPolicy.LAST_PER_SUBJECT, "s.*"));
        readers.add(new Reader(partition, DeliverPolicy.NEW, "s.4"));
        for (int step = 0; step < 3_000; step++) {
            change(partition, random);
            for (Reader reader : readers) {
                if (random.nextInt(3) == 0) {
                    reader.cursor.onStored();
                }
                if (random.nextInt(4) == 0) {
                    reader.deliverOne();
                }
                if (random.nextInt(3) == 0) {
                    assertThat(reader.cursor.undelivered())
                            .as("step %d, %s %s", step, reader.config.deliverPolicy(), reader.config.filters())
                            .isEqualTo(reader.counted());
                }
            }
        }
    }

    private static void change(Partition partition, Random random) {
        int what = random.nextInt(200);
        String subject = "s." + random.nextInt(12);
        if (what == 0) {
            append(partition, subject, ROLLUP_ALL);
        } else if (what == 1) {
            partition.purge(new PurgeStream(1, subject, 0, 1));
        } else if (what < 10) {
            append(partition, subject, ROLLUP);
        } else if (what < 15) {
            partition.deleteMessage(partition.stats().firstSequence() + random.nextInt(20));
        } else {
            append(partition, subject, new byte[0]);
        }
    }
}
