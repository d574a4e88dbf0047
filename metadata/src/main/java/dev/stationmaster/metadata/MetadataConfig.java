package dev.stationmaster.metadata;

/// Where the metadata is: a PostgreSQL by URL.
///
/// @param poolSizeMax connections that this process may hold
public record MetadataConfig(String jdbcUrl, String user, String password, int poolSizeMax) {
    public static final int DEFAULT_POOL_SIZE = 4;

    public MetadataConfig {
        if (!jdbcUrl.startsWith("jdbc:postgresql:")) {
            throw new IllegalArgumentException(
                    "The database URL must start with jdbc:postgresql: (for example, jdbc:postgresql://host:5432/database)");
        }
        if (poolSizeMax < 1 || poolSizeMax > 20) {
            throw new IllegalArgumentException(
                    "The database pool size must be between 1 and 20, but is " + poolSizeMax);
        }
    }

    public MetadataConfig(String jdbcUrl, String user, String password) {
        this(jdbcUrl, user, password, DEFAULT_POOL_SIZE);
    }

    /// The URL for messages, with the values of `password` and `sslpassword` hidden.
    public String redactedUrl() {
        return jdbcUrl.replaceAll("(?i)(password=)[^&]*", "$1***");
    }

    /// Without the password, so that it can be logged.
    @Override
    public String toString() {
        return redactedUrl() + " as " + user;
    }
}
