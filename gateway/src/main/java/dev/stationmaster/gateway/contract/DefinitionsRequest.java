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
    /// @param losses of the stations whose new retention deletes stored messages; null from a gateway of an earlier
    ///     release, which does not count them
    public record Changes(
            List<Change> changes,
            List<String> notes,
            @Nullable List<MessageLoss> losses) {
        public Changes(List<Change> changes, List<String> notes) {
            this(changes, notes, null);
        }

        public static Builder builder(List<Change> changes) {
            return new Builder(changes);
        }

        /// Starts without notes and losses.
        public static final class Builder {
            private final List<Change> changes;
            private List<String> notes = List.of();
            private List<MessageLoss> losses = List.of();

            private Builder(List<Change> changes) {
                this.changes = changes;
            }

            public Builder notes(List<String> value) {
                notes = value;
                return this;
            }

            public Builder losses(List<MessageLoss> value) {
                losses = value;
                return this;
            }

            public Changes build() {
                return new Changes(changes, notes, losses);
            }
        }
    }

    /// @param action `create` or `update`
    /// @param kind such as `station`, `bucket` or `user`
    /// @param details such as `retentionValue: 3600 -> 7200`
    public record Change(String action, String kind, String name, List<String> details) {}
}
