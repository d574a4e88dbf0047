package dev.stationmaster.gateway.export;

import dev.stationmaster.metadata.DatabaseHealth;
import dev.stationmaster.metadata.DeadLetter;
import dev.stationmaster.metadata.DeadLetterChoice;
import dev.stationmaster.metadata.MetadataStatus;
import dev.stationmaster.metadata.MetadataStores;
import io.micrometer.core.instrument.Timer;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Queries the database for a scrape. A database that hangs delays a scrape by the timeout only, and blocks at most
/// one query of each kind. Thread-safe.
final class DatabaseProbe {
    /// @param schemaViolations how many of all dead letters a schema rejected
    record DeadLetterCounts(Map<String, Long> byStation, long schemaViolations) {
        long others() {
            long all = byStation.values().stream().mapToLong(Long::longValue).sum();
            return Math.max(0, all - schemaViolations);
        }
    }

    /// @param deadLetters empty if they could not be counted in time
    record Reading(DatabaseHealth health, Optional<DeadLetterCounts> deadLetters) {
        Reading(boolean isUp, Optional<DeadLetterCounts> deadLetters) {
            this(isUp ? new DatabaseHealth(new MetadataStatus.Ready(0), Optional.empty()) : SILENT, deadLetters);
        }

        boolean isUp() {
            return health.status() instanceof MetadataStatus.Ready;
        }
    }

    private static final DatabaseHealth SILENT =
            new DatabaseHealth(new MetadataStatus.Unavailable("no response"), Optional.empty());

    private final SharedQuery<DatabaseHealth> status;
    private final SharedQuery<DeadLetterCounts> deadLetters;

    /// @param latency records the duration of the status query
    DatabaseProbe(MetadataStores metadata, Timer latency, Clock clock, Duration timeout) {
        this.status = new SharedQuery<>(latency.wrap((Supplier<DatabaseHealth>) metadata::health), timeout);
        DeadLetterChoice rejected = DeadLetterChoice.ALL.ofKind(DeadLetter.Kind.SCHEMA);
        this.deadLetters = new SharedQuery<>(
                () -> new DeadLetterCounts(
                        metadata.deadLetters().countByStation(),
                        metadata.deadLetters().count(rejected, clock.instant())),
                timeout);
    }

    /// Never completes exceptionally.
    CompletableFuture<Reading> read() {
        return status.run()
                .thenCombine(deadLetters.run(), (state, counts) -> new Reading(state.orElse(SILENT), counts));
    }
}
