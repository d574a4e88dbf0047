package dev.stationmaster.desktop.cluster;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// What nobody else may know, made once and kept in `secrets.json` with mode 0600.
///
/// @param rootPassword as given at first start; [RootPassword] keeps a later one
/// @param encryptionKey 256 bits in hexadecimal, for secrets in the metadata
/// @param postgresUrl external database, with its user and password; `""` for the bundled one
/// @param connectionToken `""` for none
record Secrets(
        String rootPassword,
        String internalUser,
        String internalPassword,
        String clusterSecret,
        String postgresPassword,
        String jwtSecret,
        String refreshJwtSecret,
        String encryptionKey,
        String postgresUrl,
        String connectionToken) {
    private static final int PUBLIC_TOKEN_LENGTH_MIN = 16;

    Secrets {
        if (Stream.of(
                        rootPassword,
                        internalUser,
                        internalPassword,
                        clusterSecret,
                        postgresPassword,
                        jwtSecret,
                        refreshJwtSecret,
                        encryptionKey,
                        postgresUrl)
                .anyMatch(Objects::isNull)) {
            throw new IllegalArgumentException("a field is missing");
        }
        // Older files have none.
        connectionToken = Objects.requireNonNullElse(connectionToken, "");
    }

    /// The stored ones, with the password and the database that were given; whether that password is right is only
    /// known
    /// when the database runs.
    static Secrets loadOrMake(ClusterOptions options) {
        DataDirectory data = options.data();
        Secrets stored = JsonFile.read(data.secretsFile(), Secrets.class).orElse(null);
        if (stored == null) {
            stored = make(options);
            requirePassword(options, stored.rootPassword);
            stored.requireToken(options);
            stored.save(data);
            return stored;
        }
        Secrets current = stored.with(
                options.password().orElse(stored.rootPassword),
                options.postgresUrl().orElse(stored.postgresUrl),
                options.token().orElse(stored.connectionToken));
        requirePassword(options, current.rootPassword);
        current.requireToken(options);
        return current;
    }

    /// Keeps what a start has found to be right.
    void save(DataDirectory data) {
        JsonFile.write(data.secretsFile(), this);
    }

    /// Whoever listens beyond the loopback needs a password of their own.
    static void requirePassword(ClusterOptions options, String rootPassword) {
        if (!options.isLocal() && rootPassword.equals(ClusterOptions.DEFAULT_PASSWORD)) {
            throw ClusterException.wrongUsage("--host " + options.host()
                    + " is not allowed with the default password; set a password with --password"
                    + " (on the first start of a data directory) or `stationmaster user passwd root`");
        }
    }

    void requireToken(ClusterOptions options) {
        if (!options.isLocal() && !connectionToken.isEmpty() && connectionToken.length() < PUBLIC_TOKEN_LENGTH_MIN) {
            throw ClusterException.wrongUsage("--host " + options.host() + " requires a connection token of at least "
                    + PUBLIC_TOKEN_LENGTH_MIN + " characters, got " + connectionToken.length()
                    + "; set a longer one with --token, or disable it with --token ''");
        }
    }

    Optional<String> externalDatabase() {
        return Optional.of(postgresUrl).filter(url -> !url.isEmpty());
    }

    Secrets withExternalDatabase(String url) {
        return with(rootPassword, url, connectionToken);
    }

    private static Secrets make(ClusterOptions options) {
        return random(
                options.password().orElse(ClusterOptions.DEFAULT_PASSWORD),
                options.postgresUrl().orElse(""),
                options.token().orElse(""));
    }

    /// New secrets around the given ones.
    static Secrets random(String rootPassword, String postgresUrl, String connectionToken) {
        return new Secrets(
                rootPassword,
                "$sm",
                ClusterIdentity.randomHex(24),
                ClusterIdentity.randomHex(24),
                ClusterIdentity.randomHex(24),
                ClusterIdentity.randomHex(32),
                ClusterIdentity.randomHex(32),
                ClusterIdentity.randomHex(32),
                postgresUrl,
                connectionToken);
    }

    private Secrets with(String newRootPassword, String newPostgresUrl, String newToken) {
        return new Secrets(
                newRootPassword,
                internalUser,
                internalPassword,
                clusterSecret,
                postgresPassword,
                jwtSecret,
                refreshJwtSecret,
                encryptionKey,
                newPostgresUrl,
                newToken);
    }

    @Override
    public String toString() {
        return "Secrets[…]";
    }
}
