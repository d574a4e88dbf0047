package dev.stationmaster.engine.replication.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A real group whose heartbeats are merged.
@IntegrationTest
class IdleGroupTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final DirectHeartbeats heartbeats = new DirectHeartbeats();
    private final ThreeLogs group = new ThreeLogs();

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        group.mergeHeartbeatsOver(heartbeats);
        group.start(directory);
        group.awaitLeader();
        awaitMerging();
    }

    @AfterEach
    void close() throws IOException {
        group.close();
    }

    @Test
    void anEntryAndItsCommitReachAllFollowersAndMergingResumes() throws Exception {
        group.propose(group.awaitLeader(), 1);

        for (int node : ThreeLogs.NODES) {
            await().atMost(TIMEOUT).until(() -> group.replica(node).entries.get() == 1);
        }
        awaitMerging();
    }

    @Test
    void aLeaderThatHasOnlyMergedHeartbeatsGetsNoLeaseAndIsReplaced() throws Exception {
        int former = group.awaitLeader();
        List<Integer> others =
                ThreeLogs.NODES.stream().filter(node -> node != former).toList();
        others.forEach(other -> group.way(former, other).partition());
        // Outlasts the responses that were in flight, which may still confirm the leader.
        FaultyGroup.pass(Duration.ofMillis(300));

        CompletableFuture<Boolean> confirmed = new CompletableFuture<>();
        group.log(former).confirmLeadership(confirmed::complete);

        assertThat(confirmed.get(60, TimeUnit.SECONDS)).isFalse();
        await().atMost(TIMEOUT)
                .until(() -> others.stream().anyMatch(node -> group.log(node).isLeaderReady()));
    }

    @Test
    void anIdleLeaderWhoseRaftConnectionsAreCutIsReplaced() {
        int former = group.awaitLeader();
        List<Integer> others =
                ThreeLogs.NODES.stream().filter(node -> node != former).toList();

        others.forEach(other -> group.way(former, other).partition());

        await().atMost(TIMEOUT)
                .until(() -> others.stream().anyMatch(node -> group.log(node).isLeaderReady()));
    }

    @Test
    void sendersContinueWhenMergedHeartbeatsAreLost() {
        heartbeats.dropping = true;
        await().atMost(TIMEOUT).until(() -> heartbeats.lost.get() >= 2);
        long before = group.heartbeatsReceived();

        await().atMost(TIMEOUT).until(() -> group.heartbeatsReceived() >= before + 20);
    }

    /// A slow machine falls back to the senders' heartbeats at times, so this waits for one stretch without that.
    private void awaitMerging() {
        int[] start = {heartbeats.accepted.get(), group.heartbeatsReceived()};
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(20)).until(() -> {
            int merged = heartbeats.accepted.get() - start[0];
            if (group.heartbeatsReceived() - start[1] > merged + 2) {
                start[0] = heartbeats.accepted.get();
                start[1] = group.heartbeatsReceived();
                return false;
            }
            return merged >= 8;
        });
    }
}
