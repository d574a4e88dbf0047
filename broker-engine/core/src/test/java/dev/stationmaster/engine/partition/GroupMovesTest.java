package dev.stationmaster.engine.partition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.consumer.ConsumerConfig;
import dev.stationmaster.engine.consumer.ConsumerProgress;
import dev.stationmaster.engine.consumer.PriorityGroups;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.replication.CommandCodec;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.replication.PartitionCommand.Step;
import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.engine.time.TimeCorrection;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.NullSource;

/// A source and a target of one replica each, and a driver that does only what a test says.
class GroupMovesTest {
    private static final long ID = 7;
    private static final long EPOCH = 9;
    private static final StreamConfig CONFIG = StreamConfig.of("s", List.of("s"));
    private static final ConsumerConfig CONSUMER = new ConsumerConfig(
            "c",
            true,
            true,
            "",
            ConsumerConfig.DeliverPolicy.ALL,
            0,
            0,
            ConsumerConfig.AckPolicy.EXPLICIT,
            1,
            1,
            List.of(),
            List.of(),
            false,
            false,
            0,
            "",
            512,
            32,
            0,
            false,
            false,
            0,
            0,
            0,
            "",
            "",
            0,
            0,
            false,
            false,
            Map.of(),
            false,
            PriorityGroups.NONE);
    private static final Outcome MOVING = new Outcome.Refused(JetStreamErrors.STREAM_IS_MOVING);

    @TempDir
    Path base;

    private SteppedReplicas source;
    private SteppedReplicas target;

    @BeforeEach
    void createStream() {
        source = new SteppedReplicas(base.resolve("source"), 1);
        target = new SteppedReplicas(base.resolve("target"), 1);
        commit(source, new PartitionCommand.CreateStream(ID, CONFIG));
        publish(source, "a");
        publish(source, "b");
    }

    @AfterEach
    void close() {
        source.close();
        target.close();
    }

    private static Outcome commit(SteppedReplicas group, PartitionCommand command) {
        group.commit(command);
        return group.node(1).outcomes.getLast();
    }

    private static Outcome publish(SteppedReplicas group, String id) {
        return commit(group, new PartitionCommand.Append(ID, "s", HeaderBlock.of("Nats-Msg-Id", id), new byte[] {1}));
    }

    private static Outcome step(SteppedReplicas group, long epoch, Step step) {
        return commit(group, new PartitionCommand.MoveStep(ID, epoch, step));
    }

    private Outcome beginImport(long epoch) {
        MoveProtocol.Source marked = MoveProtocol.Source.of(((Outcome.Done) step(source, epoch, Step.MARK)).reply());
        return commit(target, new PartitionCommand.BeginImport(ID, epoch, marked.createdNanos(), marked.config()));
    }

    private Outcome copy(long after, long through) {
        byte[] page = source.node(1).answer(MoveProtocol.pageRequest(ID, EPOCH, after, through));
        return commit(target, MoveProtocol.parts(ID, EPOCH, page).getFirst());
    }

    @Test
    void lateCommandsOfAnUndoneMoveChangeNothing() {
        step(source, EPOCH, Step.ABORT);
        step(target, EPOCH, Step.ABORT);

        assertThat(step(source, EPOCH, Step.FREEZE)).isInstanceOf(Outcome.Refused.class);
        assertThat(commit(target, new PartitionCommand.BeginImport(ID, EPOCH, 1, CONFIG)))
                .isInstanceOf(Outcome.Refused.class);
        step(source, EPOCH, Step.RELEASE);

        assertThat(publish(source, "c")).isEqualTo(new Outcome.Stored(3));
    }

    @Test
    void noPublishOvertakesARefusedOneWhenTheMoveIsUndone() {
        step(source, EPOCH, Step.FREEZE);
        assertThat(publish(source, "c")).isEqualTo(MOVING);
        assertThat(commit(source, new PartitionCommand.ResumePublishing(ID))).isEqualTo(MOVING);

        step(source, EPOCH, Step.ABORT);
        source.restartAll();

        assertThat(publish(source, "d")).isEqualTo(MOVING);
        commit(source, new PartitionCommand.ResumePublishing(ID));
        assertThat(publish(source, "c")).isEqualTo(new Outcome.Stored(3));
    }

    @Test
    void aTimeCorrectionMovesWithTheStreamAndCanBeUndoneAtTheTarget() {
        long stamped = source.node(1).stream("s").load(1).timeNanos();
        long rewound = stamped - 500;
        beginImport(EPOCH);
        copy(0, 1);
        source.node(1).correctTime(new TimeCorrection.Rewind(rewound, -500));
        copy(1, 2);
        step(source, EPOCH, Step.SEAL);
        copy(2, 2);
        step(target, EPOCH, Step.ADOPT);

        PartitionView moved = target.node(1).stream("s");
        assertThat(List.of(moved.load(1), moved.load(2)))
                .extracting(StoredMessage::timeNanos)
                .containsOnly(rewound);
        target.node(1).correctTime(new TimeCorrection.Advance(source.now(), 500, rewound, source.now(), rewound));
        assertThat(List.of(moved.load(1), moved.load(2)))
                .extracting(StoredMessage::timeNanos)
                .containsExactly(stamped, stamped + 1000);
    }

    @Test
    void aCopyThatLacksAMessageIsNotAdopted() {
        beginImport(EPOCH);
        byte[] empty =
                ByteBuffer.allocate(17).putLong(0).put((byte) 0).putLong(2).array();
        commit(target, MoveProtocol.parts(ID, EPOCH, empty).getFirst());
        step(source, EPOCH, Step.SEAL);

        assertThat(copy(2, 2)).isEqualTo(new Outcome.Refused(MoveProtocol.BROKEN_COPY));
        assertThat(step(target, EPOCH, Step.ADOPT)).isEqualTo(new Outcome.Refused(MoveProtocol.INCOMPLETE_COPY));
    }

    @Test
    void aMessageThatIsErasedAfterItWasCopiedIsErasedAtTheTarget() {
        beginImport(EPOCH);
        copy(0, 2);
        commit(source, new PartitionCommand.DeleteMessage(ID, 2, true));
        step(source, EPOCH, Step.SEAL);
        copy(2, 2);

        step(target, EPOCH, Step.ADOPT);

        Partition moved = (Partition) target.node(1).stream("s");
        assertThat(moved.has(2)).isFalse();
        assertThat(moved.compaction().pendingErasures()).hasSize(1);
    }

    @Test
    void theSourceKeepsAStreamUntilItsDeadLettersAreWritten() {
        commit(source, new PartitionCommand.PutConsumer(ID, "c", CONSUMER, PartitionCommand.Action.CREATE));
        commit(
                source,
                new PartitionCommand.Progress(
                        ID,
                        "c",
                        new ConsumerProgress(
                                1,
                                1,
                                List.of(),
                                List.of(),
                                List.of(),
                                List.of(new ConsumerProgress.Exhausted(1, 1, "")))));
        step(source, EPOCH, Step.SEAL);

        assertThat(step(source, EPOCH, Step.RELEASE).toString()).contains("1 dead letters are not yet written");
        commit(source, new PartitionCommand.OutboxDone(new long[] {1}));
        step(source, EPOCH, Step.RELEASE);

        assertThat(source.node(1).stream("s")).isNull();
        assertThat(commit(source, new PartitionCommand.CreateStream(ID, CONFIG)))
                .isEqualTo(MOVING);
    }

    /// With `sync` set to `interval`, a power cut can undo the source's steps after the meta group has switched.
    @ParameterizedTest
    @NullSource
    @EnumSource(names = {"MARK", "FREEZE"})
    void aSourceThatHasLostItsSealIsReleased(Step lastDurable) {
        if (lastDurable != null) {
            step(source, EPOCH, lastDurable);
        }

        assertThat(step(source, EPOCH, Step.RELEASE)).isInstanceOf(Outcome.Refused.class);
        assertThat(publish(source, "c")).isEqualTo(MOVING);
        assertThat(step(source, EPOCH, Step.RELEASE)).isEqualTo(Outcome.Done.EMPTY);

        assertThat(source.node(1).stream("s")).isNull();
        assertThat(commit(source, new PartitionCommand.BeginImport(ID, EPOCH + 1, 1, CONFIG)))
                .isInstanceOf(Outcome.Done.class);
    }

    @Test
    void aLateReleaseLeavesAStreamThatHasReturned() {
        beginImport(EPOCH);
        copy(0, 2);
        step(source, EPOCH, Step.SEAL);
        copy(2, 2);

        step(target, EPOCH - 1, Step.RELEASE);
        step(target, EPOCH, Step.ADOPT);
        step(target, EPOCH - 1, Step.RELEASE);

        assertThat(publish(target, "c")).isEqualTo(new Outcome.Stored(3));
    }

    /// The fixtures never change. Each line is a command's header and payload.
    @Test
    void storedCommandsLeadToTheStoredImage() throws IOException {
        for (String line : fixture("data-commands.hex")) {
            String[] parts = line.split(":", -1);
            assertThat(commit(
                            target,
                            CommandCodec.read(
                                    ByteBuffer.wrap(HexFormat.of().parseHex(parts[0])),
                                    ByteBuffer.wrap(HexFormat.of().parseHex(parts[1])))))
                    .isInstanceOf(Outcome.Done.class);
        }

        assertThat(HexFormat.of().formatHex(target.node(1).checkpoint()))
                .isEqualTo(fixture("data-image.hex").getFirst());
        target.node(1).open();
        assertThat(publish(target, "b")).isEqualTo(new Outcome.Duplicate(2));
        assertThat(publish(target, "c")).isEqualTo(new Outcome.Stored(3));
    }

    private static List<String> fixture(String name) throws IOException {
        try (InputStream in = GroupMovesTest.class.getResourceAsStream("/moves-level-3/" + name)) {
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .toList();
        }
    }
}
