package dev.stationmaster.engine.replication.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.replication.LogProblem;
import dev.stationmaster.testing.IntegrationTest;
import dev.stationmaster.testing.TestRun;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// One fixed scenario for each fault that [RatisFaultsTest] finds only with some seeds.
@IntegrationTest
class RaftRecoveryTest {
    private FaultyGroup group;
    private FaultyNode leader;
    private FaultyNode second;
    private FaultyNode third;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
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
    void aGroupStartsWithATornWriteInEveryLog() throws IOException {
        FaultyGroup.inParallel(group.nodes, FaultyNode::stop);
        // The first sectors of an entry of 10,000 bytes, in preallocated space.
        byte[] torn = new byte[16_384];
        Arrays.fill(torn, 0, 4096, (byte) 0x4E);
        torn[0] = (byte) 0x90;
        for (FaultyNode node : group.nodes) {
            Files.write(SegmentFile.list(node.files.logDirectory()).getLast().path(), torn, StandardOpenOption.APPEND);
        }

        group.verify();
    }

    @Test
    void aTruncatedAndALaggingReplicaWaitForTheThird() throws IOException {
        group.network.disconnect(third.id);
        long index = group.append(group.except(third), 100)
                .replica()
                .appliedPosition()
                .index();
        FaultyGroup.inParallel(group.except(third), FaultyNode::stop);
        truncateFrom(second, index);
        group.network.connect(third.id);
        group.start(second);

        FaultyGroup.pass(FaultyGroup.ELECTION_TIMEOUT.multipliedBy(6));
        assertThat(group.tryAppend(group.nodes, 100)).isEmpty();
        group.awaitTrue(
                "the report", () -> second.log().problem().orElseThrow().text().endsWith("for node " + leader.id));
        group.verify();
    }

    @Test
    void aQuietLeaderRefillsAFollowerThatLostAcknowledgedEntries() throws IOException {
        long index = second.replica().appliedPosition().index();
        second.stop();
        truncateFrom(second, index);
        group.start(second);

        group.awaitTrue(
                "the refill",
                () -> second.log().problem().isEmpty()
                        && second.replica().appliedPosition().index() >= index);
        group.verify();
    }

    @Test
    void aRecoveringReplicaWithAHigherTermThanTheLeaderRejoins() throws IOException {
        second.stop();
        second.files.writeTerm(leader.log().term() + 5);
        Files.delete(second.files.directory().resolve(HighWaterMark.FILE));

        group.verify();
    }

    @Test
    void aLeaderWhoseDiskHangsReportsItAndIsReplaced() throws IOException {
        leader.hangDisk();
        var _ = leader.append(100);

        var _ = group.append(group.except(leader), 100);
        group.awaitTrue(
                "the report",
                () -> leader.log().problem().map(LogProblem::kind).orElse(null) == LogProblem.Kind.STALLED);
        group.verify();
    }

    @Test
    void aDeposedLeaderServesNoRead() throws IOException {
        new RaftFaults(group, new Random(TestRun.seed()), new HashSet<>()).inject(RaftFaults.Fault.DEPOSED_LEADER);

        group.verify();
    }

    /// Both running replicas are damaged, so a change of leader does not help.
    @Test
    void aFollowerCatchesUpPastAFlippedBitInTheLeadersLog() throws IOException {
        third.stop();
        for (int i = 0; i < 50; i++) {
            var _ = group.append(group.nodes, 500_000);
        }
        List<Path> damaged = new ArrayList<>();
        for (FaultyNode node : group.except(third)) {
            Path file = SegmentFile.list(node.files.logDirectory()).stream()
                    .map(SegmentFile::path)
                    .filter(path -> path.toFile().length() > 400_000)
                    .skip(2)
                    .findFirst()
                    .orElseThrow();
            FileFaults.flip(file, 100_000, 0);
            damaged.add(file);
        }

        group.awaitTrue("the scrub", () -> damaged.stream().noneMatch(RaftRecoveryTest::isFlipped));
        var _ = group.leader();
        group.verify();
    }

    private static boolean isFlipped(Path file) {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "r")) {
            bytes.seek(100_000);
            return bytes.read() != 'x';
        } catch (IOException _) {
            return false;
        }
    }

    private static void truncateFrom(FaultyNode node, long index) throws IOException {
        for (SegmentFile file : SegmentFile.list(node.files.logDirectory())) {
            FileFaults.truncate(file.path(), FileFaults.endOf(file, index - 1));
        }
    }
}
