package dev.stationmaster.desktop.cluster;

import dev.stationmaster.metadata.DatabaseHealth;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataStatus;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;

/// Finds out whether a PostgreSQL whose process runs also responds. All calls block.
final class DatabasePing {
    private static final int SSL_REQUEST_BYTES = 8;
    private static final int SSL_REQUEST_CODE = 80_877_103;

    private DatabasePing() {}

    /// Sends the first message of a login, to which the server responds with one byte. Loading the driver would double
    /// the time of `status`.
    static boolean bundledResponds(int port, Duration timeout) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port), (int) timeout.toMillis());
            socket.setSoTimeout((int) timeout.toMillis());
            DataOutputStream request = new DataOutputStream(socket.getOutputStream());
            request.writeLong((long) SSL_REQUEST_BYTES << Integer.SIZE | SSL_REQUEST_CODE);
            return socket.getInputStream().read() >= 0;
        } catch (IOException _) {
            return false;
        }
    }

    /// An external server may be behind a pooler, which responds without it, so this logs in.
    ///
    /// @return `healthy`, `degraded` if it cannot be written, or `down`
    static String externalState(DataDirectory data) {
        try {
            DatabaseHealth health = new DataInspection(data).databaseHealth();
            if (health.fault().isPresent()) {
                return "degraded";
            }
            return health.status() instanceof MetadataStatus.Unavailable ? "down" : "healthy";
        } catch (MetadataException _) {
            return "down";
        }
    }
}
