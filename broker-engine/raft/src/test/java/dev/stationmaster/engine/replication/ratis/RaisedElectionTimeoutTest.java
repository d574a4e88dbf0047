package dev.stationmaster.engine.replication.ratis;

import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class RaisedElectionTimeoutTest {
    /// Far longer than the test waits for anything.
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @Test
    void neitherTheFirstElectionNorCommitsOnFollowersWaitForTheTimeout(@TempDir Path directory) throws Exception {
        try (ThreeLogs group = ThreeLogs.startWithLeader(new GroupId("r3-1"), directory, TIMEOUT)) {
            int leader = group.awaitLeader();
            for (int entries = 1; entries <= 3; entries++) {
                group.propose(leader, entries);
                for (int node : ThreeLogs.NODES) {
                    await().until(group.replica(node).entries::get, Predicate.isEqual(entries));
                }
            }
        }
    }
}
