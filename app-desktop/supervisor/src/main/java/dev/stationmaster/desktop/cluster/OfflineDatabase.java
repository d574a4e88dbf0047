package dev.stationmaster.desktop.cluster;

import dev.stationmaster.metadata.EmbeddedDatabase;
import dev.stationmaster.metadata.EmbeddedDatabaseException;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataStores;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/// Maintenance of the embedded database of a stopped cluster.
public final class OfflineDatabase {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

    private OfflineDatabase() {}

    /// Writes the dump that a release with a later major version of PostgreSQL loads, and returns its path.
    ///
    /// @throws ClusterException if there is no cluster, it is running, or the dump fails
    public static Path dump(DataDirectory data) {
        return whileLocked(
                data,
                "SM-DATABASE-DUMP",
                config -> BundledDatabase.open(config, Optional.empty()).dump());
    }

    /// Creates an empty database in place of one that is lost, and returns its directory.
    ///
    /// @throws ClusterException if there is no cluster, it is running, or it has a database
    public static Path init(DataDirectory data) {
        return whileLocked(data, "SM-DATABASE-INIT", config -> {
            if (new DataInspection(data).hasExternalDatabase()) {
                throw ClusterException.failed(
                        "SM-DATABASE-INIT", "the cluster in " + data + " uses an external database");
            }
            if (data.hasDatabase()) {
                throw ClusterException.failed(
                        "SM-DATABASE-INIT",
                        "a database, or a dump that the next start loads, already exists in " + data);
            }
            EmbeddedDatabase database = BundledDatabase.open(config, Optional.empty());
            try {
                database.start();
                MetadataStores.migrateReplacement(database.connection());
            } catch (MetadataException e) {
                throw ClusterException.failed(e.code(), Database.text(e));
            } finally {
                database.stop(STOP_TIMEOUT);
            }
            return data.postgres();
        });
    }

    /// Keeps a start from replacing a missing database with an empty one.
    static void requireFiles(DataDirectory data) {
        if (!data.hasDatabase()) {
            throw ClusterException.failed(
                    "SM-DATABASE-MISSING",
                    "the database files are missing from " + data.postgres()
                            + "; put the directory back, or run `stationmaster database init` to continue without"
                            + " the users, schemas and dead letters");
        }
    }

    private static Path whileLocked(DataDirectory data, String code, Function<EmbeddedDatabase.Config, Path> work) {
        data.requireClaimable();
        Secrets secrets = JsonFile.read(data.secretsFile(), Secrets.class)
                .orElseThrow(() -> ClusterException.failed("SM-DATA", data + " contains no cluster"));
        data.create();
        try (DataLock _ = DataLock.take(data)) {
            LeftOvers.end(data, Programs.STANDARD);
            return work.apply(new EmbeddedDatabase.Config(
                    data.postgres(),
                    data.postgresPrograms(),
                    freePort(),
                    secrets.postgresPassword(),
                    data.log(Database.NAME)));
        } catch (EmbeddedDatabaseException e) {
            throw ClusterException.failed(e.code(), Database.text(e));
        } catch (IOException e) {
            throw ClusterException.failed(code, "failed to find a free port: " + e.getMessage());
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
