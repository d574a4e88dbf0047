package dev.stationmaster.engine.replication.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.replication.Payloads;
import dev.stationmaster.engine.replication.ReplicatedLog.Proposal;
import dev.stationmaster.engine.replication.ReplicatedLog.Proposed;
import dev.stationmaster.testing.IntegrationTest;
import dev.stationmaster.testing.TestRun;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class HandOverTest {
    private static final long MINUTE = 60_000;

    private final ThreeLogs group = new ThreeLogs();

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        group.start(directory);
    }

    @AfterEach
    void close() throws IOException {
        group.close();
    }

    /// Ratis lets the time limit of a hand-over that is long done end the one that is under way, and does not
    /// repeat a call to the heir that was lost.
    @Test
    void theTimeLimitOfAnEarlierHandOverEndsNoLaterOne() {
        int first = group.awaitLeader();
        group.log(first).transferLeadership(first % 3 + 1, 900);
        group.log(group.awaitLeader()).transferLeadership(first, MINUTE);
        int leader = group.awaitLeader();
        long term = group.log(leader).term();

        // The next one hears nothing until the connections are made again, which is after that limit.
        int next = leader % 3 + 1;
        group.way(leader, next).stall();

        assertThat(group.log(leader).transferLeadership(next, MINUTE)).isTrue();
        assertThat(group.log(leader).term()).isGreaterThan(term);
    }

    /// See [StuckTransfer]. It takes a race between two threads of Ratis, hence the repetitions.
    @Test
    void writesAreAcceptedAfterTransfersToAStoppedNode() throws Exception {
        int leader = group.awaitLeader();
        int stopped = leader % 3 + 1;
        group.propose(leader, 1);
        await().atMost(Duration.ofMillis(MINUTE))
                .until(() -> group.replica(stopped).entries.get() == 1);
        group.stop(stopped);
        for (int i = 0; i < TestRun.repetitions(100, 1000); i++) {
            group.log(leader).transferLeadership(stopped, 2);
            Thread.sleep(10);
        }

        await().atMost(Duration.ofMillis(MINUTE)).until(() -> {
            CompletableFuture<Proposed> outcome = new CompletableFuture<>();
            group.log(group.awaitLeader())
                    .propose(new Proposal(new byte[8], Payloads.of(new byte[64]), true, outcome::complete));
            return outcome.get() == Proposed.APPLIED;
        });
    }
}
