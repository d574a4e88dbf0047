package dev.stationmaster.desktop.drill;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Decides from repeated health checks when a cluster has recovered. Not thread-safe.
///
/// One healthy result is not enough: a replica is reported out of sync only after up to 5 s without a leader or
/// without progress.
final class RecoveryTracker {
    private static final Duration STABLE_PERIOD = Duration.ofSeconds(6);

    private @Nullable Long healthySinceMillis;

    /// @return whether the cluster has been healthy for the stable period
    boolean observe(boolean isHealthy, long nowMillis) {
        if (!isHealthy) {
            healthySinceMillis = null;
            return false;
        }
        if (healthySinceMillis == null) {
            healthySinceMillis = nowMillis;
        }
        return nowMillis - healthySinceMillis >= STABLE_PERIOD.toMillis();
    }

    /// The time from `startMillis` until the current healthy period began; null while the cluster is not healthy.
    @Nullable
    Long recoveryMillis(long startMillis) {
        return healthySinceMillis == null ? null : healthySinceMillis - startMillis;
    }
}
