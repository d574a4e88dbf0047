package dev.stationmaster.gateway.contract;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// Body of `POST /api/console/definitions`.
///
/// @param dryRun whether only to validate the definitions and list the changes
public record DefinitionsRequest(
        @Nullable ClusterDefinitions definitions, @Nullable Boolean dryRun) {

    /// @param changes in the order in which they are made; empty if the cluster matches the definitions
    /// @param notes sentences about what is left to the user
    public record Changes(List<Change> changes, List<String> notes) {}

    /// @param action `create` or `update`
    /// @param kind such as `station`, `bucket` or `user`
    /// @param details such as `retentionValue: 3600 -> 7200`
    public record Change(String action, String kind, String name, List<String> details) {}
}
