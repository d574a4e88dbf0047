package dev.stationmaster.metadata;

import dev.stationmaster.metadata.embedded.DatabaseCopy;
import dev.stationmaster.metadata.embedded.EmbeddedPostgres;
import dev.stationmaster.metadata.embedded.InstalledPrograms;
import dev.stationmaster.metadata.embedded.SharedMemory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/// The bundled PostgreSQL as a child process: made, started, watched and stopped by its one owner.
///
/// States: new → running (by [#start()]) → ended (by [#stop(Duration)] or by itself) → running again by [#start()].
/// Thread-safe, but start and stop are not meant to run at the same time.
public interface EmbeddedDatabase {
    /// Unpacks and initialises what is missing, ends a server that a dead owner left on this data, starts and waits
    /// until
    /// it takes connections. Blocks for seconds.
    ///
    /// @throws EmbeddedDatabaseException saying what to do
    void start();

    /// Ends the server: fast and clean first, hard when `patience` is over. Does nothing when it is not running.
    void stop(Duration patience);

    /// The server's process; completes `exit` when it ends, with its exit code, on Windows with -1.
    ///
    /// @throws IllegalStateException when it was never started
    Running running();

    /// Where stores find it.
    MetadataConfig connection();

    /// As [#dump(Config)], with this database's programs.
    default Path dump() {
        throw new UnsupportedOperationException("This database cannot be dumped");
    }

    record Running(ProcessHandle process, CompletableFuture<Integer> exit) {}

    /// @param dataDirectory the cluster's files, made when missing; its parent must exist
    /// @param binariesDirectory where the bundled programs are unpacked to, or already are
    /// @param port on the loopback addresses
    /// @param password of the one database user
    /// @param logFile what the server prints, appended
    /// @param isDisposable whether the data is deleted after this run, so that nothing needs an fsync
    record Config(
            Path dataDirectory, Path binariesDirectory, int port, String password, Path logFile, boolean isDisposable) {
        /// A durable database.
        public Config(Path dataDirectory, Path binariesDirectory, int port, String password, Path logFile) {
            this(dataDirectory, binariesDirectory, port, password, logFile, false);
        }

        public Config {
            if (port < 1 || port > 65_535) {
                throw new IllegalArgumentException("The database port must be between 1 and 65535, but is " + port);
            }
        }
    }

    static EmbeddedDatabase of(Config config) {
        return new EmbeddedPostgres(config);
    }

    /// As [#of(Config)], but a new disposable database is a copy of `template` with a password of its own. If the
    /// template is unusable, the database is initialized as usual.
    static EmbeddedDatabase of(Config config, Path template) {
        return new EmbeddedPostgres(config, template);
    }

    /// As [#of(Config)], with programs that the user has installed in `binariesDirectory`. They are only read.
    static EmbeddedDatabase ofInstalled(Config config) {
        return EmbeddedPostgres.ofInstalled(config);
    }

    /// Finds and checks an installation of PostgreSQL, without writing to it.
    ///
    /// @param directory its `bin` directory, or the parent of that
    /// @return the `binariesDirectory` for [#ofInstalled]
    /// @throws EmbeddedDatabaseException if a program is missing, or is not of the bundled major version
    static Path findInstalled(Path directory) {
        return InstalledPrograms.find(directory);
    }

    /// Creates and migrates a new database, stops it, and saves it in the file `template`.
    ///
    /// @throws EmbeddedDatabaseException if that fails
    static void writeTemplate(Config config, Path template) {
        new EmbeddedPostgres(config).writeTemplate(template);
    }

    /// Dumps a stopped database, so that a release with a later major version of PostgreSQL can load it at its start.
    /// The next start of any release deletes the dump.
    ///
    /// @return the file
    /// @throws EmbeddedDatabaseException if there is no database, or the dump fails
    static Path dump(Config config) {
        return new EmbeddedPostgres(config).dump();
    }

    /// Copies all rows of a running database that nothing writes to, into one that has none of its own. The
    /// target gets all rows or none, and the source's schema version. A target that has exactly these rows is
    /// left as it is, so an interrupted call can be repeated.
    ///
    /// @param dump a temporary file
    /// @throws EmbeddedDatabaseException if the target has other data, or the copy fails
    /// @throws MetadataException if the tables cannot be created
    static void copy(MetadataConfig source, MetadataConfig target, Path dump) {
        DatabaseCopy.run(source, target, dump);
    }

    /// Ends a server that a dead owner left running on this data.
    ///
    /// @return whether there was one
    static boolean endLeftOver(Config config) {
        return new EmbeddedPostgres(config).endLeftOver();
    }

    /// Removes the shared memory that a killed server has left. Call it before deleting the data of a stopped server.
    static void releaseSharedMemory(Path dataDirectory) {
        SharedMemory.release(dataDirectory);
    }
}
