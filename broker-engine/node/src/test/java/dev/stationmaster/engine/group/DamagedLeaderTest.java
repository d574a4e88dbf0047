package dev.stationmaster.engine.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.storage.CheckpointFile;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a node does about damage of its replicas, whatever their machine is.
@IntegrationTest
class DamagedLeaderTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final GroupId GROUP = GroupId.META;

    @TempDir
    Path base;

    @Test
    void leadershipGoesToTheIntactReplicaAndADamagedCheckpointIsRewritten() throws Exception {
        try (TestCluster cluster = new TestCluster(base, 3)) {
            cluster.startAll();
            int leader = await().atMost(TIMEOUT).until(() -> cluster.leaderOf(GROUP), node -> node != 0);
            int alsoDamaged = leader % 3 + 1;
            int intact = alsoDamaged % 3 + 1;
            GroupScope scope = scope(cluster, intact);
            Path directory = cluster.config(intact).directory().resolve("streams/" + GROUP.name());
            Path checkpoint = directory.resolve("checkpoint");
            await().atMost(TIMEOUT).until(() -> scope.appliedIndex() >= 0);
            scope.execute(scope::requestCheckpoint);
            await().atMost(TIMEOUT).until(() -> Files.exists(checkpoint));

            scope(cluster, alsoDamaged).health().setDamagedRecords(1);
            scope(cluster, leader).health().setDamagedRecords(1);
            Files.write(checkpoint, new byte[] {1, 2, 3});

            await().atMost(TIMEOUT).until(() -> cluster.leaderOf(GROUP) == intact);
            await().atMost(TIMEOUT).until(() -> cluster.nodes.get(intact).isDamaged(leader));
            await().atMost(TIMEOUT).untilAsserted(() -> {
                assertThat(scope.health().status().repairedRecords()).isOne();
                assertThat(scope.health().status().damagedRecords()).isZero();
            });
            assertThat(new CheckpointFile(directory).read()).isPresent();
        }
    }

    private static GroupScope scope(TestCluster cluster, int node) {
        return cluster.machines.get(node + "/" + GROUP).context;
    }
}
