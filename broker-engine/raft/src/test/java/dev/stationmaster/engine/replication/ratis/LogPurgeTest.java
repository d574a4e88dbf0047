package dev.stationmaster.engine.replication.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class LogPurgeTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /// A new term starts a new segment, so the follower's last entry is the last of a segment that can be purged.
    @Test
    void aFollowerThatMissedAnElectionCatchesUpAfterAPurgeUpToItsLastEntry(@TempDir Path directory) throws Exception {
        catchUpAfterPurge(directory, false);
    }

    /// The follower needs no snapshot, although the leader no longer has the entry before the next one.
    @Test
    void aFollowerWhoseCheckpointEndsJustBeforeTheLeadersLogCatchesUp(@TempDir Path directory) throws Exception {
        catchUpAfterPurge(directory, true);
    }

    @Test
    void aFileThatCannotBeDeletedLeavesNoGapAndIsDeletedLater(@TempDir Path directory) throws Exception {
        try (ThreeLogs group = new ThreeLogs()) {
            group.start(directory);
            Path node = directory.resolve("node-1");
            await().atMost(TIMEOUT).pollInSameThread().until(() -> {
                int leader = group.awaitLeader();
                group.log(leader).transferLeadership(leader % 3 + 1, TIMEOUT.toMillis());
                return closedSegments(node).size() >= 4;
            });
            List<SegmentFile> segments = closedSegments(node);
            // A directory that is not empty cannot be deleted, even by root.
            Path held = segments.getFirst().path();
            Files.delete(held);
            Path obstacle = Files.createFile(Files.createDirectory(held).resolve("obstacle"));
            RatisLog log = (RatisLog) group.log(1);

            log.forgetUpTo(segments.get(1).lastIndex() + 1);
            await().atMost(TIMEOUT).until(log.purge()::hasLeftovers);
            log.forgetUpTo(segments.get(2).lastIndex() + 1);
            group.propose(group.awaitLeader(), 1);
            await().atMost(TIMEOUT).until(() -> group.replica(1).entries.get() == 1);
            assertThat(closedSegments(node)).containsAll(segments);

            Files.delete(obstacle);
            await().atMost(TIMEOUT).until(() -> Files.notExists(segments.get(2).path()));
            assertThat(SegmentFile.list(held.getParent())).first().isEqualTo(segments.get(3));
        }
    }

    private static List<SegmentFile> closedSegments(Path node) throws IOException {
        try (Stream<Path> found = Files.find(node, Integer.MAX_VALUE, (path, _) -> path.endsWith("current"))) {
            return SegmentFile.list(found.findFirst().orElseThrow()).stream()
                    .filter(file -> !file.isOpen())
                    .toList();
        }
    }

    private static void catchUpAfterPurge(Path directory, boolean purgeItsLastEntry) throws Exception {
        try (ThreeLogs group = new ThreeLogs()) {
            group.start(directory);
            int oldLeader = group.awaitLeader();
            int newLeader = oldLeader % 3 + 1;
            int follower = newLeader % 3 + 1;
            group.propose(oldLeader, 1);
            await().atMost(TIMEOUT).until(() -> group.replica(follower).entries.get() == 1);
            long followerIndex = group.replica(follower).appliedPosition().index();
            if (purgeItsLastEntry) {
                group.replica(follower).durable = group.replica(follower).appliedPosition();
                // Ratis reads the index of the checkpoint when it purges.
                group.log(follower).forgetUpTo(followerIndex);
            }

            group.way(oldLeader, follower).partition();
            group.way(newLeader, follower).partition();
            assertThat(group.log(oldLeader).transferLeadership(newLeader, TIMEOUT.toMillis()))
                    .isTrue();
            await().atMost(TIMEOUT).until(group.log(newLeader)::isLeaderReady);
            group.propose(newLeader, 2);
            group.log(newLeader).forgetUpTo(purgeItsLastEntry ? followerIndex + 1 : followerIndex);
            group.way(newLeader, follower).stall();
            // On a slow machine, the old leader can win another election.
            group.way(oldLeader, follower).stall();

            await().atMost(TIMEOUT)
                    .untilAsserted(
                            () -> assertThat(group.replica(follower).entries).hasValue(2));
        }
    }
}
