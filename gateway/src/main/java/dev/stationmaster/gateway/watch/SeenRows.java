package dev.stationmaster.gateway.watch;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The rows of the database as far as their changes have been told. Immutable.
///
/// @param clients names of connected producers, and of members by their group, by where they belong
/// @param deadLetter highest id of a dead letter
/// @param auditEntry highest id in the audit log; null in the file of an earlier release
record SeenRows(
        Map<String, List<String>> clients,
        long deadLetter,
        @Nullable Long auditEntry) {
    SeenRows {
        clients = Map.copyOf(clients);
    }
}
