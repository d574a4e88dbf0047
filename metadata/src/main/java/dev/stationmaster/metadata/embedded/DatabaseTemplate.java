package dev.stationmaster.metadata.embedded;

import dev.stationmaster.metadata.EmbeddedDatabase;
import dev.stationmaster.metadata.EmbeddedDatabaseException;
import dev.stationmaster.metadata.MetadataConfig;
import dev.stationmaster.metadata.OwnedDirectory;
import dev.stationmaster.metadata.OwnerOnly;
import dev.stationmaster.metadata.postgres.connection.PostgresDataSource;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A ZIP file of a stopped, migrated database without users or settings. A copy saves `initdb` and the migrations.
record DatabaseTemplate(Path file) {
    private static final Logger LOG = LoggerFactory.getLogger(DatabaseTemplate.class);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /// Drops PostgreSQL's own templates, which are half of the files. A copy creates no further database.
    static void shrink(MetadataConfig database) {
        try (Connection connection = new PostgresDataSource(database, Map.of()).getConnection();
                Statement statement = connection.createStatement()) {
            for (String name : List.of("template0", "template1")) {
                statement.execute("alter database " + name + " is_template false");
                statement.execute("drop database " + name);
            }
        } catch (SQLException cause) {
            throw failure(cause);
        }
    }

    void write(Path data) {
        try (Stream<Path> paths = Files.walk(data);
                ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
            // That file has the paths of this machine.
            for (Path path : paths.skip(1)
                    .filter(path -> !path.endsWith("postmaster.opts"))
                    .toList()) {
                zip.putNextEntry(
                        new ZipEntry(data.toUri().relativize(path.toUri()).getPath()));
                if (!Files.isDirectory(path)) {
                    Files.copy(path, zip);
                }
            }
        } catch (IOException cause) {
            throw failure(cause);
        }
    }

    /// Creates the data directory of a new disposable database, or leaves it absent if the template is unusable. The
    /// password changes before any server accepts connections.
    void maybeCopy(EmbeddedDatabase.Config config, Binaries binaries) {
        Path data = config.dataDirectory();
        if (!config.isDisposable() || Files.exists(data)) {
            return;
        }
        OwnedDirectory created;
        try {
            created = OwnedDirectory.create(data);
        } catch (IOException cause) {
            throw failure(cause);
        }
        try {
            OwnerOnly.maybeRestrict(data);
            extract(data.toAbsolutePath().normalize());
            List<String> command = new ArrayList<>(CommandPrefix.words());
            command.addAll(ServerSettings.singleUser(binaries.program("postgres"), config));
            String password = config.password().replace("'", "''");
            Program.run(command, "alter role " + EmbeddedPostgres.USER + " password '" + password + "'\n", TIMEOUT);
        } catch (IOException | IllegalArgumentException unusable) {
            LOG.info("Not using the database template {}: {}", file, unusable.toString());
            try {
                created.delete();
            } catch (IOException cause) {
                throw failure(cause);
            }
        }
    }

    private void extract(Path data) throws IOException {
        try (ZipFile zip = new ZipFile(file.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                Path path = data.resolve(entry.getName()).normalize();
                if (!path.startsWith(data)) {
                    throw new IOException("entry " + entry.getName() + " is outside the data directory");
                }
                if (entry.isDirectory()) {
                    Files.createDirectory(path);
                    continue;
                }
                try (CheckedInputStream in = new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
                    Files.copy(in, path);
                    if (in.getChecksum().getValue() != entry.getCrc()) {
                        throw new IOException("entry " + entry.getName() + " has a wrong checksum");
                    }
                }
            }
        }
    }

    private static EmbeddedDatabaseException failure(Exception cause) {
        return new EmbeddedDatabaseException(
                "SM-DATABASE-INIT", "Failed to prepare a database template or its copy: " + cause.getMessage(), cause);
    }
}
