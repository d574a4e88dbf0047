package dev.stationmaster.metadata.postgres.connection;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/// The setting `default_transaction_read_only`. A session keeps the value that its role or database had at the login,
/// so a pooled one can be outdated in both directions.
///
/// @param isOn whether a new session would be read-only
/// @param isOutdated whether this session is read-only only because of a setting that was since removed
public record ReadOnlyDefault(boolean isOn, boolean isOutdated) {
    private static final String QUERY = """
            select setting::boolean, source, (
                select split_part(entry, '=', 2)::boolean from pg_db_role_setting, unnest(setconfig) as entry
                where entry like 'default_transaction_read_only=%'
                    and setdatabase in (0, (select oid from pg_database where datname = current_database()))
                    and setrole in (0, (select oid from pg_roles where rolname = session_user))
                order by setrole desc, setdatabase desc limit 1)
            from pg_settings where name = 'default_transaction_read_only'""";

    public static ReadOnlyDefault of(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(QUERY)) {
            row.next();
            boolean inSession = row.getBoolean(1);
            Boolean stored = row.getObject(3, Boolean.class);
            boolean isOn = switch (row.getString(2)) {
                case "client", "session" -> inSession;
                case "global", "database", "user", "database user" -> Boolean.TRUE.equals(stored);
                default -> stored == null ? inSession : stored;
            };
            return new ReadOnlyDefault(isOn, inSession && !isOn);
        }
    }

    /// Ends the connection's server process. Closing the connection would leave that process in a pooler's pool, and
    /// overriding the setting would defeat an operator who turns it on again.
    public static void endSession(Connection connection) {
        try (Statement statement = connection.createStatement()) {
            statement.execute("select pg_terminate_backend(pg_backend_pid())");
        } catch (SQLException _) {
            // The server reports the end as an error.
        }
    }
}
