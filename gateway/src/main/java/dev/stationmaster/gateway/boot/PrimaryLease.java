package dev.stationmaster.gateway.boot;

import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.SettingsStore;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Elects the one of several gateways that sends notifications and publishes the feed.
///
/// The holder changes a setting at each renewal, and another gateway takes over when it has seen no change for
/// [#TIMEOUT], so clocks need not agree. While the database is unavailable, each gateway keeps its role.
/// A gateway starts as primary, because a repeated notification is better than a lost one. Thread-safe.
final class PrimaryLease implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(PrimaryLease.class);
    private static final String KEY = "hosts.primary-gateway";

    private final SettingsStore settings;
    private final LongSupplier nanos;
    private final String owner = UUID.randomUUID() + " ";
    private volatile boolean isHeld = true;

    // Guarded by this.
    private long renewals;
    private Optional<String> seen = Optional.empty();
    private long seenSinceNanos;

    PrimaryLease(SettingsStore settings, LongSupplier nanos) {
        this.settings = settings;
        this.nanos = nanos;
    }

    boolean isHeld() {
        return isHeld;
    }

    /// Acquires or renews the lease if it can; call it several times within the timeout.
    synchronized void renew() {
        try {
            Optional<String> current = settings.get(KEY);
            long now = nanos.getAsLong();
            if (!current.equals(seen)) {
                seen = current;
                seenSinceNanos = now;
            }
            boolean isAvailable =
                    current.isEmpty() || current.get().startsWith(owner) || now - seenSinceNanos >= TIMEOUT.toNanos();
            boolean holds = isAvailable && settings.compareAndSet(KEY, current, owner + ++renewals);
            if (holds != isHeld) {
                LOG.info(holds ? "This gateway is now the primary" : "Another gateway is the primary");
            }
            isHeld = holds;
        } catch (MetadataException e) {
            LOG.debug("Failed to renew the primary gateway's lease: {}", e.toString());
        }
    }

    /// Lets another gateway take over at once.
    @Override
    public synchronized void close() {
        try {
            if (renewals > 0
                    && settings.get(KEY)
                            .filter(value -> value.startsWith(owner))
                            .isPresent()) {
                settings.remove(KEY);
            }
        } catch (MetadataException e) {
            LOG.debug("Failed to release the primary gateway's lease: {}", e.toString());
        }
    }
}
