package dev.stationmaster.engine.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.replication.GroupId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class AtomicBatchesTest {
    private static final StreamRef STREAM = new StreamRef(1, "S", List.of("s"), new GroupId("r1-1"), 1, "", 0);
    private static final byte[] MEBIBYTE = new byte[1 << 20];

    private final Queue<Runnable> timers = new ArrayDeque<>();
    private final List<String> abandoned = new ArrayList<>();
    private long nanos;
    private final AtomicBatches batches = new AtomicBatches(
            () -> nanos, (_, task) -> timers.add(task), (_, batch, reason) -> abandoned.add(batch + " " + reason));

    @Test
    void anIdleBatchIsAbandonedAndAnActiveOneIsNot() {
        add("idle", 1, new byte[0]);
        add("active", 1, new byte[0]);
        nanos = TimeUnit.SECONDS.toNanos(9);
        add("active", 2, new byte[0]);
        nanos = TimeUnit.SECONDS.toNanos(10);
        timers.remove().run();

        assertThat(abandoned).containsExactly("idle timeout");
        assertThat(add("idle", 2, new byte[0]))
                .isEqualTo(new AtomicBatches.Refused(JetStreamErrors.ATOMIC_BATCH_INCOMPLETE));
        assertThat(add("active", 3, new byte[0])).isInstanceOf(AtomicBatches.Staged.class);
    }

    @Test
    void aStreamHasAtMostFiftyOpenBatches() {
        for (int i = 0; i < 50; i++) {
            assertThat(add("b" + i, 1, new byte[0])).isInstanceOf(AtomicBatches.Staged.class);
        }

        assertThat(add("extra", 1, new byte[0]))
                .isEqualTo(new AtomicBatches.Refused(JetStreamErrors.ATOMIC_TOO_MANY_IN_FLIGHT));
    }

    @Test
    void anOversizedBatchIsAbandonedAndReleasesItsMemory() {
        // Together these exceed the node's limit of 64 MiB, unless each is released.
        for (int batch = 0; batch < 6; batch++) {
            for (int sequence = 1; sequence < 16; sequence++) {
                assertThat(add("b", sequence, MEBIBYTE)).isInstanceOf(AtomicBatches.Staged.class);
            }
            assertThat(add("b", 16, MEBIBYTE)).asString().contains("exceed the limit of 16777216");
        }

        assertThat(abandoned).hasSize(6).containsOnly("b large");
    }

    private AtomicBatches.Step add(String batch, int sequence, byte[] payload) {
        byte[] headers = HeaderBlock.of("Nats-Batch-Sequence", Integer.toString(sequence));
        return batches.add(STREAM, batch, new Message("s", "", headers, payload), null);
    }
}
