package dev.stationmaster.gateway.contract;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/// When a message is delivered and when it expires, as a user entered it. At most one of `delay`, `at`, `every` and
/// `cron` may be set.
///
/// @param delay a duration, such as `10m`
/// @param at a time, such as `2030-01-01 09:00`
/// @param every an interval, such as `1h`
/// @param cron five fields, six with the seconds first, or a name such as `@daily`
/// @param timeZone an IANA name, for `cron` and for an `at` without an offset
/// @param ttl how long the message is kept; for a schedule, each message that it publishes
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MessageTiming(
        @Nullable String delay,
        @Nullable String at,
        @Nullable String every,
        @Nullable String cron,
        @Nullable String timeZone,
        @Nullable String ttl) {
    public static final MessageTiming NONE = new MessageTiming(null, null, null, null, null, null);

    /// Whether the message is published later instead of now.
    public boolean schedules() {
        return delay != null || at != null || every != null || cron != null;
    }
}
