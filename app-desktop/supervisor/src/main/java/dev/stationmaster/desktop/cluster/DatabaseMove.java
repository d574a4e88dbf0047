package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.contract.StopTimeouts;
import dev.stationmaster.metadata.DurableFiles;
import dev.stationmaster.metadata.EmbeddedDatabase;
import dev.stationmaster.metadata.EmbeddedDatabaseException;
import dev.stationmaster.metadata.MetadataConfig;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataStatus;
import dev.stationmaster.metadata.MetadataStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Moves the embedded database to an external server, at the first start of a used cluster with `--postgres`.
///
/// The URL in `secrets.json` decides which database is current. It is saved after the copy has been committed and
/// before any node starts, so an interrupted move leaves the embedded database in use and can be repeated.
///
/// [#cancel] may be called from another thread.
final class DatabaseMove {
    private static final Logger LOG = LoggerFactory.getLogger(DatabaseMove.class);

    private final DataDirectory data;
    private final Path dump;
    private final Path kept;

    /// The message for the user, once the database has been moved. Confined to the thread that starts the cluster.
    private Optional<String> result = Optional.empty();

    // Guarded by this.
    private @Nullable EmbeddedDatabase source;
    private boolean isCanceled;

    DatabaseMove(DataDirectory data) {
        this.data = data;
        this.dump = data.run().resolve("database-move.zip");
        this.kept = data.root().resolve("postgres-before-move");
    }

    /// The caller must hold the [DataLock].
    ///
    /// @param url of the external database for this start, if it has one
    /// @return a message for the user if the database was moved
    Optional<String> maybeRun(Optional<String> url, Supplier<EmbeddedDatabase> embedded, Consumer<String> notice) {
        // A killed move leaves it behind.
        dump.toFile().delete();
        Secrets stored = JsonFile.read(data.secretsFile(), Secrets.class).orElseThrow();
        if (url.isEmpty() || !data.hasRun()) {
            return Optional.empty();
        }
        MetadataConfig target = ExternalDatabase.parse(url.get());
        if (stored.externalDatabase().isPresent()) {
            requireMovedData(target, ExternalDatabase.parse(stored.postgresUrl()));
            return Optional.empty();
        }
        try {
            if (!data.hasDatabase() && hasRoot(target)) {
                return Optional.empty();
            }
            OfflineDatabase.requireFiles(data);
            notice.accept("moving the embedded database to " + target.redactedUrl());
            copy(embedded.get(), target);
        } catch (EmbeddedDatabaseException e) {
            throw failed(e.code(), target, e);
        } catch (MetadataException e) {
            throw failed(e.code(), target, e);
        }
        Path unused = switchTo(stored.withExternalDatabase(url.get()));
        // A start that is interrupted from here on reports no result.
        notice.accept("the cluster now uses " + target.redactedUrl());
        result = Optional.of("The embedded database was moved to " + target.redactedUrl()
                + ", which later starts use too. " + unused + " is no longer used and can be deleted");
        return result;
    }

    /// A start that fails after the move must not look like a failed move, whose target the user would recreate.
    RuntimeException mentionIn(RuntimeException startFailure) {
        return result.isPresent() && startFailure instanceof ClusterException failure
                ? new ClusterException(
                        failure.code(), failure.exitCode(), failure.text() + ". " + result.get(), failure)
                : startFailure;
    }

    /// Stops the embedded server, which would outlive the supervisor.
    synchronized void cancel() {
        isCanceled = true;
        if (source != null) {
            source.stop(StopTimeouts.DATABASE);
            dump.toFile().delete();
        }
    }

    /// A user who takes a finished move for an interrupted one may recreate the target and repeat the command.
    private void requireMovedData(MetadataConfig target, MetadataConfig saved) {
        try {
            if (!Files.exists(kept) || hasRoot(target)) {
                return;
            }
        } catch (MetadataException e) {
            LOG.debug("Failed to read the external database; the start reports the cause if it persists", e);
            return;
        }
        String remedy = saved.jdbcUrl().equals(target.jdbcUrl())
                ? "To repeat the move with the data of that time, rename " + kept + " to postgres, set postgresUrl"
                        + " to \"\" in " + data.secretsFile() + ", and run `stationmaster up --postgres URL`."
                : "The cluster uses " + saved.redactedUrl() + ": start without --postgres and STATIONMASTER_POSTGRES,"
                        + " or copy that database with pg_dump first.";
        throw ClusterException.failed(
                "SM-DATABASE-MISSING",
                "the database " + target.redactedUrl() + " is empty, but the embedded database has already been moved. "
                        + remedy + " To continue without the users, schemas and dead letters, move " + kept
                        + " out of the data directory");
    }

    private static boolean hasRoot(MetadataConfig database) {
        try (MetadataStores stores = MetadataStores.connect(database)) {
            boolean hasNoTables = stores.status() instanceof MetadataStatus.WrongSchema schema && schema.found() == 0;
            return !hasNoTables && stores.users().rootPasswordHash().isPresent();
        }
    }

    private void copy(EmbeddedDatabase server, MetadataConfig target) {
        try {
            synchronized (this) {
                requireNotCanceled();
                source = server;
                server.start();
            }
            EmbeddedDatabase.copy(server.connection(), target, dump);
        } finally {
            server.stop(StopTimeouts.DATABASE);
        }
    }

    /// Also renames the embedded files, so that nothing takes them for current, even with an older `secrets.json`.
    ///
    /// @return where the files are now
    private synchronized Path switchTo(Secrets secrets) {
        requireNotCanceled();
        secrets.save(data);
        try {
            DurableFiles.replace(data.postgres(), kept);
            return kept;
        } catch (IOException e) {
            LOG.warn("Failed to rename {} to {}: {}", data.postgres(), kept, DataDirectory.reason(e));
            return data.postgres();
        }
    }

    private void requireNotCanceled() {
        if (isCanceled) {
            throw ClusterException.failed("SM-STOPPED", "stopped during startup");
        }
    }

    private static ClusterException failed(String code, MetadataConfig target, Exception cause) {
        String remedy = code.equals("SM-DATABASE-NOT-EMPTY") ? "name an empty database" : "fix the cause and retry";
        return ClusterException.failed(
                code,
                "failed to move the embedded database to " + target.redactedUrl() + ": " + cause.getMessage() + "; "
                        + remedy + ", or start without --postgres to keep the embedded database");
    }
}
