package dev.stationmaster.desktop.cluster;

import java.util.Optional;

/// `<data>/run/credentials.json`: what a program of ours on this machine needs to talk to the cluster.
///
/// @param rootPassword `""` when it was changed past the supervisor
public record Credentials(
        String rootUser,
        String rootPassword,
        String internalUser,
        String internalPassword,
        String jdbcUrl,
        String jdbcUser,
        String jdbcPassword) {

    public static Optional<Credentials> read(DataDirectory data) {
        return JsonFile.readIfWhole(data.credentialsFile(), Credentials.class);
    }

    @Override
    public String toString() {
        return "Credentials[" + rootUser + ", …]";
    }
}
