package dev.stationmaster.metadata.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.stationmaster.metadata.EmbeddedDatabase;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.TestDatabase;
import dev.stationmaster.metadata.User;
import dev.stationmaster.metadata.postgres.migration.Migrations;
import dev.stationmaster.testing.Checkout;
import dev.stationmaster.testing.LongRunOnly;
import dev.stationmaster.testing.StartsProcesses;
import dev.stationmaster.testing.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@StartsProcesses
class MajorUpgradeTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Path DEBIAN_15 = Path.of("/usr/lib/postgresql/15/bin");

    @TempDir
    Path directory;

    private EmbeddedDatabase.Config config;
    private EmbeddedDatabase database;
    private Path versionFile;
    private Path dump;

    @BeforeEach
    void configure() throws IOException {
        config = TestDatabase.config(directory);
        database = EmbeddedDatabase.of(config);
        versionFile = config.dataDirectory().resolve("PG_VERSION");
        dump = Path.of(config.dataDirectory() + "-dump.zip");
        TestDirectories.runLocked(TestDatabase.binaries(), new Binaries(TestDatabase.binaries())::unpack);
    }

    @AfterEach
    void stop() {
        EmbeddedDatabase.endLeftOver(config);
    }

    @ParameterizedTest
    @CsvSource({"17, stationmaster database dump", "99, start the newer release", "'', restore the file"})
    void refusesAnotherVersionAndChangesNothing(String version, String remedy) throws IOException {
        Files.createDirectories(config.dataDirectory());
        Files.writeString(versionFile, version + "\n");

        assertThatThrownBy(database::start)
                .hasMessageContaining("version '" + version + "', but this release includes 18")
                .hasMessageContaining(remedy);
        assertThat(config.dataDirectory().toFile().list()).containsExactly("PG_VERSION");
    }

    @Test
    void anotherFileWithTheNameOfTheDumpIsNeitherReplacedNorDeleted() throws IOException {
        Files.createDirectories(config.dataDirectory());
        Files.writeString(versionFile, MajorUpgrade.BUNDLED_VERSION + "\n");
        Files.writeString(dump, "mine");

        assertThatThrownBy(() -> EmbeddedDatabase.dump(config)).hasMessageContaining(dump + " is not a dump");
        new MajorUpgrade(config, new Binaries(TestDatabase.binaries())).prepareStart();

        assertThat(dump).hasContent("mine");
    }

    @Test
    @LongRunOnly
    void loadsADumpOnceAndResumesAfterAFailure() throws IOException {
        database.start();
        assertThat(versionFile).hasContent(Integer.toString(MajorUpgrade.BUNDLED_VERSION));
        MetadataStores.migrate(database.connection());
        addUser("before");
        database.stop(TIMEOUT);
        byte[] complete = Files.readAllBytes(EmbeddedDatabase.dump(config));
        Files.writeString(versionFile, "17\n");

        Files.write(dump, Arrays.copyOf(complete, complete.length / 2));
        assertThatThrownBy(database::start).hasMessageContaining("Failed to upgrade");
        assertThat(versionFile).hasContent("17");

        // As after a crash between the two renames.
        Files.write(dump, complete);
        Files.move(config.dataDirectory(), directory.resolve("moved"));
        database.start();
        assertUpgraded();
    }

    @Test
    @LongRunOnly
    void loadsAStoredDumpOfFormatVersion1() throws IOException {
        Files.createDirectories(config.dataDirectory());
        Files.writeString(versionFile, "17\n");
        Files.copy(Checkout.path("metadata/src/test/resources/postgres-dump-1.zip"), dump);

        database.start();

        MetadataStores.migrate(database.connection());
        try (MetadataStores stores = MetadataStores.open(database.connection())) {
            assertThat(stores.users().all()).extracting(User::name).contains("app1", "operator");
        }
    }

    @Test
    @LongRunOnly
    void upgradesFromPostgres15() throws Exception {
        assumeTrue(Files.isDirectory(DEBIAN_15), "needs Debian's postgresql-15");
        String data = config.dataDirectory().toString();
        run15("initdb", "-D", data, "-U", EmbeddedPostgres.USER, "--auth=trust");
        String options = "-p " + config.port() + " -c unix_socket_directories=";
        run15("pg_ctl", "start", "-D", data, "-l", config.logFile().toString(), "-o", options);
        run15(
                "createdb",
                "-h",
                "127.0.0.1",
                "-p",
                "" + config.port(),
                "-U",
                EmbeddedPostgres.USER,
                EmbeddedPostgres.DATABASE);
        Migrations.run(database.connection());
        addUser("before");
        DatabaseDump.write(database.connection(), dump);
        run15("pg_ctl", "stop", "-D", data);

        database.start();

        assertUpgraded();
        assertThat(Path.of(data + "-15", "PG_VERSION")).hasContent("15");
    }

    private void assertUpgraded() {
        assertThat(dump).doesNotExist();
        MetadataStores.migrate(database.connection());
        addUser("after");
        try (MetadataStores stores = MetadataStores.open(database.connection())) {
            assertThat(stores.users().all()).extracting(User::name).contains("before", "after");
            assertThat(stores.users().all()).extracting(User::id).doesNotHaveDuplicates();
        }
    }

    private void addUser(String name) {
        try (MetadataStores stores = MetadataStores.open(database.connection())) {
            stores.users().create(User.create(name, User.UserType.APPLICATION, ""));
        }
    }

    private static void run15(String program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(CommandPrefix.words());
        command.add(DEBIAN_15.resolve(program).toString());
        command.addAll(List.of(arguments));
        Program.run(command, TIMEOUT);
    }
}
