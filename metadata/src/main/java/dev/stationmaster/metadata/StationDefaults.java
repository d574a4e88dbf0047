package dev.stationmaster.metadata;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The cluster's settings for a station that is created without a retention or a number of replicas.
///
/// @param retentionType `message_age_sec`, `messages` or `bytes`
/// @param retentionValue seconds, messages or bytes
/// @param replicas 1, 3 or 5; a smaller cluster uses as many as it can
public record StationDefaults(String retentionType, long retentionValue, int replicas) {
    /// Setting: the retention as `TYPE=VALUE`.
    public static final String RETENTION = "station_default_retention";

    /// Setting: the number of replicas.
    public static final String REPLICAS = "station_default_replicas";

    /// Setting: the retention that was built in when the cluster was created, as `TYPE=VALUE`. It applies unless
    /// [#RETENTION] is set. Without it, the retention is that of [#BUILT_IN].
    public static final String ORIGINAL_RETENTION = "station_original_retention";

    /// The [#ORIGINAL_RETENTION] of the clusters of releases up to 0.5.0.
    public static final String LEGACY_RETENTION = "message_age_sec=3600";

    public static final StationDefaults BUILT_IN = new StationDefaults("message_age_sec", 7 * 24 * 3600, 1);

    private static final Pattern RETENTION_VALUE =
            Pattern.compile("(message_age_sec|messages|bytes)=([1-9][0-9]{0,17})");

    /// As the cluster's settings say, or [#BUILT_IN] where they have no valid value.
    public static StationDefaults of(SettingsStore settings) {
        int replicas = settings.get(REPLICAS)
                .filter(value -> value.matches("[135]"))
                .map(Integer::parseInt)
                .orElse(BUILT_IN.replicas);
        Matcher retention =
                RETENTION_VALUE.matcher(settings.get(RETENTION).orElseGet(() -> originalRetention(settings)));
        return retention.matches()
                ? new StationDefaults(retention.group(1), Long.parseLong(retention.group(2)), replicas)
                : new StationDefaults(BUILT_IN.retentionType, BUILT_IN.retentionValue, replicas);
    }

    /// The value of [#ORIGINAL_RETENTION], also where it is not stored.
    public static String originalRetention(SettingsStore settings) {
        return settings.get(ORIGINAL_RETENTION).orElse(BUILT_IN.retentionType + "=" + BUILT_IN.retentionValue);
    }
}
