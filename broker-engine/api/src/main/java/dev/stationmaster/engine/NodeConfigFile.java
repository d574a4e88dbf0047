package dev.stationmaster.engine;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.stationmaster.engine.contract.TlsFiles;
import dev.stationmaster.engine.input.JsonSettings;
import dev.stationmaster.engine.input.TextFiles;
import dev.stationmaster.engine.input.UserPaths;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// A node's configuration as the JSON file that the supervisor hands it. Field names are those of [NodeConfig], but
/// `directory` is a string, the sync interval is `syncIntervalMillis` and `metadata` is null for a bare broker.
/// The timeouts are `electionTimeoutMinMillis`, `electionTimeoutMaxMillis` (twice the minimum if absent) and
/// `loginTimeoutMillis`; each is optional. Relative paths start from the file's directory.
public final class NodeConfigFile {
    private static final int BYTES_MAX = 1 << 20;
    private static final JsonMapper JSON = JsonMapper.builder().build();

    /// @throws IllegalArgumentException naming the file when it is missing, no JSON or contradicts itself
    public static NodeConfig read(Path file) {
        try {
            return JSON.readValue(TextFiles.read(file, BYTES_MAX), Form.class).toConfig(directoryOf(file));
        } catch (JacksonException | NullPointerException | IllegalArgumentException cause) {
            throw new IllegalArgumentException("Invalid node configuration " + file + ": " + cause.getMessage(), cause);
        }
    }

    /// The configuration of a node without a supervisor.
    ///
    /// @param replacement whether the node takes the place of a lost disk, instead of founding the cluster
    /// @param automaticReplacement whether the node chooses a new disk ID and rejoins when its directory is empty
    /// @param recovery the number of the last recovery from a lost quorum; 0 if there was none
    /// @param addedLater whether the node is new to a running cluster, which it must not found again
    public record Service(
            NodeConfig config, boolean replacement, boolean automaticReplacement, int recovery, boolean addedLater) {
        public Service {
            if (recovery < 0) {
                throw new IllegalArgumentException("recovery must be 0 or more, but is " + recovery);
            }
        }

        public Service(NodeConfig config, boolean replacement) {
            this(config, replacement, false, 0, false);
        }

        public Builder toBuilder() {
            return new Builder(this);
        }

        /// Builds a value of [Service].
        public static final class Builder {
            private NodeConfig config;
            private final boolean replacement;
            private boolean automaticReplacement;
            private int recovery;
            private boolean addedLater;

            private Builder(Service from) {
                config = from.config;
                replacement = from.replacement;
                automaticReplacement = from.automaticReplacement;
                recovery = from.recovery;
                addedLater = from.addedLater;
            }

            public Builder config(NodeConfig value) {
                config = value;
                return this;
            }

            public Builder automaticReplacement(boolean value) {
                automaticReplacement = value;
                return this;
            }

            public Builder recovery(int value) {
                recovery = value;
                return this;
            }

            public Builder addedLater(boolean value) {
                addedLater = value;
                return this;
            }

            public Service build() {
                return new Service(config, replacement, automaticReplacement, recovery, addedLater);
            }
        }
    }

    /// Reads a file that people edit. Unlike [#read], which must accept the files of other releases' supervisors, it
    /// rejects unknown fields, and requires mutual TLS between nodes off loopback.
    ///
    /// @throws IllegalArgumentException naming the file and the field
    public static Service readService(Path file) {
        try {
            Form form = JsonSettings.read(file, Form.class);
            NodeConfig config = form.toConfig(directoryOf(file));
            NodeConfigRules.check(config);
            return new Service(config, Boolean.TRUE.equals(form.replacement()))
                    .toBuilder()
                            .automaticReplacement(Boolean.TRUE.equals(form.automaticReplacement()))
                            .recovery(Objects.requireNonNullElse(form.recovery(), 0))
                            .addedLater(Boolean.TRUE.equals(form.addedLater()))
                            .build();
        } catch (IllegalArgumentException cause) {
            throw new IllegalArgumentException("Invalid node configuration " + file + ": " + cause.getMessage(), cause);
        }
    }

    private static Path directoryOf(Path file) {
        return Objects.requireNonNull(file.toAbsolutePath().getParent());
    }

    /// Writes the file as it is; the caller sees to its permissions, since it holds secrets.
    public static void write(Path file, NodeConfig config) {
        try {
            Files.write(file, toJson(config).getBytes(StandardCharsets.UTF_8));
        } catch (IOException cause) {
            throw new UncheckedIOException("Failed to write node configuration " + file, cause);
        }
    }

    /// The file's content.
    public static String toJson(NodeConfig config) {
        return JSON.writerWithDefaultPrettyPrinter().writeValueAsString(Form.of(config));
    }

    private record Form(
            int node,
            String serverName,
            String clusterName,
            String secret,
            String directory,
            String host,
            NodeConfig.Ports ports,
            List<NodeConfig.Member> members,
            NodeConfig.Sync sync,
            long syncIntervalMillis,
            int maxPayload,
            NodeConfig.Access access,
            NodeConfig.@Nullable Metadata metadata,
            @Nullable List<String> allowedOrigins,
            NodeConfig.@Nullable Tls tls,
            @Nullable Long electionTimeoutMinMillis,
            @Nullable Long electionTimeoutMaxMillis,
            @Nullable Long loginTimeoutMillis,
            @Nullable String peerHost,
            @Nullable String advertisedHost,
            @Nullable TlsFiles peerTls,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            ProtocolsForm protocols,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Boolean replacement,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Boolean automaticReplacement,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Integer recovery,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Boolean addedLater) {

        static Form of(NodeConfig config) {
            return new Form(
                    config.node(),
                    config.serverName(),
                    config.clusterName(),
                    config.secret(),
                    config.directory().toString(),
                    config.host(),
                    config.ports(),
                    config.members(),
                    config.sync(),
                    config.syncInterval().toMillis(),
                    config.maxPayload(),
                    config.access(),
                    config.metadata().orElse(null),
                    config.allowedOrigins(),
                    config.tls().orElse(null),
                    config.timeouts().electionMin().toMillis(),
                    config.timeouts().electionMax().toMillis(),
                    config.timeouts().login().toMillis(),
                    config.network().peerHost(),
                    config.network().advertisedHost(),
                    config.network().peerTls().orElse(null),
                    ProtocolsForm.of(config.protocols()),
                    null,
                    null,
                    null,
                    null);
        }

        NodeConfig toConfig(Path base) {
            return new NodeConfig(
                    node,
                    serverName,
                    clusterName,
                    secret,
                    UserPaths.resolve(base, directory),
                    host,
                    ports,
                    members,
                    sync,
                    Duration.ofMillis(syncIntervalMillis),
                    maxPayload,
                    access,
                    Optional.ofNullable(metadata),
                    allowedOrigins == null ? List.of() : allowedOrigins,
                    Optional.ofNullable(tls)
                            .map(given -> new NodeConfig.Tls(
                                    given.host(),
                                    given.reachableHost(),
                                    given.files().resolvedIn(base))),
                    timeouts(),
                    new NodeConfig.Network(
                            Objects.requireNonNullElse(peerHost, ""),
                            Objects.requireNonNullElse(advertisedHost, ""),
                            Optional.ofNullable(peerTls).map(files -> files.resolvedIn(base))),
                    protocols == null ? NodeConfig.Protocols.NONE : protocols.toProtocols());
        }

        private NodeConfig.Timeouts timeouts() {
            Duration electionMin = millisOr(electionTimeoutMinMillis, NodeConfig.Timeouts.DEFAULT.electionMin());
            return new NodeConfig.Timeouts(
                    electionMin,
                    millisOr(electionTimeoutMaxMillis, electionMin.multipliedBy(2)),
                    millisOr(loginTimeoutMillis, NodeConfig.Timeouts.DEFAULT.login()));
        }

        private static Duration millisOr(@Nullable Long millis, Duration fallback) {
            return millis == null ? fallback : Duration.ofMillis(millis);
        }
    }

    /// A protocol without a port is not served.
    @JsonInclude(JsonInclude.Include.NON_NULL)
    private record ProtocolsForm(
            @Nullable Integer mqtt,
            @Nullable Integer amqp,
            @Nullable Integer grpc,
            @Nullable String mqttAnonymous,
            @Nullable Integer mqttMaxInflight,
            @Nullable Boolean localLogin) {
        static @Nullable ProtocolsForm of(NodeConfig.Protocols protocols) {
            return protocols.equals(NodeConfig.Protocols.NONE)
                    ? null
                    : new ProtocolsForm(
                            protocols.mqtt(),
                            protocols.amqp(),
                            protocols.grpc(),
                            protocols.mqttAnonymous(),
                            protocols.mqttMaxInflight() == NodeConfig.Protocols.MQTT_INFLIGHT_DEFAULT
                                    ? null
                                    : protocols.mqttMaxInflight(),
                            protocols.localLogin() ? true : null);
        }

        NodeConfig.Protocols toProtocols() {
            return new NodeConfig.Protocols(
                    Objects.requireNonNullElse(mqtt, -1),
                    Objects.requireNonNullElse(amqp, -1),
                    Objects.requireNonNullElse(grpc, -1),
                    Objects.requireNonNullElse(mqttAnonymous, ""),
                    Objects.requireNonNullElse(mqttMaxInflight, NodeConfig.Protocols.MQTT_INFLIGHT_DEFAULT),
                    Boolean.TRUE.equals(localLogin));
        }
    }

    private NodeConfigFile() {}
}
