package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.DiskReserve;
import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.metadata.EmbeddedDatabase;
import dev.stationmaster.metadata.EmbeddedDatabaseException;
import dev.stationmaster.metadata.MetadataConfig;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataStatus;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.PasswordHash;
import dev.stationmaster.metadata.User;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The cluster's PostgreSQL: the bundled one, started and watched, or an external one, only looked at. What blocks
/// runs on threads of its own; state is confined to the supervisor's loop.
final class Database {
    private static final Logger LOG = LoggerFactory.getLogger(Database.class);
    static final String NAME = "postgres";
    private static final Duration START_END_PATIENCE = Duration.ofSeconds(10);

    private final MetadataConfig connection;
    private final @Nullable EmbeddedDatabase embedded;
    private final BooleanSupplier hasFiles;
    private final SupervisorLoop loop;
    private final Processes processes;
    private final RestartPolicy policy;

    private Supervised.State state = Supervised.State.STOPPED;
    private boolean wanted;
    /// Written on the loop, read by whoever stops.
    private volatile @Nullable Thread startThread;
    /// Guarded by this: whether the thread that starts may be interrupted. Once the server runs, a moment of
    /// queries is left, which end by themselves.
    private boolean serverStarts;

    private Database(
            MetadataConfig connection,
            @Nullable EmbeddedDatabase embedded,
            BooleanSupplier hasFiles,
            RestartPolicy policy,
            SupervisorLoop loop,
            Processes processes) {
        this.policy = policy;
        this.connection = connection;
        this.embedded = embedded;
        this.hasFiles = hasFiles;
        this.loop = loop;
        this.processes = processes;
    }

    static Database bundled(DataDirectory data, EmbeddedDatabase embedded, SupervisorLoop loop, Processes processes) {
        RestartPolicy policy = RestartPolicy.ofService(() -> DiskReserve.isTouched(data.postgres()));
        return new Database(embedded.connection(), embedded, data::hasDatabase, policy, loop, processes);
    }

    static Database external(MetadataConfig connection, SupervisorLoop loop, Processes processes) {
        return new Database(connection, null, () -> true, RestartPolicy.ofService(() -> false), loop, processes);
    }

    MetadataConfig connection() {
        return connection;
    }

    Supervised.State state() {
        return state;
    }

    Optional<ProcessHandle> process() {
        return embedded == null || state != Supervised.State.HEALTHY
                ? Optional.empty()
                : Optional.of(embedded.running().process());
    }

    /// On the loop. Completes when the database has the schema of this version and root, exceptionally with a
    /// [ClusterException].
    ///
    /// @return the hash of root's password; empty if root was just created with `rootPassword`
    CompletableFuture<Optional<String>> start(String rootPassword, boolean needsLocalUser) {
        wanted = true;
        state = Supervised.State.STARTING;
        CompletableFuture<Optional<String>> started = new CompletableFuture<>();
        startThread = Thread.ofPlatform().name("database-start").start(() -> {
            try {
                startServer();
                started.complete(prepare(rootPassword, needsLocalUser));
            } catch (EmbeddedDatabaseException cause) {
                started.completeExceptionally(ClusterException.failed(cause.code(), text(cause)));
            } catch (MetadataException cause) {
                started.completeExceptionally(ClusterException.failed(cause.code(), text(cause)));
            } catch (RuntimeException cause) {
                started.completeExceptionally(cause);
            }
        });
        return started;
    }

    /// On any thread but the loop; blocks until it has ended.
    void stop(Duration patience) {
        loop.execute(() -> wanted = false);
        awaitStartThread();
        if (embedded != null) {
            embedded.stop(patience);
        }
    }

    /// A start that is still going on is interrupted first, or it would leave a server behind.
    private void awaitStartThread() {
        Thread starting = startThread;
        if (starting == null) {
            return;
        }
        try {
            synchronized (this) {
                if (serverStarts) {
                    starting.interrupt();
                }
            }
            if (!starting.join(START_END_PATIENCE)) {
                LOG.warn("Timed out waiting for PostgreSQL's startup to be canceled");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void startServer() {
        if (embedded == null) {
            loop.execute(() -> state = Supervised.State.HEALTHY);
            return;
        }
        startInterruptibly(embedded);
        EmbeddedDatabase.Running running = embedded.running();
        loop.execute(() -> {
            state = Supervised.State.HEALTHY;
            processes.add(NAME, running.process());
            running.exit().thenAccept(code -> loop.execute(() -> onExit(running, code)));
        });
    }

    private void startInterruptibly(EmbeddedDatabase server) {
        synchronized (this) {
            serverStarts = true;
        }
        try {
            server.start();
        } finally {
            synchronized (this) {
                serverStarts = false;
            }
        }
        if (Thread.interrupted()) {
            throw new EmbeddedDatabaseException("SM-STOPPED", "stopped during startup");
        }
    }

    private void onExit(EmbeddedDatabase.Running ended, int code) {
        if (embedded == null || !embedded.running().process().equals(ended.process())) {
            return;
        }
        processes.remove(NAME);
        if (!wanted) {
            state = Supervised.State.STOPPED;
            return;
        }
        startAgain("PostgreSQL exited with code " + code);
    }

    private void startAgain(String why) {
        Duration wait = policy.onEnd(System.nanoTime()).orElseThrow();
        state = Supervised.State.RESTARTING;
        LOG.warn("{}; restarting in {} s", why, wait.toSeconds());
        loop.schedule(wait, this::restart);
    }

    private void restart() {
        if (!wanted || state != Supervised.State.RESTARTING) {
            return;
        }
        if (!hasFiles.getAsBoolean()) {
            // A start would create an empty database in their place.
            startAgain("The database files are missing");
            return;
        }
        state = Supervised.State.STARTING;
        startThread = Thread.ofPlatform().name("database-start").start(() -> {
            try {
                startServer();
            } catch (EmbeddedDatabaseException cause) {
                loop.execute(() -> {
                    if (wanted) {
                        startAgain(text(cause));
                    }
                });
            }
        });
    }

    /// Schema and root. A start that finds both does no more than three small queries.
    private Optional<String> prepare(String rootPassword, boolean needsLocalUser) {
        try (MetadataStores stores = MetadataStores.connect(connection)) {
            migrate(stores, connection);
            Optional<String> hash = stores.users().rootPasswordHash();
            if (hash.isEmpty()) {
                stores.users().create(User.create("root", User.UserType.ROOT, PasswordHash.of(rootPassword)));
            }
            if (needsLocalUser
                    && stores.users().byName(NodeConfig.Protocols.LOCAL_USER).isEmpty()) {
                // No password matches an empty hash.
                stores.users().create(User.create(NodeConfig.Protocols.LOCAL_USER, User.UserType.APPLICATION, ""));
            }
            return hash;
        }
    }

    /// Brings the schema to that of this release; a newer one is refused.
    static void migrate(MetadataStores stores, MetadataConfig connection) {
        MetadataStatus status = stores.status();
        if (status instanceof MetadataStatus.Unavailable away) {
            throw ClusterException.failed("SM-METADATA-UNAVAILABLE", away.reason());
        }
        if (status instanceof MetadataStatus.WrongSchema wrong) {
            if (wrong.found() > wrong.needed()) {
                throw ClusterException.failed(
                        "SM-METADATA-VERSION",
                        "the metadata database has schema version " + wrong.found()
                                + ", written by a newer Stationmaster (this version supports " + wrong.needed()
                                + "); use the newer version");
            }
            MetadataStores.migrate(connection);
        }
    }

    static String text(RuntimeException cause) {
        return String.valueOf(cause.getMessage());
    }
}
