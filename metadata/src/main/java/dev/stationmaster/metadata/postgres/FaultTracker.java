package dev.stationmaster.metadata.postgres;

import dev.stationmaster.metadata.DatabaseFault;
import dev.stationmaster.metadata.DatabaseFault.Cause;
import dev.stationmaster.metadata.MetadataException;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Explains the statements that the server refuses, and knows whether it still refuses them. Thread-safe.
///
/// A fault that shows in the [Catalog] lasts until the catalog no longer has it. Any other, such as a full disk, shows
/// only when a statement fails. It lasts until the same operation succeeds, or has not failed for [#LIFETIME].
final class FaultTracker implements AutoCloseable {
    /// Longer than the pause between two sweeps of expired rows, the rarest operation that repeats.
    static final Duration LIFETIME = Duration.ofSeconds(150);

    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(2);

    private static final String READ_ONLY_TRANSACTION = "25006";
    private static final String DISK_FULL = "53100";
    private static final String MISSING_RIGHT = "42501";
    private static final String MISSING_TABLE = "42P01";
    private static final Set<String> STATES_IN_CATALOG = Set.of(READ_ONLY_TRANSACTION, MISSING_RIGHT, MISSING_TABLE);

    /// No input causes these in the schema as it was installed: access rules, missing objects, system
    /// errors, damage, a trigger's errors, objects in the wrong state, and not-null and check constraints.
    /// A missing table that the catalog does not report has not been migrated yet.
    private static final String STATES_OF_SERVER = "(?!" + MISSING_TABLE + ")(42|58|XX|P0)...|55000|23502|23514";

    private record Failure(DatabaseFault fault, long atNanos) {}

    private final Supplier<Optional<DatabaseFault>> catalog;
    private final LongSupplier nanos;

    /// By operation, of which the code has a fixed number.
    private final Map<Object, Failure> failures = new ConcurrentHashMap<>();

    private final AtomicBoolean isRechecking = new AtomicBoolean();
    private volatile Optional<DatabaseFault> inCatalog = Optional.empty();
    private volatile boolean isClosed;

    /// @param catalog queries the server, and throws [MetadataException] if it is unavailable
    FaultTracker(Supplier<Optional<DatabaseFault>> catalog, LongSupplier nanos) {
        this.catalog = catalog;
        this.nanos = nanos;
    }

    /// The caller must have returned its connection, because this may query the server.
    ///
    /// @param operation equal for all executions of the same code
    /// @param state the SQLSTATE
    /// @param reason the server's message
    DatabaseFault onRefused(Object operation, String state, String reason) {
        Optional<DatabaseFault> explained = STATES_IN_CATALOG.contains(state) ? tryReadCatalog() : Optional.empty();
        if (explained.isPresent()) {
            maybeStartRechecking();
            return explained.get();
        }
        if (state.equals(READ_ONLY_TRANSACTION)) {
            // It has just become writable, or this was a connection to the former primary.
            return Catalog.READ_ONLY;
        }
        String quoted = reason.replaceFirst("^ERROR: ", "").replaceFirst("\\.?$", ".");
        DatabaseFault fault;
        if (state.equals(DISK_FULL)) {
            fault = new DatabaseFault(
                    Cause.DISK_FULL, "The database server's disk is full: " + quoted, "Free or add space on it.");
        } else if (state.matches(STATES_OF_SERVER)) {
            fault = new DatabaseFault(
                    Cause.REJECTED,
                    "The database rejected a statement: " + quoted,
                    "See PostgreSQL's log, and undo any change to Stationmaster's tables.");
        } else {
            return new DatabaseFault(Cause.REQUEST, "The database rejected the request: " + quoted, "");
        }
        failures.put(operation, new Failure(fault, nanos.getAsLong()));
        return fault;
    }

    void onSuccess(Object operation) {
        failures.remove(operation);
    }

    /// Queries the server.
    ///
    /// @throws MetadataException if it is unavailable
    Optional<DatabaseFault> check() {
        Optional<DatabaseFault> found = catalog.get();
        return found.isPresent() ? found : latestFailure();
    }

    /// The fault that this process's statements have met, while it lasts. Never blocks.
    Optional<DatabaseFault> observed() {
        return inCatalog.or(this::latestFailure);
    }

    private Optional<DatabaseFault> latestFailure() {
        long now = nanos.getAsLong();
        return failures.values().stream()
                .filter(failure -> now - failure.atNanos() < LIFETIME.toNanos())
                .min(Comparator.comparingLong(failure -> now - failure.atNanos()))
                .map(Failure::fault);
    }

    private Optional<DatabaseFault> tryReadCatalog() {
        Optional<DatabaseFault> found;
        try {
            found = catalog.get();
        } catch (MetadataException _) {
            // An outage is reported as such.
            found = Optional.empty();
        }
        inCatalog = found;
        return found;
    }

    /// The statement may never be repeated, so nothing else would notice the repair.
    private void maybeStartRechecking() {
        if (isRechecking.compareAndSet(false, true)) {
            Thread.ofVirtual().name("database recheck").start(this::recheck);
        }
    }

    private void recheck() {
        try {
            do {
                Thread.sleep(RECHECK_INTERVAL);
            } while (!isClosed && tryReadCatalog().isPresent());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return;
        } finally {
            isRechecking.set(false);
        }
        if (!isClosed && inCatalog.isPresent()) {
            maybeStartRechecking();
        }
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
