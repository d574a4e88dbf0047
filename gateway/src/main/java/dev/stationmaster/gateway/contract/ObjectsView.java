package dev.stationmaster.gateway.contract;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A page of objects, by name. It may be short or empty although more follow, if many objects were deleted.
///
/// @param next `after` for the next page; null on the last one
public record ObjectsView(
        List<StoredObject> objects, @Nullable String next) {
    /// @param name any text, which is not safe to use as a path
    /// @param digest `SHA-256=` and the hash in URL-safe Base64; empty for a link
    /// @param revision changes whenever the object does
    /// @param link `store/object` or `store` that it refers to; empty unless it is a link
    public record StoredObject(
            String name, String description, long size, String digest, long revision, long storedMillis, String link) {}
}
