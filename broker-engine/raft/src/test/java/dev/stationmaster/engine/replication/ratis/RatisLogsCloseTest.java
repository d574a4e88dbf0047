package dev.stationmaster.engine.replication.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.Payloads;
import dev.stationmaster.engine.replication.ReplicatedLog;
import dev.stationmaster.testing.IntegrationTest;
import dev.stationmaster.testing.TestPorts;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.util.AutoCloseableLock;
import org.apache.ratis.util.AwaitToRun;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The cases in which Ratis would hang while it closes a group, or close it without a notification.
@IntegrationTest
class RatisLogsCloseTest {
    private static final Duration STOP_MAX = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    @Test
    void aLogClosesThoughItsEvictionComesToTheLockWhileItCloses() throws Exception {
        RatisLogs logs = server();
        assertClosesDuringEviction(raftLog(openLog(logs)), logs::close);
    }

    @Test
    void aLogThatRatisClosesDoesNotDeadlockWithItsEviction() throws Exception {
        try (RatisLogs logs = server()) {
            RatisLog log = openLog(logs);
            assertClosesDuringEviction(raftLog(log), log.division()::close);
        }
    }

    @Test
    void aReplicaIsToldWhenRatisCannotWriteTheConfiguration() throws Exception {
        try (RatisLogs logs = server()) {
            RatisLog log = openLog(logs);
            logs.close(GroupId.META);
            Path obstacle = preventConfigurationWrites(log);
            CompletableFuture<String> failure = new CompletableFuture<>();

            logs.open(GroupId.META, List.of(1), new CountingReplica() {
                @Override
                public void onLogFailed(String reason) {
                    failure.complete(reason);
                }
            });

            assertThat(failure).succeedsWithin(STOP_MAX).asString().contains("Ratis closed");
            logs.close(GroupId.META);
            Files.delete(obstacle);
            openLog(logs);
        }
    }

    @Test
    void aBrokenReplicaClosesThoughItsNextConfigurationCannotBeWritten() throws Exception {
        try (RatisLogs logs = server()) {
            openLog(logs);
            logs.close(GroupId.META);
            CompletableFuture<Void> applying = new CompletableFuture<>();
            CompletableFuture<Void> released = new CompletableFuture<>();
            // The configuration entry of the new term is committed with the old entry, and follows it.
            RatisLog log = (RatisLog) logs.open(GroupId.META, List.of(1), new CountingReplica() {
                @Override
                public void onEntry(Position position, ByteBuffer header, Payloads payload, Runnable applied) {
                    applying.complete(null);
                    released.join();
                    super.onEntry(position, header, payload, applied);
                }
            });
            assertThat(applying).succeedsWithin(STOP_MAX);
            preventConfigurationWrites(log);

            Thread closing = Thread.ofPlatform().daemon().start(() -> log.closeBroken("the disk is full"));
            await().atMost(STOP_MAX)
                    .until(() -> Arrays.stream(closing.getStackTrace())
                            .anyMatch(frame -> frame.getMethodName().equals("stopAndJoin")));
            released.complete(null);

            assertThat(closing.join(STOP_MAX)).as("closed within %s", STOP_MAX).isTrue();
        }
    }

    /// Puts a directory where Ratis creates its temporary file.
    private static Path preventConfigurationWrites(RatisLog log) throws IOException {
        Path file = GroupStateMachine.of(log.division()).files().configuration().path();
        return Files.createDirectory(file.resolveSibling(file.getFileName() + ".tmp"));
    }

    private static void assertClosesDuringEviction(RaftLogBase log, Runnable close) throws Exception {
        Thread evicting = evictionThread(log);
        Thread closing;
        try (AutoCloseableLock held = log.writeLock()) {
            closing = Thread.ofPlatform().daemon().start(close);
            // Either the log's own close is at the lock now, or there is no eviction any more that could wait behind
            // it.
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> isAtLock("SegmentedRaftLog", "close") || !evicting.isAlive());
            eviction(log).ifPresent(AwaitToRun::signal);
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> isAtLock("SegmentedRaftLog", "checkAndEvictCache") || !evicting.isAlive());
        }
        assertThat(closing.join(STOP_MAX)).as("closed within %s", STOP_MAX).isTrue();
    }

    @Test
    void aServerClosesThoughTheLockOfALogIsNeverFree() throws Exception {
        RatisLogs logs = server();
        RaftLogBase log = raftLog(openLog(logs));
        try (AutoCloseableLock held = log.writeLock()) {
            eviction(log).ifPresent(AwaitToRun::signal);
            await().atMost(Duration.ofSeconds(60)).until(() -> isAtLock("SegmentedRaftLog", "checkAndEvictCache"));
            Thread closing = Thread.ofPlatform().daemon().start(logs::close);
            assertThat(closing.join(STOP_MAX)).as("closed within %s", STOP_MAX).isTrue();
        }
    }

    /// A server whose logs want to evict whenever they are asked.
    private RatisLogs server() throws Exception {
        int port = TestPorts.next();
        RatisLogs logs = new RatisLogs(new NodeConfig(
                1,
                "node-1",
                "test",
                "secret",
                Files.createDirectories(directory.resolve("node-1")),
                "127.0.0.1",
                new NodeConfig.Ports(-1, -1, -1, port, -1),
                List.of(new NodeConfig.Member(1, "disk1", "127.0.0.1", 1, port, 1)),
                NodeConfig.Sync.ALWAYS,
                Duration.ofSeconds(1),
                1 << 20,
                new NodeConfig.Access(false, "", "", "", List.of()),
                Optional.empty()));
        RaftServerConfigKeys.Log.setSegmentCacheSizeMax(
                field(logs, "properties", RaftProperties.class), SizeInBytes.valueOf(1));
        logs.start();
        return logs;
    }

    private static RatisLog openLog(RatisLogs logs) throws Exception {
        ReplicatedLog log = logs.open(GroupId.META, List.of(1), new CountingReplica());
        await().atMost(Duration.ofSeconds(60)).until(log::isLeaderReady);
        CompletableFuture<ReplicatedLog.Proposed> proposed = new CompletableFuture<>();
        log.propose(new ReplicatedLog.Proposal(new byte[8], Payloads.of(new byte[64]), true, proposed::complete));
        assertThat(proposed.get(60, TimeUnit.SECONDS)).isEqualTo(ReplicatedLog.Proposed.APPLIED);
        return (RatisLog) log;
    }

    private static RaftLogBase raftLog(RatisLog log) {
        return (RaftLogBase) log.division().getRaftLog();
    }

    private static Optional<AwaitToRun> eviction(RaftLogBase log) throws Exception {
        return Optional.ofNullable(field(log, "cacheEviction", AwaitToRun.class));
    }

    /// Of this log alone: other tests in this process may have left theirs behind.
    private static Thread evictionThread(RaftLogBase log) throws Exception {
        return (Thread) field(eviction(log).orElseThrow(), "daemon", AtomicReference.class)
                .get();
    }

    static <T> T field(Object owner, String name, Class<T> type) throws Exception {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return type.cast(field.get(owner));
    }

    private static boolean isAtLock(String type, String method) {
        return Thread.getAllStackTraces().values().stream()
                .anyMatch(stack -> Arrays.stream(stack)
                                .anyMatch(frame -> frame.getMethodName().equals("park"))
                        && Arrays.stream(stack)
                                .anyMatch(frame -> frame.getMethodName().endsWith("riteLock"))
                        && Arrays.stream(stack)
                                .anyMatch(frame -> frame.getClassName().endsWith("." + type)
                                        && frame.getMethodName().equals(method)));
    }
}
