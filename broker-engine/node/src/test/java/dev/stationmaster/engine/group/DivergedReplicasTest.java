package dev.stationmaster.engine.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.engine.nodeapi.HealthMonitor;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.storage.CheckpointFile;
import dev.stationmaster.engine.time.Ticker;
import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Replicas on real Raft that get different results for one entry. Each test has a group of its own.
@IntegrationTest
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DivergedReplicasTest {
    private static final List<Integer> NODES = List.of(1, 2, 3);

    private TestCluster cluster;

    @BeforeAll
    void startCluster(@TempDir Path base) {
        cluster = new TestCluster(base, 3);
        cluster.startAll();
    }

    @AfterAll
    void stopCluster() {
        cluster.close();
    }

    @Test
    void aLeaderInTheMinorityIsRepairedAndItsFilesAreKept() throws IOException {
        GroupId group = hashed("r3-1");
        int leader = leader(group);
        corrupt(leader, group);
        commit(group, ListMachine.append("shared"));

        awaitRepairOf(leader, group);

        Path kept = Path.of(repair(leader, group).divergedCopies().getFirst());
        assertThat(new CheckpointFile(kept).read().orElseThrow().image())
                .asString(StandardCharsets.ISO_8859_1)
                .contains("only on " + leader);
    }

    @Test
    void aDifferenceInAQuietGroupIsFoundAfterARestart() {
        GroupId group = hashed("meta");
        cluster.lost = (_, _) -> true;
        corrupt(3, group);
        commit(group, ListMachine.append("shared"));
        awaitEverywhere(group, "shared");
        cluster.stop(3);
        cluster.lost = (_, _) -> false;
        cluster.start(3);

        awaitRepairOf(3, group);
    }

    @Test
    void withoutAMajorityAllReportTheDifferenceAndKeepTheirState() {
        GroupId group = hashed("r3-2");
        NODES.forEach(node -> corrupt(node, group));
        commit(group, ListMachine.append("shared"));

        for (int node : NODES) {
            until(() -> repair(node, group).divergence().contains("no majority agrees"));
            NodeHealth health =
                    new HealthMonitor(node, cluster.nodes.get(node), Stream::empty, Ticker.system()).assess();
            assertThat(health.has(NodeHealth.Replica.DIVERGED)).isTrue();
            assertThat(repair(node, group).needsSnapshot()).isFalse();
            assertThat(machine(node, group).texts).contains("only on " + node);
        }
    }

    private GroupId hashed(String name) {
        GroupId group = new GroupId(name);
        commit(group, AppliedHash.startCommand());
        commit(group, ListMachine.append("first"));
        awaitEverywhere(group, "first");
        return group;
    }

    private void corrupt(int node, GroupId group) {
        ListMachine machine = machine(node, group);
        machine.context.execute(() -> {
            machine.count += node;
            machine.texts.add("only on " + node);
        });
    }

    private void awaitRepairOf(int diverged, GroupId group) {
        until(() -> repair(diverged, group).snapshotsInstalled() > 0);
        commit(group, ListMachine.append("last"));
        awaitEverywhere(group, "last");
        for (int node : NODES) {
            until(() -> repair(node, group).divergence().isEmpty());
            assertThat(List.copyOf(machine(node, group).texts)).containsOnly("first", "shared", "last");
            assertThat(repair(node, group).divergedCopies()).hasSize(node == diverged ? 1 : 0);
        }
    }

    private void awaitEverywhere(GroupId group, String text) {
        until(() -> NODES.stream().allMatch(node -> machine(node, group).texts.contains(text)));
    }

    private void commit(GroupId group, byte[] command) {
        until(() -> {
            CompletableFuture<Outcome> outcome = new CompletableFuture<>();
            cluster.nodes.get(leader(group)).proposeRaw(group, command, outcome::complete);
            return outcome.get() instanceof Outcome.Stored || outcome.get() instanceof Outcome.Done;
        });
    }

    private int leader(GroupId group) {
        return await().atMost(Duration.ofMinutes(1)).until(() -> cluster.leaderOf(group), node -> node != 0);
    }

    private ListMachine machine(int node, GroupId group) {
        return cluster.machines.get(node + "/" + group);
    }

    private RepairStatus repair(int node, GroupId group) {
        return machine(node, group).context.health().status();
    }

    private static void until(Callable<Boolean> condition) {
        await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .atMost(Duration.ofMinutes(1))
                .until(condition);
    }
}
