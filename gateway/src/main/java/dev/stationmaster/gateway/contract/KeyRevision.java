package dev.stationmaster.gateway.contract;

import java.util.Base64;
import java.util.List;

/// One revision of a key.
///
/// @param operation `put`, `delete` or `purge`
/// @param size of the whole value
/// @param value in Base64; lists contain only its beginning
public record KeyRevision(String key, long revision, long storedMillis, String operation, int size, String value) {
    public static final String PUT = "put";
    public static final String DELETE = "delete";
    public static final String PURGE = "purge";

    /// The revisions of one key that are still stored, newest first.
    public record History(List<KeyRevision> revisions) {}

    /// False for the marker that a delete or purge leaves.
    public boolean hasValue() {
        return operation.equals(PUT);
    }

    public byte[] decodeValue() {
        return Base64.getDecoder().decode(value);
    }
}
