package dev.stationmaster.metadata;

import dev.stationmaster.testing.Checkout;
import dev.stationmaster.testing.TestDirectories;
import dev.stationmaster.testing.TestPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/// One real PostgreSQL for all tests of this JVM, migrated and stopped at the end.
public final class TestDatabase {
    private static EmbeddedDatabase database;

    private TestDatabase() {}

    public static synchronized MetadataConfig connection() {
        if (database == null) {
            try {
                Path directory = Files.createTempDirectory(Checkout.path("metadata/target"), "database-");
                database = EmbeddedDatabase.of(config(directory));
                TestDirectories.runLocked(binaries(), database::start);
                Runtime.getRuntime().addShutdownHook(new Thread(() -> database.stop(Duration.ofSeconds(10))));
                MetadataStores.migrate(database.connection());
            } catch (IOException cause) {
                throw new UncheckedIOException(cause);
            }
        }
        return database.connection();
    }

    public static EmbeddedDatabase.Config config(Path directory) {
        return new EmbeddedDatabase.Config(
                directory.resolve("postgres"),
                binaries(),
                TestPorts.next(),
                "se'cret",
                directory.resolve("postgres.log"));
    }

    /// Shared by all test JVMs, so that it is unpacked once. The first start in a JVM holds its lock.
    public static Path binaries() {
        return Checkout.path("metadata/target/postgres-bin");
    }

    /// A new, empty database on the shared server.
    public static MetadataConfig createEmpty() {
        MetadataConfig shared = connection();
        String name = "test_" + UUID.randomUUID().toString().replace("-", "");
        execute(shared, "create database " + name);
        String server = shared.jdbcUrl().substring(0, shared.jdbcUrl().lastIndexOf('/') + 1);
        return new MetadataConfig(server + name, shared.user(), shared.password());
    }

    /// A new database whose owner is no superuser, as on a managed server.
    public static MetadataConfig createForOrdinaryUser(String encoding) {
        MetadataConfig shared = connection();
        String name = "owner_" + UUID.randomUUID().toString().replace("-", "");
        execute(shared, "create role " + name + " login password 'secret'");
        execute(shared, "create database %s owner %s template template0 encoding '%s'".formatted(name, name, encoding));
        return new MetadataConfig(shared.jdbcUrl().replaceFirst("[^/]+$", name), name, "secret");
    }

    public static MetadataConfig asSuperuser(MetadataConfig database) {
        return new MetadataConfig(
                database.jdbcUrl(), connection().user(), connection().password());
    }

    /// The first value of each row.
    public static List<String> column(MetadataConfig config, String query) {
        try (Connection connection = DriverManager.getConnection(config.jdbcUrl(), config.user(), config.password());
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        } catch (SQLException cause) {
            throw new IllegalStateException(cause);
        }
    }

    public static void execute(MetadataConfig config, String sql) {
        try (Connection connection = DriverManager.getConnection(config.jdbcUrl(), config.user(), config.password());
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException cause) {
            throw new IllegalStateException(cause);
        }
    }
}
