package dev.stationmaster.engine.meta;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.stationapi.RefusingStores;
import dev.stationmaster.metadata.AuditEntry;
import dev.stationmaster.metadata.DeadLetter;
import dev.stationmaster.metadata.DeadLetterSequences;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.NewDeadLetter;
import dev.stationmaster.metadata.RowRetention;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RowSweepTest {
    private static final Instant TODAY = Instant.parse("2026-06-01T12:00:00Z");
    private static final Instant NEXT_MONTH = TODAY.plus(Duration.ofDays(30));

    private final MetadataStores stores = MetadataStores.inMemory();
    private final List<DeadLetterSequences> expired = new ArrayList<>();

    @Test
    void deadLettersAreAnnouncedOnceAndReportedWhenTheyExpire() {
        stores.settings().put(RowRetention.DEAD_LETTER_HOURS, "1");
        for (long sequence : List.of(4L, 7L)) {
            stores.deadLetters()
                    .add(new NewDeadLetter(
                            "payments",
                            1,
                            9,
                            sequence,
                            DeadLetter.Kind.POISON,
                            "billing",
                            "",
                            1,
                            "",
                            Map.of(),
                            new byte[0],
                            TODAY,
                            TODAY));
        }

        for (int minutes : List.of(40, 50, 55, 61)) {
            sweep(TODAY.plus(Duration.ofMinutes(minutes)), 1);
        }

        assertThat(stores.audit().list(Long.MAX_VALUE, 9))
                .extracting(AuditEntry::message)
                .containsExactly(
                        "2 dead letters of station payments reached the retention of 1 h and were deleted",
                        "2 dead letters of station payments will be deleted within 15 min, unless resent or the"
                                + " dead-letter retention is raised");
        assertThat(expired).singleElement().satisfies(letters -> {
            assertThat(letters.group()).isEqualTo("billing");
            assertThat(letters.sequences()).containsExactlyInAnyOrder(4L, 7L);
        });
    }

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

    @Test
    void otherRowsAreDeletedWhileDeadLettersCannotBe() {
        stores.audit().addAll(List.of(new AuditEntry(0, "", "test", "", "Changed", "root", "", TODAY)));

        new RowSweep(RefusingStores.of(stores, "deadLetters"::equals), () -> NEXT_MONTH, expired::addAll).sweep();

        assertThat(stores.audit().list(Long.MAX_VALUE, 9)).isEmpty();
    }

    /// Each time as a new leader.
    private void sweep(Instant now, int times) {
        for (int i = 0; i < times; i++) {
            new RowSweep(stores, () -> now, expired::addAll).sweep();
        }
    }
}
