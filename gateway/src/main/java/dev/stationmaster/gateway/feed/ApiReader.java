package dev.stationmaster.gateway.feed;

import java.util.Optional;

/// Runs a GET route of the management API with a user's permissions.
@FunctionalInterface
public interface ApiReader {
    /// Returns the response body; empty for any status but 200.
    ///
    /// @param target path and query
    Optional<byte[]> get(String user, String target);
}
