package dev.stationmaster.gateway.feed;

import java.util.Optional;
import tools.jackson.databind.JsonNode;

/// The current value of one key for one user. Called by one thread at a time; may block.
@FunctionalInterface
interface SnapshotSource {
    /// Empty when the user lacks the permission, the key's subject does not exist, or the query fails.
    Optional<JsonNode> read();
}
