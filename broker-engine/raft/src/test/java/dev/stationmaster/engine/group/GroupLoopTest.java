package dev.stationmaster.engine.group;

import static dev.stationmaster.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.origin.Batch;
import dev.stationmaster.engine.origin.BatchBuilder;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.LogReplica.Position;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.ReplicatedLog;
import dev.stationmaster.engine.simulation.disk.SimulatedDisk;
import dev.stationmaster.engine.storage.CheckpointFile;
import dev.stationmaster.engine.storage.FileInUseException;
import dev.stationmaster.engine.storage.UnreadableSegmentException;
import dev.stationmaster.metadata.TestOwnership;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The order in which a loop does things, with a log that commits at once.
class GroupLoopTest {
    private static final GroupId GROUP = new GroupId("r3-1");
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    private final List<String> heard = new CopyOnWriteArrayList<>();
    private final CountDownLatch go = new CountDownLatch(1);
    private final Checkpointer checkpointer = new Checkpointer();
    private volatile boolean leaderReady;
    private volatile boolean effectsFail;
    private volatile GroupMachine.FileFlush flush = GroupMachine.FileFlush.NOTHING;
    private volatile GroupMachine.FileFlush earlyFlush = GroupMachine.FileFlush.NOTHING;
    private GroupLoop loop;
    private long index;

    @BeforeEach
    void open() {
        checkpointer.start();
        loop = new GroupLoop(
                GROUP,
                1,
                false,
                TestOwnership.of(directory),
                (context, folder) -> new Machine(),
                checkpointer,
                new Deaf(),
                GroupRuntime.SYSTEM);
        loop.restore();
        loop.startThread();
        loop.attach(new Log());
    }

    @AfterEach
    void close() {
        go.countDown();
        loop.close(10_000);
        checkpointer.close();
    }

    @Test
    void aNewLeaderTakesOverOnlyWhenAllThatWasCommittedIsApplied() {
        int entries = 2000;
        for (int number = 1; number <= entries; number++) {
            apply(batch(number, "e" + number, outcome -> {}));
        }
        // The log says that this node leads while the loop is at its first entry; the loop's own look at it comes
        // due.
        leaderReady = true;
        await().pollDelay(Duration.ofMillis(400)).until(() -> true);
        go.countDown();

        await().atMost(PATIENCE).until(() -> heard.contains("ready"));
        assertThat(heard.indexOf("ready")).isEqualTo(entries);
    }

    @Test
    void aRestoredCheckpointSurvivesAPowerLossEvenIfItsWriterWasKilledBeforeTheLastFsync() throws IOException {
        byte[] image = ByteBuffer.allocate(13).put((byte) 2).array();
        for (int seed = 0; seed < 20; seed++) {
            SimulatedDisk disk = new SimulatedDisk();
            new CheckpointFile(disk.mount(() -> {})).write(1, 10, image);
            Path next = disk.mount(() -> {}).resolve("next");
            Files.createDirectory(next);
            new CheckpointFile(next).write(1, 20, image);
            // The rename is visible, and the directory is not flushed.
            Files.move(next.resolve("checkpoint"), next.resolveSibling("checkpoint"));
            assertThat(restoredIndex(disk)).isEqualTo(20);

            disk.losePower(new SplittableRandom(seed));

            assertThat(restoredIndex(disk)).isEqualTo(20);
        }
    }

    private long restoredIndex(SimulatedDisk disk) {
        GroupLoop restored = new GroupLoop(
                GROUP,
                1,
                false,
                TestOwnership.of(disk.mount(() -> {})),
                (context, folder) -> new Machine(),
                checkpointer,
                new Deaf(),
                GroupRuntime.SYSTEM);
        restored.restore();
        return restored.durablePosition().index();
    }

    @Test
    void aReplicaRequestThatIsQueuedWhenTheLoopStopsFails(@TempDir Path files) {
        GroupLoop stopping = new GroupLoop(
                GROUP,
                1,
                false,
                TestOwnership.of(files),
                (_, _) -> new Machine(),
                new Checkpointer(),
                new Deaf(),
                GroupRuntime.SYSTEM);
        stopping.restore();
        stopping.close(0);
        CompletableFuture<byte[]> response = stopping.answerReplica(new byte[1]);

        stopping.step();

        assertThat(response).isCompletedExceptionally();
        assertThat(response.exceptionNow()).hasMessage("the replica of group r3-1 has stopped");
    }

    @Test
    void publishersAreAnsweredBeforeTheLeaderDoesItsPart() {
        lead();

        loop.offerBatch(batch(1, "a", outcome -> {}), reply -> heard.add("answered"));

        await().atMost(PATIENCE).until(() -> heard.contains("effects"));
        assertThat(heard).containsSubsequence("a", "answered", "effects");
    }

    @Test
    void theLeadersOwnCommandsAreToldAfterTheirEffects() {
        lead();

        loop.execute(() -> loop.propose(command("own"), outcome -> heard.add("told")));

        await().atMost(PATIENCE).until(() -> heard.contains("told"));
        assertThat(heard).containsSubsequence("own", "effects", "told");
    }

    @Test
    void theLoopOutlivesATaskThatFails() {
        lead();
        effectsFail = true;
        loop.execute(() -> {
            throw new StackOverflowError("a task");
        });
        loop.offerBatch(batch(1, "a", outcome -> {}), reply -> heard.add("answered a"));
        loop.offerBatch(batch(2, "b", outcome -> {}), reply -> heard.add("answered b"));

        await().atMost(PATIENCE).until(() -> heard.contains("answered a") && heard.contains("answered b"));
        assertThat(loop.isBroken()).isFalse();
    }

    @Test
    void aFileInUsePostponesTheCheckpointAndStopsNothing() {
        flush = () -> {
            heard.add("refused");
            throw new FileInUseException(directory, new IOException("sharing violation"));
        };
        go.countDown();
        apply(batch(1, "a", outcome -> {}));
        await().atMost(PATIENCE).until(() -> heard.contains("a"));
        loop.execute(loop::requestCheckpoint);
        await().atMost(PATIENCE).until(() -> heard.contains("refused"));
        assertThat(loop.durablePosition().index()).isNegative();

        flush = GroupMachine.FileFlush.NOTHING;
        loop.execute(loop::requestCheckpoint);

        await().atMost(PATIENCE).until(() -> loop.durablePosition().index() >= 0);
        assertThat(loop.isBroken()).isFalse();
    }

    @Test
    void aCheckpointThatIsRequestedDuringAnEarlyFlushFollowsIt() {
        requestCheckpointDuringEarlyFlush(GroupMachine.FileFlush.NOTHING);

        eventually().until(() -> loop.durablePosition().index() == index);
        assertThat(loop.isBroken()).isFalse();
    }

    @Test
    void aFileInUseIsLeftToTheCheckpoint() {
        requestCheckpointDuringEarlyFlush(() -> {
            throw new FileInUseException(directory, new IOException("sharing violation"));
        });

        eventually().until(() -> loop.durablePosition().index() == index);
        assertThat(loop.isBroken()).isFalse();
    }

    @Test
    void noCheckpointFollowsAFailedEarlyFlush() throws InterruptedException {
        requestCheckpointDuringEarlyFlush(() -> {
            throw new IOException("Input/output error");
        });

        eventually().until(loop::isBroken);
        loop.close(10_000);
        checkpointer.awaitSubmitted();
        assertThat(loop.durablePosition().index()).isNegative();
    }

    private void requestCheckpointDuringEarlyFlush(GroupMachine.FileFlush result) {
        CompletableFuture<Void> requested = new CompletableFuture<>();
        earlyFlush = () -> {
            heard.add("early flush");
            requested.join();
            result.run();
        };
        go.countDown();
        int payloadBytes = GroupCheckpoints.LOG_BYTES_PER_FLUSH / 16;
        for (int number = 1; number <= 16; number++) {
            BatchBuilder builder = new BatchBuilder();
            builder.addRaw(command("large"), new byte[payloadBytes], _ -> {}, 0);
            apply(builder.build(GROUP, 1, 1, number, 0, builder.takeHandlers().size()));
        }
        eventually().until(() -> heard.contains("early flush"));
        var _ = loop.withNextCheckpoint(checkpointIndex -> checkpointIndex);
        loop.execute(() -> requested.complete(null));
    }

    @Test
    void anEntryThatNeedsAnUnreadableSegmentRequestsASnapshot() {
        go.countDown();

        apply(batch(1, "unreadable", outcome -> {}));

        await().atMost(PATIENCE).until(loop::isBroken);
        assertThat(heard).contains("snapshot needed");
    }

    @Test
    void aLoopStopsEvenIfItsCloseIsInterrupted() {
        apply(batch(1, "busy", outcome -> {}));

        Thread.currentThread().interrupt();
        loop.close(10_000);
        assertThat(Thread.interrupted()).isTrue();
        go.countDown();

        eventually().until(() -> !loop.execute(() -> {}));
    }

    private void lead() {
        go.countDown();
        leaderReady = true;
        loop.onLeaderReady(1);
        await().atMost(PATIENCE).until(loop::isLeader);
    }

    private static byte[] command(String text) {
        return ListMachine.append(text);
    }

    private static Batch batch(long number, String text, Consumer<Outcome> handler) {
        BatchBuilder builder = new BatchBuilder();
        builder.addRaw(command(text), new byte[0], handler::accept, 0);
        int count = builder.takeHandlers().size();
        return builder.build(GROUP, 1, 1, number, 0, count);
    }

    private void apply(Batch batch) {
        byte[] header = EntryHeader.header(1_000, List.of(batch));
        loop.onEntry(new Position(1, ++index), ByteBuffer.wrap(header), EntryHeader.payload(List.of(batch)), () -> {});
    }

    /// Writes down what it hears; waits at its first command until it may go.
    private final class Machine implements GroupMachine {
        @Override
        public FileFlush filesOfImage() {
            return flush;
        }

        @Override
        public FileFlush takeGrownFiles() {
            return earlyFlush;
        }

        @Override
        public boolean understands(int kind, int version) {
            return true;
        }

        @Override
        public Outcome apply(ByteBuffer command, ByteBuffer payload, long groupTimeNanos, long at) {
            try {
                go.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            byte[] text = new byte[command.remaining() - 2];
            command.position(command.position() + 2).get(text);
            if (new String(text).equals("unreadable")) {
                throw new UnreadableSegmentException("a record header is damaged", directory, 91);
            }
            heard.add(new String(text));
            return Outcome.Done.EMPTY;
        }

        @Override
        public void carryOutEffects() {
            heard.add("effects");
            if (effectsFail) {
                throw new IllegalStateException("an effect");
            }
        }

        @Override
        public void onLeaderReady() {
            heard.add("ready");
        }

        @Override
        public void writeImage(DataOutput out) {}

        @Override
        public void restore(DataInput in) {}
    }

    private final class Log implements ReplicatedLog {
        @Override
        public GroupId group() {
            return GROUP;
        }

        @Override
        public void propose(Proposal entry) {
            loop.onEntry(
                    new Position(1, ++index),
                    ByteBuffer.wrap(entry.header()),
                    entry.payload(),
                    () -> entry.done().accept(Proposed.APPLIED));
        }

        @Override
        public void confirmLeadership(Consumer<Boolean> answer) {
            answer.accept(true);
        }

        @Override
        public int leader() {
            return 1;
        }

        @Override
        public long term() {
            return 1;
        }

        @Override
        public boolean isLeaderReady() {
            return leaderReady;
        }

        @Override
        public boolean transferLeadership(int node, long timeoutMillis) {
            return true;
        }

        @Override
        public void forgetUpTo(long upTo) {}

        @Override
        public long neededByFollowers() {
            return Long.MAX_VALUE;
        }

        @Override
        public Status status() {
            return new Status(1, 1, index, index, index, List.of());
        }

        @Override
        public void closeBroken(String reason) {}
    }

    private final class Deaf implements LoopListener {
        @Override
        public void onLeaderChanged(GroupId group, int node, long term) {}

        @Override
        public void onPassedOn(GroupRequest request) {}

        @Override
        public boolean hasRoom() {
            return true;
        }

        @Override
        public void onBroken(GroupId group, String reason) {}

        @Override
        public List<Integer> peers() {
            return List.of();
        }

        @Override
        public CompletableFuture<byte[]> askReplica(int node, byte[] request) {
            return new CompletableFuture<>();
        }

        @Override
        public FeatureLevel features() {
            return new FeatureLevel();
        }

        @Override
        public ReplicaHealth health() {
            return new ReplicaHealth();
        }

        @Override
        public void onSnapshotNeeded(String reason) {
            heard.add("snapshot needed");
        }
    }
}
