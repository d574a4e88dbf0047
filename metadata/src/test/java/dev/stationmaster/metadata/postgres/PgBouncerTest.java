package dev.stationmaster.metadata.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.stationmaster.metadata.DatabaseFault;
import dev.stationmaster.metadata.MetadataConfig;
import dev.stationmaster.metadata.MetadataStatus;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.TestDatabase;
import dev.stationmaster.testing.StartsProcesses;
import dev.stationmaster.testing.TestPorts;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SimpleTimeZone;
import java.util.TimeZone;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The stores behind a real PgBouncer in transaction mode, with fewer server connections than clients.
@StartsProcesses
class PgBouncerTest {
    private static Process pgBouncer;
    private static MetadataConfig direct;
    private static MetadataConfig pooled;

    @BeforeAll
    static void startAndMigrate(@TempDir Path directory) throws IOException {
        Optional<Path> program = Stream.concat(
                        Stream.of(System.getenv("PATH").split(File.pathSeparator)), Stream.of("/usr/sbin"))
                .map(folder -> new File(folder, "pgbouncer"))
                .filter(File::canExecute)
                .map(File::toPath)
                .findFirst();
        assumeTrue(program.isPresent(), "pgbouncer is not installed (on Debian: apt-get install pgbouncer)");
        direct = TestDatabase.createEmpty();
        int port = TestPorts.next();
        List<String> command = new ArrayList<>(List.of(program.get().toString()));
        if (System.getProperty("user.name").equals("root")) {
            command.addAll(List.of("-u", "nobody"));
        }
        command.add(Files.writeString(directory.resolve("pgbouncer.ini"), configuration(direct, port))
                .toString());
        Path log = directory.resolve("pgbouncer.log");
        pgBouncer = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(log).content().contains("process up"));

        pooled =
                new MetadataConfig("jdbc:postgresql://127.0.0.1:" + port + "/pooled", direct.user(), direct.password());
        MetadataStores.migrate(pooled);
    }

    private static String configuration(MetadataConfig direct, int port) {
        URI server = URI.create(direct.jdbcUrl().substring("jdbc:".length()));
        return """
                [databases]
                pooled = host=127.0.0.1 port=%d dbname=%s user=%s password='%s'
                [pgbouncer]
                listen_addr = 127.0.0.1
                listen_port = %d
                unix_socket_dir =
                auth_type = any
                pool_mode = transaction
                default_pool_size = 3
                server_round_robin = 1
                """.formatted(
                        server.getPort(),
                        server.getPath().substring(1),
                        direct.user(),
                        direct.password().replace("'", "''"),
                        port);
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (pgBouncer != null) {
            pgBouncer.destroyForcibly().waitFor();
        }
    }

    @Test
    void concurrentReadsAndWritesSucceed() {
        try (MetadataStores stores = MetadataStores.connect(pooled)) {
            assertThat(stores.status()).isInstanceOf(MetadataStatus.Ready.class);
            IntStream.range(0, 4)
                    .mapToObj(client -> CompletableFuture.runAsync(
                            () -> readAndWrite(stores, "key-" + client), Thread::startVirtualThread))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    private static void readAndWrite(MetadataStores stores, String key) {
        for (int i = 0; i < 20; i++) {
            stores.settings().put(key, "value-" + i);
            assertThat(stores.settings().get(key)).contains("value-" + i);
            assertThat(stores.schemas().all()).isEmpty();
        }
    }

    @Test
    void serverConnectionsThatStayedReadOnlyAreReplaced() {
        String name = direct.jdbcUrl().substring(direct.jdbcUrl().lastIndexOf('/') + 1);
        MetadataConfig server = TestDatabase.connection();
        TestDatabase.execute(server, "alter database " + name + " set default_transaction_read_only = on");
        TestDatabase.execute(
                server, "select pg_terminate_backend(pid, 60000) from pg_stat_activity where datname = '" + name + "'");
        try (MetadataStores stores = MetadataStores.open(pooled)) {
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(stores.health().fault())
                            .map(DatabaseFault::cause)
                            .contains(DatabaseFault.Cause.READ_ONLY));

            TestDatabase.execute(server, "alter database " + name + " reset default_transaction_read_only");

            readAndWrite(stores, "after-read-only");
            assertThat(stores.health().fault()).isEmpty();
        }
    }

    @Test
    void connectsFromATimeZoneThatTheServerDoesNotRecognize() {
        TimeZone original = TimeZone.getDefault();
        TimeZone.setDefault(new SimpleTimeZone(20_700_000, "Lemuria/Capital"));
        try (MetadataStores stores = MetadataStores.connect(pooled)) {
            assertThat(stores.status()).isInstanceOf(MetadataStatus.Ready.class);
        } finally {
            TimeZone.setDefault(original);
        }
    }
}
