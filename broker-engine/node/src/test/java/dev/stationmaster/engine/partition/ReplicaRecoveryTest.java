package dev.stationmaster.engine.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.group.GroupMachine;
import dev.stationmaster.engine.group.GroupStatus;
import dev.stationmaster.engine.group.LogLimits;
import dev.stationmaster.engine.group.TestCluster;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// Node 3 of a cluster with real Raft is harmed in one way after the other. Each test ends with all replicas equal.
@IntegrationTest
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReplicaRecoveryTest {
    private static final GroupId GROUP = new GroupId("r3-1");
    private static final long STREAM = 7;
    private static final int MESSAGE_BYTES = 128 << 10;

    private final Map<Integer, RecordingSide> replicas = new ConcurrentHashMap<>();
    private Path base;
    private TestCluster cluster;
    private long published;

    @BeforeAll
    void startCluster(@TempDir Path directory) {
        base = directory;
        cluster = new TestCluster(base, 3);
        cluster.logLimits = new LogLimits(1 << 20, 1 << 20);
        cluster.startAll(machines());
        commit(new PartitionCommand.CreateStream(STREAM, StreamConfig.of("kept", List.of("kept"))));
        // More than a segment of the Raft log, so that no node has its beginning.
        publish(60);
        until(() -> firstLogIndex(3) > 0);
        awaitEqualReplicas();
    }

    @AfterAll
    void stopCluster() {
        cluster.close();
    }

    /// First, because the log is kept for a while after a snapshot.
    @Test
    @Order(1)
    void aNodeThatMissedMoreThanTheLogKeepsGetsASnapshotAndRestartsFromIt() throws Exception {
        long missedFrom = status(1).appliedIndex();
        cluster.stop(3);
        publish(90);
        until(() -> firstLogIndex(1) > missedFrom + 5 && firstLogIndex(2) > missedFrom + 5);

        cluster.start(3, machines());
        publish(5);

        awaitEqualReplicas();
        assertThat(status(3).repair().snapshotsInstalled()).isPositive();
        cluster.stop(3);
        cluster.start(3, machines());
        publish(1);
        awaitEqualReplicas();
    }

    @Test
    void aDamagedCheckpointIsReplacedWhileNothingIsPublished() throws Exception {
        cluster.stop(3);
        byte[] checkpoint = Files.readAllBytes(groupDirectory(3).resolve("checkpoint"));
        checkpoint[checkpoint.length / 2] ^= 1;
        Files.write(groupDirectory(3).resolve("checkpoint"), checkpoint);
        publish(3);

        cluster.start(3, machines());

        awaitEqualReplicas();
        assertThat(status(3).repair().snapshotsInstalled()).isPositive();
    }

    @Test
    void aDeletedCheckpointIsReplaced() throws Exception {
        cluster.stop(3);
        Files.delete(groupDirectory(3).resolve("checkpoint"));

        cluster.start(3, machines());

        awaitEqualReplicas();
        assertThat(status(3).repair().snapshotsInstalled()).isPositive();
    }

    @Test
    void aRunningLeaderThatAsksForASnapshotLosesNoMessage() {
        until(() -> replicas.values().stream().anyMatch(replica -> replica.context.isLeader()));
        int leader = status(1).leader() == 0 ? 1 : status(1).leader();
        long installed = status(leader).repair().snapshotsInstalled();

        replicas.get(leader).context.requestSnapshot("a test asks for it");
        publish(5);

        until(() -> status(leader).repair().snapshotsInstalled() > installed);
        awaitEqualReplicas();
    }

    private GroupMachine.Factory machines() {
        return DataMachine.factory((context, streams) -> {
            RecordingSide side = new RecordingSide(context, streams);
            if (context.group().equals(GROUP)) {
                replicas.put(context.node(), side);
            }
            return side;
        });
    }

    /// The message id makes a retry after a change of leader harmless.
    private void publish(int count) {
        for (int i = 0; i < count; i++) {
            published++;
            byte[] headers = ("NATS/1.0\r\nNats-Msg-Id: " + published + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII);
            commit(new PartitionCommand.Append(STREAM, "kept", headers, payload(published)));
        }
    }

    private static byte[] payload(long sequence) {
        byte[] payload = new byte[MESSAGE_BYTES];
        Arrays.fill(payload, (byte) sequence);
        return payload;
    }

    private void commit(PartitionCommand command) {
        until(() -> {
            CompletableFuture<Outcome> outcome = new CompletableFuture<>();
            cluster.nodes.get(1).propose(GROUP, command, outcome::complete);
            return !(outcome.get() instanceof Outcome.Unknown || outcome.get() instanceof Outcome.Refused);
        });
    }

    private void awaitEqualReplicas() {
        until(() -> Stream.of(1, 2, 3).allMatch(this::isWhole));
        until(() -> Stream.of(1, 2, 3)
                .map(node -> status(node).followerLags())
                .anyMatch(lags -> List.copyOf(lags.values()).equals(List.of(0L, 0L))));
        until(() -> Stream.of(1, 2, 3).allMatch(this::hasNoSnapshotFiles));
    }

    private boolean isWhole(int node) {
        GroupStatus status = status(node);
        if (!status.broken().isEmpty() || status.repair().needsSnapshot()) {
            return false;
        }
        RecordingSide replica = replicas.get(node);
        CompletableFuture<Boolean> whole = new CompletableFuture<>();
        replica.context.execute(() -> whole.complete(hasAllMessages(replica.streams.named("kept"))));
        return whole.completeOnTimeout(false, 5, TimeUnit.SECONDS).join();
    }

    private boolean hasAllMessages(PartitionView stream) {
        return stream != null
                && stream.stats().lastSequence() == published
                && LongStream.rangeClosed(1, published)
                        .allMatch(
                                sequence -> Arrays.equals(stream.load(sequence).payload(), payload(sequence)));
    }

    private boolean hasNoSnapshotFiles(int node) {
        return files(groupDirectory(node).getParent())
                .noneMatch(file -> file.toString().matches(".*r3-1\\.(pinned|staged|new|old).*"));
    }

    /// Of the group with the longest log, which is the one under test.
    private long firstLogIndex(int node) {
        Map<Path, Long> firstByGroup = new ConcurrentHashMap<>();
        files(base.resolve("node-" + node).resolve("raft"))
                .filter(file -> file.getFileName().toString().startsWith("log_"))
                .forEach(file -> firstByGroup.merge(
                        file.getParent(),
                        Long.parseLong(file.getFileName().toString().replaceAll("^\\D+|-\\d+$", "")),
                        Math::min));
        return firstByGroup.values().stream().mapToLong(Long::longValue).max().orElse(-1);
    }

    private static Stream<Path> files(Path directory) {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(Files::isRegularFile).toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path groupDirectory(int node) {
        return base.resolve("node-" + node).resolve("streams").resolve(GROUP.name());
    }

    private GroupStatus status(int node) {
        return cluster.nodes.get(node).status().stream()
                .filter(status -> status.group().equals(GROUP))
                .findFirst()
                .orElseThrow();
    }

    private static void until(Callable<Boolean> condition) {
        await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50))
                .ignoreException(UncheckedIOException.class)
                .atMost(Duration.ofMinutes(2))
                .until(condition);
    }
}
