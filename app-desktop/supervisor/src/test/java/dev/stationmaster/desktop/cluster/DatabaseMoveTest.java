package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.metadata.EmbeddedDatabase;
import dev.stationmaster.metadata.MetadataConfig;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.User;
import dev.stationmaster.testing.StartsProcesses;
import dev.stationmaster.testing.TestDirectories;
import dev.stationmaster.testing.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The move is one scenario, because each step starts a cluster. `DatabaseCopyTest` covers the copy.
@StartsProcesses
class DatabaseMoveTest {
    private static final String PASSWORD = "hunter2";

    @TempDir
    Path directory;

    private final List<String> notices = new ArrayList<>();

    private DataDirectory data;
    private EmbeddedDatabase external;

    @BeforeEach
    void startExternalServer() throws IOException {
        data = new DataDirectory(directory.resolve("data"));
        external = EmbeddedDatabase.of(new EmbeddedDatabase.Config(
                directory.resolve("external"),
                ClusterFixture.POSTGRES,
                TestPorts.next(),
                PASSWORD,
                directory.resolve("external.log"),
                true));
        TestDirectories.runLocked(ClusterFixture.POSTGRES, external::start);
    }

    @AfterEach
    void stopExternalServer() {
        external.stop(Duration.ofSeconds(30));
    }

    @Test
    void aClusterNeverStartsWithAnEmptyOrOutdatedDatabase() throws IOException, SQLException {
        assertThat(startAndAddUser(Optional.empty(), "embedded")).containsExactly("root");

        assertThatThrownBy(() -> startAndAddUser(url(PASSWORD + "-wrong"), "none"))
                .hasMessageContainingAll("failed to move", "password authentication failed")
                .hasMessageNotContaining(PASSWORD);
        assertThat(new DataInspection(data).hasExternalDatabase()).isFalse();
        assertThat(LeftOvers.end(data, ClusterFixture.PROGRAMS)).isEmpty();

        Path aside = Files.move(data.postgres(), directory.resolve("aside"));
        assertThatThrownBy(() -> startAndAddUser(url(PASSWORD), "none")).hasMessageContaining("files are missing");
        Files.move(aside, data.postgres());

        // The move counts even if the rest of its start fails.
        Secrets before = Secrets.loadOrMake(ClusterOptions.standard(data));
        Path failure = Files.createFile(data.node(1).resolve("fail"));
        assertThatThrownBy(() -> startAndAddUser(url(PASSWORD), "none"))
                .hasMessageContainingAll("told to fail", ". The embedded database was moved");
        assertThat(new DataInspection(data).hasExternalDatabase()).isTrue();
        Files.delete(failure);

        execute("CREATE SCHEMA other");
        assertThatThrownBy(() -> startAndAddUser(url(PASSWORD).map(url -> url + "&currentSchema=other"), "none"))
                .hasMessageContainingAll("is empty", "The cluster uses", "pg_dump")
                .hasMessageNotContaining(PASSWORD);

        execute("DROP SCHEMA public CASCADE; CREATE SCHEMA public");
        assertThatThrownBy(() -> startAndAddUser(url(PASSWORD), "none"))
                .hasMessageContainingAll("is empty", "To repeat the move", "postgres-before-move")
                .hasMessageNotContaining(PASSWORD);
        assertThat(notices).anyMatch(notice -> notice.startsWith("the cluster now uses"));
        // The steps that the error names.
        Files.move(data.root().resolve("postgres-before-move"), data.postgres());
        before.save(data);
        assertThat(startAndAddUser(url(PASSWORD), "moved")).containsExactlyInAnyOrder("root", "embedded");
        assertThat(startAndAddUser(Optional.empty(), "external")).contains("embedded", "moved");

        // As an earlier release leaves a cluster that it switched: with the outdated files.
        Files.move(data.root().resolve("postgres-before-move"), data.postgres());
        assertThat(startAndAddUser(Optional.empty(), "switched")).contains("embedded", "external");
        assertThat(startAndAddUser(url(PASSWORD), "later")).contains("embedded", "external");

        before.save(data);
        assertThatThrownBy(() -> startAndAddUser(url(PASSWORD), "none"))
                .isInstanceOfSatisfying(
                        ClusterException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo("SM-DATABASE-NOT-EMPTY"));
        Files.move(data.postgres(), aside);
        assertThat(startAndAddUser(url(PASSWORD), "last")).contains("embedded", "external", "later");
        assertThat(notices).noneMatch(notice -> notice.contains(PASSWORD));
    }

    @Test
    void anExternalDatabaseCountsOnlyOnceItsUrlIsSaved() throws IOException {
        data.create();
        Files.createDirectories(data.postgres().resolve("obstacle"));
        assertThatThrownBy(() -> startAndAddUser(Optional.empty(), "none"))
                .hasMessageContaining(data.postgres().toString());
        Files.createDirectories(data.root().resolve("gateway"));
        Files.createFile(data.node(1).resolve("hang"));

        Supervisor supervisor = supervisor(url(PASSWORD));
        CompletableFuture.runAsync(() -> supervisor.start(notices::add), Thread::startVirtualThread);
        try {
            await().atMost(Duration.ofSeconds(60)).ignoreExceptions().until(() -> {
                execute("SELECT FROM users");
                return Files.notExists(data.run().resolve("database-starting"));
            });
        } finally {
            supervisor.stop();
        }

        assertThat(data.hasRun()).isFalse();
    }

    @Test
    void aStartOnAReadOnlyDatabaseWarns() throws SQLException {
        startAndAddUser(url(PASSWORD), "first");
        execute("ALTER ROLE ALL SET default_transaction_read_only = on");

        Supervisor supervisor = supervisor(url(PASSWORD));
        try {
            assertThat(supervisor.start(notices::add).warnings())
                    .anyMatch(text -> text.contains("ALTER ROLE ALL RESET"));
        } finally {
            supervisor.stop();
        }
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url(PASSWORD).orElseThrow());
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private Optional<String> url(String password) {
        MetadataConfig server = external.connection();
        return Optional.of(ExternalDatabase.withCredentials(server.jdbcUrl(), server.user(), password));
    }

    private Supervisor supervisor(Optional<String> url) {
        return new Supervisor(
                ClusterOptions.builder(data).portsAuto(true).postgresUrl(url).build(),
                ClusterFixture.PROGRAMS,
                new Installation(ClusterFixture.classPathOfFakes()));
    }

    /// Returns the users that the start found.
    private List<String> startAndAddUser(Optional<String> url, String name) {
        Supervisor supervisor = supervisor(url);
        supervisor.start(notices::add);
        Credentials login = Credentials.read(data).orElseThrow();
        try (MetadataStores stores =
                MetadataStores.connect(new MetadataConfig(login.jdbcUrl(), login.jdbcUser(), login.jdbcPassword()))) {
            List<String> found = stores.users().all().stream().map(User::name).toList();
            stores.users().create(User.create(name, User.UserType.APPLICATION, ""));
            return found;
        } finally {
            supervisor.stop();
        }
    }
}
