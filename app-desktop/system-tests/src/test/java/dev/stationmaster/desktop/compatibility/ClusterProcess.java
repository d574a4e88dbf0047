package dev.stationmaster.desktop.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.TestTimeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// `stationmaster up` of any release, on free ports. Its log is written beside the data directory.
final class ClusterProcess implements AutoCloseable {
    private static final int TIMEOUT_MINUTES = 4;

    private final Process supervisor;
    private JsonNode addresses;

    private ClusterProcess(Process supervisor, JsonNode addresses) {
        this.supervisor = supervisor;
        this.addresses = addresses;
    }

    /// Returns once the cluster is ready.
    static ClusterProcess start(Path launcher, Path data, String... options) throws IOException, InterruptedException {
        return start(launcher, Map.of(), data, options);
    }

    static ClusterProcess start(Path launcher, Map<String, String> environment, Path data, String... options)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of(launcher.toString(), "up", "--json", "--ports", "auto", "--data", data.toString()));
        command.addAll(List.of(options));
        Path log = data.resolveSibling("up.log");
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(log.toFile());
        builder.environment().put("STATIONMASTER_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1");
        builder.environment().putAll(TestTimeouts.ENVIRONMENT);
        builder.environment().putAll(environment);
        Process supervisor = builder.start();
        String line = CompletableFuture.supplyAsync(
                        () -> supervisor.inputReader(UTF_8).lines().findFirst().orElse("{}"),
                        Thread.ofPlatform().daemon()::start)
                .completeOnTimeout("{}", TIMEOUT_MINUTES, MINUTES)
                .join();
        JsonNode ready = JsonMapper.shared().readTree(line);
        if (!ready.path("event").asString().equals("ready")) {
            stop(supervisor);
            throw new AssertionError("The cluster did not start: " + line + "\n" + Files.readString(log));
        }
        return new ClusterProcess(supervisor, ready);
    }

    /// Scales a running cluster and waits until that has finished. Its [#clientAddresses] are then out of date.
    static void scale(Path launcher, Path data, int nodes, String option) {
        Path log = data.resolveSibling("scale.log");
        ProcessBuilder scale = new ProcessBuilder(
                        launcher.toString(), "scale", "--data", data.toString(), "--nodes", "" + nodes, option)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        // Refused until the cluster has raised its feature level.
        await().atMost(TIMEOUT_MINUTES, MINUTES)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> {
                    int exit = scale.start().waitFor();
                    assertThat(exit).as(Files.readString(log)).isZero();
                });
    }

    /// Runs a command that must succeed, and returns its JSON output.
    static JsonNode run(Path launcher, Path data, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(launcher.toString()));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--json", "--data", data.toString()));
        Path log = data.resolveSibling("command.log");
        Process process =
                new ProcessBuilder(command).redirectError(log.toFile()).start();
        List<String> output = process.inputReader(UTF_8).lines().toList();
        assertThat(process.waitFor())
                .as("%s: %s %s", command, output, Files.readString(log))
                .isZero();
        return JsonMapper.shared().readTree(output.getLast());
    }

    /// From now on, uses the nodes that are running according to this output of `status`.
    void useRunningNodes(JsonNode status) {
        ObjectNode running = (ObjectNode) status.deepCopy();
        running.withArrayProperty("nodes").removeIf(node -> !node.path("pid").isNumber());
        addresses = running;
    }

    String apiUrl() {
        return addresses.get("api").asString();
    }

    /// Returns `host:port` of each node.
    List<String> clientAddresses() {
        return addresses
                .get("nodes")
                .valueStream()
                .map(node -> node.get("client").asString())
                .toList();
    }

    /// Returns the first node's port for `mqtt` or `amqp`.
    int port(String protocol) {
        String address = addresses.at("/nodes/0/protocols/" + protocol).asString();
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    /// Kills all processes. They are suspended first, so that none reacts to the end of another.
    void kill() throws IOException, InterruptedException {
        List<ProcessHandle> processes = processes(supervisor);
        signal("STOP", processes);
        processes.forEach(ProcessHandle::destroyForcibly);
        processes.forEach(
                process -> process.onExit().orTimeout(TIMEOUT_MINUTES, MINUTES).join());
    }

    /// Suspends all processes while the action runs.
    void whileSuspended(Runnable action) throws IOException, InterruptedException {
        List<ProcessHandle> processes = processes(supervisor);
        signal("STOP", processes);
        try {
            action.run();
        } finally {
            signal("CONT", processes);
        }
    }

    private static void signal(String name, List<ProcessHandle> processes) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("kill", "-" + name));
        processes.forEach(process -> command.add(Long.toString(process.pid())));
        new ProcessBuilder(command).inheritIO().start().waitFor();
    }

    /// Stops the cluster cleanly, unless it was killed.
    @Override
    public void close() throws InterruptedException {
        assertThat(stop(supervisor)).as("the cluster stops on SIGTERM").isTrue();
    }

    private static boolean stop(Process supervisor) throws InterruptedException {
        List<ProcessHandle> processes = processes(supervisor);
        supervisor.toHandle().destroy();
        try {
            return supervisor.waitFor(TIMEOUT_MINUTES, MINUTES);
        } finally {
            processes.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private static List<ProcessHandle> processes(Process supervisor) {
        return Stream.concat(Stream.of(supervisor.toHandle()), supervisor.descendants())
                .toList();
    }
}
