package dev.stationmaster.gateway.contract;

import org.jspecify.annotations.Nullable;

/// Creates a key-value bucket or an object store.
///
/// @param history revisions to keep of each key, 1 by default; ignored for an object store
/// @param replicas 1 by default
/// @param markerTtl allows keys with a TTL, and keeps the marker of an expired key for this duration, such as `1m`;
///     ignored for an object store
public record BucketRequest(
        @Nullable String name,
        @Nullable Integer history,
        @Nullable Integer replicas,
        @Nullable String markerTtl) {
    public static final int HISTORY_MAX = 64;

    public BucketRequest(@Nullable String name, @Nullable Integer history, @Nullable Integer replicas) {
        this(name, history, replicas, null);
    }
}
