package dev.stationmaster.metadata.embedded;

import dev.stationmaster.metadata.EmbeddedDatabaseException;
import dev.stationmaster.metadata.MetadataConfig;
import dev.stationmaster.metadata.postgres.connection.DatabaseEncoding;
import dev.stationmaster.metadata.postgres.connection.DatabaseErrors;
import dev.stationmaster.metadata.postgres.connection.PostgresDataSource;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;

/// Copies the metadata to another server by way of a [DatabaseDump].
public final class DatabaseCopy {
    private DatabaseCopy() {}

    /// See [dev.stationmaster.metadata.EmbeddedDatabase#copy].
    public static void run(MetadataConfig source, MetadataConfig target, Path dump) {
        try {
            if (isNeeded(source, target)) {
                DatabaseDump.write(source, dump);
                DatabaseDump.load(dump, target);
            }
        } catch (IOException | SQLException e) {
            throw new EmbeddedDatabaseException("SM-DATABASE-MOVE", DatabaseErrors.reason(e), e);
        } finally {
            dump.toFile().delete();
        }
    }

    /// Only reads, so that the schema of another cluster's database is not migrated.
    private static boolean isNeeded(MetadataConfig source, MetadataConfig target) throws SQLException {
        try (Connection from = new PostgresDataSource(source, Map.of()).getConnection();
                Connection to = new PostgresDataSource(target, Map.of()).getConnection()) {
            Map<String, String> tables = DatabaseDump.tables(from);
            Map<String, String> shared = DatabaseDump.tables(to);
            shared.keySet().retainAll(tables.keySet());
            for (Map.Entry<String, String> table : shared.entrySet()) {
                if (DatabaseDump.hasData(to, table.getValue())) {
                    if (checksums(to, shared).equals(checksums(from, tables))) {
                        return false;
                    }
                    throw new EmbeddedDatabaseException(
                            "SM-DATABASE-NOT-EMPTY", "it already has other data, in the table " + table.getKey());
                }
            }
            DatabaseEncoding.of(to).requireUtf8();
            return !tables.isEmpty();
        }
    }

    /// By table; independent of the order of the rows.
    private static Map<String, String> checksums(Connection connection, Map<String, String> tables)
            throws SQLException {
        Map<String, String> checksums = new HashMap<>();
        for (Map.Entry<String, String> table : tables.entrySet()) {
            String query = "select count(*), sum(hashtextextended(row(t.*)::text, 0)) from " + table.getValue() + " t";
            checksums.put(table.getKey(), DatabaseDump.pairs(connection, query).toString());
        }
        return checksums;
    }
}
