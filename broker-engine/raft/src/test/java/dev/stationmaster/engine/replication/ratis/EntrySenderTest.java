package dev.stationmaster.engine.replication.ratis;

import static dev.stationmaster.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.testing.IntegrationTest;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.util.Timestamp;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class EntrySenderTest {
    /// No heartbeat becomes due during the test.
    private static final Duration INTERVAL = Duration.ofMinutes(5);

    @Test
    void aReplyThatArrivesWhileARequestIsBuiltDoesNotFailTheSender(@TempDir Path directory) throws Exception {
        try (ThreeLogs group = ThreeLogs.startWithLeader(GroupId.META, directory, INTERVAL)) {
            RaftServer.Division division = leaderWithEntries(group);
            long last = division.getRaftLog().getNextIndex() - 1;
            EntrySender sender = new EntrySender(
                    division,
                    leaderState(),
                    followerThatConfirms(last - 1),
                    INTERVAL::toMillis,
                    new MergedHeartbeats(_ -> 0));

            assertThat(sender.newAppendEntriesRequest(1, false)).isNull();
            AppendEntriesRequestProto request = sender.newAppendEntriesRequest(2, false);

            assertThat(request.getPreviousLog().getIndex()).isEqualTo(last - 1);
            assertThat(request.getEntries(0).getIndex()).isEqualTo(last);
        }
    }

    @Test
    void aRequestThatAReplyHasOvertakenIsNotSent(@TempDir Path directory) throws Exception {
        try (ThreeLogs group = ThreeLogs.startWithLeader(GroupId.META, directory, INTERVAL)) {
            RaftServer.Division division = leaderWithEntries(group);
            long last = division.getRaftLog().getNextIndex() - 1;
            AtomicLong nextIndex = new AtomicLong(last - 1);
            EntrySender sender = sender(whileReading(division, () -> nextIndex.set(last)), nextIndex);

            assertThat(sender.newAppendEntriesRequest(1, false)).isNull();
            assertThat(sender.newAppendEntriesRequest(2, false).getEntries(0).getIndex())
                    .isEqualTo(last);
        }
    }

    @Test
    void aPurgeWaitsWhileEntriesAreRead(@TempDir Path directory) throws Exception {
        try (ThreeLogs group = ThreeLogs.startWithLeader(GroupId.META, directory, INTERVAL)) {
            RaftServer.Division division = leaderWithEntries(group);
            long last = division.getRaftLog().getNextIndex() - 1;
            Thread purge = new Thread(() -> group.log(group.awaitLeader()).forgetUpTo(last));
            var lock = (ReentrantReadWriteLock) GroupStateMachine.of(division).purgeLock();
            Runnable startPurge = () -> {
                purge.start();
                eventually().until(() -> lock.hasQueuedThread(purge) || !purge.isAlive());
                assertThat(purge.isAlive()).isTrue();
            };
            EntrySender sender = sender(whileReading(division, startPurge), new AtomicLong(last));

            assertThat(sender.newAppendEntriesRequest(1, false).getEntriesCount())
                    .isOne();
            purge.join();
        }
    }

    /// The follower's snapshot ends just before its next entry, so Ratis does not miss the previous one.
    @Test
    void aPurgedEntryIsNotRead(@TempDir Path directory) throws Exception {
        try (ThreeLogs group = ThreeLogs.startWithLeader(GroupId.META, directory, INTERVAL)) {
            RaftServer.Division division = leaderWithEntries(group);
            RaftLog purged = stub(RaftLog.class, (_, method, arguments) -> switch (method.getName()) {
                case "getStartIndex" -> 3L;
                case "getEntryWithData" -> throw new RaftLogIOException("Log entry not found");
                default -> method.invoke(division.getRaftLog(), arguments);
            });
            EntrySender sender = sender(withLog(division, purged), new AtomicLong(2));

            assertThat(sender.newAppendEntriesRequest(1, false).getEntriesCount())
                    .isZero();
        }
    }

    private static RaftServer.Division leaderWithEntries(ThreeLogs group) throws Exception {
        int leader = group.awaitLeader();
        for (int entries = 1; entries <= 3; entries++) {
            group.propose(leader, entries);
        }
        return RatisLogsCloseTest.field(group.log(leader), "division", RaftServer.Division.class);
    }

    private static EntrySender sender(RaftServer.Division division, AtomicLong nextIndex) {
        FollowerInfo follower = stub(FollowerInfo.class, (_, method, _) -> switch (method.getName()) {
            case "getId" -> RaftPeerId.valueOf("follower");
            case "getName" -> "follower";
            case "getNextIndex" -> nextIndex.get();
            case "getSnapshotIndex" -> nextIndex.get() - 1;
            case "getLastRpcResponseTime", "getLastHeartbeatSendTime" -> Timestamp.currentTime();
            default -> throw new UnsupportedOperationException(method.getName());
        });
        return new EntrySender(division, leaderState(), follower, INTERVAL::toMillis, new MergedHeartbeats(_ -> 0));
    }

    /// Runs the action before each read of an entry.
    private static RaftServer.Division whileReading(RaftServer.Division division, Runnable action) {
        return withLog(division, stub(RaftLog.class, (_, method, arguments) -> {
            if (method.getName().equals("getEntryWithData")) {
                action.run();
            }
            return method.invoke(division.getRaftLog(), arguments);
        }));
    }

    /// Ratis gives a follower the snapshot index 0 before it has heard of any snapshot.
    @Test
    void aFollowerWithoutACheckpointGetsNoEntriesWhosePredecessorIsPurged(@TempDir Path directory) throws Exception {
        try (ThreeLogs group = ThreeLogs.startWithLeader(GroupId.META, directory, INTERVAL)) {
            int leader = group.awaitLeader();
            group.propose(leader, 1);
            RaftServer.Division division =
                    RatisLogsCloseTest.field(group.log(leader), "division", RaftServer.Division.class);
            FollowerInfo follower = stub(FollowerInfo.class, (_, method, _) -> switch (method.getName()) {
                case "getId" -> RaftPeerId.valueOf("follower");
                case "getName" -> "follower";
                case "getNextIndex" -> 1L;
                case "getSnapshotIndex" -> 0L;
                case "hasAttemptedToInstallSnapshot" -> false;
                default -> throw new UnsupportedOperationException(method.getName());
            });
            EntrySender sender = new EntrySender(
                    withFirstEntryPurged(division),
                    stub(LeaderState.class, (_, _, _) -> false),
                    follower,
                    INTERVAL::toMillis,
                    new MergedHeartbeats(_ -> 0));

            assertThat(sender.shouldInstallSnapshot(true)).isTrue();
        }
    }

    private static RaftServer.Division withFirstEntryPurged(RaftServer.Division division) {
        RaftLog log = stub(RaftLog.class, (_, method, arguments) -> switch (method.getName()) {
            case "getStartIndex" -> 1L;
            case "getTermIndex" -> (long) arguments[0] == 0 ? null : method.invoke(division.getRaftLog(), arguments);
            default -> method.invoke(division.getRaftLog(), arguments);
        });
        return withLog(division, log);
    }

    private static RaftServer.Division withLog(RaftServer.Division division, RaftLog log) {
        return stub(
                RaftServer.Division.class,
                (_, method, arguments) ->
                        method.getName().equals("getRaftLog") ? log : method.invoke(division, arguments));
    }

    /// Ratis asks for the snapshot index between its two reads of the next index. The reply arrives at that moment.
    private static FollowerInfo followerThatConfirms(long index) {
        AtomicLong nextIndex = new AtomicLong(index);
        return stub(FollowerInfo.class, (_, method, _) -> switch (method.getName()) {
            case "getId" -> RaftPeerId.valueOf("follower");
            case "getName" -> "follower";
            case "getNextIndex" -> nextIndex.get();
            case "getSnapshotIndex" -> {
                nextIndex.set(index + 1);
                yield RaftLog.INVALID_LOG_INDEX;
            }
            case "getLastRpcResponseTime", "getLastHeartbeatSendTime" -> Timestamp.currentTime();
            default -> throw new UnsupportedOperationException(method.getName());
        });
    }

    private static LeaderState leaderState() {
        return stub(
                LeaderState.class,
                (_, _, arguments) -> AppendEntriesRequestProto.newBuilder()
                        .addAllEntries(((List<?>) arguments[1])
                                .stream().map(LogEntryProto.class::cast).toList())
                        .setPreviousLog(((TermIndex) arguments[2]).toProto())
                        .build());
    }

    private static <T> T stub(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
