package dev.stationmaster.gateway.station;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.StationDefaultsView;
import dev.stationmaster.metadata.SettingsStore;
import dev.stationmaster.metadata.StationDefaults;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads and changes the cluster's defaults for new stations. The nodes apply them. Thread-safe.
public final class StationDefaultsAdmin {
    /// The default idempotency window, which a retention may not be shorter than.
    private static final long AGE_SECONDS_MIN = 120;

    private static final long AGE_SECONDS_MAX = Duration.ofDays(100L * 365).toSeconds();
    private static final long SIZE_MAX = 999_999_999_999_999_999L;

    private final SettingsStore store;

    public StationDefaultsAdmin(SettingsStore store) {
        this.store = store;
    }

    public StationDefaultsView view() {
        StationDefaults defaults = StationDefaults.of(store);
        return new StationDefaultsView(
                defaults.retentionType(),
                defaults.retentionValue(),
                defaults.replicas(),
                store.get(StationDefaults.RETENTION).isPresent(),
                store.get(StationDefaults.REPLICAS).isPresent());
    }

    /// @throws Refusal `INVALID`, before anything is changed
    public StationDefaultsView update(StationDefaultsView.Update update) {
        Integer replicas = update.replicas();
        if (replicas != null && !List.of(1, 3, 5).contains(replicas)) {
            throw Refusal.invalid("replicas is " + replicas + " (expected: 1, 3 or 5)");
        }
        if (update.retentionType() != null || update.retentionValue() != null) {
            store.put(StationDefaults.RETENTION, retention(update.retentionType(), update.retentionValue()));
        } else if (replicas == null) {
            throw Refusal.invalid("Nothing to change: set retentionType and retentionValue, or replicas");
        }
        if (replicas != null) {
            store.put(StationDefaults.REPLICAS, replicas.toString());
        }
        return view();
    }

    private static String retention(@Nullable String type, @Nullable Long value) {
        if (type != null && !List.of("message_age_sec", "messages", "bytes").contains(type)) {
            throw Refusal.invalid("The default retentionType cannot be '" + type
                    + "' (expected: message_age_sec, messages or bytes)");
        }
        if (type == null || value == null) {
            throw Refusal.invalid("retentionType and retentionValue must be set together");
        }
        boolean isByAge = type.equals("message_age_sec");
        long min = isByAge ? AGE_SECONDS_MIN : 1;
        long max = isByAge ? AGE_SECONDS_MAX : SIZE_MAX;
        if (value < min || value > max) {
            throw Refusal.invalid("The default retentionValue is " + value + " (expected: " + min + " to " + max + " "
                    + (isByAge ? "seconds" : type) + ")");
        }
        return type + "=" + value;
    }
}
