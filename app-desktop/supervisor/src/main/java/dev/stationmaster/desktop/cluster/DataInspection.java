package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.boot.ClusterStorage;
import dev.stationmaster.gateway.SupervisorClient;
import dev.stationmaster.gateway.contract.SupervisorStatus;
import dev.stationmaster.metadata.DatabaseFault;
import dev.stationmaster.metadata.DatabaseHealth;
import dev.stationmaster.metadata.MetadataConfig;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.OlderDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/// Read-only access to a data directory for the doctor, whether or not its cluster is running. All calls block.
public record DataInspection(DataDirectory data) {
    private static final Duration CLOCK_TIMEOUT = Duration.ofSeconds(4);

    /// @param keptMebibytes the size given with `--node-memory`; 0 for the default
    /// @param heapMebibytes the heap that each node gets
    public record Memory(int nodes, long keptMebibytes, long heapMebibytes, long machineMebibytes) {}

    /// Empty if no supervisor runs on this directory. The copy of a directory names the original's supervisor, which
    /// does not count.
    public Optional<SupervisorStatus> status() {
        return LocalSupervisor.find(data).map(SupervisorClient::status).filter(status -> {
            try {
                return Files.isSameFile(Path.of(status.data()), data.root());
            } catch (IOException _) {
                return false;
            }
        });
    }

    public Path logs() {
        return data.logs();
    }

    public Path postgres() {
        return data.postgres();
    }

    /// The node directories that exist. It does not depend on `cluster.json`, which may be unreadable.
    public List<Path> nodeDirectories() {
        return IntStream.rangeClosed(1, 9)
                .mapToObj(data::node)
                .filter(Files::exists)
                .toList();
    }

    /// What only the owner may read.
    public List<Path> privatePaths() {
        // A move and a major upgrade leave copies of the database.
        Stream<Path> databases = entries(data.root(), "postgres(-before-move|-\\d+|-dump\\.zip)?")
                .filter(path -> !path.toString().matches(".*-\\d+") || Files.exists(path.resolve("PG_VERSION")));
        Stream<Path> keys = entries(data.tls(), "(ca|server|client)-key\\.pem");
        return Stream.concat(Stream.of(data.secretsFile(), data.run()), Stream.concat(databases, keys))
                .filter(Files::exists)
                .toList();
    }

    private static Stream<Path> entries(Path directory, String pattern) {
        String[] names = Objects.requireNonNullElse(directory.toFile().list(), new String[0]);
        return Stream.of(names).filter(name -> name.matches(pattern)).sorted().map(directory::resolve);
    }

    public Memory memory() {
        int nodes = Math.max(1, nodeDirectories().size());
        long machine = NodeMemory.machineMebibytes();
        long kept = JsonFile.readIfWhole(data.memoryFile(), NodeMemory.Kept.class)
                .map(NodeMemory.Kept::nodeMebibytes)
                .orElse(0L);
        return new Memory(nodes, kept, NodeMemory.chooseMebibytes(data, Optional.empty(), nodes, machine), machine);
    }

    /// Describes the first file that a newer release wrote; empty if there is none.
    ///
    /// @throws ClusterException if `cluster.json` is damaged
    public Optional<String> newerFormat() throws IOException {
        try {
            ClusterIdentity.load(data);
        } catch (ClusterException failure) {
            if (!failure.code().equals("SM-DATA-VERSION")) {
                throw failure;
            }
            return Optional.of(failure.text());
        }
        return nodeDirectories().stream()
                .flatMap(node -> ClusterStorage.newerFormat(node).stream())
                .findFirst();
    }

    public boolean hasExternalDatabase() {
        return externalDatabase().isPresent();
    }

    /// Connects to the external database, or to the bundled one at its latest address.
    public DatabaseHealth databaseHealth() {
        try (MetadataStores stores = MetadataStores.connect(database())) {
            return stores.health();
        }
    }

    public List<DatabaseFault> databaseWarnings() {
        try (MetadataStores stores = MetadataStores.connect(database())) {
            return stores.warnings();
        }
    }

    /// What changed because an older copy of the database was put back.
    public List<String> olderDatabaseReports(Instant sinceInclusive) {
        return OlderDatabase.reports(database(), sinceInclusive);
    }

    private MetadataConfig database() {
        Optional<MetadataConfig> known = externalDatabase()
                .or(() -> Credentials.read(data)
                        .map(kept -> new MetadataConfig(kept.jdbcUrl(), kept.jdbcUser(), kept.jdbcPassword())));
        if (known.isEmpty()) {
            throw ClusterException.failed("SM-CREDENTIALS", "failed to read " + data.credentialsFile());
        }
        return known.get();
    }

    private Optional<MetadataConfig> externalDatabase() {
        return JsonFile.read(data.secretsFile(), Secrets.class)
                .flatMap(Secrets::externalDatabase)
                .map(ExternalDatabase::parse);
    }

    /// How far a node's clock is certainly ahead of this process's; negative if it is behind. Empty if the node does
    /// not respond.
    public static Optional<Duration> clockOffset(SupervisorStatus.Node node) {
        try {
            Instant before = Instant.now();
            byte[] varz = HealthProbe.get("http://" + node.monitor() + "/varz", CLOCK_TIMEOUT);
            Instant after = Instant.now();
            Instant reported =
                    Instant.parse(JsonFile.JSON.readTree(varz).path("now").asString(""));
            Instant nearest = reported.isBefore(before) ? before : reported.isAfter(after) ? after : reported;
            return Optional.of(Duration.between(nearest, reported));
        } catch (IOException | JacksonException | DateTimeParseException _) {
            return Optional.empty();
        }
    }

    /// The program that listens on a port, `""` if it is not known; empty if the port is free.
    public static Optional<String> portHolder(int port) {
        return new PortCheck(ClusterOptions.LOOPBACK).isFree(port)
                ? Optional.empty()
                : Optional.of(PortHolder.of(port).orElse(""));
    }

    /// The passwords, tokens and keys that the directory stores, so that they can be removed from text. The files are
    /// not parsed, because a damaged one still contains secrets.
    public Set<String> secrets() {
        Pattern field = Pattern.compile(
                "(?i)\"\\w*(?:password|secret|token|key|postgresUrl)\"\\s*:\\s*(\"(?:[^\"\\\\]++|\\\\.)*+\")");
        Set<String> secrets = new HashSet<>();
        for (Path file :
                List.of(data.secretsFile(), data.credentialsFile(), data.run().resolve("gateway.json"))) {
            try {
                field.matcher(Files.readString(file))
                        .results()
                        .forEach(found -> secrets.add(
                                JsonFile.JSON.readTree(found.group(1)).asString()));
            } catch (IOException | JacksonException _) {
                // Redaction by pattern still applies.
            }
        }
        for (String url : List.copyOf(secrets)) {
            if (url.startsWith("jdbc:postgresql:")) {
                secrets.add(ExternalDatabase.parse(url).password());
            }
        }
        // It is public, and also a part of every node's name.
        secrets.remove(ClusterOptions.DEFAULT_PASSWORD);
        return secrets;
    }
}
