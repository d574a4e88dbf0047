package dev.stationmaster.engine.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.contract.DataLoss;
import dev.stationmaster.engine.group.RepairStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LossRecordTest {
    @TempDir
    private Path directory;

    @Test
    void messagesThatAreFoundAgainAfterARestartAreCountedOnce() {
        LossRecord before = new LossRecord(directory, 2);
        before.onRepairStatus("r3-1", lostThrough(250), 1_000);
        before.onRepairStatus("r3-1", lostThrough(250), 2_000);

        LossRecord after = new LossRecord(directory, 2);
        after.onRepairStatus("r3-1", lostThrough(250), 3_000);
        assertThat(after.losses()).containsExactly(lost(1_000, 250));

        after.onRepairStatus("r3-1", lostThrough(251), 4_000);
        assertThat(new LossRecord(directory, 2).losses()).containsExactly(lost(4_000, 251));
    }

    @Test
    void aLossThatCouldNotBeWrittenIsReportedAndWrittenLater() throws IOException {
        Path absent = directory.resolve("absent");
        LossRecord record = new LossRecord(absent, 2);
        record.onRepairStatus("r3-1", lostThrough(1), 1_000);
        assertThat(record.losses()).containsExactly(lost(1_000, 1));

        Files.createDirectory(absent);
        record.maybeSave();
        assertThat(new LossRecord(absent, 2).losses()).containsExactly(lost(1_000, 1));
    }

    @Test
    void version1IsReadAndALaterOneIsRefused() throws IOException {
        Files.writeString(directory.resolve("losses.json"), """
                {"version":1,"counted":[{"stream":"orders$1","sequence":1}],"losses":[
                {"kind":"lost-messages","node":2,"group":"r3-1","atMillis":1000,"count":1,"streams":["orders$1"]}]}
                """);
        assertThat(new LossRecord(directory, 2).losses()).containsExactly(lost(1_000, 1));

        Files.writeString(directory.resolve("losses.json"), "{\"version\":2}");
        assertThatThrownBy(() -> new LossRecord(directory, 2))
                .isInstanceOf(StartFailure.class)
                .hasMessageContaining("losses.json");
    }

    private static DataLoss lost(long atMillis, long count) {
        return new DataLoss(DataLoss.LOST_MESSAGES, 2, "r3-1", atMillis, count, List.of("orders$1"));
    }

    /// A replica lists only its latest 100.
    private static RepairStatus lostThrough(long last) {
        List<RepairStatus.LostMessage> listed = LongStream.rangeClosed(Math.max(1, last - 99), last)
                .mapToObj(sequence -> new RepairStatus.LostMessage("orders$1", sequence))
                .toList();
        return new RepairStatus(0, 0, last, "", 0, 0, 0, listed);
    }
}
