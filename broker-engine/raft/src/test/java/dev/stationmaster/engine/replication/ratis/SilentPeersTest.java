package dev.stationmaster.engine.replication.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.replication.Payloads;
import dev.stationmaster.engine.replication.ReplicatedLog;
import dev.stationmaster.testing.IntegrationTest;
import dev.stationmaster.testing.LongRunOnly;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class SilentPeersTest {
    private final ThreeLogs group = new ThreeLogs();

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        group.start(directory);
    }

    @AfterEach
    void close() throws IOException {
        group.close();
    }

    @Test
    @LongRunOnly
    void aFollowerBehindAHalfOpenConnectionHearsOfItsLeaderAgain() throws Exception {
        int leader = group.awaitLeader();
        int follower = leader % 3 + 1;
        group.propose(leader, 1);

        group.way(leader, follower).partition();
        await().atMost(Duration.ofSeconds(60)).until(() -> group.log(follower).leader() == 0);
        group.way(leader, follower).stall();
        group.propose(leader, 2);

        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(group.replica(follower).entries)
                        .as("entries applied")
                        .hasValue(2));
        assertThat(group.log(follower).leader()).isEqualTo(leader);
        assertThat(group.leader()).as("no other leader was needed").isEqualTo(leader);
    }

    /// Ratis alone takes it as never confirmed; a new leader whose first entry that is never becomes ready.
    @Test
    void anEntryWhoseConfirmationWasLostIsConfirmedAllTheSame() throws Exception {
        int leader = group.awaitLeader();
        int follower = leader % 3 + 1;

        group.way(leader, follower).loseAnswers();
        group.propose(leader, 1);

        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> {
            // A busy machine may have elected another one, or be about to.
            int current = group.leader();
            assertThat(current).as("leader").isNotZero();
            ReplicatedLog.Status status = group.log(current).status();
            assertThat(status.followers())
                    .hasSize(2)
                    .allSatisfy(one -> assertThat(one.matchIndex()).isEqualTo(status.lastIndex()));
        });
    }

    /// It has an entry of its own where the new leader has another, answers heartbeats, and gets no entry, since those
    /// have a connection of their own.
    @Test
    void aFormerLeaderTakesTheEntriesOfTheNewOne() throws Exception {
        int former = group.awaitLeader();
        group.propose(former, 1);
        List<Integer> others =
                ThreeLogs.NODES.stream().filter(node -> node != former).toList();
        for (int other : others) {
            group.way(former, other).partition();
            group.way(other, former).partition();
        }
        group.log(former)
                .propose(new ReplicatedLog.Proposal(new byte[8], Payloads.of(new byte[64]), true, outcome -> {}));
        await().atMost(Duration.ofSeconds(60)).until(() -> {
            int next = group.log(others.getFirst()).leader();
            return next != 0
                    && next != former
                    && group.log(others.getLast()).leader() == next
                    && group.log(next).isLeaderReady();
        });
        for (int other : others) {
            group.way(former, other).stall();
            group.way(other, former).stall();
        }
        int next = group.log(others.getFirst()).leader();
        group.propose(next, 2);
        group.propose(next, 3);
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(group.replica(former).entries)
                        .as("entries applied")
                        .hasValue(3));
    }
}
