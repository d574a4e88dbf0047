package dev.stationmaster.gateway.cluster;

import dev.stationmaster.gateway.watch.ClusterReply;
import dev.stationmaster.gateway.watch.ClusterReply.NodeDatabaseFault;
import dev.stationmaster.gateway.watch.Picture;
import dev.stationmaster.metadata.DatabaseHealth;
import dev.stationmaster.metadata.MetadataStatus;
import java.util.List;
import java.util.Optional;

/// Why a database that responds cannot be written, as this gateway or a node has found.
///
/// @param nodes that report it; empty if the gateway found it
public record DatabaseRefusal(String text, String remedy, List<Integer> nodes) {
    private static final String EFFECT = " Changes can fail, and new dead letters can wait unlisted.";

    /// Empty also if the database is unavailable or has another schema, which is the greater problem.
    public static Optional<DatabaseRefusal> of(DatabaseHealth health, Picture picture) {
        if (health.status() instanceof MetadataStatus.WrongSchema) {
            return Optional.empty();
        }
        if (health.fault().isPresent() || health.status() instanceof MetadataStatus.Unavailable) {
            return health.fault().map(fault -> new DatabaseRefusal(fault.text() + EFFECT, fault.remedy(), List.of()));
        }
        List<NodeDatabaseFault> reports =
                picture.cluster().map(ClusterReply::databaseFaultList).orElse(List.of());
        return reports.stream()
                .findFirst()
                .map(first -> new DatabaseRefusal(
                        "Node " + first.node() + " reports: " + first.text() + EFFECT,
                        first.remedy(),
                        reports.stream().map(NodeDatabaseFault::node).toList()));
    }
}
