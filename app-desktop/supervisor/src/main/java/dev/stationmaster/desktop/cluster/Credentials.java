package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.contract.TlsFiles;
import java.util.Objects;
import java.util.Optional;

/// `<data>/run/credentials.json`: what a program of ours on this machine needs to talk to the cluster.
///
/// @param rootPassword `""` when it was changed past the supervisor
/// @param connectionToken `""` for none
public record Credentials(
        String rootUser,
        String rootPassword,
        String internalUser,
        String internalPassword,
        String jdbcUrl,
        String jdbcUser,
        String jdbcPassword,
        String connectionToken,
        TlsFiles tls) {

    public Credentials {
        // A cluster of an older version may still run.
        connectionToken = Objects.requireNonNullElse(connectionToken, "");
        tls = Objects.requireNonNullElse(tls, TlsFiles.NONE);
    }

    public static Optional<Credentials> read(DataDirectory data) {
        return JsonFile.readIfWhole(data.credentialsFile(), Credentials.class);
    }

    @Override
    public String toString() {
        return "Credentials[" + rootUser + ", …]";
    }
}
