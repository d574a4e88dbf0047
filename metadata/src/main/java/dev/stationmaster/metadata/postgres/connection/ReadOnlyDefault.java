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
    /// The setting of a role or database that applies to a new session.
    private static final String STORED = """
            from pg_db_role_setting, unnest(setconfig) as entry
            where entry like 'default_transaction_read_only=%'
              and setdatabase in (0, (select oid from pg_database where datname = current_database()))
              and setrole in (0, (select oid from pg_roles where rolname = session_user))
            order by setrole desc, setdatabase desc limit 1""";

    private static final String QUERY = """
            select setting::boolean, source, (
                select split_part(entry, '=', 2)::boolean %s)
            from pg_settings where name = 'default_transaction_read_only'""".formatted(STORED);

    private static final String OWNER = """
            select case when setrole <> 0 then 'ROLE ' || quote_ident(session_user)
                        when setdatabase = 0 then 'ROLE ALL' else '' end
                || case when setdatabase = 0 then '' when setrole <> 0 then ' IN DATABASE ' else 'DATABASE ' end
                || case when setdatabase = 0 then '' else quote_ident(current_database()) end
            %s""".formatted(STORED);

    /// How to turn the setting off where it is made.
    public static String remedy(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(OWNER)) {
            return row.next()
                    ? "Run as the owner or a superuser: BEGIN READ WRITE; ALTER " + row.getString(1)
                            + " RESET default_transaction_read_only; COMMIT;"
                    : "Run as a superuser, one at a time: ALTER SYSTEM SET default_transaction_read_only = off;"
                            + " SELECT pg_reload_conf(); If a cloud provider has turned it on, check the server's free disk space.";
        }
    }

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
