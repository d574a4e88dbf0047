package dev.stationmaster.engine.meta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.group.FeatureLevel;
import dev.stationmaster.engine.group.GroupMachine;
import dev.stationmaster.engine.group.ListMachine;
import dev.stationmaster.engine.group.NodeGroups;
import dev.stationmaster.engine.group.TestCluster;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The meta group of three nodes with real Ratis.
@IntegrationTest
class FeatureLevelTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final AtomicInteger asked = new AtomicInteger();
    private volatile Supplier<CompletableFuture<byte[]>> odd = () -> CompletableFuture.failedFuture(new IOException());

    @TempDir
    Path directory;

    @Test
    void risesOnlyWhenAllMembersSupportItAndNeverFalls() {
        try (TestCluster cluster = new TestCluster(directory, 3)) {
            for (int node = 1; node <= 3; node++) {
                int own = node;
                // Whichever node leads, one of its two peers is the odd one.
                cluster.start(node, machines(cluster, node)).peers().register(FeatureSurvey.METHOD, (from, _) -> {
                    if (own != from % 3 + 1) {
                        return level(FeatureLevel.SUPPORTED);
                    }
                    asked.incrementAndGet();
                    return odd.get();
                });
            }
            assertStaysAtBase(cluster);

            odd = () -> level(FeatureLevel.BASE);
            assertStaysAtBase(cluster);

            odd = () -> level(FeatureLevel.SUPPORTED + 1);
            await().atMost(TIMEOUT)
                    .until(() -> cluster.nodes.values().stream()
                            .allMatch(node -> node.features().current() == FeatureLevel.SUPPORTED));

            cluster.stop(1);
            odd = () -> level(FeatureLevel.BASE);
            FeatureLevel restarted = cluster.start(1, machines(cluster, 1)).features();
            await().atMost(TIMEOUT).until(() -> restarted.current() == FeatureLevel.SUPPORTED);
        }
    }

    /// After several polls of the leader.
    private void assertStaysAtBase(TestCluster cluster) {
        int before = asked.get();
        await().atMost(TIMEOUT).until(() -> asked.get() >= before + 3);
        assertThat(cluster.nodes.values()).allMatch(node -> node.features().current() == FeatureLevel.BASE);
    }

    private static CompletableFuture<byte[]> level(int level) {
        return CompletableFuture.completedFuture(
                ByteBuffer.allocate(4).putInt(level).array());
    }

    private static GroupMachine.Factory machines(TestCluster cluster, int node) {
        MetaMachine.Leading idle = new MetaMachine.Leading() {
            @Override
            public void start() {}

            @Override
            public void stop() {}
        };
        Supplier<CompletableFuture<FeatureSurvey.Result>> survey = () -> {
            NodeGroups started = cluster.nodes.get(node);
            return started == null
                    ? CompletableFuture.completedFuture(new FeatureSurvey.Result(FeatureLevel.BASE, false))
                    : new FeatureSurvey(started, node).ask();
        };
        return (scope, _) -> scope.group().equals(GroupId.META)
                ? new MetaMachine(scope, new MetaDirectory(), _ -> {}, idle, survey)
                : new ListMachine(scope);
    }
}
