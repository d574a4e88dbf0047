package dev.stationmaster.engine.replication.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.replication.Payloads;
import dev.stationmaster.engine.replication.ReplicatedLog;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class BacktrackingTest {
    /// With the delay that follows errors after each step, the leader would need two and a half minutes. Each step
    /// resends all later entries, so more would make the test depend on the machine's speed.
    private static final int ENTRIES = 300;

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @Test
    void aFollowerThatWasUnreachableIsNotDelayedForEachEntryThatItRejects(@TempDir Path directory) throws Exception {
        try (ThreeLogs group = new ThreeLogs()) {
            group.start(directory);
            int deposed = group.awaitLeader();
            List<Integer> others =
                    ThreeLogs.NODES.stream().filter(node -> node != deposed).toList();
            group.propose(deposed, 1);
            forEachConnection(group, deposed, StallingProxy::partition);
            propose(group.log(deposed));

            int leader = await().atMost(TIMEOUT)
                    .until(
                            () -> others.stream()
                                    .filter(node -> group.log(node).isLeaderReady())
                                    .findAny()
                                    .orElse(0),
                            node -> node != 0);
            propose(group.log(leader));
            await().atMost(TIMEOUT).until(group.replica(leader).entries::get, Predicate.isEqual(ENTRIES + 1));
            // Requests time out, which raises the leader's delay to its maximum.
            await().atMost(TIMEOUT)
                    .until(() -> group.log(leader).status().followers().stream()
                            .anyMatch(follower -> follower.node() == deposed && follower.silentMillis() > 8000));
            assertThat(group.log(deposed).status().lastIndex()).isGreaterThan(1);

            forEachConnection(group, deposed, StallingProxy::stall);

            await().atMost(TIMEOUT).until(group.replica(deposed).entries::get, Predicate.isEqual(ENTRIES + 1));
        }
    }

    private static void forEachConnection(ThreeLogs group, int node, Consumer<StallingProxy> action) {
        for (int other : ThreeLogs.NODES) {
            action.accept(group.way(node, other));
            action.accept(group.way(other, node));
        }
    }

    private static void propose(ReplicatedLog log) {
        for (int i = 0; i < ENTRIES; i++) {
            log.propose(new ReplicatedLog.Proposal(new byte[8], Payloads.of(new byte[8]), true, _ -> {}));
        }
    }
}
