package dev.stationmaster.engine.replication.ratis;

import static org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult.SUCCESS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.TestTimeouts;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.ReplicatedLog;
import dev.stationmaster.testing.IntegrationTest;
import dev.stationmaster.testing.TestPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class FollowerRequestOrderTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final FsyncGate fsync = new FsyncGate();
    private final Semaphore leaderRecognized = new Semaphore(0);

    /// The address of both peers. It never responds, so each election lasts until its timeout.
    private ServerSocket silentPeers;

    private RatisLogs logs;
    private ReplicatedLog follower;
    private ScriptedPeers peers;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        silentPeers = new ServerSocket(TestPorts.next(), 50, InetAddress.getLoopbackAddress());
        int port = TestPorts.next();
        NodeConfig config = ThreeLogs.config(directory, 1, node -> node == 1 ? port : silentPeers.getLocalPort())
                .withTimeouts(TestTimeouts.NODE.withElection(Duration.ofMillis(500)));
        logs = new RatisLogs(config, fsync);
        logs.start();
        follower = logs.open(GroupId.META, ThreeLogs.NODES, new CountingReplica() {
            @Override
            public void onLeaderChanged(int node, long term) {
                if (node == ScriptedPeers.LEADER) {
                    leaderRecognized.release();
                }
            }
        });
        peers = new ScriptedPeers(config, port);
        assertThat(peers.append(peers.entries(0, 1)).join()).isEqualTo(SUCCESS);
    }

    @AfterEach
    void stop() throws IOException {
        fsync.open.complete(null);
        peers.close();
        silentPeers.close();
        logs.close();
    }

    @Test
    void aFollowerStartsAnElectionAfterConcurrentAppends() {
        int count = 2_000;
        List<String> results = new ArrayList<>();
        for (long first = 1; first < 10L * count; first += count) {
            var request = peers.entries(first, count);
            for (var reply : List.of(peers.append(request), peers.append(request), peers.append(request))) {
                results.add(reply.thenApply(Enum::name)
                        .exceptionally(Throwable::toString)
                        .join());
            }
        }

        awaitElection();
        assertThat(results).containsOnly(SUCCESS.name());
    }

    @Test
    void aResentEntryIsAcknowledgedOnlyAfterItsFsync() {
        fsync.open = new CompletableFuture<>();
        var first = peers.append(peers.entries(1, 1));
        awaitLastIndex(1);

        var resent = peers.append(peers.entries(1, 1));
        assertThat(peers.append(peers.entries(1, 0)).join())
                .as("a heartbeat during the fsync")
                .isEqualTo(SUCCESS);
        assertThatThrownBy(() -> resent.get(500, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);

        fsync.open.complete(null);
        assertThat(List.of(first.join(), resent.join())).containsOnly(SUCCESS);
    }

    @Test
    void anEntryThatReplacesAnotherIsAcknowledgedOnlyAfterItsFsync() {
        assertThat(peers.append(peers.entries(1, 2)).join()).isEqualTo(SUCCESS);
        // The writer is blocked, so that both replacements are queued when it continues.
        var earlierFsync = new CompletableFuture<Void>();
        fsync.open = earlierFsync;
        var _ = peers.append(peers.entries(3, 1));
        await().atMost(TIMEOUT).until(() -> earlierFsync.getNumberOfDependents() > 0);
        var first = peers.append(peers.replacement(1));
        awaitLastIndex(1);
        var second = peers.append(peers.replacement(2));
        awaitLastIndex(2);

        fsync.open = new CompletableFuture<>();
        earlierFsync.complete(null);
        await().atMost(TIMEOUT).until(() -> fsync.open.getNumberOfDependents() > 0);
        assertThatThrownBy(() -> first.get(500, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);

        fsync.open.complete(null);
        assertThat(List.of(first.join(), second.join())).containsOnly(SUCCESS);
    }

    /// Between validating an append and adding it to the log, a candidate waits for its own election to end.
    @Test
    void aCandidateThatLacksAnAcceptedEntryGetsNoVote() throws InterruptedException {
        awaitElection();
        leaderRecognized.drainPermits();
        var append = peers.append(peers.entries(1, 1));
        assertThat(leaderRecognized.tryAcquire(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                .isTrue();

        boolean granted = peers.requestVote(0);

        assertThat(append.join()).isEqualTo(SUCCESS);
        assertThat(granted).as("vote for a log without the acknowledged entry").isFalse();
        assertThat(peers.requestVote(1)).as("vote for a log with it").isTrue();
    }

    private void awaitLastIndex(long index) {
        await().atMost(TIMEOUT).until(() -> follower.status().lastIndex() == index);
    }

    private void awaitElection() {
        await("an election").atMost(TIMEOUT).until(() -> follower.leader() == 0);
    }
}
