package dev.stationmaster.gateway.contract;

import org.jspecify.annotations.Nullable;

/// Creates a key-value bucket or an object store.
///
/// @param history revisions to keep of each key, 1 by default; ignored for an object store
/// @param replicas 1 by default
public record BucketRequest(
        @Nullable String name,
        @Nullable Integer history,
        @Nullable Integer replicas) {
    public static final int HISTORY_MAX = 64;
}
