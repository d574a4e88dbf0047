package dev.stationmaster.engine.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.group.TestCluster;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.testing.IntegrationTest;
import dev.stationmaster.testing.LongRunOnly;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// An erased message leaves every file of every node, the logs included.
@IntegrationTest
class SecureEraseTest {
    @TempDir
    private Path directory;

    @Test
    void withALocalLog() throws Exception {
        assertErased(1, new GroupId("r1-1"));
    }

    @Test
    @Timeout(600)
    @LongRunOnly
    void withThreeRaftLogs() throws Exception {
        assertErased(3, new GroupId("r3-1"));
    }

    private void assertErased(int nodes, GroupId group) throws Exception {
        try (TestCluster cluster = new TestCluster(directory, nodes)) {
            cluster.startAll(DataMachine.factory(RecordingSide.Deaf::new));
            cluster.awaitLeader(group);
            propose(cluster, group, new PartitionCommand.CreateStream(7, StreamConfig.of("s", List.of("s"))));
            assertThat(propose(cluster, group, append("top secret"))).isEqualTo(new Outcome.Stored(1));
            propose(cluster, group, append("still here"));
            awaitFilesWith("top secret", 2 * nodes);

            propose(cluster, group, new PartitionCommand.DeleteMessage(7, 1, true));

            awaitFilesWith("top secret", 0);
            awaitFilesWith("still here", nodes);
            assertThat(propose(cluster, group, append("next"))).isEqualTo(new Outcome.Stored(3));
        }
    }

    private void awaitFilesWith(String text, int count) {
        await().atMost(Duration.ofMinutes(4))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(2))
                // Files vanish while they are listed.
                .ignoreExceptions()
                .untilAsserted(() ->
                        assertThat(DiskContents.filesWith(text, directory)).hasSize(count));
    }

    private static PartitionCommand append(String text) {
        return new PartitionCommand.Append(7, "s", new byte[0], text.getBytes(StandardCharsets.UTF_8));
    }

    /// Retries while the group has no leader.
    private static Outcome propose(TestCluster cluster, GroupId group, PartitionCommand command) {
        return await().atMost(Duration.ofMinutes(2))
                .until(() -> proposeOnce(cluster, group, command), outcome -> !(outcome instanceof Outcome.Refused));
    }

    private static Outcome proposeOnce(TestCluster cluster, GroupId group, PartitionCommand command) throws Exception {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        cluster.nodes.get(1).propose(group, command, outcome::complete);
        return outcome.get(1, TimeUnit.MINUTES);
    }
}
