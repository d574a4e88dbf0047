package dev.stationmaster.engine.replication.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.replication.LogReplica.Position;
import dev.stationmaster.engine.replication.Payloads;
import dev.stationmaster.engine.simulation.disk.SimulatedDisk;
import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

@IntegrationTest
class LogFilesPowerCutTest {
    private final SimulatedDisk disk = new SimulatedDisk();
    private final List<Integer> replayed = new ArrayList<>();
    private Path directory = disk.mount(() -> {});

    @Test
    void theDirectoryOfANewLogSurvivesAPowerCut() throws IOException {
        directory = directory.resolve("log/r1-1");
        try (LogFiles log = open()) {
            write(log, 1);
            log.flush();
        }
        loseAllUnflushed();

        open().close();
        assertThat(replayed).containsExactly(1);
    }

    @Test
    void anEntryThatWasReplayedFromThePageCacheSurvivesAPowerCut() throws IOException {
        try (LogFiles killed = open()) {
            write(killed, 1);
        }
        open().close();
        assertThat(replayed).containsExactly(1);
        loseAllUnflushed();

        open().close();
        assertThat(replayed).containsExactly(1);
    }

    @Test
    void anEntryAfterTheTornFirstWriteOfAnOpeningNeverComesBack() throws IOException {
        try (LogFiles log = open()) {
            write(log, 1);
            log.flush();
        }
        try (LogFiles log = open()) {
            write(log, 2);
            write(log, 3);
        }
        try (FileChannel slot = FileChannel.open(directory.resolve("slot-0.log"), StandardOpenOption.WRITE)) {
            slot.write(ByteBuffer.allocate(UncachedFile.BLOCK), UncachedFile.BLOCK);
        }
        try (LogFiles log = open()) {
            write(log, 4);
            log.flush();
        }

        open().close();
        assertThat(replayed).containsExactly(1, 4);
    }

    private void loseAllUnflushed() {
        disk.losePower(() -> 0);
    }

    private LogFiles open() throws IOException {
        replayed.clear();
        return LogFiles.open(directory, Position.NONE, false, record -> replayed.add((int) record.header()[0]));
    }

    /// The entry fills one block.
    private static void write(LogFiles log, int number) throws IOException {
        log.append(new byte[] {(byte) number}, Payloads.of(new byte[UncachedFile.BLOCK - LogRecord.FIXED - 1]));
        log.write(false);
    }
}
