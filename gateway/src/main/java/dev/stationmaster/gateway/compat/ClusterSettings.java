package dev.stationmaster.gateway.compat;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.RowRetention;
import dev.stationmaster.metadata.SettingsStore;
import java.time.Duration;
import java.time.Instant;
import java.util.function.IntSupplier;

/// The cluster-wide settings of the Memphis.dev API. Thread-safe.
public final class ClusterSettings {
    public static final String CONFIG = "cluster_config";
    public static final String ANALYTICS = "analytics";
    private static final int LOG_DAYS_DEFAULT = 3;
    private static final int TIERED_SECONDS_DEFAULT = 8;
    private static final int HOST_LENGTH_MAX = 2_000;
    private static final int MEBIBYTE = 1024 * 1024;

    /// What a login response reports.
    public record ForSession(ClusterConfigForm config, boolean sendAnalytics) {}

    private final SettingsStore store;
    private final String host;
    private final IntSupplier maxPayload;

    /// @param host the default of the three host settings
    /// @param maxPayload returns the brokers' message size limit in bytes
    public ClusterSettings(SettingsStore store, String host, IntSupplier maxPayload) {
        this.store = store;
        this.host = host;
        this.maxPayload = maxPayload;
    }

    public ClusterConfigForm config() {
        ClusterConfigForm saved = store.get(CONFIG)
                .map(json -> Json.mapper().readValue(json, ClusterConfigForm.class))
                .orElseGet(this::defaults);
        // The brokers read these two under their own keys, and the console also sets the first.
        RowRetention retention = RowRetention.of(store);
        return new ClusterConfigForm(
                retention.deadLetters().toHours(),
                saved.logsRetention(),
                saved.brokerHost(),
                saved.uiHost(),
                saved.restGwHost(),
                saved.tieredStorageTimeSec(),
                messageMebibytesMax(),
                retention.inactiveClients().toHours());
    }

    private ClusterConfigForm defaults() {
        return new ClusterConfigForm(
                RowRetention.DEAD_LETTER_HOURS_DEFAULT,
                LOG_DAYS_DEFAULT,
                host,
                host,
                host,
                TIERED_SECONDS_DEFAULT,
                messageMebibytesMax(),
                RowRetention.CLIENT_HOURS_DEFAULT);
    }

    private int messageMebibytesMax() {
        return Math.max(1, maxPayload.getAsInt() / MEBIBYTE);
    }

    /// Falls back to the defaults, so that users can log in while the database is unavailable.
    public ForSession forSession() {
        try {
            return new ForSession(
                    config(), store.get(ANALYTICS).map(Boolean::parseBoolean).orElse(false));
        } catch (MetadataException _) {
            return new ForSession(defaults(), false);
        }
    }

    /// Hides nothing while the database is unavailable, because that is when logs are needed.
    public Instant oldestLogEntry(Instant now) {
        try {
            return now.minus(Duration.ofDays(config().logsRetention()));
        } catch (MetadataException _) {
            return Instant.EPOCH;
        }
    }

    /// Validates all values before it stores any.
    ///
    /// @throws Refusal `REFUSED` for a value outside its range
    public synchronized ClusterConfigForm update(ClusterConfigForm wanted) {
        ClusterConfigForm current = config();
        // Clients send the whole set back, and the default retention is above the range of this API.
        if (wanted.dlsRetention() != current.dlsRetention()) {
            checkRange("dls_retention", wanted.dlsRetention(), 1, 30);
        }
        checkRange("gc_producer_consumer_retention_hours", wanted.gcProducerConsumerRetentionHours(), 1, 48);
        checkRange("logs_retention", wanted.logsRetention(), 1, 100);
        checkRange("tiered_storage_time_sec", wanted.tieredStorageTimeSec(), 5, 3_600);
        checkRange("The length of broker_host", wanted.brokerHost().length(), 0, HOST_LENGTH_MAX);
        checkRange("The length of ui_host", wanted.uiHost().length(), 0, HOST_LENGTH_MAX);
        checkRange("The length of rest_gw_host", wanted.restGwHost().length(), 0, HOST_LENGTH_MAX);
        if (wanted.maxMsgSizeMb() != current.maxMsgSizeMb()) {
            throw rejected("max_msg_size_mb must be " + current.maxMsgSizeMb() + ", but is " + wanted.maxMsgSizeMb()
                    + "; the maximum message size of a cluster cannot be changed");
        }
        store.put(CONFIG, Json.mapper().writeValueAsString(wanted));
        store.put(RowRetention.DEAD_LETTER_HOURS, Long.toString(wanted.dlsRetention()));
        store.put(RowRetention.CLIENT_HOURS, Long.toString(wanted.gcProducerConsumerRetentionHours()));
        return config();
    }

    /// Only reported to clients in the login response; the gateway sends no analytics.
    public void setSendAnalytics(boolean isEnabled) {
        store.put(ANALYTICS, Boolean.toString(isEnabled));
    }

    private static void checkRange(String field, long value, long min, long max) {
        if (value < min || value > max) {
            throw rejected(field + " must be between " + min + " and " + max + ", but is " + value);
        }
    }

    private static Refusal rejected(String message) {
        return new Refusal(Refusal.Kind.REFUSED, "SM-REQUEST-INVALID", message);
    }
}
