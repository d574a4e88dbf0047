package dev.stationmaster.engine.partition;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.consumer.ConsumerProgress;
import dev.stationmaster.engine.consumer.ConsumerProgress.Range;
import dev.stationmaster.engine.message.RemovalCause;
import dev.stationmaster.engine.replication.PartitionCommand.Action;
import dev.stationmaster.engine.replication.PartitionCommand.PurgeStream;
import dev.stationmaster.engine.replication.PartitionCommand.PutConsumer;
import dev.stationmaster.engine.stream.HeaderRules;
import dev.stationmaster.engine.stream.StoredMessages;
import dev.stationmaster.engine.stream.StreamConfig.Storage;
import dev.stationmaster.engine.stream.StreamState;
import dev.stationmaster.testing.TestRun;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Removing many of the oldest messages takes a few steps for each segment, and ends like removing them one by one.
class BulkRemovalTest {
    private static final byte[] NONE = new byte[0];
    private static final byte[] HEADERS = "NATS/1.0\r\nA: b\r\n\r\n".getBytes(US_ASCII);
    private static final int MESSAGES = 1500;

    @TempDir
    private Path directory;

    private long storeCalls;

    @ParameterizedTest
    @ValueSource(strings = {"before", "keep", "max_age", "max_msgs", "max_bytes"})
    void takesFewStoreCallsHoweverManyMessagesGo(String cause) {
        ConsumerTable consumers = new ConsumerTable();
        StreamFiles files = StreamFiles.create(directory, 1, consumers, 256 * 1024);
        Settings settings = new Settings();
        StreamState stream = StreamState.create(1, settings.stream(), 0, counting(files), files, consumers);
        for (int i = 1; i <= 20_000; i++) {
            stream.append("s." + i % 7, NONE, NONE, HeaderRules.PLAIN, i);
        }
        storeCalls = 0;

        switch (cause) {
            case "before" -> stream.removeBelow(19_991, RemovalCause.PURGE);
            case "keep" -> stream.keepNewest(10, RemovalCause.PURGE);
            case "max_age" -> settings.maxAge = 10;
            case "max_msgs" -> settings.maxMessages = 10;
            default -> settings.maxBytes = 10 * 33;
        }
        assertThat(stream.update(settings.stream(), 20_000)).isEmpty();

        assertThat(stream.firstSequence()).isEqualTo(19_991);
        assertThat(storeCalls).isLessThan(1000);
        files.close();
    }

    private StoredMessages counting(StoredMessages store) {
        return (StoredMessages) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {StoredMessages.class}, (_, method, arguments) -> {
                    storeCalls++;
                    return method.invoke(store, arguments);
                });
    }

    @Test
    void endsLikeRemovingOneByOne() throws IOException {
        for (int round = 0; round < TestRun.repetitions(24, 600); round++) {
            long seed = TestRun.seed() + round;
            Random random = new Random(seed);
            Settings settings = new Settings();
            settings.storage = random.nextBoolean() ? Storage.FILE : Storage.MEMORY;
            Path bulkDirectory = directory.resolve("bulk" + round);
            Partition bulk = filled(seed, settings, bulkDirectory, 3000 + random.nextInt(40_000));
            Partition single = filled(seed, settings, directory.resolve("single" + round), 1 << 20);
            int bound = 1 + random.nextInt(MESSAGES);
            Consumer<BooleanSupplier> deleteWhile = more -> {
                while (single.stats().messages() > 0 && more.getAsBoolean()) {
                    single.deleteMessage(single.stats().firstSequence());
                }
            };
            switch (round % 4) {
                case 0 -> {
                    bulk.purge(new PurgeStream(1, "s.>", bound, 0));
                    deleteWhile.accept(() -> single.stats().firstSequence() < bound);
                }
                case 1 -> {
                    settings.maxMessages = bound;
                    deleteWhile.accept(() -> single.stats().messages() > bound);
                }
                case 2 -> {
                    settings.maxBytes = bound * 40L;
                    deleteWhile.accept(() -> single.stats().bytes() > bound * 40L);
                }
                default -> {
                    settings.maxAge = 1L + bound / 3;
                    deleteWhile.accept(() -> single.stats().firstTimeNanos() <= MESSAGES / 3 - settings.maxAge);
                }
            }
            bulk.update(settings.stream(), MESSAGES / 3);

            assertThat(visibleState(bulk)).as("seed %d, round %d", seed, round).isEqualTo(visibleState(single));
            Partition restored = restarted(bulk, bulkDirectory);
            assertThat(visibleState(restored)).isEqualTo(visibleState(single));
            restored.close();
            single.close();
        }
    }

    /// A stream with holes, and a consumer that has acknowledged some of its messages.
    private static Partition filled(long seed, Settings settings, Path directory, int segmentBytes) {
        Random random = new Random(~seed);
        Partition partition = Partition.create(1, settings.stream(), 0, directory, segmentBytes);
        int subjects = new int[] {1, 5, 700}[random.nextInt(3)];
        for (int i = 1; i <= MESSAGES; i++) {
            byte[] headers = random.nextBoolean() ? HEADERS : NONE;
            partition.append("s." + random.nextInt(subjects), headers, new byte[random.nextInt(20)], i / 3);
        }
        for (int holes = random.nextInt(3) * random.nextInt(200); holes > 0; holes--) {
            partition.deleteMessage(1 + random.nextInt(MESSAGES));
        }
        partition.putConsumer(new PutConsumer(1, "c", Settings.marked("c", ""), Action.CREATE), 0);
        int delivered = 200 + random.nextInt(MESSAGES - 200);
        List<Range> settled = List.of(new Range(20, 90), new Range(delivered - 50, delivered - 10));
        partition.applyProgress(
                "c", new ConsumerProgress(delivered, delivered, settled, List.of(), List.of(), List.of()), _ -> true);
        return partition;
    }

    private static List<Object> visibleState(Partition partition) {
        List<Object> state = new ArrayList<>(List.of(partition.isHalted(), partition.stats(), partition.deleted()));
        partition
                .subjects(">", 0, MESSAGES)
                .messages()
                .forEach((subject, messages) -> state.add(List.of(
                        subject, messages, partition.next(0, List.of(subject)), partition.lastSequenceOf(subject))));
        partition.archiveHead(true).consumers().forEach(state::add);
        return state.stream()
                .map(part -> part instanceof byte[] image ? ByteBuffer.wrap(image) : part)
                .toList();
    }

    static Partition restarted(Partition partition, Path directory) throws IOException {
        ByteArrayOutputStream image = new ByteArrayOutputStream();
        partition.writeImage(new DataOutputStream(image));
        partition.close();
        return Partition.restore(new DataInputStream(new ByteArrayInputStream(image.toByteArray())), directory);
    }
}
