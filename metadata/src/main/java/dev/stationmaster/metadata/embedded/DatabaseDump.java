package dev.stationmaster.metadata.embedded;

import dev.stationmaster.metadata.MetadataConfig;
import dev.stationmaster.metadata.OwnerOnly;
import dev.stationmaster.metadata.postgres.connection.PostgresDataSource;
import dev.stationmaster.metadata.postgres.migration.Migrations;
import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.postgresql.PGConnection;

/// A logical dump of the metadata, which any major version of PostgreSQL can load; `pg_dump` is not bundled.
///
/// Format version 1 is a ZIP file: `dump.properties` with `format`, `schema`, `tables` (their number) and
/// `sequence.NAME`, then an entry for each table in `COPY`'s text format. The migrations create the tables.
final class DatabaseDump {
    private static final String FORMAT = "1";
    private static final String MANIFEST = "dump.properties";
    private static final String SEQUENCE = "sequence.";
    private static final String TABLES = "select tablename, quote_ident(tablename) from pg_tables"
            + " where schemaname = current_schema() and tablename <> '" + Migrations.HISTORY + "' order by 1";
    private static final String SCHEMA = "select 'schema', max(version::int) from " + Migrations.HISTORY;

    /// The only table that the migrations insert rows into.
    private static final String PREFILLED = "versions";

    /// Pairs of statements that turn a table's foreign keys and triggers off and on again, so that the order of the
    /// tables does not matter. Unlike `session_replication_role`, they need no superuser.
    private static final String CHECKS = """
            select 'alter table TABLE drop constraint ' || quote_ident(conname),
                'alter table TABLE add constraint ' || quote_ident(conname) || ' ' || pg_get_constraintdef(oid)
            from pg_constraint where conrelid = 'TABLE'::regclass and contype = 'f'
            union all select 'alter table TABLE disable trigger user', 'alter table TABLE enable trigger user'
            """;

    private DatabaseDump() {}

    /// Whether the file begins like a dump, so that it is not the user's own file of that name.
    static boolean isDump(Path file) {
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(file))) {
            ZipEntry first = zip.getNextEntry();
            return first != null && first.getName().equals(MANIFEST);
        } catch (IOException | IllegalArgumentException _) {
            return false;
        }
    }

    /// Creates the file and fsyncs it. Nothing else may write to the database meanwhile.
    static void write(MetadataConfig database, Path file) throws IOException, SQLException {
        Files.deleteIfExists(file);
        OwnerOnly.write(file, "");
        try (Connection connection = new PostgresDataSource(database, Map.of()).getConnection();
                FileOutputStream out = new FileOutputStream(file.toFile());
                ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(out))) {
            Map<String, String> tables = tables(connection);
            Properties manifest = new Properties();
            manifest.setProperty("format", FORMAT);
            manifest.setProperty("tables", Integer.toString(tables.size()));
            manifest.putAll(pairs(connection, SCHEMA));
            pairs(connection, "select sequencename, last_value from pg_sequences where last_value is not null")
                    .forEach((name, value) -> manifest.setProperty(SEQUENCE + name, value));
            zip.putNextEntry(new ZipEntry(MANIFEST));
            manifest.store(zip, null);
            for (Map.Entry<String, String> table : tables.entrySet()) {
                zip.putNextEntry(new ZipEntry(table.getKey()));
                connection
                        .unwrap(PGConnection.class)
                        .getCopyAPI()
                        .copyOut("copy " + table.getValue() + " to stdout", zip);
            }
            zip.finish();
            zip.flush();
            out.getFD().sync();
        }
    }

    /// Loads the file into an empty database, which then has the dump's schema version. The rows are loaded in one
    /// transaction, which fails if a table already has some.
    static void load(Path file, MetadataConfig database) throws IOException, SQLException {
        try (InputStream in = Files.newInputStream(file);
                ZipInputStream zip = new ZipInputStream(in)) {
            Properties manifest = readManifest(zip);
            String schema = manifest.getProperty("schema");
            Migrations.runTo(database, Integer.parseInt(schema));
            try (Connection connection = new PostgresDataSource(database, Map.of()).getConnection()) {
                connection.setAutoCommit(false);
                String found = pairs(connection, SCHEMA).get("schema");
                if (!schema.equals(found)) {
                    throw new IOException(
                            "the target has tables of schema version " + found + ", but the data has " + schema);
                }
                int loaded = loadTables(connection, zip);
                if (!Integer.toString(loaded).equals(manifest.getProperty("tables"))) {
                    throw new IOException("it has " + loaded + " of " + manifest.getProperty("tables") + " tables");
                }
                loadSequences(connection, manifest);
                connection.commit();
            }
        }
    }

    private static Properties readManifest(ZipInputStream zip) throws IOException {
        ZipEntry first = zip.getNextEntry();
        if (first == null || !first.getName().equals(MANIFEST)) {
            throw new IOException("it is not a database dump");
        }
        Properties manifest = new Properties();
        manifest.load(zip);
        if (!FORMAT.equals(manifest.getProperty("format"))) {
            throw new IOException("it has format version " + manifest.getProperty("format")
                    + ", but this release supports " + FORMAT);
        }
        String schema = manifest.getProperty("schema", "");
        if (!schema.matches("\\d{1,6}") || Integer.parseInt(schema) > Migrations.VERSION) {
            throw new IOException(
                    "it has schema version " + schema + ", but this release supports up to " + Migrations.VERSION);
        }
        return manifest;
    }

    /// Touches only the tables in the dump: an external database may have others.
    private static int loadTables(Connection connection, ZipInputStream zip) throws IOException, SQLException {
        Map<String, String> tables = tables(connection);
        List<String> afterLoad = new ArrayList<>();
        int loaded = 0;
        try (Statement statement = connection.createStatement()) {
            statement.execute("set local statement_timeout = 0; set local lock_timeout = '30s'");
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                String table = tables.get(entry.getName());
                if (table == null) {
                    throw new IOException("it has the unknown table " + entry.getName());
                }
                statement.execute("lock table " + table);
                if (hasData(connection, table)) {
                    throw new IOException("the table " + table + " is not empty");
                }
                Map<String, String> checks = pairs(connection, CHECKS.replace("TABLE", table));
                for (String turnOff : checks.keySet()) {
                    statement.execute(turnOff);
                }
                afterLoad.addAll(checks.values());
                if (table.equals(PREFILLED)) {
                    statement.execute("delete from " + table);
                }
                connection.unwrap(PGConnection.class).getCopyAPI().copyIn("copy " + table + " from stdin", zip);
                loaded++;
            }
            for (String turnOn : afterLoad) {
                statement.execute(turnOn);
            }
        }
        return loaded;
    }

    /// The quoted names of the tables, by name.
    static Map<String, String> tables(Connection connection) throws SQLException {
        return pairs(connection, TABLES);
    }

    /// Whether the table has rows that the migrations did not insert.
    static boolean hasData(Connection connection, String quotedTable) throws SQLException {
        return !quotedTable.equals(PREFILLED)
                && !pairs(connection, "select 1, 1 from " + quotedTable + " limit 1")
                        .isEmpty();
    }

    private static void loadSequences(Connection connection, Properties manifest) throws SQLException {
        try (PreparedStatement update = connection.prepareStatement("select setval(quote_ident(?), ?::bigint)")) {
            for (String key : manifest.stringPropertyNames()) {
                if (key.startsWith(SEQUENCE)) {
                    update.setString(1, key.substring(SEQUENCE.length()));
                    update.setString(2, manifest.getProperty(key));
                    update.execute();
                }
            }
        }
    }

    static Map<String, String> pairs(Connection connection, String query) throws SQLException {
        Map<String, String> pairs = new LinkedHashMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                pairs.put(rows.getString(1), rows.getString(2));
            }
        }
        return pairs;
    }
}
