package dev.stationmaster.gateway.contract;

import java.util.Base64;
import org.jspecify.annotations.Nullable;

/// Sets the value of a key.
///
/// @param value in Base64
/// @param revision the expected current revision; 0 if the key must have no value, null to overwrite any
public record KeyUpdate(@Nullable String value, @Nullable Long revision) {
    /// @param revision of the key after the change
    public record Result(long revision) {}

    public static KeyUpdate of(byte[] value, @Nullable Long revision) {
        return new KeyUpdate(Base64.getEncoder().encodeToString(value), revision);
    }
}
