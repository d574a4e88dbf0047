package dev.stationmaster.engine.replication.ratis;

import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class CommitAnnouncementTest {
    /// Far longer than the test waits for anything.
    private static final Duration INTERVAL = Duration.ofMinutes(5);

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @Test
    void metaFollowersApplyTheLastEntryWithoutAPeriodicHeartbeat(@TempDir Path directory) throws Exception {
        try (ThreeLogs group = ThreeLogs.startWithLeader(GroupId.META, directory, INTERVAL)) {
            int leader = group.awaitLeader();
            group.setHeartbeatIntervalMax(INTERVAL);
            AtomicInteger proposed = new AtomicInteger();
            group.propose(leader, proposed.incrementAndGet());
            // Ratis can drop a sender's wake-up, so each failed check is followed by another entry.
            await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(1)).until(() -> {
                if (ThreeLogs.NODES.stream()
                        .allMatch(node -> group.replica(node).entries.get() == proposed.get())) {
                    return true;
                }
                group.propose(leader, proposed.incrementAndGet());
                return false;
            });
        }
    }
}
