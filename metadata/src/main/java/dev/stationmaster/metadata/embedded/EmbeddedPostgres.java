package dev.stationmaster.metadata.embedded;

import dev.stationmaster.metadata.EmbeddedDatabase;
import dev.stationmaster.metadata.EmbeddedDatabaseException;
import dev.stationmaster.metadata.MetadataConfig;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.OperatingSystem;
import dev.stationmaster.metadata.OwnerOnly;
import dev.stationmaster.metadata.ProcessExit;
import dev.stationmaster.metadata.postgres.connection.PostgresDataSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The bundled PostgreSQL. The server is our direct child, started without `pg_ctl`, so its pid is known and its
/// end is seen at once. When we die it lives on; the next owner of the data finds it by `postmaster.pid` and ends
/// it: a running server is never adopted.
///
/// On Windows the server refuses an administrator, so there `pg_ctl` starts it, which gives those rights up.
public final class EmbeddedPostgres implements EmbeddedDatabase {
    static final String USER = "stationmaster";
    static final String DATABASE = "stationmaster";

    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedPostgres.class);
    private static final Duration START_PATIENCE = Duration.ofSeconds(60);
    private static final Duration LEFT_OVER_PATIENCE = Duration.ofSeconds(15);
    private static final Duration CRASH_PATIENCE = Duration.ofSeconds(20);
    private static final int POLL_MILLIS = 20;

    /// Only its parent learns the exit code of a process.
    static final int UNKNOWN_EXIT = -1;

    private final OperatingSystem system;
    private final Config config;
    private final Binaries binaries;
    private final Optional<Path> template;
    private volatile @Nullable Running running;

    public EmbeddedPostgres(Config config) {
        this(config, OperatingSystem.current());
    }

    /// See [EmbeddedDatabase#of(Config, Path)].
    public EmbeddedPostgres(Config config, Path template) {
        this(config, OperatingSystem.current(), new Binaries(config.binariesDirectory()), Optional.of(template));
    }

    EmbeddedPostgres(Config config, OperatingSystem system) {
        this(config, system, new Binaries(config.binariesDirectory()), Optional.empty());
    }

    EmbeddedPostgres(Config config, Binaries binaries) {
        this(config, OperatingSystem.current(), binaries, Optional.empty());
    }

    private EmbeddedPostgres(Config config, OperatingSystem system, Binaries binaries, Optional<Path> template) {
        this.template = template;
        this.system = system;
        this.config = config;
        this.binaries = binaries;
    }

    /// See [EmbeddedDatabase#ofInstalled].
    public static EmbeddedPostgres ofInstalled(Config config) {
        return new EmbeddedPostgres(config, Binaries.installed(config.binariesDirectory()));
    }

    @Override
    public void start() {
        binaries.prepare(config.isDisposable());
        endLeftOver();
        requireNoOtherServer();
        new MajorUpgrade(config, binaries).prepareStart();
        template.ifPresent(file -> new DatabaseTemplate(file).maybeCopy(config, binaries));
        new DatabaseFiles(config, binaries).make(USER);
        if (system != OperatingSystem.WINDOWS) {
            // PostgreSQL refuses a directory that its group can write, as after `chmod -R` or Kubernetes' `fsGroup`.
            OwnerOnly.maybeRestrict(config.dataDirectory());
        }
        PostmasterFile.disown(config.dataDirectory());
        long giveUp = System.nanoTime() + CRASH_PATIENCE.toNanos();
        while (true) {
            long logged = logSize();
            Running server = launch();
            running = server;
            if (awaitReady(server)) {
                break;
            }
            String output = logSince(logged);
            if (!stillHeldByDeadServer(output) || System.nanoTime() > giveUp) {
                throw new EmbeddedDatabaseException(
                        "SM-DATABASE-START",
                        "PostgreSQL failed to start: "
                                + Program.reason(output, server.exit().join()) + " (log: " + config.logFile() + ")");
            }
            pause(200);
        }
        openDatabase();
    }

    @Override
    public void stop(Duration patience) {
        Running server = running;
        if (server != null && server.process().isAlive()) {
            end(server.process(), patience);
        }
    }

    /// See [EmbeddedDatabase#writeTemplate].
    public void writeTemplate(Path file) {
        try {
            start();
            MetadataStores.migrate(connection());
            DatabaseTemplate.shrink(connection());
        } finally {
            stop(START_PATIENCE);
        }
        new DatabaseTemplate(file).write(config.dataDirectory());
    }

    @Override
    public Path dump() {
        return new MajorUpgrade(config, binaries).writeDump();
    }

    /// Ends a server that a dead owner left on this data.
    public boolean endLeftOver() {
        Optional<ProcessHandle> process =
                runningServer().filter(_ -> ServerSettings.wereUsedIn(config.dataDirectory()));
        process.ifPresent(left -> {
            LOG.warn("Stopping an orphaned PostgreSQL (pid {}) that is using {}", left.pid(), config.dataDirectory());
            end(left, LEFT_OVER_PATIENCE);
        });
        return process.isPresent();
    }

    private Optional<ProcessHandle> runningServer() {
        return PostmasterFile.read(config.dataDirectory()).flatMap(file -> file.process(config.dataDirectory()));
    }

    private void requireNoOtherServer() {
        Optional<ProcessHandle> other = runningServer().filter(_ -> !ServerSettings.wereUsedIn(config.dataDirectory()));
        if (other.isPresent()) {
            throw new EmbeddedDatabaseException(
                    "SM-DATABASE-FOREIGN",
                    "A PostgreSQL server (pid " + other.get().pid() + ") that Stationmaster did not start is using "
                            + config.dataDirectory() + "; stop it, or use another data directory");
        }
    }

    @Override
    public Running running() {
        Running server = running;
        if (server == null) {
            throw new IllegalStateException("PostgreSQL has not been started in " + config.dataDirectory());
        }
        return server;
    }

    @Override
    public MetadataConfig connection() {
        return new MetadataConfig(url(DATABASE), USER, config.password());
    }

    private Running launch() {
        return system == OperatingSystem.WINDOWS
                ? launchByControl()
                : run(ServerSettings.server(binaries.program("postgres"), config));
    }

    /// The settings go by the file that the server reads last, since `pg_ctl` hands its words to a shell.
    ///
    /// @return the server, or the ended `pg_ctl` where none came of it
    private Running launchByControl() {
        Path data = config.dataDirectory();
        Path settings = data.resolve("postgresql.auto.conf");
        try {
            Files.write(settings, ServerSettings.lines(config));
        } catch (IOException cause) {
            throw new EmbeddedDatabaseException(
                    "SM-DATABASE-START", "Failed to write " + settings + ": " + cause.getMessage(), cause);
        }
        Running control = run(List.of(
                binaries.program("pg_ctl").toString(),
                "start",
                "--silent",
                "--timeout=" + START_PATIENCE.toSeconds(),
                "--pgdata=" + data));
        // Also when interrupted: a server that nobody knows of could not be stopped.
        control.exit().join();
        return PostmasterFile.read(data)
                .flatMap(file -> file.process(data))
                .map(server -> new Running(server, server.onExit().thenApply(_ -> UNKNOWN_EXIT)))
                .orElse(control);
    }

    private Running run(List<String> words) {
        List<String> command = new ArrayList<>(CommandPrefix.words());
        command.addAll(words);
        try {
            Process process = new ProcessBuilder(command)
                    .directory(config.dataDirectory().toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(
                            ProcessBuilder.Redirect.appendTo(config.logFile().toFile()))
                    .start();
            CompletableFuture<Integer> exit = process.onExit().thenApply(Process::exitValue);
            return new Running(process.toHandle(), exit);
        } catch (IOException cause) {
            throw new EmbeddedDatabaseException(
                    "SM-DATABASE-START", "Failed to run " + command.getFirst() + ": " + cause.getMessage(), cause);
        }
    }

    /// @return false when the server ended instead
    private boolean awaitReady(Running server) {
        long giveUp = System.nanoTime() + START_PATIENCE.toNanos();
        while (server.process().isAlive()) {
            boolean ready = PostmasterFile.read(config.dataDirectory())
                    .filter(file -> file.pid() == server.process().pid())
                    .filter(PostmasterFile::isReady)
                    .isPresent();
            if (ready) {
                return true;
            }
            if (System.nanoTime() > giveUp) {
                end(server.process(), Duration.ofSeconds(5));
                throw new EmbeddedDatabaseException(
                        "SM-DATABASE-START",
                        "PostgreSQL was not ready within " + START_PATIENCE.toSeconds() + " s (log: " + config.logFile()
                                + ")");
            }
            pause(POLL_MILLIS);
        }
        return false;
    }

    /// Sees that the server behind the port is ours, and makes our database in it.
    private void openDatabase() {
        MetadataConfig maintenance = new MetadataConfig(url("postgres"), USER, config.password());
        try (Connection connection = new PostgresDataSource(maintenance, Map.of()).getConnection();
                Statement statement = connection.createStatement()) {
            if (!isOurServer(statement)) {
                String directory = text(statement, "select current_setting('data_directory')");
                throw new EmbeddedDatabaseException(
                        "SM-DATABASE-FOREIGN",
                        "Port " + config.port() + " is in use by another PostgreSQL server (data directory " + directory
                                + ")");
            }
            String present = "select count(*)::text from pg_database where datname = '" + DATABASE + "'";
            if (text(statement, present).equals("0")) {
                statement.execute("create database " + DATABASE + " template template0 encoding 'UTF8'");
            }
        } catch (SQLException | IOException cause) {
            stop(Duration.ofSeconds(5));
            throw new EmbeddedDatabaseException(
                    "SM-DATABASE-LOGIN",
                    "Failed to log in to the embedded PostgreSQL in " + config.dataDirectory() + ": "
                            + cause.getMessage(),
                    cause);
        }
    }

    /// Compares the bytes of the pid file. A server on Windows cannot report a path that is not ASCII as text.
    private boolean isOurServer(Statement statement) throws SQLException, IOException {
        try (ResultSet row = statement.executeQuery("select pg_read_binary_file('" + PostmasterFile.NAME + "')")) {
            row.next();
            return Arrays.equals(
                    row.getBytes(1), Files.readAllBytes(config.dataDirectory().resolve(PostmasterFile.NAME)));
        }
    }

    private static String text(Statement statement, String sql) throws SQLException {
        try (ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getString(1);
        }
    }

    private void end(ProcessHandle process, Duration patience) {
        tell(process, "INT");
        if (ProcessExit.await(process, patience)) {
            return;
        }
        LOG.warn(
                "PostgreSQL (pid {}) did not stop within {} s; forcing a shutdown",
                process.pid(),
                patience.toSeconds());
        tell(process, "QUIT");
        if (!ProcessExit.await(process, Duration.ofSeconds(5))) {
            process.destroyForcibly();
            ProcessExit.await(process, Duration.ofSeconds(5));
        }
    }

    /// A signal by the bundled `pg_ctl`, since Java can only send two of them, and neither is a fast shutdown.
    private void tell(ProcessHandle process, String signal) {
        // A canceled caller must still stop its server.
        boolean isInterrupted = Thread.interrupted();
        try {
            List<String> command = new ArrayList<>(CommandPrefix.words());
            command.addAll(
                    List.of(binaries.program("pg_ctl").toString(), "kill", signal, String.valueOf(process.pid())));
            Program.run(command, Duration.ofSeconds(10));
        } catch (EmbeddedDatabaseException | IOException cause) {
            LOG.warn("Failed to send {} to PostgreSQL (pid {}): {}", signal, process.pid(), cause.getMessage());
            process.destroy();
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// A killed server's children hold its shared memory for a moment after it.
    private static boolean stillHeldByDeadServer(String output) {
        return output.contains("pre-existing shared memory block") || output.contains("lock file");
    }

    private long logSize() {
        return config.logFile().toFile().length();
    }

    private String logSince(long position) {
        try (var in = Files.newInputStream(config.logFile())) {
            in.skipNBytes(Math.min(position, logSize()));
            return new String(in.readNBytes(64 << 10), Program.ENCODING);
        } catch (IOException cause) {
            return "";
        }
    }

    private String url(String database) {
        return "jdbc:postgresql://127.0.0.1:" + config.port() + "/" + database;
    }

    private static void pause(int millis) {
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
        } catch (InterruptedException cause) {
            Thread.currentThread().interrupt();
            throw new EmbeddedDatabaseException("SM-DATABASE-START", "Interrupted while PostgreSQL was starting");
        }
    }
}
