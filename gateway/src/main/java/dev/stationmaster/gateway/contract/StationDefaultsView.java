package dev.stationmaster.gateway.contract;

import org.jspecify.annotations.Nullable;

/// `GET /api/console/station-defaults`: what a new station gets where its creator names nothing.
///
/// @param retentionType `message_age_sec`, `messages` or `bytes`
/// @param retentionValue seconds, messages or bytes
/// @param replicas 1, 3 or 5; a smaller cluster uses as many as it can
/// @param retentionConfigured false while the retention is the built-in one, as is `replicasConfigured`
public record StationDefaultsView(
        String retentionType,
        long retentionValue,
        int replicas,
        boolean retentionConfigured,
        boolean replicasConfigured) {

    /// Body of `POST /api/console/station-defaults`; changes what is not null. Existing stations stay as they are.
    ///
    /// @param retentionType requires `retentionValue`, and the reverse
    public record Update(
            @Nullable String retentionType,
            @Nullable Long retentionValue,
            @Nullable Integer replicas) {}
}
