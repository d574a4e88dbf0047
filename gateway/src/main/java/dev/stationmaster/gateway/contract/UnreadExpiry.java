package dev.stationmaster.gateway.contract;

import org.jspecify.annotations.Nullable;

/// A forecast that retention will remove messages before a consumer group reads them.
///
/// @param messages the group's lag on the partitions at risk
/// @param startMillis when the first is removed at the current rates, since 1970; null if a count or byte limit is
///     nearly reached and no messages are arriving
/// @param retentionType the limit that removes them: `message_age_sec`, `messages` or `bytes`
/// @param retentionValue seconds, messages or bytes
public record UnreadExpiry(long messages, @Nullable Long startMillis, String retentionType, long retentionValue) {
    private static final long WEEK_SECONDS = 7 * 24 * 3600;

    /// A retention value that gives a group more time: twice the limit, and by age at least a week.
    public static long longerRetention(String retentionType, long retentionValue) {
        long doubled = 2 * Math.min(retentionValue, Long.MAX_VALUE / 2);
        return retentionType.equals("message_age_sec") ? Math.max(WEEK_SECONDS, doubled) : doubled;
    }
}
