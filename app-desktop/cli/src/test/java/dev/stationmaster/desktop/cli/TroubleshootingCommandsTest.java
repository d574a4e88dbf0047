package dev.stationmaster.desktop.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.cluster.LastStart;
import dev.stationmaster.desktop.cluster.Programs;
import dev.stationmaster.testing.IntegrationTest;
import dev.stationmaster.testing.TestPorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/// `logs`, `doctor` and `diagnostics` on the files of a stopped cluster.
@IntegrationTest
class TroubleshootingCommandsTest {
    private static final String AT = "2026-03-01 12:00:00.000 ";

    private record Result(int exit, String out) {
        JsonNode json() {
            return CommandLineMain.JSON.readTree(out);
        }
    }

    @TempDir
    Path directory;

    private Path data;

    @BeforeEach
    void createDataDirectory() throws IOException {
        data = directory.resolve("data");
        Files.createDirectories(data.resolve("logs"));
        Files.createDirectories(data.resolve("run"));
        lastStart("");
    }

    @Test
    void logTextCannotControlTheTerminal() throws IOException {
        write(
                "logs/node-1.log",
                AT + "WARN  [main] Node - \u001b[2Jcleared\n\tat \u001b]0;title\u0007\n" + AT
                        + "INFO  [main] Node - quiet\n");

        assertThat(run("logs", "--level", "warn").out())
                .contains("node-1", "\\x1b[2Jcleared")
                .doesNotContain("\u001b", "\u0007", "quiet");
        assertThat(run("logs", "--tail", "1", "--json").json().get("level").asString())
                .isEqualTo("info");
    }

    @Test
    void invalidArgumentsAreUsageErrors() {
        assertThat(Stream.of(
                                "logs --process node",
                                "logs --tail 5001",
                                "logs -f --until 1m",
                                "logs --since 1m --until 2m",
                                "doctor port",
                                "doctor --fix --api http://127.0.0.1:1")
                        .map(line -> run(line.split(" ")).exit()))
                .containsOnly(2);
    }

    @Test
    void theTroublesOfAStoppedClusterAreNamed() throws IOException {
        write(
                "cluster.json",
                "{\"version\": 1, \"name\": \"c\", \"nodes\": 1, \"sync\": \"always\", \"diskIds\": [\"a\"]}");
        write("memory.json", "{\"nodeMebibytes\": 900000000}");
        Files.createDirectories(data.resolve("gateway"));
        write("logs/node-1.log", "");
        Files.setLastModifiedTime(
                data.resolve("logs/node-1.log"), FileTime.from(Instant.now().plus(Duration.ofDays(3))));
        writeCheckpointOfVersion(99);
        try (ServerSocket holder = new ServerSocket(TestPorts.next(), 1, InetAddress.getLoopbackAddress())) {
            lastStart("api=" + holder.getLocalPort());

            Result result = run(
                    "doctor",
                    "ports",
                    "memory",
                    "clock",
                    "version",
                    "database",
                    "nodes",
                    "gateway",
                    "replicas",
                    "--json");

            assertThat(result.exit()).isEqualTo(1);
            assertThat(result.json().findValuesAsString("status"))
                    .as(result.out())
                    .containsExactly(
                            "failed", "failed", "warning", "failed", "failed", "warning", "unknown", "unknown");
            assertThat(result.out()).contains("Port " + holder.getLocalPort(), "up --detach --ports auto --data");
        }
    }

    @Test
    void theRemedyForAFailedStartKeepsItsRestrictions() throws IOException {
        write("network.json", "{\"host\": \"0.0.0.0\", \"allowedOrigins\": [\"https://shop.example\"]}");
        assertThat(run("doctor", "nodes").out()).contains("up --detach --ports auto --data");

        write(
                "run/last-start.json",
                CommandLineMain.JSON.writeValueAsString(
                        new LastStart("127.0.0.1", true, "", List.of(), "SM-PORT-TAKEN", "Port 9000 is in use")));
        assertThat(run("doctor", "nodes").out())
                .contains("--ports auto --host 127.0.0.1 --allow-origin none --data", "--postgres");

        write("network.json", "{}");
        assertThat(run("doctor", "nodes").out()).contains("up --detach --ports auto --data");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void fixMakesSecretsPrivate() throws IOException {
        write("secrets.json", "{}");
        Files.setPosixFilePermissions(data.resolve("secrets.json"), PosixFilePermissions.fromString("rw-r-----"));
        assertThat(run("doctor", "permissions").exit()).isEqualTo(1);

        assertThat(run("doctor", "permissions", "--fix").exit()).isZero();

        assertThat(Files.getPosixFilePermissions(data.resolve("secrets.json")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgres", "postgres-before-move", "postgres-17"})
    @DisabledOnOs(OS.WINDOWS)
    void fixMakesEveryCopyOfTheDatabasePrivate(String name) throws IOException {
        Path database = Files.createDirectory(data.resolve(name));
        Files.writeString(database.resolve("PG_VERSION"), "17");
        Files.setPosixFilePermissions(database, PosixFilePermissions.fromString("rwxr-xr-x"));

        assertThat(run("doctor", "permissions", "--fix").exit()).isZero();

        assertThat(Files.getPosixFilePermissions(database)).isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void fixEndsOnlyProcessesOfThisDataDirectory() throws Exception {
        Process own = startAsNodeOf(data);
        Process other = startAsNodeOf(
                Files.createDirectories(directory.resolve("original/run")).getParent());
        try {
            // As in a copy of the other directory.
            write(
                    "run/pids.json",
                    "{\"processes\": {\"node-1\": {\"pid\": %d, \"startMillis\": %d}}}"
                            .formatted(other.pid(), System.currentTimeMillis()));
            assertThat(run("doctor", "processes").out())
                    .contains("node-1 (pid " + own.pid() + ")")
                    .doesNotContain("pid " + other.pid());

            assertThat(run("doctor", "processes", "--fix").exit()).isZero();

            assertThat(own.waitFor(1, TimeUnit.MINUTES)).isTrue();
            assertThat(other.isAlive()).isTrue();
        } finally {
            own.destroyForcibly();
            other.destroyForcibly();
        }
    }

    @Test
    void diagnosticsListsItsFilesFirstAndContainsNoSecretOrPayload() throws IOException {
        write("secrets.json", """
                {"rootPassword": "LEAK root", "internalPassword": "LEAK-internal", "clusterSecret": "LEAK-cluster", "postgresPassword": "LEAK-pg",
                 "jwtSecret": "LEAK-jwt", "refreshJwtSecret": "LEAK-refresh", "encryptionKey": "LEAK-key", "connectionToken": "LEAK-token",
                 "postgresUrl": "jdbc:postgresql://db/sm?user=u&password=LEAK%2Fexternal", damaged""");
        write("run/node-1.json", "{\"secret\": \"LEAK-config\"}");
        write("tls/ca-key.pem", "LEAK-pem");
        write("node-1/streams/r1-1/1/segment", "LEAK-stored");
        write(
                "logs/gateway.log",
                Stream.of(
                                "INFO  [main] Node - values LEAK root LEAK-internal LEAK-cluster LEAK-pg LEAK-jwt LEAK-refresh LEAK-key LEAK-token LEAK/external",
                                "INFO  [main] Node - started with jdbc:postgresql://db:5432/other?sslpassword=LEAK1 and nats://ana:LEAK2@broker:4222",
                                "WARN  [main] Node - posting to https://hooks.example.com/services/T0/LEAK3 failed",
                                "WARN  [main] Node - header Authorization: Basic LEAK4",
                                "WARN  [main] Node - session eyJhbGciOiJIUzI1NiJ9.LEAK5.signature expired",
                                "WARN  [main] Node - arguments up --password LEAK6",
                                "WARN  [main] Node - Unrecognized token 'it's LEAK7': was expecting a value",
                                "WARN  [main] Node - rejected {card: LEAK8}",
                                "WARN  [main] Node - insert failed: ERROR: null value\\n  Detail: Failing row contains (1, LEAK9)",
                                "WARN  [main] Node - task failed: java.lang.IllegalArgumentException: LEAK10",
                                "WARN  [main] DeadLetterIntake - Ignoring an invalid request on orders: LEAK11",
                                "DEBUG [main] Node - LEAK12",
                                "ERROR [main] Node - Request failed\njava.sql.SQLException: LEAK13\n\tat a.B.c(B.java:1)\nCaused by: java.io.IOException: LEAK14\n LEAK15",
                                "INFO  [main] GroupLoop - [group r3-1] Node 2 is the leader in term 7\nPicked up JAVA_TOOL_OPTIONS: -Dpw=LEAK16")
                        .map(line -> AT + line + "\n")
                        .collect(Collectors.joining()));
        write(
                "logs/postgres.log",
                Stream.of(
                                "ERROR:  invalid input syntax for type json: LEAK17",
                                "DETAIL:  Failing row contains (LEAK18)",
                                "CONTEXT:  parameter $1 = LEAK19",
                                "STATEMENT:  insert\n\tvalues (LEAK20)")
                        .map(line -> AT + "UTC [7] " + line + "\n")
                        .collect(Collectors.joining()));
        Path zip = directory.resolve("bundle.zip");

        String listing = run("diagnostics", "--to", zip.toString(), "--dry-run").out();
        assertThat(zip).doesNotExist();
        assertThat(run("diagnostics", "--to", zip.toString()).out()).containsSubsequence("logs/gateway.log", "Saved");

        StringBuilder content = new StringBuilder();
        try (ZipFile bundle = new ZipFile(zip.toFile())) {
            assertThat(bundle.stream().map(ZipEntry::getName))
                    .containsExactly(
                            "versions.json", "doctor.json", "settings.json", "logs/gateway.log", "logs/postgres.log");
            for (ZipEntry entry : bundle.stream().toList()) {
                assertThat(listing).contains(entry.getName());
                content.append(new String(bundle.getInputStream(entry).readAllBytes(), UTF_8));
            }
        }
        assertThat(content)
                .doesNotContain("LEAK")
                .contains(
                        "[group r3-1] Node 2 is the leader in term 7",
                        "java.sql.SQLException\n\tat a.B.c(B.java:1)",
                        "https://hooks.example.com/",
                        "invalid input syntax");
        assertThat(run("diagnostics", "--to", zip.toString()).exit())
                .as("an existing file")
                .isEqualTo(1);
    }

    /// A shell that waits for input, with the arguments of a node.
    private static Process startAsNodeOf(Path root) throws IOException {
        Process process = new ProcessBuilder(
                        "sh",
                        "-c",
                        "echo; read line",
                        Programs.STANDARD.nodeMain(),
                        "--config",
                        root + "/run/node-1.json")
                .start();
        assertThat(process.getInputStream().read()).isEqualTo('\n');
        return process;
    }

    private void writeCheckpointOfVersion(int version) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(32)
                .put("SMCP".getBytes(UTF_8))
                .putInt(version)
                .putLong(1)
                .putLong(1)
                .putInt(0);
        CRC32C checksum = new CRC32C();
        checksum.update(header.array(), 0, header.position());
        Path group = Files.createDirectories(data.resolve("node-1/streams/meta"));
        Files.write(
                group.resolve("checkpoint"),
                header.putInt((int) checksum.getValue()).array());
    }

    private void lastStart(String portBases) throws IOException {
        write(
                "run/last-start.json",
                CommandLineMain.JSON.writeValueAsString(
                        new LastStart("127.0.0.1", true, portBases, List.of(), "", "")));
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(data.resolve(file).getParent());
        Files.writeString(data.resolve(file), text);
    }

    private Result run(String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream captured = new PrintStream(out, true, UTF_8);
        PrintStream original = System.out;
        System.setOut(captured);
        try {
            String[] all = Stream.concat(Stream.of(arguments), Stream.of("--data", data.toString()))
                    .toArray(String[]::new);
            return new Result(CommandLineMain.run(all, captured, captured), out.toString(UTF_8));
        } finally {
            System.setOut(original);
        }
    }
}
