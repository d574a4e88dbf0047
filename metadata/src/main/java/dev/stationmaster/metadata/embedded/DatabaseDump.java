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
import java.util.LinkedHashMap;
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
            + " where schemaname = 'public' and tablename <> '" + Migrations.HISTORY + "' order by 1";

    private DatabaseDump() {}

    /// Creates the file and fsyncs it. Nothing else may write to the database meanwhile.
    static void write(MetadataConfig database, Path file) throws IOException, SQLException {
        Files.deleteIfExists(file);
        OwnerOnly.write(file, "");
        try (Connection connection = new PostgresDataSource(database, Map.of()).getConnection();
                FileOutputStream out = new FileOutputStream(file.toFile());
                ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(out))) {
            Map<String, String> tables = pairs(connection, TABLES);
            Properties manifest = new Properties();
            manifest.setProperty("format", FORMAT);
            manifest.setProperty("tables", Integer.toString(tables.size()));
            manifest.putAll(pairs(connection, "select 'schema', max(version::int) from " + Migrations.HISTORY));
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

    /// Loads the file into an empty database, which then has the dump's schema version.
    static void load(Path file, MetadataConfig database) throws IOException, SQLException {
        try (InputStream in = Files.newInputStream(file);
                ZipInputStream zip = new ZipInputStream(in)) {
            Properties manifest = readManifest(zip);
            Migrations.runTo(database, Integer.parseInt(manifest.getProperty("schema")));
            try (Connection connection = new PostgresDataSource(database, Map.of()).getConnection()) {
                connection.setAutoCommit(false);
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

    private static int loadTables(Connection connection, ZipInputStream zip) throws IOException, SQLException {
        Map<String, String> tables = pairs(connection, TABLES);
        try (Statement statement = connection.createStatement()) {
            // Turns off triggers and foreign keys, so that the order of the tables does not matter.
            statement.execute("set local session_replication_role = replica");
            statement.execute("truncate " + String.join(", ", tables.values()));
        }
        int loaded = 0;
        for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
            String table = tables.get(entry.getName());
            if (table == null) {
                throw new IOException("it has the unknown table " + entry.getName());
            }
            connection.unwrap(PGConnection.class).getCopyAPI().copyIn("copy " + table + " from stdin", zip);
            loaded++;
        }
        return loaded;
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

    private static Map<String, String> pairs(Connection connection, String query) throws SQLException {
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
