package dev.stationmaster.metadata.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.metadata.DatabaseFault;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FaultTrackerTest {
    private final AtomicLong nanos = new AtomicLong();
    private final FaultTracker tracker = new FaultTracker(Optional::empty, nanos::get);

    @Test
    void aFailureThatIsNotRepeatedExpires() {
        tracker.onRefused("insert", "P0001", "ERROR: quota exceeded");

        nanos.set(FaultTracker.LIFETIME.toNanos() - 1);
        assertThat(tracker.observed())
                .map(DatabaseFault::text)
                .contains("The database rejected a statement: quota exceeded.");
        nanos.incrementAndGet();
        assertThat(tracker.observed()).isEmpty();
    }

    /// A bad value, a duplicate, a long index entry, a deadlock, a timeout, and a table before its migration.
    @ParameterizedTest
    @ValueSource(strings = {"22P05", "23505", "54000", "40P01", "57014", "42P01"})
    void theFailureOfOneRequestIsNoFault(String state) {
        assertThat(tracker.onRefused("insert", state, "ERROR: no").isTemporary())
                .isFalse();

        assertThat(tracker.observed()).isEmpty();
    }
}
