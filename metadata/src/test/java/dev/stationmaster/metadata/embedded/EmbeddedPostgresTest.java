package dev.stationmaster.metadata.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.stationmaster.metadata.EmbeddedDatabase;
import dev.stationmaster.metadata.EmbeddedDatabaseException;
import dev.stationmaster.metadata.MetadataConfig;
import dev.stationmaster.metadata.MetadataStatus;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.OperatingSystem;
import dev.stationmaster.metadata.TestDatabase;
import dev.stationmaster.metadata.User;
import dev.stationmaster.testing.StartsProcesses;
import dev.stationmaster.testing.TestDirectories;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@StartsProcesses
class EmbeddedPostgresTest {
    /// A stopped database. Copying it is much cheaper than `initdb`.
    private static Path initialised;

    @TempDir
    Path directory;

    EmbeddedDatabase.Config config;
    EmbeddedDatabase database;

    @BeforeAll
    static void initialise(@TempDir Path template) throws IOException {
        EmbeddedDatabase.Config first = TestDatabase.config(template);
        EmbeddedDatabase server = EmbeddedDatabase.of(first);
        TestDirectories.runLocked(TestDatabase.binaries(), server::start);
        server.stop(Duration.ofSeconds(60));
        initialised = first.dataDirectory();
    }

    @BeforeEach
    void make() {
        config = TestDatabase.config(directory);
        database = EmbeddedDatabase.of(config);
    }

    @AfterEach
    void stop() {
        EmbeddedDatabase.endLeftOver(config);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "there only pg_ctl can start a server")
    void aServerThatTheUserHasStartedIsNotStopped() throws Exception {
        copyInitialised();
        List<String> command = new ArrayList<>(CommandPrefix.words());
        command.addAll(List.of(
                new Binaries(TestDatabase.binaries()).program("postgres").toString(),
                "-D",
                config.dataDirectory().toString(),
                "-p",
                "" + config.port(),
                "-h",
                "127.0.0.1",
                "-k",
                ""));
        Process server = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("own.log").toFile())
                .start();
        try {
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> PostmasterFile.read(config.dataDirectory())
                            .filter(PostmasterFile::isReady)
                            .isPresent());

            assertThat(EmbeddedDatabase.endLeftOver(config)).isFalse();
            assertThatThrownBy(database::start)
                    .hasMessageContaining("(pid " + server.pid() + ") that Stationmaster did not start");
            assertThat(server.isAlive()).isTrue();
        } finally {
            server.destroy();
            server.waitFor();
        }
    }

    @Test
    void installedProgramsAreUsedAndOnlyRead() throws Exception {
        Path installed = directory.resolve("installed");
        new Binaries(TestDatabase.binaries()).copyTo(installed);
        Files.delete(installed.resolve("unpacked"));
        Path notes = Files.writeString(installed.resolve("notes.txt"), "mine");
        copyInitialised();

        database = EmbeddedDatabase.ofInstalled(new EmbeddedDatabase.Config(
                config.dataDirectory(),
                EmbeddedDatabase.findInstalled(installed.resolve("bin")),
                config.port(),
                config.password(),
                config.logFile()));
        database.start();
        database.stop(Duration.ofSeconds(60));

        assertThat(notes).hasContent("mine");
        assertThat(installed.resolve("unpacked")).doesNotExist();
    }

    @Test
    void theBundledProgramsDoNotReplaceAnotherDirectory() throws Exception {
        Path notes = Files.writeString(directory.resolve("notes.txt"), "mine");

        assertThatThrownBy(new Binaries(directory, TestDatabase.binaries())::unpack)
                .hasMessageContaining("'notes.txt'");
        assertThat(notes).hasContent("mine");
    }

    @Test
    void keepsItsRowsOverAStopAndAKill() throws Exception {
        copyInitialised();
        database.start();
        MetadataStores.migrate(database.connection());
        addUser("before-stop");
        database.stop(Duration.ofSeconds(60));
        int exit = database.running().exit().get(60, TimeUnit.SECONDS);
        // There the server is not our child, and its code is not told.
        if (!OS.WINDOWS.isCurrentOs()) {
            assertThat(exit).isZero();
        }

        database.start();
        addUser("before-kill");
        database.running().process().destroyForcibly();
        // At once, while the dead server's children may still hold its memory.
        EmbeddedDatabase next = EmbeddedDatabase.of(config);
        next.start();
        MetadataStores.migrate(next.connection());
        try (MetadataStores stores = MetadataStores.open(next.connection())) {
            assertThat(stores.status()).isInstanceOf(MetadataStatus.Ready.class);
            assertThat(stores.users().all()).extracting(User::name).contains("before-stop", "before-kill");
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "has no POSIX permissions")
    void startsOnADirectoryThatWasOpenedToItsGroup() throws IOException {
        copyInitialised();
        Files.setPosixFilePermissions(config.dataDirectory(), PosixFilePermissions.fromString("rwxrwx---"));
        database.start();
        assertThat(Files.getPosixFilePermissions(config.dataDirectory()))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void serverThatADeadOwnerLeftIsEndedNotAdopted() throws IOException {
        copyInitialised();
        database.start();
        long pid = database.running().process().pid();
        EmbeddedDatabase next = EmbeddedDatabase.of(config);
        next.start();
        assertThat(ProcessHandle.of(pid).filter(ProcessHandle::isAlive)).isEmpty();
        assertThat(next.running().process().pid()).isNotEqualTo(pid);
        assertThat(EmbeddedDatabase.endLeftOver(config)).isTrue();
        assertThat(EmbeddedDatabase.endLeftOver(config)).isFalse();
    }

    @Test
    void replacesAHalfMadeDatabaseWithOneThatIsDurableAndAsksForAPassword() throws Exception {
        Files.createDirectories(directory.resolve("postgres.new/base"));
        database.start();
        assertThat(config.dataDirectory().resolve("PG_VERSION")).exists();
        assertThat(directory.resolve("postgres.new")).doesNotExist();
        MetadataConfig connection = database.connection();
        try (Connection sql =
                        DriverManager.getConnection(connection.jdbcUrl(), connection.user(), connection.password());
                Statement statement = sql.createStatement()) {
            assertThat(setting(statement, "server_encoding")).isEqualTo("UTF8");
            assertThat(setting(statement, "fsync")).isEqualTo("on");
            assertThat(setting(statement, "synchronous_commit")).isEqualTo("on");
            assertThat(setting(statement, "full_page_writes")).isEqualTo("on");
            assertThat(setting(statement, "listen_addresses")).isEqualTo("127.0.0.1");
            assertThat(setting(statement, "unix_socket_directories")).isEmpty();
            assertThat(setting(statement, "max_connections")).isEqualTo("40");
        }
        assertThatThrownBy(() -> DriverManager.getConnection(connection.jdbcUrl(), connection.user(), "wrong"))
                .isInstanceOf(SQLException.class);
        assertThat(Files.exists(directory.resolve("postgres.password"))).isFalse();
    }

    /// `initdb` hands its path to a shell.
    @ParameterizedTest
    @ValueSource(strings = {"Meier, Hans", "$HOME `x` \"y\""})
    void startsInAnyFolder(String name) throws IOException {
        assumeFalse(OS.WINDOWS.isCurrentOs() && name.contains("\""), "Windows allows no quote in a name");
        Path folder = Files.createDirectories(directory.resolve(name));
        TestDirectories.copy(TestDatabase.binaries(), folder.resolve("postgres-bin"));
        config = new EmbeddedDatabase.Config(
                folder.resolve("postgres"),
                folder.resolve("postgres-bin"),
                config.port(),
                config.password(),
                folder.resolve("postgres.log"));
        database = EmbeddedDatabase.of(config);
        database.start();
        assertThat(database.running().process().isAlive()).isTrue();
        database.stop(Duration.ofSeconds(60));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs the program sleep")
    void strangerWithTheDeadServersPidNeitherStopsAStartNorIsEnded() throws Exception {
        crash();
        Process stranger = new ProcessBuilder("sleep", "600").start();
        try {
            Path file = config.dataDirectory().resolve("postmaster.pid");
            List<String> lines = Files.readAllLines(file);
            lines.set(0, String.valueOf(stranger.pid()));
            // Even one that began in the same second.
            lines.set(2, String.valueOf(Instant.now().getEpochSecond()));
            Files.write(file, lines);
            assertThat(EmbeddedDatabase.endLeftOver(config)).isFalse();
            database.start();
            assertThat(stranger.isAlive()).isTrue();
        } finally {
            stranger.destroy();
        }
    }

    @Test
    void damagedPidFileOfADeadServerStopsNoStart() throws Exception {
        crash();
        for (String content : List.of("", "12", "1\n/x\n")) {
            Files.writeString(config.dataDirectory().resolve("postmaster.pid"), content);
            database.start();
            assertThat(database.running().process().isAlive()).as(content).isTrue();
            database.stop(Duration.ofSeconds(60));
        }
    }

    /// A terminal's Ctrl-C goes to all processes of its session.
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs setsid and /proc")
    void hasASessionOfItsOwn() throws IOException {
        copyInitialised();
        database.start();
        long pid = database.running().process().pid();
        String[] stat = Files.readString(Path.of("/proc/" + pid + "/stat"))
                .replaceFirst(".*\\) ", "")
                .split(" ");
        assertThat(stat[3]).isEqualTo(String.valueOf(pid));
    }

    @Test
    void missingAndCutProgramsAreUnpackedAgain() throws Exception {
        Binaries binaries = new Binaries(directory.resolve("postgres-bin"), TestDatabase.binaries());
        binaries.unpack();
        Path server = binaries.program("postgres");
        long size = Files.size(server);
        Files.delete(server);
        binaries.unpack();
        assertThat(server).isExecutable().hasSize(size);
        Files.write(server, new byte[10]);
        binaries.unpack();
        assertThat(server).hasSize(size);
    }

    @Test
    void preparedProgramsAreCopiedWhileTheyAreWhole() throws Exception {
        Path prepared = directory.resolve("prepared");
        TestDirectories.copy(TestDatabase.binaries(), prepared);
        Files.createFile(prepared.resolve("mark"));
        Binaries copied = new Binaries(directory.resolve("copied"), prepared);
        copied.unpack();
        assertThat(directory.resolve("copied/mark")).exists();
        assertThat(copied.program("postgres")).isExecutable();

        Files.delete(new Binaries(prepared).program("postgres"));
        Binaries unpacked = new Binaries(directory.resolve("unpacked"), prepared);
        unpacked.unpack();
        assertThat(unpacked.program("postgres")).isExecutable();
    }

    @Test
    void takenPortIsToldWithTheServersOwnWords() throws Exception {
        copyInitialised();
        try (ServerSocket taken = new ServerSocket()) {
            taken.bind(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), config.port()));
            assertThatThrownBy(database::start)
                    .isInstanceOf(EmbeddedDatabaseException.class)
                    .hasMessageContaining("failed to start")
                    .hasMessageContaining(config.logFile().toString());
        }
    }

    @Test
    void startsThroughPgCtlAsOnWindows() throws Exception {
        copyInitialised();
        database = new EmbeddedPostgres(config, OperatingSystem.WINDOWS);
        database.start();
        assertThat(database.running().process().pid())
                .isEqualTo(PostmasterFile.read(config.dataDirectory())
                        .orElseThrow()
                        .pid());
        assertThat(database.running().exit()).isNotDone();
        MetadataConfig connection = database.connection();
        try (Connection sql =
                        DriverManager.getConnection(connection.jdbcUrl(), connection.user(), connection.password());
                Statement statement = sql.createStatement()) {
            assertThat(setting(statement, "listen_addresses")).isEqualTo("127.0.0.1");
            assertThat(setting(statement, "log_line_prefix")).isEqualTo("%m [%p] ");
        }
        database.stop(Duration.ofSeconds(60));
        database.running().exit().get(60, TimeUnit.SECONDS);
        assertThat(PostmasterFile.read(config.dataDirectory())).isEmpty();
    }

    @Test
    void aProcessOfWhichNothingIsToldIsNotTakenForTheServer() {
        PostmasterFile file = new PostmasterFile(1, "/data", Instant.EPOCH, "ready");
        assertThat(file.startedThen(Optional.of(Instant.EPOCH))).isTrue();
        assertThat(file.startedThen(Optional.empty())).isFalse();
    }

    private void copyInitialised() throws IOException {
        TestDirectories.copy(initialised, config.dataDirectory());
    }

    /// Leaves the files as a power cut does, and waits until the dead server's children have ended too.
    private void crash() throws Exception {
        copyInitialised();
        database.start();
        List<ProcessHandle> children =
                database.running().process().descendants().toList();
        database.running().process().destroyForcibly();
        database.running().exit().get(60, TimeUnit.SECONDS);
        for (ProcessHandle child : children) {
            child.onExit().get(60, TimeUnit.SECONDS);
        }
    }

    private void addUser(String name) {
        try (MetadataStores stores = MetadataStores.open(database.connection())) {
            stores.users().create(User.create(name, User.UserType.APPLICATION, ""));
        }
    }

    private static String setting(Statement statement, String name) throws SQLException {
        try (ResultSet row = statement.executeQuery("show " + name)) {
            row.next();
            return row.getString(1);
        }
    }
}
