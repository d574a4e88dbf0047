package dev.stationmaster.gateway.contract;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Body of `POST /api/console/definitions`.
///
/// @param dryRun whether only to validate the definitions and list the changes
/// @param rabbitmq a definitions export of RabbitMQ, instead of `definitions`
/// @param vhost the virtual host into which RabbitMQ's export of a single one is imported
/// @param allowShortPasswords true to accept passwords of 1 to 7 bytes, and RabbitMQ's password hashes, which do not
///     show the length
public record DefinitionsRequest(
        @Nullable ClusterDefinitions definitions,
        @Nullable Boolean dryRun,
        @Nullable Map<String, Object> rabbitmq,
        @Nullable String vhost,
        @Nullable Boolean allowShortPasswords) {

    public DefinitionsRequest(@Nullable ClusterDefinitions definitions, @Nullable Boolean dryRun) {
        this(definitions, dryRun, null, null, null);
    }

    public static Builder builder() {
        return new Builder();
    }

    public static final class Builder {
        private @Nullable ClusterDefinitions definitions;
        private @Nullable Boolean dryRun;
        private @Nullable Map<String, Object> rabbitmq;
        private @Nullable String vhost;
        private @Nullable Boolean allowShortPasswords;

        private Builder() {}

        public Builder definitions(@Nullable ClusterDefinitions value) {
            definitions = value;
            return this;
        }

        public Builder dryRun(@Nullable Boolean value) {
            dryRun = value;
            return this;
        }

        public Builder rabbitmq(@Nullable Map<String, Object> value) {
            rabbitmq = value;
            return this;
        }

        public Builder vhost(@Nullable String value) {
            vhost = value;
            return this;
        }

        public Builder allowShortPasswords(@Nullable Boolean value) {
            allowShortPasswords = value;
            return this;
        }

        public DefinitionsRequest build() {
            return new DefinitionsRequest(definitions, dryRun, rabbitmq, vhost, allowShortPasswords);
        }
    }

    /// @param changes in the order in which they are made; empty if the cluster matches the definitions
    /// @param notes sentences about what is left to the user
    /// @param losses of the stations whose new retention deletes stored messages; null from a gateway of an earlier
    ///     release, which does not count them
    /// @param omissions what is left out of RabbitMQ's export; null from a gateway of an earlier release
    public record Changes(
            List<Change> changes,
            List<String> notes,
            @Nullable List<MessageLoss> losses,
            @Nullable List<Omission> omissions) {
        public Changes(List<Change> changes, List<String> notes, @Nullable List<MessageLoss> losses) {
            this(changes, notes, losses, null);
        }

        public Changes(List<Change> changes, List<String> notes) {
            this(changes, notes, null);
        }

        public static Builder builder(List<Change> changes) {
            return new Builder(changes);
        }

        /// Starts without notes, losses and omissions.
        public static final class Builder {
            private final List<Change> changes;
            private List<String> notes = List.of();
            private List<MessageLoss> losses = List.of();
            private List<Omission> omissions = List.of();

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

            public Builder omissions(List<Omission> value) {
                omissions = value;
                return this;
            }

            public Changes build() {
                return new Changes(changes, notes, losses, omissions);
            }
        }
    }

    /// @param action `create` or `update`
    /// @param kind such as `station`, `bucket` or `user`
    /// @param details such as `retentionValue: 3600 -> 7200`
    public record Change(String action, String kind, String name, List<String> details) {}

    /// A part of RabbitMQ's export that is not imported.
    ///
    /// @param kind such as `policy`, `queue` or `permission`
    /// @param vhost null for what belongs to the whole broker
    /// @param reason a sentence
    /// @param advice a sentence about what to do
    /// @param affected what behaves differently without it, such as `queue orders`
    public record Omission(
            String kind, @Nullable String vhost, String name, String reason, String advice, List<String> affected) {}
}
