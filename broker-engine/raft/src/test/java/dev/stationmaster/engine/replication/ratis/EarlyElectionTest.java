package dev.stationmaster.engine.replication.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.TestTimeouts;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class EarlyElectionTest {
    /// Ratis' own timer takes minutes on average.
    private static final NodeConfig.Timeouts TIMEOUTS =
            new NodeConfig.Timeouts(TestTimeouts.ELECTION, Duration.ofMinutes(10), TestTimeouts.LOGIN);

    private ThreeLogs group;
    private int leader;
    private int follower;
    private int other;
    private long term;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        group = ThreeLogs.startWithLeader(new GroupId("r3-1"), directory, TIMEOUTS);
        leader = group.awaitLeader();
        follower = leader % 3 + 1;
        other = follower % 3 + 1;
        term = group.log(leader).term();
        group.propose(leader, 1);
        for (int node : ThreeLogs.NODES) {
            await().until(group.replica(node).entries::get, Predicate.isEqual(1));
        }
    }

    @AfterEach
    void stop() throws Exception {
        group.close();
    }

    @Test
    void aFollowerReplacesADeadLeaderWithoutWaitingForItsTimer() throws Exception {
        group.stop(leader);

        await().atMost(Duration.ofSeconds(60)).until(() -> {
            group.log(follower).onLinkDown(leader);
            return group.log(follower).term() > term;
        });

        group.propose(group.awaitLeader(), 2);
    }

    @Test
    void aLeaderThatOnlyOneFollowerHasLostKeepsItsTerm() throws Exception {
        group.way(leader, follower).partition();

        assertThat(campaigns(follower)).isFalse();

        assertThat(group.log(follower).term()).isEqualTo(term);
        group.propose(leader, 2);
    }

    @Test
    void aFollowerThatStillHearsItsLeaderDoesNotCampaign() throws Exception {
        group.way(leader, other).partition();

        assertThat(campaigns(follower)).isFalse();

        assertThat(group.log(follower).term()).isEqualTo(term);
    }

    @Test
    void aFollowerThatLacksEntriesDoesNotCampaign() throws Exception {
        group.way(leader, follower).partition();
        group.propose(leader, 2);
        group.stop(leader);

        assertThat(campaigns(follower)).isFalse();
    }

    private boolean campaigns(int node) {
        RatisLog log = (RatisLog) group.log(node);
        return log.earlyElection().run(log.members().voter(leader).orElseThrow(), term);
    }
}
