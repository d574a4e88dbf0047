package dev.stationmaster.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.simulation.disk.HeldFiles;
import dev.stationmaster.engine.simulation.disk.SimulatedDisk;
import dev.stationmaster.metadata.TestOwnership;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// No file can be deleted until a test calls [#release].
class ObsoleteFilesTest {
    private final Path root = new SimulatedDisk().mount(() -> {});
    private final Path segment = Segment.path(root, 1);

    @BeforeEach
    void hold() {
        HeldFiles.setHeld(root, true);
    }

    @AfterEach
    void release() {
        HeldFiles.setHeld(root, false);
        ObsoleteFiles.retry(root.getFileSystem());
    }

    @Test
    void aPurgedSegmentIsDeletedLater() throws IOException {
        SegmentLog log = SegmentLog.create(root, 5);
        append(log, 1);
        log.onCheckpointDurable(log.writeImage(new DataOutputStream(OutputStream.nullOutputStream())));
        log.onAllRemoved();
        log.onCheckpointDurable(log.writeImage(new DataOutputStream(OutputStream.nullOutputStream())));
        append(log, 2);
        assertThat(Files.exists(segment)).isTrue();

        release();

        assertThat(Files.exists(segment)).isFalse();
        assertThat(log.read(2)).isNotNull();
    }

    @Test
    void anExpiredIdFileIsDeletedLater() {
        IdLog log = IdLog.create(root, 5);
        long number = log.startFile();
        log.flushWrites();
        Path file = log.find(number).path();
        log.dropFile(number);
        assertThat(Files.exists(file)).isTrue();

        release();

        assertThat(Files.exists(file)).isFalse();
    }

    @Test
    void aLeftoverWhoseNameIsUsedAgainLosesItsContentAndIsNotDeleted() throws IOException {
        Files.write(segment, new byte[5000]);
        append(SegmentLog.create(root, 5), 1);

        release();

        assertThat(Files.size(segment)).isBetween(1L, 500L);
    }

    @Test
    void leftoversNeitherBlockSnapshotsNorTakeTheirFilesAlong() throws IOException {
        Path group = Files.createDirectory(root.resolve("group"));
        for (String content : List.of("first", "second")) {
            ObsoleteFiles.delete(Files.writeString(group.resolve("1.seg"), "obsolete"));
            Files.writeString(
                    Files.createDirectory(root.resolve("group.staged")).resolve("1.seg"), content);
            new StagedFiles(TestOwnership.of(group)).install();
        }

        release();

        assertThat(Files.readString(group.resolve("1.seg"))).isEqualTo("second");
        assertThat(TestOwnership.of(root).tree()).hasSize(3);
    }

    @Test
    void pinnedAndStagedFilesAreDeletedLater() throws IOException {
        Files.createFile(Files.createDirectory(root.resolve("group.staged")).resolve("1.seg"));
        Files.createFile(Files.createDirectory(root.resolve("group.pinned")).resolve("1.seg"));
        PinnedFiles.releaseAll(TestOwnership.of(root).resolve("group"));
        new StagedFiles(TestOwnership.of(root).resolve("group")).discard();

        release();

        assertThat(TestOwnership.of(root).tree()).hasSize(1);
    }

    @Test
    void aRealDiskIsRetriedInTheBackground(@TempDir Path base) throws IOException {
        Path directory = Files.createDirectory(base.resolve("obsolete"));
        Path obstacle = Files.createFile(directory.resolve("obstacle"));
        ObsoleteFiles.delete(directory);
        assertThat(ObsoleteFiles.isPending(base)).isTrue();

        Files.delete(obstacle);

        await().atMost(Duration.ofMinutes(1)).until(() -> Files.notExists(directory));
    }

    private static void append(SegmentLog log, long sequence) {
        log.append(sequence, sequence, "s", new byte[0], new byte[10], 10, 600);
        log.flushWrites();
    }
}
