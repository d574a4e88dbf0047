package dev.stationmaster.metadata.embedded;

import dev.stationmaster.metadata.DurableFiles;
import dev.stationmaster.metadata.EmbeddedDatabase;
import dev.stationmaster.metadata.EmbeddedDatabaseException;
import dev.stationmaster.metadata.OwnedDirectory;
import dev.stationmaster.metadata.OwnerOnly;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Makes the files of a new database with `initdb`.
final class DatabaseFiles {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final EmbeddedDatabase.Config config;
    private final Binaries binaries;

    DatabaseFiles(EmbeddedDatabase.Config config, Binaries binaries) {
        this.config = config;
        this.binaries = binaries;
    }

    /// Makes them in a directory aside and renames it, so that they are whole or absent. Does nothing where they
    /// are.
    void make(String user) {
        Path data = config.dataDirectory();
        if (Files.exists(data.resolve("PG_VERSION"))) {
            return;
        }
        Path aside = staging(data);
        Path passwordFile = data.resolveSibling(data.getFileName() + ".password");
        try {
            Binaries.clear(aside);
            OwnerOnly.maybeRestrict(Files.createDirectories(aside));
            Files.deleteIfExists(passwordFile);
            OwnerOnly.write(passwordFile, config.password());
            initialise(aside, passwordFile, user);
            removeIfEmpty(data);
            DurableFiles.replace(aside, data);
        } catch (IOException cause) {
            throw new EmbeddedDatabaseException(
                    "SM-DATABASE-INIT",
                    "Failed to initialize the database in " + data + ": " + cause.getMessage(),
                    cause);
        } finally {
            passwordFile.toFile().delete();
        }
    }

    static void removeIfEmpty(Path data) throws IOException {
        try {
            if (Files.isDirectory(data)) {
                Files.delete(data);
            } else if (Files.exists(data)) {
                throw new IOException(data + " is not a directory; move it away");
            }
        } catch (DirectoryNotEmptyException e) {
            throw new IOException(data + " is not empty, but contains no database; move it away", e);
        }
    }

    /// Where `initdb` writes.
    static Path staging(Path dataDirectory) {
        return dataDirectory.resolveSibling(dataDirectory.getFileName() + ".new");
    }

    /// `initdb` hands the path of the server's program to a shell, between double quotes. Where the shell would
    /// read more in it than a name, programs copied elsewhere do this one job.
    private void initialise(Path directory, Path passwordFile, String user) throws IOException {
        if (!isPlainToShell(binaries.program("initdb"))) {
            OwnedDirectory elsewhere = OwnedDirectory.createTemporary("stationmaster-");
            try {
                run(binaries.copyTo(elsewhere.path().resolve("postgres-bin")), directory, passwordFile, user);
            } finally {
                elsewhere.delete();
            }
            return;
        }
        run(binaries, directory, passwordFile, user);
    }

    private void run(Binaries programs, Path directory, Path passwordFile, String user) throws IOException {
        List<String> command = new ArrayList<>(CommandPrefix.words());
        command.addAll(ServerSettings.initdb(programs.program("initdb"), directory, passwordFile, user));
        if (config.isDisposable()) {
            command.add("--no-sync");
        }
        Program.run(command, PATIENCE);
    }

    private static boolean isPlainToShell(Path program) {
        String signs = Binaries.isWindows() ? "%" : "$`\"\\";
        return program.toString().chars().noneMatch(sign -> signs.indexOf(sign) >= 0);
    }
}
