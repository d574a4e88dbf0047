package dev.stationmaster.engine.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class IdleNodeTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @Test
    void aHealthyNodeBecomesIdleAndStillNoticesAWrongClock(@TempDir Path directory) {
        assumeFalse(new DiskSpace(directory).isNearlyFull(), "a node on a nearly full volume is never idle");
        try (TestCluster cluster = new TestCluster(directory, 3)) {
            cluster.startAll();
            cluster.nodes.values().forEach(node -> node.features().raiseTo(FeatureLevel.SUPPORTED));
            NodeGroups node = cluster.nodes.get(1);
            await().atMost(TIMEOUT).until(node.idle()::isIdle);

            node.clock().useWallClock(() -> Instant.now().plus(Duration.ofDays(30)));

            await().atMost(TIMEOUT)
                    .until(() -> node.hasWrongClock(1) && !node.idle().isIdle());
            node.clock().useWallClock(Instant::now);
            await().atMost(TIMEOUT).until(node.idle()::isIdle);
            assertThat(node.hasWrongClock(1)).isFalse();
        }
    }
}
