package dev.stationmaster.engine.replication.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.replication.ReplicatedLog;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class ClosedLogStatusTest {
    /// The node's health report reads the status of each replica, also between its failure and its reopening.
    @Test
    void aReplicaThatWasClosedAfterAFailureStillHasAStatus(@TempDir Path directory) throws Exception {
        try (ThreeLogs logs = new ThreeLogs()) {
            logs.start(directory);
            int leader = logs.awaitLeader();
            logs.propose(leader, 1);
            ReplicatedLog log = logs.log(leader);
            long committed = log.status().commitIndex();

            log.closeBroken("the disk is full");

            assertThat(log.status().lastIndex()).isGreaterThanOrEqualTo(committed);
        }
    }

    @Test
    void aThreadOfRatisThatOutlivesItsLogReportsOnlyOtherFailures(@TempDir Path directory) throws Exception {
        List<String> uncaught = new CopyOnWriteArrayList<>();
        Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
        try (ThreeLogs logs = new ThreeLogs()) {
            logs.start(directory);
            RatisLog log = (RatisLog) logs.log(logs.awaitLeader());
            log.closeBroken("the disk is full");
            Thread.setDefaultUncaughtExceptionHandler((thread, _) -> uncaught.add(thread.getName()));

            Thread.Builder threads = Thread.ofPlatform().group(log.division().getThreadGroup());
            threads.name("late")
                    .start(log.division().getRaftLog()::getNextIndex)
                    .join();
            threads.name("faulty").start(List.of()::getFirst).join();
        } finally {
            Thread.setDefaultUncaughtExceptionHandler(before);
        }

        assertThat(uncaught).contains("faulty").doesNotContain("late");
    }
}
