package dev.stationmaster.gateway.contract;

import java.util.Base64;
import org.jspecify.annotations.Nullable;

/// Sets the value of a key.
///
/// @param value in Base64
/// @param revision the expected current revision; 0 if the key must have no value, null to overwrite any
/// @param ttl a duration after which the key is deleted, such as `1h`; only for a key that has no value
public record KeyUpdate(
        @Nullable String value,
        @Nullable Long revision,
        @Nullable String ttl) {
    public KeyUpdate(@Nullable String value, @Nullable Long revision) {
        this(value, revision, null);
    }

    /// @param revision of the key after the change
    public record Result(long revision) {}

    public static KeyUpdate of(byte[] value, @Nullable Long revision) {
        return new KeyUpdate(Base64.getEncoder().encodeToString(value), revision);
    }

    public KeyUpdate withTtl(@Nullable String duration) {
        return new KeyUpdate(value, revision, duration);
    }
}
