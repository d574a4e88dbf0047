package dev.stationmaster.engine.partition;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.stationmaster.engine.consumer.ConsumerProgress;
import dev.stationmaster.engine.consumer.ConsumerProgress.Exhausted;
import dev.stationmaster.engine.group.RepairStatus.LostMessage;
import dev.stationmaster.engine.partition.SteppedReplicas.Replica;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.storage.DamagedRecordException;
import dev.stationmaster.engine.stream.StreamConfig;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Damage in the files of replicas: who finds it, where the repair comes from, and that replicas stay equal.
class ReplicaRepairTest {
    private static final long STREAM = 7;
    private static final String SEGMENT = "7/000000000001.seg";
    private static final StreamConfig PLAIN = StreamConfig.of("s", List.of("s.>"));
    private static final Duration MOMENT = Duration.ofMillis(20);
    private static final Duration PASS = SteppedReplicas.SCRUB_INTERVAL.plusSeconds(1);

    /// Offsets in the record of a message without headers.
    private static final int TIME = 17;

    private static final int SUBJECT = 28;
    private static final int PAYLOAD = 31;

    @TempDir
    Path base;

    private SteppedReplicas group;

    @AfterEach
    void close() {
        group.close();
    }

    @Test
    void aReadStartsTheRepairAndSucceedsAfterIt() throws IOException {
        start(3, PLAIN);
        flip(1, 3, PAYLOAD);
        flip(2, 3, PAYLOAD + 1);

        DamagedRecordException damage = readDamaged(1, 3);
        assertThat(damage.isAwaitingRepair()).isTrue();
        assertThat(group.node(1).status().damagedRecords()).isOne();
        group.advance(MOMENT);

        assertThat(damage.isAwaitingRepair()).isFalse();
        assertThat(group.node(1).stream("s").load(3).payload()).isEqualTo(payload(3));
        assertThat(group.node(1).status().repairedRecords()).isOne();
        assertAllIntact(SEGMENT);
    }

    @Test
    void aRequestIsRetriedAfterTheRepairOrRefusedWhenItTakesTooLong() throws IOException {
        start(3, PLAIN);
        flip(1, 3, PAYLOAD);
        group.node(1).reachable = false;
        List<String> outcomes = new ArrayList<>();
        Runnable request = () -> RepairWait.then(
                group.node(1), readDamaged(1, 3), () -> outcomes.add("retried"), () -> outcomes.add("refused"));
        request.run();
        group.advance(Duration.ofSeconds(1));
        assertThat(outcomes).isEmpty();
        group.advance(Duration.ofSeconds(1));
        assertThat(outcomes).containsExactly("refused");

        request.run();
        group.node(1).reachable = true;
        group.advance(Duration.ofSeconds(2));
        assertThat(outcomes).containsExactly("refused", "retried");
    }

    @Test
    void aMessageIsLostOnlyWhenEveryReplicaHasAnswered() throws IOException {
        start(3, PLAIN);
        flip(1, 3, TIME);
        flip(1, 3, PAYLOAD);
        flip(2, 3, PAYLOAD);
        flip(3, 3, PAYLOAD);
        group.node(3).reachable = false;
        DamagedRecordException damage = readDamaged(1, 3);
        group.advance(Duration.ofMinutes(1));
        assertThat(damage.isAwaitingRepair()).isTrue();
        assertThat(group.node(1).status().lostMessages()).isZero();

        group.node(3).reachable = true;
        group.advance(PASS.multipliedBy(2));
        assertThat(readDamaged(1, 3).isAwaitingRepair()).isFalse();
        for (int node = 1; node <= 3; node++) {
            assertThat(group.node(node).status().lost()).containsExactly(new LostMessage("s", 3));
            assertThat(group.node(node).status().lostMessages()).isOne();
            assertThat(group.node(node).status().damagedRecords()).isZero();
        }
        assertThat(timeOf(1, 3)).isEqualTo(timeOf(2, 3)).isLessThan(timeOf(2, 4));
    }

    @Test
    void aGroupOfOneReportsTheLossAtStartEvenIfTheHeadIsDamaged() throws IOException {
        start(1, PLAIN);
        flip(1, 3, 2);
        group.node(1).open();
        assertThat(group.node(1).status().lost()).containsExactly(new LostMessage("s", 3));
        assertThat(readDamaged(1, 3).isAwaitingRepair()).isFalse();
        assertThat(group.node(1).stream("s").load(4).payload()).isEqualTo(payload(4));
    }

    /// The offsets hit length, sequence, time, subject length, head checksum, subject, payload and checksum.
    @ParameterizedTest
    @ValueSource(ints = {0, 3, 11, TIME, 20, 21, 23, SUBJECT, PAYLOAD, 40})
    void damageFoundAtStartHoldsEntriesUntilItIsRepaired(int offset) throws IOException {
        start(3, PLAIN);
        flip(2, 3, offset);
        group.node(2).open();
        assertThat(group.node(2).status().damagedRecords()).isOne();

        group.commit(new PartitionCommand.PurgeStream(STREAM, "s.3", 0, 0));
        assertThat(group.node(2).appliedIndex()).isLessThan(group.node(1).appliedIndex());
        group.advance(MOMENT);

        assertThat(group.node(2).stream("s").has(3)).isFalse();
        assertAllIntact(SEGMENT);
        assertEqualState();
    }

    @Test
    void aDeadLetterOfADamagedMessageIsTheSameOnAllReplicas() throws IOException {
        start(3, PLAIN);
        flip(2, 3, PAYLOAD);
        exhaust(3);
        group.advance(MOMENT);
        assertThat(new String(group.node(2).checkpoint(), ISO_8859_1)).contains("<msg-3>");
        assertEqualState();
    }

    @Test
    void anEntryThatNeedsTwoLostMessagesIsApplied() throws IOException {
        start(3, PLAIN);
        for (int node = 1; node <= 3; node++) {
            flip(node, 2, PAYLOAD);
            flip(node, 4, PAYLOAD);
        }
        exhaust(2, 4);
        group.advance(PASS);
        assertThat(group.node(1).stream("s").consumer("c").pending()).containsOnlyKeys(1L, 3L, 5L);
        assertEqualState();
    }

    @Test
    void aMessageWithADamagedTimeExpiresAtTheSameEntryOnAllReplicas() throws IOException {
        Duration age = Duration.ofSeconds(2);
        start(3, Configs.withMaxAge(PLAIN, age));
        long expiry = timeOf(1, 3) + age.toNanos();
        flip(2, 3, TIME);
        group.node(2).open();
        group.advance(MOMENT);
        flip(3, 3, TIME);
        group.advance(Duration.ofNanos(expiry - group.now() - 1000));

        group.commit(new PartitionCommand.Tick());
        group.advance(MOMENT);
        assertThat(group.node(3).stream("s").stats().firstSequence()).isEqualTo(4);
        assertEqualState();
    }

    @Test
    void aReplicaThatCannotApplyWithoutARecordThatOthersDroppedAsksForASnapshot() throws IOException {
        start(3, PLAIN);
        flip(2, 3, PAYLOAD);
        group.node(2).open();
        group.commit(new PartitionCommand.PurgeStream(STREAM, "", 0, 0));
        group.advance(MOMENT);
        assertThat(group.node(2).snapshotRequests).isNotEmpty();
        assertThat(group.node(2).status().lostMessages()).isZero();
    }

    @Test
    void theScrubRepairsEveryKindOfFileContent() throws IOException {
        group = new SteppedReplicas(base, 3);
        group.commit(new PartitionCommand.CreateStream(STREAM, Configs.withMaxBytes(PLAIN, 8 << 20)));
        for (int i = 0; i < 12; i++) {
            byte[] headers = ("NATS/1.0\r\nNats-Msg-Id: " + i + "\r\n\r\n").getBytes(ISO_8859_1);
            group.commit(
                    new PartitionCommand.Append(STREAM, "s." + i % 2, headers, new byte[i == 4 ? 200_000 : 90_000]));
        }
        group.restartAll();
        String ids = "7/000000000001.ids";
        long length = Files.size(file(2, SEGMENT));
        long subjects = length - 40 - 2 * 4096 - 5;
        for (long at : new long[] {9, 40, 400_000, subjects, length - 6000, length - 3000, length - 20}) {
            flipAt(file(2, SEGMENT), at);
            flipAt(file(2, ids), at % Files.size(file(2, ids)));
            group.advance(PASS);
            assertAllIntact(SEGMENT);
            assertAllIntact(ids);
        }
        assertThat(group.node(2).status().repairedRecords()).isEqualTo(14);
        assertThat(group.node(2).reopened).isZero();
    }

    @Test
    void theScrubRepairsARecordThatIsStillInTheWriteBuffer() throws IOException {
        start(1, PLAIN);
        append(6);
        byte[] intact = Files.readAllBytes(file(1, SEGMENT));
        flip(1, 6, PAYLOAD);
        group.advance(PASS);
        assertThat(file(1, SEGMENT)).hasBinaryContent(intact);
        assertThat(group.node(1).status().lostMessages()).isZero();
    }

    @Test
    void aTruncatedFileCountsAsDamageAndNeedsASnapshot() throws IOException {
        start(3, PLAIN);
        try (RandomAccessFile bytes = new RandomAccessFile(file(2, SEGMENT).toFile(), "rw")) {
            bytes.setLength(100);
        }
        group.advance(PASS);
        assertThat(group.node(2).snapshotRequests).first().asString().contains("000000000001.seg");
        assertThat(group.node(2).status().damagedRecords()).isOne();
    }

    @Test
    void theScrubReadsWhatIsBeyondItsBurstSlowly() throws IOException {
        group = new SteppedReplicas(base, 1);
        group.commit(new PartitionCommand.CreateStream(STREAM, PLAIN));
        for (int i = 0; i < 140; i++) {
            group.commit(new PartitionCommand.Append(STREAM, "s.a", new byte[0], new byte[100_000]));
        }
        group.restartAll();
        flipAt(file(1, SEGMENT), 13_950_000);
        group.advance(Duration.ofSeconds(4));
        assertThat(group.node(1).status().lostMessages()).isZero();
        group.advance(Duration.ofSeconds(3));
        assertThat(group.node(1).status().lost()).containsExactly(new LostMessage("s", 140));
    }

    @Test
    void theDigestShowsDifferencesDamageAndChangesBetweenItsSteps() throws IOException {
        start(3, PLAIN);
        for (int i = 6; i <= 1005; i++) {
            append(i);
        }
        ReplicaDigest before = digest(1, ReplicaDigest.START);
        assertThat(digest(2, ReplicaDigest.START)).isEqualTo(before);
        assertThat(before.stable()).isTrue();
        assertThat(before.messages()).isEqualTo(1005);

        exhaust(1);
        assertThat(digest(1, ReplicaDigest.START).messageDigest()).isEqualTo(before.messageDigest());
        assertThat(digest(1, ReplicaDigest.START).consumerDigest()).isNotEqualTo(before.consumerDigest());

        ReplicaDigest begun = step(1, ReplicaDigest.START);
        group.commit(new PartitionCommand.DeleteMessage(STREAM, 1004, false));
        assertThat(digest(1, begun).stable()).isFalse();
        assertThat(digest(1, ReplicaDigest.START).messageDigest()).isNotEqualTo(before.messageDigest());

        flip(3, 2, PAYLOAD);
        assertThat(digest(3, ReplicaDigest.START).damagedRecords()).isOne();
    }

    /// Five messages and a consumer, on disk only.
    private void start(int replicas, StreamConfig config) {
        group = new SteppedReplicas(base, replicas);
        group.commit(new PartitionCommand.CreateStream(STREAM, config));
        group.commit(
                new PartitionCommand.PutConsumer(STREAM, "c", Settings.consumer("c"), PartitionCommand.Action.CREATE));
        for (int i = 1; i <= 5; i++) {
            append(i);
        }
        group.restartAll();
    }

    private void append(int number) {
        group.commit(new PartitionCommand.Append(STREAM, "s." + number, new byte[0], payload(number)));
    }

    private static byte[] payload(int number) {
        return ("<msg-" + number + ">..").getBytes(ISO_8859_1);
    }

    private void exhaust(long... sequences) {
        List<Exhausted> exhausted = Arrays.stream(sequences)
                .mapToObj(sequence -> new Exhausted(sequence, 1, ""))
                .toList();
        group.commit(new PartitionCommand.Progress(
                STREAM, "c", new ConsumerProgress(5, 5, List.of(), List.of(), List.of(), exhausted)));
    }

    private long timeOf(int node, long sequence) {
        return group.node(node).stream("s").timeOf(sequence, List.of());
    }

    private DamagedRecordException readDamaged(int node, long sequence) {
        return catchThrowableOfType(
                DamagedRecordException.class, () -> group.node(node).stream("s").load(sequence));
    }

    private ReplicaDigest digest(int node, ReplicaDigest from) {
        return from.isComplete() ? from : digest(node, step(node, from));
    }

    private ReplicaDigest step(int node, ReplicaDigest from) {
        return ReplicaDigest.read(ByteBuffer.wrap(group.node(node).answer(from.request(STREAM))));
    }

    private void assertAllIntact(String name) throws IOException {
        for (int node = 1; node <= 3; node++) {
            assertThat(Files.mismatch(file(node, name), file(3, name)))
                    .as(name + " of node " + node)
                    .isEqualTo(-1);
            assertThat(group.node(node).status().damagedRecords()).isZero();
            assertThat(group.node(node).status().lostMessages()).isZero();
            assertThat(group.node(node).snapshotRequests).isEmpty();
        }
    }

    private void assertEqualState() {
        Replica first = group.node(1);
        for (Replica other : List.of(group.node(2), group.node(3))) {
            assertThat(other.outcomes).usingRecursiveComparison().isEqualTo(first.outcomes);
            assertThat(other.checkpoint()).isEqualTo(first.checkpoint());
        }
    }

    private Path file(int node, String name) {
        return group.node(node).directory.resolve(name);
    }

    /// The records of the first nine messages have 42 bytes each.
    private void flip(int node, int sequence, int offset) throws IOException {
        flipAt(file(node, SEGMENT), 32 + 42L * (sequence - 1) + offset);
    }

    private static void flipAt(Path file, long at) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(at);
            int old = bytes.read();
            bytes.seek(at);
            bytes.write(old ^ 2);
        }
    }
}
