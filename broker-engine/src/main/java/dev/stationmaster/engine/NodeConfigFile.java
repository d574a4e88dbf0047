package dev.stationmaster.engine;

import dev.stationmaster.engine.contract.TlsFiles;
import dev.stationmaster.engine.input.TextFiles;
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
/// `loginTimeoutMillis`; each is optional.
public final class NodeConfigFile {
    private static final int BYTES_MAX = 1 << 20;
    private static final JsonMapper JSON = JsonMapper.builder().build();

    /// @throws IllegalArgumentException naming the file when it is missing, no JSON or contradicts itself
    public static NodeConfig read(Path file) {
        try {
            return JSON.readValue(TextFiles.read(file, BYTES_MAX), Form.class).toConfig();
        } catch (JacksonException | NullPointerException | IllegalArgumentException cause) {
            throw new IllegalArgumentException("Invalid node configuration " + file + ": " + cause.getMessage(), cause);
        }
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
            @Nullable TlsFiles peerTls) {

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
                    config.network().peerTls().orElse(null));
        }

        NodeConfig toConfig() {
            return new NodeConfig(
                    node,
                    serverName,
                    clusterName,
                    secret,
                    Path.of(directory),
                    host,
                    ports,
                    members,
                    sync,
                    Duration.ofMillis(syncIntervalMillis),
                    maxPayload,
                    access,
                    Optional.ofNullable(metadata),
                    allowedOrigins == null ? List.of() : allowedOrigins,
                    Optional.ofNullable(tls),
                    timeouts(),
                    new NodeConfig.Network(
                            Objects.requireNonNullElse(peerHost, ""),
                            Objects.requireNonNullElse(advertisedHost, ""),
                            Optional.ofNullable(peerTls)));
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

    private NodeConfigFile() {}
}
