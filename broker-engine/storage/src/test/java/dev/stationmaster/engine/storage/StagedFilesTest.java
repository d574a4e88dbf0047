package dev.stationmaster.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.metadata.TestOwnership;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StagedFilesTest implements StagedFiles.Source {
    private static final int CHUNK = SnapshotFile.CHUNK_BYTES;

    @TempDir
    Path base;

    private final byte[] segment = new byte[2 * CHUNK + 10];
    private Path source;
    private Path group;
    private PinnedFiles pinned;
    private StagedFiles staged;
    private long downloaded;

    @BeforeEach
    void pinASource() throws IOException {
        new Random(1).nextBytes(segment);
        source = Files.createDirectories(base.resolve("source/7")).getParent();
        group = Files.createDirectories(base.resolve("group/7")).getParent();
        Files.write(source.resolve("7/1.seg"), segment);
        new CheckpointFile(source).write(1, 50, new byte[0]);
        pinned = PinnedFiles.pin(TestOwnership.of(source), "transfer");
        staged = new StagedFiles(TestOwnership.of(group));
    }

    @Override
    public byte[] readChunk(int file, long offset) throws IOException {
        byte[] chunk = pinned.readChunk(file, offset);
        downloaded += pinned.files().get(file).name().equals("checkpoint") ? 0 : chunk.length;
        return chunk;
    }

    @Override
    public boolean chunkMatches(int file, long offset, byte[] digest) throws IOException {
        return Arrays.equals(digest, SnapshotFile.digest(pinned.readChunk(file, offset)));
    }

    @Test
    void theSourceMayAppendAndDeleteWhileItsFilesAreCopied() throws IOException {
        Files.write(source.resolve("7/1.seg"), new byte[5], StandardOpenOption.APPEND);
        Files.delete(source.resolve("7/1.seg"));
        new CheckpointFile(source).write(1, 60, new byte[0]);
        Files.write(group.resolve("7/0.seg"), new byte[1]);

        receive();
        staged.install();

        assertInstalled();
        assertThat(group.resolve("7/0.seg")).doesNotExist();
    }

    @Test
    void anEqualFileIsNotDownloaded() throws IOException {
        Files.write(group.resolve("7/1.seg"), segment);

        receive();
        staged.install();

        assertInstalled();
        assertThat(downloaded).isZero();
    }

    @Test
    void aDamagedFileIsDownloadedFromTheDamageOnAndIsNotWrittenToWhileInUse() throws IOException {
        byte[] damaged = segment.clone();
        damaged[CHUNK + 3] ^= 1;
        Files.write(group.resolve("7/1.seg"), damaged);

        receive();
        assertThat(group.resolve("7/1.seg")).hasBinaryContent(damaged);
        staged.install();

        assertInstalled();
        assertThat(downloaded).isEqualTo(CHUNK + 10);
    }

    @Test
    void aCrashBeforeTheFirstRenameChangesNothing() throws IOException {
        receive();

        new StagedFiles(TestOwnership.of(group)).finishInstallation();

        assertThat(group.resolve("checkpoint")).doesNotExist();
    }

    @Test
    void aCrashBetweenTheRenamesIsFinishedAtTheNextStart() throws IOException {
        receive();
        Files.move(base.resolve("group.staged"), base.resolve("group.new"));
        Files.move(group, base.resolve("group.old"));

        new StagedFiles(TestOwnership.of(group)).finishInstallation();

        assertInstalled();
    }

    @Test
    void aNameOutsideOfTheDirectoryIsRefused() {
        assertThatThrownBy(() -> staged.receive(List.of(new SnapshotFile("../other", 1)), this, _ -> {}))
                .hasMessageContaining("'../other', which is outside of");
    }

    private void receive() throws IOException {
        staged.receive(pinned.files(), this, _ -> {});
    }

    private void assertInstalled() throws IOException {
        assertThat(group.resolve("7/1.seg")).hasBinaryContent(segment);
        assertThat(new CheckpointFile(group).read().orElseThrow().index()).isEqualTo(50);
        assertThat(base).isDirectoryNotContaining("glob:**/group.*");
    }
}
