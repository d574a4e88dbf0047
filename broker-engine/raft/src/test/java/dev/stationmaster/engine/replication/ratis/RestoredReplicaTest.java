package dev.stationmaster.engine.replication.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.stationmaster.testing.StartsProcesses;
import dev.stationmaster.testing.TestRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// The elections of three Ratis servers after the changes that [CopyDetectionTest] tells apart.
@StartsProcesses
@EnabledOnOs(OS.LINUX)
class RestoredReplicaTest {
    @TempDir
    Path directory;

    private FaultyGroup group;
    private FaultyNode leader;
    private FaultyNode second;
    private FaultyNode third;

    @BeforeEach
    void start() throws IOException {
        group = new FaultyGroup(directory, 3, TestRun.seed(), DisabledFix.NONE);
        leader = group.recover();
        second = group.except(leader).getFirst();
        third = group.except(leader).getLast();
    }

    @AfterEach
    void stop() {
        group.close();
    }

    @Test
    void twoReplicasWithChangedOwnerAndModeElectALeaderWithoutTheThird() throws IOException {
        assumeTrue(FileFaults.hasBirthTimes(directory), "the file system has no birth times");
        FaultyGroup.inParallel(group.nodes, FaultyNode::stop);
        for (FaultyNode node : group.except(third)) {
            FileFaults.run("chown -R \"$(id -u)\" \"$LIVE\" && chmod -R g+rwX \"$LIVE\"", node.files, directory);
            group.start(node);
        }

        var _ = group.append(group.except(third), 100);
        group.verify();
    }

    @Test
    void aReplicaRestoredInPlaceAndALaggingOneWaitForTheThird() throws IOException {
        FaultyGroup.inParallel(group.except(leader), FaultyNode::stop);
        FileFaults.run("cp -a \"$LIVE\" old", second.files, directory);
        ListReplica.Checkpoint checkpoint = second.checkpoint;
        group.start(second);
        var _ = group.append(group.except(third), 100);
        FaultyGroup.inParallel(group.except(third), FaultyNode::stop);
        FileFaults.run("rm \"$LIVE\"/current/log_* && cp -a old/. \"$LIVE\"", second.files, directory);
        second.checkpoint = checkpoint;
        group.start(second);
        group.start(third);

        group.awaitTrue(
                "the report", () -> second.log().problem().orElseThrow().text().endsWith("for node " + leader.id));
        assertThat(group.tryAppend(group.nodes, 100)).isEmpty();
        group.verify();
    }

    @Test
    void aRunningReplicaOutdatesItsCopiesAfterAnEntryAndAfterAVote() throws IOException {
        assumeTrue(FileFaults.hasBirthTimes(directory), "the file system has no birth times");
        HighWaterMark mark = second.machine().mark();
        long opened = mark.current().sentinel();
        var _ = group.leader();
        group.awaitTrue(
                "a renewal",
                () -> !List.of(opened, Provenance.UNKNOWN)
                        .contains(mark.current().sentinel()));

        second.stop();
        group.network.isolate(second.id);
        group.start(second);
        HighWaterMark reopened = second.machine().mark();
        reopened.renewSentinel();
        long beforeVote = reopened.current().sentinel();
        second.machine().storeVote(second.log().term(), "");
        group.awaitTrue(
                "the vote to count",
                () -> reopened.needsRenewal() || reopened.current().sentinel() != beforeVote);
    }
}
