package dev.stationmaster.metadata.postgres.migration;

import dev.stationmaster.metadata.MetadataConfig;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.postgres.connection.DatabaseEncoding;
import dev.stationmaster.metadata.postgres.connection.DatabaseErrors;
import dev.stationmaster.metadata.postgres.connection.PostgresDataSource;
import dev.stationmaster.metadata.postgres.connection.ReadOnlyDefault;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.internal.exception.FlywayMigrateException;

/// Brings a database to the schema of this version.
public final class Migrations {
    /// Number of the newest file. A test holds it against the files.
    public static final int VERSION = 15;

    /// Flyway's table, in which the schema's version is read.
    public static final String HISTORY = "stationmaster_schema_history";

    private Migrations() {}

    /// Runs what is missing; a newer schema is refused. Only one process does this at a time, the others wait.
    public static void run(MetadataConfig config) {
        migrate(config, MigrationVersion.LATEST);
    }

    /// Runs what is missing up to this version.
    public static void runTo(MetadataConfig config, int version) {
        migrate(config, MigrationVersion.fromVersion(Integer.toString(version)));
    }

    /// Nodes ignore users and schemas with a lower version than their copy. The time in milliseconds exceeds any number
    /// of changes that an earlier database has counted.
    public static void advanceVersions(MetadataConfig config) {
        try (Connection connection = new PostgresDataSource(config, Map.of()).getConnection();
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("update versions set version = (extract(epoch from now()) * 1000)::bigint"
                    + " where name in ('users', 'schemas')");
        } catch (SQLException cause) {
            throw new MetadataException(
                    MetadataException.Kind.FAILED,
                    "Failed to update the database at " + config.redactedUrl() + ": " + DatabaseErrors.reason(cause),
                    cause);
        }
    }

    private static void migrate(MetadataConfig config, MigrationVersion target) {
        try {
            requireUtf8IfNew(config);
            Flyway.configure()
                    .dataSource(new PostgresDataSource(config, Map.of()))
                    .locations("classpath:dev/stationmaster/metadata/postgres/migration")
                    .table(HISTORY)
                    .baselineOnMigrate(true)
                    .baselineVersion("0")
                    .target(target)
                    .load()
                    .migrate();
        } catch (FlywayException | SQLException cause) {
            throw new MetadataException(
                    MetadataException.Kind.FAILED,
                    "Failed to migrate the database at " + config.redactedUrl() + " to schema version " + VERSION + ": "
                            + script(cause) + DatabaseErrors.reason(cause)
                            + (cause instanceof FlywayException ? readOnlyRemedy(config) : ""),
                    cause);
        }
    }

    /// A database that an earlier release has accepted stays in use.
    private static void requireUtf8IfNew(MetadataConfig config) throws SQLException {
        try (Connection connection = new PostgresDataSource(config, Map.of()).getConnection()) {
            DatabaseEncoding encoding = DatabaseEncoding.of(connection);
            if (!encoding.isUtf8() && !hasSchema(connection)) {
                encoding.requireUtf8();
            }
        }
    }

    private static String readOnlyRemedy(MetadataConfig config) {
        try (Connection connection = new PostgresDataSource(config, Map.of()).getConnection()) {
            return ReadOnlyDefault.of(connection).isOn()
                    ? ". The setting default_transaction_read_only is on. " + ReadOnlyDefault.remedy(connection)
                    : "";
        } catch (SQLException _) {
            // The migration's own error is reported.
            return "";
        }
    }

    private static boolean hasSchema(Connection connection) throws SQLException {
        return hasRow(connection, "select where to_regclass('" + HISTORY + "') is not null")
                && hasRow(connection, "select from " + HISTORY + " where success and version::int > 0");
    }

    private static boolean hasRow(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            return rows.next();
        }
    }

    private static String script(Exception cause) {
        return cause instanceof FlywayMigrateException failed && failed.getMigration() != null
                ? failed.getMigration().getScript() + ": "
                : "";
    }
}
