package dev.stationmaster.engine.meta;

import dev.stationmaster.metadata.DeadLetterSequences;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.RowRetention;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Removes rows past their retention from the metadata every two minutes, while this node leads the meta group: one
/// node does it. Confined to the thread of its duty.
public final class RowSweep {
    private static final Logger log = LoggerFactory.getLogger(RowSweep.class);
    private static final Duration PAUSE = Duration.ofMinutes(2);

    private final MetadataStores stores;
    private final Supplier<Instant> clock;
    private final Consumer<List<DeadLetterSequences>> onExpired;

    RowSweep(MetadataStores stores, Supplier<Instant> clock, Consumer<List<DeadLetterSequences>> onExpired) {
        this.onExpired = onExpired;
        this.stores = stores;
        this.clock = clock;
    }

    /// @param onExpired receives the dead letters that were deleted
    public static LeaderDuty duty(
            MetadataStores stores, Supplier<Instant> clock, Consumer<List<DeadLetterSequences>> onExpired) {
        return new LeaderDuty(
                "row sweep", Duration.ofSeconds(5), PAUSE, () -> new RowSweep(stores, clock, onExpired)::sweep);
    }

    void sweep() {
        try {
            Instant now = clock.get();
            if (!SweepDelay.tryBegin(stores.settings(), now)) {
                return;
            }
            RowRetention retention = RowRetention.of(stores.settings());
            int removed = tryDelete(() -> sweepDeadLetters(retention, now))
                    + tryDelete(() -> retention.sweepOtherRows(stores, now));
            if (removed > 0) {
                log.info("Deleted {} expired rows from the metadata database", removed);
            }
        } catch (MetadataException away) {
            logFailure(away);
        }
    }

    /// Dead letters are kept if their deletion cannot be reported.
    private int sweepDeadLetters(RowRetention retention, Instant now) {
        List<DeadLetterSequences> expired = new DeadLetterExpiry(stores, retention.deadLetters(), now).report();
        int removed = retention.sweepDeadLetters(stores, now);
        onExpired.accept(expired);
        return removed;
    }

    private static int tryDelete(IntSupplier deletion) {
        try {
            return deletion.getAsInt();
        } catch (MetadataException failure) {
            logFailure(failure);
            return 0;
        }
    }

    /// An outage is logged elsewhere.
    private static void logFailure(MetadataException failure) {
        log.atLevel(failure.kind() == MetadataException.Kind.UNAVAILABLE ? Level.DEBUG : Level.WARN)
                .log("Failed to delete expired rows from the metadata database; will retry: {}", failure.getMessage());
    }
}
