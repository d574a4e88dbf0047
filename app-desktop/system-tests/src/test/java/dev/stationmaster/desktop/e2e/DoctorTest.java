package dev.stationmaster.desktop.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.stationmaster.desktop.doctor.Check;
import dev.stationmaster.testing.LongRunOnly;
import dev.stationmaster.testing.StartsProcesses;
import dev.stationmaster.testing.TestPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import tools.jackson.databind.JsonNode;

/// Seeds each trouble in a real cluster, expects the doctor to name it, and carries out the remedy that it prints.
@LongRunOnly
@StartsProcesses
@EnabledOnOs(OS.LINUX)
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class DoctorTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final List<String> ENVIRONMENT = List.of(
            "env",
            "STATIONMASTER_JAVA_OPTIONS=-XX:TieredStopAtLevel=1",
            "STATIONMASTER_ELECTION_TIMEOUT_MS=1000",
            "STATIONMASTER_LOGIN_TIMEOUT_MS=30000");

    /// Only the wall clock of the processes that are started with it.
    private static final String TEN_MINUTES_BEHIND =
            "FAKETIME=-10m FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0 NO_FAKE_STAT=1 ";

    private final Path data = Product.newData("doctor");
    private final List<ProcessHandle> frozen = new ArrayList<>();
    private boolean mounted;

    @AfterEach
    void cleanUp() {
        frozen.forEach(ProcessHandle::destroyForcibly);
        run("down");
        if (mounted) {
            Product.run(TIMEOUT, List.of("umount", "--lazy", data.toString()));
        }
        Product.delete(data);
    }

    @Test
    void troublesOfTheMachineAreNamedAndRemedied() throws Exception {
        Optional<Path> faketime = faketimeLibrary();
        assumeTrue(faketime.isPresent(), "needs libfaketime");

        try (ServerSocket holder = new ServerSocket(TestPorts.next(), 1, InetAddress.getLoopbackAddress())) {
            assertThat(shell("stationmaster up --ports auto --port-base api=" + holder.getLocalPort() + " --data '"
                                    + data + "'")
                            .exit())
                    .isEqualTo(3);
            assertThat(run("logs", "--level", "error").out()).contains("SM-PORT-TAKEN");
            JsonNode ports = expect(
                    "ports",
                    "failed",
                    "Port " + holder.getLocalPort(),
                    "(pid " + ProcessHandle.current().pid() + ")");
            // This start seeds the next trouble.
            remedy(ports, "export " + TEN_MINUTES_BEHIND + "LD_PRELOAD=" + faketime.get() + "; ");
            expect("ports", "ok");
        }

        JsonNode clock = expect("clock", "failed", "node 1", "behind");
        // As if the directory came from a larger machine. The remedies of both checks restart the cluster.
        Files.writeString(data.resolve("memory.json"), "{\"nodeMebibytes\": 900000000}");
        JsonNode memory = expect("memory", "failed", "Too little memory");
        remedy(memory, "");
        expect("memory", "ok");
        assertThat(commands(memory).replace(" --node-memory auto", "")).isEqualTo(commands(clock));
        expect("clock", "ok");

        assertThat(run("station", "create", "kept").exit()).isZero();
        run("down");
        String identity = Files.readString(data.resolve("cluster.json"));
        Files.writeString(data.resolve("cluster.json"), identity.replaceFirst("(\"version\" : )\\d+", "$199"));
        JsonNode version = expect("version", "failed", "newer release", "99");
        Files.move(data.resolve("postgres"), data.resolveSibling("postgres-backup"));
        JsonNode database = expect("database", "failed", "missing");

        Files.writeString(data.resolve("cluster.json"), identity);
        assertThat(shell(commands(database)).err()).contains("database files are missing");
        Files.move(data.resolveSibling("postgres-backup"), data.resolve("postgres"));
        assertThat(commands(version)).isEqualTo(commands(database));
        remedy(database, "");
        expect("version", "ok");
        expect("database", "ok", "responds");
        assertThat(run("station", "info", "kept").exit()).isZero();
        lostDatabase();
    }

    @Test
    void troublesOfARunningClusterAreNamedAndRemedied() throws Exception {
        mountSmallVolume();
        assertThat(shell("stationmaster up --detach --nodes 3 --ports auto --data '" + data + "'")
                        .exit())
                .isZero();
        assertThat(run("station", "create", "orders", "--replicas", "3").exit()).isZero();
        for (Check check : Check.values()) {
            expect(check.id(), "ok");
        }

        Files.setPosixFilePermissions(data.resolve("secrets.json"), PosixFilePermissions.fromString("rw-r--r--"));
        remedy(expect("permissions", "failed", "secrets.json"), "");
        assertThat(Files.getPosixFilePermissions(data.resolve("secrets.json")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));

        fullDisk();
        replicaBehind();
        crashedNode();
        remoteCommands();
        leftoverProcesses();
    }

    @Test
    void onAnExhaustedDiskFreeingSpaceComesFirst() throws Exception {
        mountSmallVolume();
        assertSucceeds("stationmaster up --detach --ports auto --data '" + data + "'");
        long gateway = pid("/gateway/pid");
        freeze(gateway);
        assertThat(commands(expect("gateway", "failed", "not responding"))).contains(" down ");

        Path filler = fillLeaving(8 << 20);
        JsonNode disk = expect("disk", "failed", "full");
        assertThat(disk.get("remedy").asString()).contains("a purge may fail");
        assertThat(commands(disk)).isEmpty();
        JsonNode silent = expect("gateway", "failed");
        assertThat(silent.get("remedy").asString()).startsWith("The disk is full");
        assertThat(commands(silent)).doesNotContain(" down ");

        ProcessCluster.signal("CONT", List.of(gateway));
        run("down");
        Files.delete(filler);
        fillLeaving(8 << 20);
        assertThat(expect("disk", "failed").get("remedy").asString()).isEqualTo("Free space on the volume.");
        assertThat(expect("nodes", "warning").get("remedy").asString()).startsWith("The disk is full");
    }

    private void mountSmallVolume() throws IOException {
        Files.createDirectories(data);
        mounted = Product.run(
                                TIMEOUT,
                                List.of("mount", "-t", "tmpfs", "-o", "size=768m,mode=755", "tmpfs", data.toString()))
                        .exit()
                == 0;
        assumeTrue(mounted, "needs the permission to mount a tmpfs");
    }

    /// Returns the file that takes the space.
    private Path fillLeaving(long freeBytes) {
        Path filler = data.resolve("filler");
        String bytes = Long.toString(data.toFile().getUsableSpace() - freeBytes);
        assertThat(Product.run(TIMEOUT, List.of("fallocate", "-l", bytes, filler.toString()))
                        .exit())
                .isZero();
        return filler;
    }

    /// The other remedy for a missing database. Stations remain, and the nodes replace their copy of the users.
    private void lostDatabase() throws IOException {
        String lost = run("user", "add", "before").json().get("password").asString();
        run("down");
        Files.move(data.resolve("postgres"), data.resolveSibling("postgres-lost"));
        JsonNode database = expect("database", "failed", "missing");
        remedy(database, "stationmaster database init --data '" + data + "' && ");
        expect("database", "ok", "responds");
        String password = run("user", "add", "after").json().get("password").asString();
        Product.Result produced = run("produce", "kept", "x", "--user", "after", "--password", password);
        assertThat(produced.exit()).as(produced.out() + produced.err()).isZero();
        assertThat(run("produce", "kept", "x", "--user", "before", "--password", lost)
                        .out())
                .contains("Authorization Violation");
    }

    private void fullDisk() throws IOException {
        Path filler = fillLeaving(28 << 20);
        JsonNode disk = expect("disk", "failed", "full");
        await().atMost(TIMEOUT).until(() -> publish() != 0);
        remedy(disk, "");
        Files.delete(filler);
        expect("disk", "ok");
        await().atMost(TIMEOUT).until(() -> publish() == 0);
    }

    private void replicaBehind() {
        freeze(pid("/nodes/2/pid"));
        await().atMost(TIMEOUT).until(() -> publish() == 0);
        remedy(expect("replicas", "warning", "node 3", "behind"), "");
        expect("replicas", "ok");
    }

    private void crashedNode() throws IOException {
        Files.delete(data.resolve("node-2/disk.json"));
        ProcessCluster.signal("KILL", List.of(pid("/nodes/1/pid")));
        JsonNode crashed = expect("nodes", "failed", "Node 2 cannot start");
        // The remedy discards data, so the user must confirm it.
        assertThat(commands(crashed)).doesNotContain("--yes");
        assertSucceeds(commands(crashed) + " --yes");
        expect("nodes", "ok");
        expect("replicas", "ok");
    }

    private void remoteCommands() throws IOException {
        String api = run("status").json().get("api").asString();
        String[] login = {"--api", api, "--password", "memphis", "--json"};
        Product.Result logs = Cli.run(concat(login, "logs", "--process", "node-2", "--grep", "listening"));
        assertThat(logs.json().get("process").asString()).isEqualTo("node-2");
        assertThat(logs.err()).contains("only on its machine");
        assertThat(Cli.run(concat(login, "doctor", "ports", "database")).json().findValuesAsString("status"))
                .containsExactly("unknown", "ok");
        assertThat(Cli.run(concat(login, "diagnostics", "--dry-run")).out())
                .contains("cluster.json", "logs/gateway.log");

        Path zip = data.resolveSibling("bundle.zip");
        assertThat(run("diagnostics", "--to", zip.toString()).exit()).isZero();
        JsonNode secrets = Product.JSON.readTree(data.resolve("secrets.json"));
        List<String> values = secrets.valueStream()
                .map(JsonNode::asString)
                .filter(value -> value.length() > 10)
                .toList();
        try (ZipFile bundle = new ZipFile(zip.toFile())) {
            assertThat(bundle.stream().map(ZipEntry::getName))
                    .contains(
                            "status.json",
                            "cluster.json",
                            "logs/node-3.log",
                            "logs/postgres.log",
                            "logs/supervisor.log");
            for (ZipEntry entry : bundle.stream().toList()) {
                assertThat(new String(bundle.getInputStream(entry).readAllBytes(), UTF_8))
                        .doesNotContain(values)
                        .doesNotContain("card-4111");
            }
        }
    }

    private void leftoverProcesses() {
        long node = pid("/nodes/0/pid");
        long postgres = pid("/postgres/pid");
        long supervisor = pid("/supervisorPid");
        freeze(node);
        ProcessCluster.signal("KILL", List.of(supervisor));
        remedy(expect("processes", "failed", "node-1 (pid " + node + ")", "postgres (pid " + postgres + ")"), "");
        expect("processes", "ok");
        await().atMost(TIMEOUT)
                .until(() -> Stream.of(node, postgres)
                        .allMatch(pid -> ProcessHandle.of(pid)
                                .flatMap(process -> process.info().command())
                                .isEmpty()));
    }

    /// Waits for a finding, and returns it.
    private JsonNode expect(String check, String status, String... words) {
        JsonNode[] found = new JsonNode[1];
        await().atMost(Duration.ofSeconds(90))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> {
                    Product.Result result = run("doctor", check);
                    found[0] = result.json().at("/checks/0");
                    assertThat(found[0].path("status").asString())
                            .as(result.out())
                            .isEqualTo(status);
                    Stream.of(words)
                            .forEach(word ->
                                    assertThat(found[0].get("text").asString()).contains(word));
                    assertThat(result.exit()).isEqualTo(status.equals("failed") ? 1 : 0);
                });
        System.out.println(found[0]);
        return found[0];
    }

    private static String commands(JsonNode finding) {
        return finding.get("commands").valueStream().map(JsonNode::asString).collect(Collectors.joining(" && "));
    }

    /// Runs the finding's commands as a user would paste them.
    private static void remedy(JsonNode finding, String prefix) {
        assertThat(commands(finding)).isNotEmpty();
        assertSucceeds(prefix + commands(finding));
    }

    private static void assertSucceeds(String line) {
        Product.Result result = shell(line);
        assertThat(result.exit())
                .as("%s: %s%s", line, result.out(), result.err())
                .isZero();
    }

    private static Product.Result shell(String line) {
        List<String> command = new ArrayList<>(ENVIRONMENT);
        command.addAll(List.of("sh", "-c", "stationmaster() { \"$0\" \"$@\"; }; " + line, Product.program()));
        return Product.run(TIMEOUT, command);
    }

    private Product.Result run(String... arguments) {
        return Cli.run(concat(new String[] {"--data", data.toString(), "--json"}, arguments));
    }

    private static String[] concat(String[] options, String... arguments) {
        return Stream.concat(Stream.of(arguments), Stream.of(options)).toArray(String[]::new);
    }

    private int publish() {
        return run("produce", "orders", "card-4111").exit();
    }

    private long pid(String pointer) {
        return run("status").json().at(pointer).asLong();
    }

    private void freeze(long pid) {
        frozen.add(ProcessHandle.of(pid).orElseThrow());
        ProcessCluster.signal("STOP", List.of(pid));
    }

    private static Optional<Path> faketimeLibrary() throws IOException {
        try (Stream<Path> directories = Files.list(Path.of("/usr/lib"))) {
            return directories
                    .map(directory -> directory.resolve("faketime/libfaketimeMT.so.1"))
                    .filter(Files::exists)
                    .findFirst();
        }
    }
}
