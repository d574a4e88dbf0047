package dev.stationmaster.engine.meta;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.metadata.AuditEntry;
import dev.stationmaster.metadata.MetadataStores;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class RowSweepTest {
    private static final Instant TODAY = Instant.parse("2026-06-01T12:00:00Z");
    private static final Instant NEXT_MONTH = TODAY.plus(Duration.ofDays(30));

    private final MetadataStores stores = MetadataStores.inMemory();

    @Test
    void aDateThatJumpedDeletesRowsOnlyAfterItHasLasted() {
        stores.audit().addAll(List.of(new AuditEntry(0, "", "test", "", "Changed", "root", "", TODAY)));
        sweep(TODAY, 1);

        sweep(NEXT_MONTH, SweepDelay.SWEEPS_SKIPPED);
        sweep(TODAY, 1);
        sweep(NEXT_MONTH, SweepDelay.SWEEPS_SKIPPED);
        assertThat(stores.audit().list(Long.MAX_VALUE, 9)).hasSize(1);

        sweep(NEXT_MONTH, 1);
        assertThat(stores.audit().list(Long.MAX_VALUE, 9)).isEmpty();
    }

    /// Each time as a new leader.
    private void sweep(Instant now, int times) {
        for (int i = 0; i < times; i++) {
            new RowSweep(stores, () -> now).sweep();
        }
    }
}
