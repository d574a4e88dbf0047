package dev.stationmaster.metadata.postgres.connection;

import dev.stationmaster.metadata.DatabaseFault;
import dev.stationmaster.metadata.MetadataException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import org.postgresql.PGConnection;

/// The encoding of a database, by PostgreSQL's name for it.
public record DatabaseEncoding(String name) {
    public static final String CREATE_COMMAND = "CREATE DATABASE name OWNER role TEMPLATE template0 ENCODING 'UTF8'";

    /// Needs no query: the server reports it at the login, and PgBouncer passes it on.
    public static DatabaseEncoding of(Connection connection) throws SQLException {
        String name = connection.unwrap(PGConnection.class).getParameterStatus("server_encoding");
        return new DatabaseEncoding(Objects.requireNonNullElse(name, "UTF8"));
    }

    public boolean isUtf8() {
        return name.equals("UTF8");
    }

    /// @throws MetadataException unless it is UTF-8
    public void requireUtf8() {
        if (!isUtf8()) {
            throw new MetadataException(new DatabaseFault(
                    DatabaseFault.Cause.ENCODING,
                    "The database has the encoding " + name + ", but Stationmaster needs UTF-8.",
                    "Create one with: " + CREATE_COMMAND));
        }
    }
}
