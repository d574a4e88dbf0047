package dev.stationmaster.engine.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.SmallVolume;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
@EnabledOnOs(OS.LINUX)
class FullDiskElectionTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final GroupId GROUP = new GroupId("r3-1");

    @TempDir
    private Path directory;

    @Test
    void aVoteThatCannotBeWrittenStopsTheReplicaUntilThereIsSpace() throws IOException {
        try (SmallVolume volume = SmallVolume.mount(directory);
                TestCluster cluster = new TestCluster(directory, 3)) {
            cluster.startAll();
            for (GroupId group : List.of(GroupId.META, GROUP, new GroupId("r3-2"), new GroupId("r3-3"))) {
                awaitAppend(cluster, group);
            }
            List<Path> votes = voteFiles();
            volume.fill();

            await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(500)).until(() -> {
                handOver(cluster);
                return !cluster.stopped.isEmpty()
                        || votes.stream().anyMatch(file -> file.toFile().length() == 0);
            });
            assertThat(votes)
                    .hasSize(12)
                    .allSatisfy(file -> assertThat(file).content().contains("term="));

            volume.free();
            awaitAppend(cluster, GROUP);
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(List.of(1, 2, 3))
                            .allSatisfy(node -> assertThat(cluster.nodes
                                            .get(node)
                                            .logStatus(GROUP)
                                            .leader())
                                    .isPositive()));
        }
    }

    private static void handOver(TestCluster cluster) {
        int leader = cluster.leaderOf(GROUP);
        if (leader != 0) {
            cluster.machines.get(leader + "/" + GROUP).context.handOver(0, _ -> {});
        }
    }

    private static void awaitAppend(TestCluster cluster, GroupId group) {
        await().atMost(TIMEOUT).until(() -> {
            CompletableFuture<Outcome> outcome = new CompletableFuture<>();
            cluster.nodes.get(1).proposeRaw(group, ListMachine.append("text"), outcome::complete);
            return !(outcome.get() instanceof Outcome.Refused || outcome.get() instanceof Outcome.Unknown);
        });
    }

    private List<Path> voteFiles() {
        return await().atMost(TIMEOUT).ignoreExceptions().until(this::listVoteFiles, files -> !files.isEmpty());
    }

    private List<Path> listVoteFiles() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.endsWith("raft-meta")).toList();
        }
    }
}
