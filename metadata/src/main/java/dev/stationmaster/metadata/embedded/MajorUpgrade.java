package dev.stationmaster.metadata.embedded;

import dev.stationmaster.metadata.DurableFiles;
import dev.stationmaster.metadata.EmbeddedDatabase;
import dev.stationmaster.metadata.EmbeddedDatabaseException;
import dev.stationmaster.metadata.MetadataException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Upgrades the database to another major version of PostgreSQL, whose files are incompatible. The earlier release
/// writes a dump, and the next start of the later one loads it. Every start deletes the dump, so one that exists is
/// current. An interrupted upgrade continues at the next start.
final class MajorUpgrade {
    /// The major version of the bundled programs; a test compares them.
    static final int BUNDLED_VERSION = 18;

    private static final Logger LOG = LoggerFactory.getLogger(MajorUpgrade.class);
    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(1);

    private final EmbeddedDatabase.Config config;
    private final Binaries binaries;
    private final Path data;
    private final Path dump;

    MajorUpgrade(EmbeddedDatabase.Config config, Binaries binaries) {
        this.config = config;
        this.binaries = binaries;
        this.data = config.dataDirectory();
        this.dump = sibling("-dump.zip");
    }

    /// Starts the stopped database, dumps it and stops it again.
    Path writeDump() {
        if (!Files.exists(data.resolve("PG_VERSION"))) {
            throw new EmbeddedDatabaseException("SM-DATABASE-DUMP", "No embedded database was found in " + data);
        }
        if (Files.exists(dump) && !DatabaseDump.isDump(dump)) {
            throw new EmbeddedDatabaseException(
                    "SM-DATABASE-DUMP", dump + " is not a dump that Stationmaster wrote; move it away");
        }
        EmbeddedPostgres server = new EmbeddedPostgres(config, binaries);
        Path partial = sibling("-dump.partial");
        server.start();
        try {
            DatabaseDump.write(server.connection(), partial);
            DurableFiles.replace(partial, dump);
            return dump;
        } catch (IOException | SQLException e) {
            throw new EmbeddedDatabaseException(
                    "SM-DATABASE-DUMP", "Failed to write " + dump + ": " + e.getMessage(), e);
        } finally {
            server.stop(STOP_TIMEOUT);
        }
    }

    /// Call before each start, while no server uses the data directory.
    ///
    /// @throws EmbeddedDatabaseException if the files are of another major version and cannot be upgraded
    void prepareStart() {
        try {
            Path versionFile = data.resolve("PG_VERSION");
            if (Files.exists(versionFile)) {
                String found = Files.readString(versionFile, StandardCharsets.ISO_8859_1)
                        .strip();
                if (!found.equals(Integer.toString(BUNDLED_VERSION))) {
                    requireUpgradable(found);
                    Path upgraded = loadDump();
                    Path kept = sibling("-" + found);
                    DurableFiles.replace(data, kept);
                    DurableFiles.replace(upgraded, data);
                    LOG.info(
                            "Upgraded the database from PostgreSQL {} to {}; {} can be deleted",
                            found,
                            BUNDLED_VERSION,
                            kept);
                }
            } else if (Files.exists(dump)) {
                DatabaseFiles.removeIfEmpty(data);
                DurableFiles.replace(loadDump(), data);
            }
            if (DatabaseDump.isDump(dump)) {
                Files.delete(dump);
                DurableFiles.syncName(dump);
            }
        } catch (IOException | SQLException | MetadataException e) {
            throw new EmbeddedDatabaseException(
                    "SM-DATABASE-VERSION",
                    "Failed to upgrade the database in " + data + " from " + dump + ": " + e.getMessage(),
                    e);
        }
    }

    private void requireUpgradable(String found) {
        String remedy;
        if (!found.matches("\\d{1,4}")) {
            remedy = "restore the file PG_VERSION from a backup";
        } else if (Integer.parseInt(found) > BUNDLED_VERSION) {
            remedy = "start the newer release that wrote it";
        } else if (!Files.exists(dump)) {
            remedy = "run `stationmaster database dump` with the previous release, then start this one again";
        } else {
            return;
        }
        throw new EmbeddedDatabaseException(
                "SM-DATABASE-VERSION",
                "The database in " + data + " has PostgreSQL version '" + found + "', but this release includes "
                        + BUNDLED_VERSION + "; " + remedy);
    }

    /// Returns a new, stopped database with the dump's contents.
    private Path loadDump() throws IOException, SQLException {
        Path upgraded = sibling("-upgrade");
        EmbeddedPostgres server = new EmbeddedPostgres(
                new EmbeddedDatabase.Config(
                        upgraded, config.binariesDirectory(), config.port(), config.password(), config.logFile()),
                binaries);
        server.endLeftOver();
        Binaries.clear(upgraded);
        try {
            server.start();
            DatabaseDump.load(dump, server.connection());
        } finally {
            server.stop(STOP_TIMEOUT);
        }
        return upgraded;
    }

    private Path sibling(String suffix) {
        return data.resolveSibling(data.getFileName() + suffix);
    }
}
