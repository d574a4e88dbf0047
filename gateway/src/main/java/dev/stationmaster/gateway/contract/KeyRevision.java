package dev.stationmaster.gateway.contract;

import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One revision of a key.
///
/// @param operation `put`, `delete` or `purge`
/// @param size of the whole value
/// @param value in Base64; lists contain only its beginning
/// @param expired whether the brokers wrote this `purge` because the key reached its TTL
/// @param expiresMillis when this revision reaches its own TTL; null if it has none
public record KeyRevision(
        String key,
        long revision,
        long storedMillis,
        String operation,
        int size,
        String value,
        boolean expired,
        @Nullable Long expiresMillis) {
    public static final String PUT = "put";
    public static final String DELETE = "delete";
    public static final String PURGE = "purge";

    public KeyRevision(String key, long revision, long storedMillis, String operation, int size, String value) {
        this(key, revision, storedMillis, operation, size, value, false, null);
    }

    /// The revisions of one key that are still stored, newest first.
    public record History(List<KeyRevision> revisions) {}

    /// False for the marker that a delete, a purge or an expiry leaves.
    public boolean hasValue() {
        return operation.equals(PUT);
    }

    public byte[] decodeValue() {
        return Base64.getDecoder().decode(value);
    }
}
