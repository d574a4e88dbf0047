package dev.stationmaster.desktop.cluster;

import dev.stationmaster.metadata.EmbeddedDatabase;
import dev.stationmaster.metadata.EmbeddedDatabaseException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;

/// Maintenance of the embedded database of a stopped cluster.
public final class OfflineDatabase {
    private OfflineDatabase() {}

    /// Writes the dump that a release with a later major version of PostgreSQL loads, and returns its path.
    ///
    /// @throws ClusterException if there is no cluster, it is running, or the dump fails
    public static Path dump(DataDirectory data) {
        Secrets secrets = JsonFile.read(data.secretsFile(), Secrets.class)
                .orElseThrow(() -> ClusterException.failed("SM-DATA", data + " contains no cluster"));
        data.create();
        try (DataLock _ = DataLock.take(data)) {
            LeftOvers.end(data, Programs.STANDARD);
            return EmbeddedDatabase.dump(new EmbeddedDatabase.Config(
                    data.postgres(),
                    data.postgresPrograms(),
                    freePort(),
                    secrets.postgresPassword(),
                    data.log(Database.NAME)));
        } catch (EmbeddedDatabaseException e) {
            throw ClusterException.failed(e.code(), Database.text(e));
        } catch (IOException e) {
            throw ClusterException.failed("SM-DATABASE-DUMP", "failed to find a free port: " + e.getMessage());
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
