package dev.stationmaster.desktop.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.LongRunOnly;
import dev.stationmaster.testing.StartsProcesses;
import dev.stationmaster.testing.TestRun;
import io.nats.client.Connection;
import io.nats.client.Nats;
import io.nats.client.Options;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/// `up --temporary` and `run`, and what they leave when their processes are killed.
@NeedsPosix
@StartsProcesses
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class TemporaryClusterTest {
    /// The manual promises 15 s. The usual run shares a machine of unknown speed with other tests.
    private static final Duration CLEANUP_LIMIT = Duration.ofSeconds(TestRun.isLong() ? 15 : 120);

    /// Stays between the test and the cluster.
    private static final List<String> PARENT = List.of("sh", "-c", "\"$@\" & wait", "sh");

    @TempDir
    Path directory;

    /// The `TMPDIR` of all clusters.
    private Path temporary;

    private Path home;
    private final Set<ProcessHandle> processes = new HashSet<>();
    private final Set<String> segments = new HashSet<>();

    @BeforeEach
    void createDirectories() throws IOException {
        temporary = Files.createDirectory(directory.resolve("tmp dir"));
        home = Files.createDirectory(directory.resolve("home"));
    }

    @AfterEach
    void endProcesses() {
        processes.forEach(ProcessHandle::destroy);
    }

    @Test
    void runPassesOnDefinitionsEnvironmentArgumentsInputSignalsAndExitCode() throws Exception {
        Path definitions = Files.writeString(directory.resolve("definitions.json"), """
                {"stations": [{"name": "orders", "partitions": 2}]}""");
        String script = """
                printf '[%s]' "$@"; echo
                cat
                echo "$STATIONMASTER_NATS_URL"
                echo "nats://$STATIONMASTER_USER:$STATIONMASTER_PASSWORD@$STATIONMASTER_HOST:$STATIONMASTER_PORT"
                echo "amqp=$STATIONMASTER_AMQP_URL locale=$LC_ALL $JAVA_TOOL_OPTIONS $_JAVA_OPTIONS"
                trap '"$0" station info orders --json; exit 7' TERM
                kill -TERM $PPID
                while sleep 0.1; do :; done
                """;
        Process run = start(
                List.of(
                        "env",
                        "LC_ALL=C",
                        "STATIONMASTER_AMQP_URL=amqp://inherited",
                        "JAVA_TOOL_OPTIONS=-XX:+UseG1GC",
                        "_JAVA_OPTIONS=-Xms512m"),
                "run",
                "--protocols",
                "none",
                "--definitions",
                definitions.toString(),
                "--",
                "sh",
                "-c",
                script,
                Product.program(),
                "@" + definitions,
                "--help",
                "--",
                "",
                "a b");
        try (var input = run.getOutputStream()) {
            input.write("from stdin\n".getBytes(UTF_8));
        }
        List<String> lines = run.inputReader(UTF_8).lines().toList();

        assertThat(run.waitFor()).as("%s", lines).isEqualTo(7);
        assertThat(lines).hasSize(6).startsWith("[@" + definitions + "][--help][--][][a b]", "from stdin");
        assertThat(lines.get(2))
                .matches("nats://root:[a-z]\\w{24}@127\\.0\\.0\\.1:\\d+")
                .isEqualTo(lines.get(3));
        assertThat(lines.get(4)).isEqualTo("amqp= locale=C -XX:+UseG1GC -Xms512m");
        assertThat(Product.JSON.readTree(lines.get(5)).path("partitions")).hasSize(2);
        assertNothingIsLeft();
    }

    @Test
    @LongRunOnly
    void aFailedCommandKeepsItsClusterUntilItIsTooOld() throws Exception {
        // `cat` ends only when no process holds the pipe.
        Process run = start(
                List.of("sh", "-c", "{ \"$@\"; echo \"exit $?\"; } 2>&1 | cat", "sh"),
                "run",
                "--keep-on-failure",
                "--",
                "sh",
                "-c",
                "\"$0\" produce orders order-7; exit 5",
                Product.program());

        List<String> lines = run.inputReader(UTF_8).lines().toList();

        assertThat(directories()).as("%s", lines).hasSize(1);
        Path data = directories().getFirst();
        try {
            assertThat(lines)
                    .contains("  To open it in the console: stationmaster --data '" + data + "'")
                    .endsWith("exit 5");
            assertThat(Cli.run("follow", "order-7", "--data", data.toString()).out())
                    .contains("orders  1");
        } finally {
            Files.setLastModifiedTime(data.resolve("run/kept"), FileTime.fromMillis(0));
        }
        awaitNothingIsLeft();
    }

    @Test
    void nothingIsLeftWhenTheParentIsKilled() throws Exception {
        killParents(1);
    }

    @Test
    @LongRunOnly
    void fourClustersRunAtOnceAndLeaveNothingWhenTheirParentsAreKilled() throws Exception {
        killParents(4);
    }

    private void killParents(int count) throws Exception {
        List<Process> parents = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            parents.add(start(PARENT, "up", "--temporary"));
        }
        List<JsonNode> clusters = new ArrayList<>();
        for (Process parent : parents) {
            clusters.add(awaitReady(parent));
        }
        for (JsonNode cluster : clusters) {
            assertThat(cluster.at("/nodes/0/protocols").values())
                    .hasSize(3)
                    .allMatch(address -> address.asString().startsWith("127.0.0.1:"));
            assertAcceptsLogin(cluster);
        }

        parents.forEach(parent -> parent.toHandle().destroyForcibly());

        awaitNothingIsLeft();
        for (Process parent : parents) {
            assertThat(parent.inputReader(UTF_8).readLine()).isNull();
        }
    }

    @Test
    @LongRunOnly
    void nothingIsLeftWhenUpIsKilledWhileTheDatabaseIsCreated() throws Exception {
        Process up = start(List.of(), "up", "--temporary");
        Awaitility.await("initdb")
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(10))
                .until(() -> directories().stream()
                        .anyMatch(data -> Files.exists(data.resolve("postgres.new/postmaster.pid"))
                                || Files.exists(data.resolve("postgres"))));
        // The key of a segment is the inode of its data directory.
        Path data = directories().getFirst();
        try (Stream<Path> entries = Files.list(data)) {
            for (Path entry : entries.filter(Files::isDirectory).toList()) {
                if (entry.endsWith("postgres.new")) {
                    segments.add(Files.getAttribute(entry, "unix:ino").toString());
                }
            }
        }
        up.descendants().forEach(processes::add);

        up.destroyForcibly();

        awaitNothingIsLeft();
    }

    @Test
    @LongRunOnly
    void theCommandEndsWhenRunIsKilled() throws Exception {
        // A signal is forwarded only after the supervisor has been told of the command.
        String script = "trap 'trap - TERM; echo started' TERM; kill -TERM $PPID; while :; do sleep 0.1; done";
        Process run = start(List.of(), "run", "--", "sh", "-c", script);
        assertThat(run.inputReader(UTF_8).readLine()).isEqualTo("started");
        run.descendants().forEach(processes::add);

        run.destroyForcibly();

        awaitNothingIsLeft();
    }

    @Test
    @LongRunOnly
    @EnabledOnOs(OS.LINUX)
    void nothingIsLeftWhenTheProcessGroupIsKilled() throws Exception {
        Process parent =
                start(Stream.concat(Stream.of("setsid"), PARENT.stream()).toList(), "up", "--temporary");
        awaitReady(parent);

        Product.run(Duration.ofMinutes(1), List.of("sh", "-c", "kill -KILL -" + parent.pid()));

        awaitNothingIsLeft();
    }

    @Test
    @LongRunOnly
    void upCleansUpAfterItsKilledSupervisor() throws Exception {
        Process up = start(List.of(), "up", "--temporary");
        ProcessHandle.of(awaitReady(up).path("supervisorPid").asLong())
                .orElseThrow()
                .destroyForcibly();

        assertThat(up.waitFor()).isEqualTo(1);
        awaitNothingIsLeft();
    }

    @Test
    @LongRunOnly
    void theNextClusterCleansUpAfterAKilledProcessTreeAndEndsWithDown() throws Exception {
        Process killed = start(List.of(), "up", "--temporary");
        Path abandoned = Path.of(awaitReady(killed).path("data").asString());
        List<String> pids =
                processes.stream().map(process -> "" + process.pid()).toList();
        // Frozen first, so that none of them sees another one die.
        Product.run(
                Duration.ofMinutes(1),
                Stream.concat(Stream.of("sh", "-c", "kill -STOP \"$@\"; kill -KILL \"$@\"", "sh"), pids.stream())
                        .toList());
        killed.waitFor();
        assertThat(abandoned).exists();

        Process up = start(List.of(), "up", "--temporary");
        assertThat(Cli.run("down", "--data", awaitReady(up).path("data").asString())
                        .exit())
                .isZero();

        assertThat(up.waitFor()).isZero();
        awaitNothingIsLeft();
    }

    @Test
    @LongRunOnly
    void definitionsThatTheClusterRefusesEndIt() throws Exception {
        Path definitions = Files.writeString(directory.resolve("definitions.json"), """
                {"stations": [{"name": "orders", "replicas": 2}]}""");
        Process up = start(List.of(), "up", "--temporary", "--definitions", definitions.toString());

        assertThat(up.inputReader(UTF_8).lines().toList())
                .singleElement()
                .asString()
                .contains("\"event\":\"error\"", "replicas must be 1, 3 or 5");
        assertThat(up.waitFor()).isEqualTo(1);
        assertNothingIsLeft();
    }

    private Process start(List<String> wrapper, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(wrapper);
        command.addAll(Product.command(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().put("TMPDIR", temporary.toString());
        builder.environment().put("XDG_DATA_HOME", home.toString());
        builder.environment().put("XDG_CONFIG_HOME", home.toString());
        // The settings of the user's own cluster must be ignored.
        builder.environment().put("STATIONMASTER_DATA", home.resolve("data").toString());
        builder.environment().put("STATIONMASTER_POSTGRES", "not a URL");
        Process process = builder.start();
        processes.add(process.toHandle());
        return process;
    }

    /// Also records the cluster's processes and shared memory.
    private JsonNode awaitReady(Process process) throws IOException {
        String line = process.inputReader(UTF_8).readLine();
        assertThat(line).contains("\"event\":\"ready\"");
        JsonNode ready = Product.JSON.readTree(line);
        System.out.println("Temporary cluster ready after " + ready.path("startupMs") + " ms");
        process.descendants().forEach(processes::add);
        assertThat(processes)
                .extracting(ProcessHandle::pid)
                .contains(
                        ready.path("gatewayPid").asLong(),
                        ready.at("/nodes/0/pid").asLong());
        Path pidFile = Path.of(ready.path("data").asString(), "postgres/postmaster.pid");
        String key = Files.readAllLines(pidFile).get(6).strip().split(" +", -1)[0];
        segments.add(key);
        if (OS.LINUX.isCurrentOs()) {
            assertThat(segmentKeys()).contains(key);
        }
        return ready;
    }

    private static void assertAcceptsLogin(JsonNode cluster) throws Exception {
        Options options = Options.builder()
                .server(cluster.at("/environment/STATIONMASTER_NATS_URL").asString())
                .connectionTimeout(Duration.ofMinutes(1))
                .build();
        try (Connection connection = Nats.connect(options)) {
            assertThat(connection.getStatus()).isEqualTo(Connection.Status.CONNECTED);
        }
    }

    private void awaitNothingIsLeft() {
        long begin = System.nanoTime();
        Awaitility.await().atMost(CLEANUP_LIMIT).pollInSameThread().untilAsserted(this::assertNothingIsLeft);
        System.out.println("Nothing left after " + (System.nanoTime() - begin) / 1_000_000 + " ms");
    }

    private void assertNothingIsLeft() throws IOException {
        assertThat(directories()).isEmpty();
        assertThat(home).isEmptyDirectory();
        // A zombie has no command; it only waits for init.
        assertThat(processes)
                .noneMatch(
                        process -> process.isAlive() && process.info().command().isPresent());
        assertThat(segmentKeys()).noneMatch(segments::contains);
    }

    private List<Path> directories() throws IOException {
        try (Stream<Path> entries = Files.list(temporary)) {
            return entries.toList();
        }
    }

    /// Empty on other systems than Linux.
    private static List<String> segmentKeys() throws IOException {
        Path table = Path.of("/proc/sysvipc/shm");
        return Files.exists(table)
                ? Files.readAllLines(table).stream()
                        .skip(1)
                        .map(line -> Integer.toUnsignedString(
                                Integer.parseInt(line.strip().split(" +", -1)[0])))
                        .toList()
                : List.of();
    }
}
