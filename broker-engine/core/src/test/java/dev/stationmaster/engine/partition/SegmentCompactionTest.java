package dev.stationmaster.engine.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.replication.PartitionCommand.PurgeStream;
import dev.stationmaster.engine.storage.DamagedRecordException;
import dev.stationmaster.engine.storage.SegmentCompaction.Progress;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// [PartitionPropertyTest] also compacts, between random commands and crashes.
class SegmentCompactionTest {
    private static final int SEGMENT_BYTES = 1 << 20;
    private static final String LARGE = "v".repeat(10_000);

    @TempDir
    private Path directory;

    private Partition partition;
    private byte[] image;

    @BeforeEach
    void createBucket() {
        Settings settings = new Settings();
        settings.maxPerSubject = 1;
        partition = Partition.create(7, settings.stream(), 1, directory, SEGMENT_BYTES);
    }

    @AfterEach
    void close() {
        partition.close();
    }

    @Test
    void oldFilesStayUntilACheckpointNamesTheNewOnes() throws IOException {
        fillWithColdKeys();
        List<Path> before = DiskContents.files(directory);

        compactAll();
        assertThat(DiskContents.files(directory)).containsAll(before).hasSizeGreaterThan(before.size());
        restart();
        assertThat(DiskContents.files(directory)).isEqualTo(before);

        compactAll();
        checkpoint();
        restart();
        assertThat(DiskContents.bytes(directory)).isLessThan(60_000);
        assertThat(partition.stats().messages()).isEqualTo(4);
        assertThat(text(101)).isEqualTo("cold 100");
    }

    @Test
    void nothingIsCopiedWithoutSpaceForIt() throws IOException {
        fillWithColdKeys();
        partition.compaction().scan();
        partition.compaction().scan();

        assertThat(partition.tryStartCompaction(100)).isFalse();
        assertThat(partition.tryStartCompaction(SEGMENT_BYTES)).isTrue();
    }

    @Test
    void theFirstSegmentIsLeftAloneWhileRetentionTrimsIt() {
        for (int i = 0; i < 150; i++) {
            put("s." + i, LARGE);
        }
        for (int first = 90; first < 95; first++) {
            partition.purge(new PurgeStream(7, "", first, 0));
            partition.compaction().scan();
            assertThat(partition.tryStartCompaction(Long.MAX_VALUE)).isFalse();
        }
        partition.compaction().scan();
        assertThat(partition.tryStartCompaction(Long.MAX_VALUE)).isTrue();
    }

    @Test
    void aLongGapTakesNoSpaceInTheIndex() throws IOException {
        put("s.a", "a");
        for (int i = 0; i < 20_000; i++) {
            put("s.hot", "");
        }

        compactAll();
        checkpoint();
        restart();

        assertThat(DiskContents.bytes(directory)).isLessThan(10_000);
        assertThat(text(1)).isEqualTo("a");
        assertThat(partition.sequenceAt(3)).isEqualTo(20_001);
    }

    @Test
    void aSegmentWithADamagedLiveRecordIsKeptUntilItIsRepaired() throws IOException {
        fillWithColdKeys();
        Path file = DiskContents.filesWith("cold 200", directory).getFirst();
        String intact = Files.readString(file, StandardCharsets.ISO_8859_1);
        Files.writeString(file, intact.replace("cold 200", "cold 2O0"), StandardCharsets.ISO_8859_1);

        compactAll();
        checkpoint();
        assertThat(DiskContents.filesWith("cold 2O0", directory)).containsExactly(file);
        assertThatThrownBy(() -> partition.load(201)).isInstanceOf(DamagedRecordException.class);

        Files.writeString(file, intact, StandardCharsets.ISO_8859_1);
        checkpoint();
        checkpoint();
        for (int scans = 0; scans < 12; scans++) {
            compactAll();
        }
        checkpoint();
        assertThat(file).doesNotExist();
        assertThat(text(201)).isEqualTo("cold 200");
    }

    @Test
    void aMessageErasedAfterItWasCopiedIsErasedFromTheCopy() throws IOException {
        put("s.a", "first secret");
        put("s.b", "second secret");
        put("s.c", "kept");
        erase(1);
        assertThat(partition.tryStartCompaction(Long.MAX_VALUE)).isTrue();
        assertThat(partition.compact(1)).isEqualTo(Progress.RUNNING);

        erase(2);
        put("s.d", "appended meanwhile");
        assertThat(partition.compact(SEGMENT_BYTES)).isEqualTo(Progress.FINISHED);
        partition.compaction().scheduleErasures();
        compactAll();
        checkpoint();
        restart();

        assertThat(DiskContents.filesWith("secret", directory)).isEmpty();
        assertThat(List.of(text(3), text(4))).containsExactly("kept", "appended meanwhile");
    }

    @Test
    void repeatedErasuresLeaveNoTrailOfSmallFiles() throws IOException {
        for (int i = 0; i < 20; i++) {
            put("s.kept" + i, "kept");
            put("s.gone", "secret");
            erase(partition.lastSequence());
            compactAll();
            checkpoint();
        }
        assertThat(DiskContents.files(directory)).hasSize(1);
        assertThat(partition.stats().messages()).isEqualTo(20);
    }

    @Test
    void aRewriteNeverOverwritesAFileThatTheCheckpointNames() throws IOException {
        put("s.a", "kept");
        put("s.b", "secret");
        erase(2);
        compactAll();
        checkpoint();
        restart();

        partition.deleteMessage(1);
        put("s.c", "new!");
        put("s.d", "secret");
        erase(4);
        compactAll();
        restart();

        assertThat(text(1)).isEqualTo("kept");
    }

    private void fillWithColdKeys() throws IOException {
        for (int i = 0; i < 300; i++) {
            put(i % 100 == 0 ? "s.cold" + i : "s.hot", i % 100 == 0 ? "cold " + i : LARGE);
        }
        checkpoint();
    }

    private void put(String subject, String text) {
        partition.append(subject, new byte[0], text.getBytes(StandardCharsets.UTF_8), partition.lastSequence() + 2);
    }

    private String text(long sequence) {
        return new String(partition.load(sequence).payload(), StandardCharsets.UTF_8);
    }

    private void erase(long sequence) {
        partition.deleteMessage(sequence);
        partition.compaction().erase(sequence);
        partition.compaction().scheduleErasures();
    }

    private void compactAll() {
        partition.compaction().scan();
        partition.compaction().scan();
        while (partition.tryStartCompaction(Long.MAX_VALUE)) {
            partition.compact(SEGMENT_BYTES);
        }
    }

    private void checkpoint() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        partition.onCheckpointDurable(partition.writeImage(new DataOutputStream(bytes)));
        image = bytes.toByteArray();
    }

    private void restart() throws IOException {
        partition.close();
        partition = Partition.restore(new DataInputStream(new ByteArrayInputStream(image)), directory, SEGMENT_BYTES);
    }
}
