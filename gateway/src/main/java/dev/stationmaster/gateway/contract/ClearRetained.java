package dev.stationmaster.gateway.contract;

import org.jspecify.annotations.Nullable;

/// Body of `POST /api/console/topics/retained/clear`.
///
/// @param filter a topic or an MQTT filter
/// @param dryRun whether to count only
public record ClearRetained(
        @Nullable String filter, @Nullable Boolean dryRun) {
    /// Counts the matching messages that the caller may read.
    ///
    /// @param cleared in a dry run, how many would be
    /// @param remaining beyond the limit of one request; repeat it for those
    /// @param forbidden kept, because the caller may not write to their topics
    /// @param truncated whether the gateway had no memory for all retained messages, so that more may match
    public record Result(long cleared, long remaining, long forbidden, boolean truncated) {}
}
