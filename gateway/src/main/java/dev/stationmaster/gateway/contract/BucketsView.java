package dev.stationmaster.gateway.contract;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// `GET /api/console/buckets`: the key-value buckets and object stores that the caller may read, by name.
///
/// @param missing streams whose leader did not respond
public record BucketsView(List<Bucket> buckets, List<String> missing) {
    /// @param keys including deleted ones; null for an object store
    /// @param messages stored in the stream
    /// @param revision the last sequence of the stream
    /// @param changedMillis null if nothing was ever stored
    /// @param history revisions that are kept of each key; null for an object store
    /// @param ttlMillis 0 if nothing expires
    /// @param readOnly whether it is sealed or a mirror
    /// @param allowsKeyTtl whether a key can have a TTL of its own
    public record Bucket(
            BucketKind kind,
            String name,
            @Nullable Long keys,
            long messages,
            long bytes,
            long revision,
            @Nullable Long changedMillis,
            @Nullable Integer history,
            long ttlMillis,
            int replicas,
            boolean readOnly,
            boolean allowsKeyTtl) {
        public Bucket(
                BucketKind kind,
                String name,
                @Nullable Long keys,
                long messages,
                long bytes,
                long revision,
                @Nullable Long changedMillis,
                @Nullable Integer history,
                long ttlMillis,
                int replicas,
                boolean readOnly) {
            this(
                    kind,
                    name,
                    keys,
                    messages,
                    bytes,
                    revision,
                    changedMillis,
                    history,
                    ttlMillis,
                    replicas,
                    readOnly,
                    false);
        }
    }
}
