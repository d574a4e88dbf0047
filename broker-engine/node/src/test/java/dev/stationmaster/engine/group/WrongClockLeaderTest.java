package dev.stationmaster.engine.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.engine.nodeapi.HealthMonitor;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.time.Ticker;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class WrongClockLeaderTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final GroupId REPLICATED = new GroupId("r3-1");

    @Test
    void aLeaderWhoseClockIsAMonthAheadHandsOverAndStampsNothingWithIt(@TempDir Path directory) {
        try (TestCluster cluster = new TestCluster(directory, 3)) {
            cluster.startAll();
            cluster.nodes.values().forEach(node -> node.features().raiseTo(FeatureLevel.SUPPORTED));
            int wrong = await().atMost(TIMEOUT).until(() -> cluster.leaderOf(REPLICATED), node -> node != 0);
            NodeGroups node = cluster.nodes.get(wrong);
            List<GroupId> groups = List.of(REPLICATED, new GroupId("r1-" + wrong));
            groups.forEach(group -> append(node, group));

            node.clock().useWallClock(() -> Instant.now().plus(Duration.ofDays(30)));
            groups.forEach(group -> append(node, group));

            await().atMost(TIMEOUT).until(() -> cluster.leaderOf(REPLICATED), leader -> leader != 0 && leader != wrong);
            long tomorrow = GroupClock.nanos(Instant.now().plus(Duration.ofDays(1)));
            assertThat(cluster.machines.values()).allMatch(machine -> machine.lastTimeNanos < tomorrow);

            HealthMonitor health = new HealthMonitor(wrong, node, Stream::empty, Ticker.system());
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(health.assess().problems())
                            .anyMatch(problem ->
                                    problem.text().startsWith("its clock is 720h0m0s ahead of the majority")));
            node.clock().useWallClock(Instant::now);
            await().atMost(TIMEOUT)
                    .until(() -> !node.hasWrongClock(wrong) && !health.assess().has(NodeHealth.Finding.CLOCK));
        }
    }

    private static void append(NodeGroups node, GroupId group) {
        await().atMost(TIMEOUT).until(() -> {
            CompletableFuture<Outcome> outcome = new CompletableFuture<>();
            node.proposeRaw(group, ListMachine.append("text"), outcome::complete);
            return outcome.get() instanceof Outcome.Stored;
        });
    }
}
