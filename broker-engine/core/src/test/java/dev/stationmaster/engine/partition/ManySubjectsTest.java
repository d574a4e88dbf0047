package dev.stationmaster.engine.partition;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.stationmaster.engine.replication.PartitionCommand.PurgeStream;
import dev.stationmaster.engine.stream.SubjectPage;
import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A stream with more subjects than a segment takes, so that the first segment's are read from its summary.
@IntegrationTest
class ManySubjectsTest {
    private static final byte[] NONE = new byte[0];
    private static final int SUBJECTS = 70_000;

    @TempDir
    private Path directory;

    private Partition partition;

    @BeforeEach
    void fill() {
        Settings settings = new Settings();
        settings.maxPerSubject = 2;
        partition = Partition.create(1, settings.stream(), 0, directory);
        for (int i = 1; i <= SUBJECTS; i++) {
            partition.append(subject(i), NONE, NONE, 1);
        }
    }

    @AfterEach
    void close() {
        partition.close();
    }

    private static String subject(int number) {
        return "s." + number % 10 + "." + (1_000_000 + number);
    }

    @Test
    void subjectsAreFoundAndTrimmedAfterARestartInNoMoreHeap() throws IOException {
        long running = partition.heapBytes();
        partition = BulkRemovalTest.restarted(partition, directory);
        assertThat(partition.heapBytes()).isEqualTo(running).isLessThan(SUBJECTS * 64L);

        for (int i = 0; i < 3; i++) {
            partition.append(subject(4711), NONE, NONE, 2);
        }

        assertThat(partition.has(4711)).isFalse();
        assertThat(partition.next(0, List.of(subject(4711)))).isEqualTo(SUBJECTS + 2);
        assertThat(partition.next(0, List.of(subject(4712)))).isEqualTo(4712);
        assertThat(partition.next(100, List.of("s.7.*"))).isEqualTo(107);
        assertThat(partition.count(30_001, List.of("s.7.*"))).isEqualTo(4000);
        SubjectPage page = partition.subjects("s.3.*", 10, 2);
        assertThat(page.total()).isEqualTo(SUBJECTS / 10);
        assertThat(page.messages().keySet()).containsExactly(subject(103), subject(113));

        partition.purge(new PurgeStream(1, "", 0, 2));
        assertThat(partition.stats().subjectCount()).isEqualTo(1);
        assertThat(partition.heapBytes()).isLessThan(running / 10);
    }

    @Test
    void aSubjectDamagedInTheSummaryIsReadFromTheRecords() throws IOException {
        assertThat(partition.next(0, List.of(subject(5)))).isEqualTo(5);
        Path sealed = directory.resolve("000000000001.seg");
        byte[] bytes = Files.readAllBytes(sealed);
        bytes[new String(bytes, StandardCharsets.ISO_8859_1).lastIndexOf(subject(4711)) + 6] ^= 1;
        Files.write(sealed, bytes);

        assertThat(partition.next(0, List.of(subject(4711)))).isEqualTo(4711);
        partition = BulkRemovalTest.restarted(partition, directory);
        assertThat(partition.lastSequenceOf(subject(4711))).isEqualTo(4711);
    }

    /// Looking at a subject makes a string of it, so allocated bytes count the subjects that were looked at.
    @Test
    void aFilteredReaderLooksAtNewMessagesOnly() {
        ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = thread.getCurrentThreadAllocatedBytes();
        for (int i = SUBJECTS + 1; i <= SUBJECTS + 100; i++) {
            partition.append(subject(i), NONE, NONE, 1);
            assertThat(partition.count(i, List.of("s.7.*"))).isEqualTo(i % 10 == 7 ? 1 : 0);
            assertThat(partition.next(i, List.of("s.7.*"))).isEqualTo(i % 10 == 7 ? i : 0);
        }
        assertThat(thread.getCurrentThreadAllocatedBytes() - before).isLessThan(100L * SUBJECTS * 4);
    }
}
