package dev.stationmaster.engine.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.partition.Partition;
import dev.stationmaster.engine.partition.Settings;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand.PurgeStream;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@IntegrationTest
class PurgeSlicesTest {
    private static final byte[] NONE = new byte[0];
    private static final int MESSAGES = 80_000;

    @TempDir
    private Path directory;

    private Partition partition;

    /// Odd sequences have the subject `s.odd`, even ones `s.even.N` with 2,000 values of N.
    @BeforeEach
    void fill() {
        partition = Partition.create(1, new Settings().stream(), 0, directory);
        for (int i = 1; i <= MESSAGES; i++) {
            partition.append(i % 2 == 1 ? "s.odd" : "s.even." + i % 4000, NONE, NONE, 1);
        }
    }

    @AfterEach
    void close() {
        partition.close();
    }

    @ParameterizedTest
    @CsvSource({
        "'', 70001, 0, 70000",
        "'', 0, 5, 79995",
        "s.odd, 0, 0, 40000",
        "s.odd, 0, 5, 39995",
        "s.even.*, 70001, 0, 35000"
    })
    void noCommandRemovesMoreThanASlice(String filter, long before, long keep, long purged) {
        List<Long> counts = run(new PurgeSlices(partition, new PurgeStream(1, filter, before, keep)));

        assertThat(counts).allMatch(count -> count <= PurgeSlices.MESSAGES_MAX);
        assertThat(counts.stream().mapToLong(Long::longValue).sum()).isEqualTo(purged);
        assertThat(partition.stats().messages()).isEqualTo(MESSAGES - purged);
    }

    @Test
    void whatIsCheapIsOneCommand() {
        assertThat(run(new PurgeSlices(partition, new PurgeStream(1, "s.even.2", 0, 0))))
                .containsExactly(20L);
        assertThat(run(new PurgeSlices(partition, new PurgeStream(1, "", 0, 0))))
                .containsExactly(MESSAGES - 20L);
    }

    @Test
    void messagesToKeepStayWhenNewerOnesAreRemovedMeanwhile() {
        PurgeSlices slices = new PurgeSlices(partition, new PurgeStream(1, "", 0, 10_000));
        partition.purge(slices.next());
        for (int sequence = MESSAGES - 10_000; sequence <= MESSAGES; sequence++) {
            partition.deleteMessage(sequence);
        }

        run(slices);

        assertThat(partition.stats().messages()).isEqualTo(10_000);
    }

    private List<Long> run(PurgeSlices slices) {
        List<Long> counts = new ArrayList<>();
        while (slices.hasNext()) {
            Outcome.Done done = (Outcome.Done) partition.purge(slices.next());
            counts.add(ByteBuffer.wrap(done.reply()).getLong());
        }
        return counts;
    }
}
