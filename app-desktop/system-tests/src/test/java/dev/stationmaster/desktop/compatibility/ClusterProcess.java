package dev.stationmaster.desktop.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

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

/// `stationmaster up` of any release, on free ports. Its log is written beside the data directory.
final class ClusterProcess implements AutoCloseable {
    private static final int TIMEOUT_MINUTES = 4;

    private final Process supervisor;
    private final JsonNode ready;

    private ClusterProcess(Process supervisor, JsonNode ready) {
        this.supervisor = supervisor;
        this.ready = ready;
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

    String apiUrl() {
        return ready.get("api").asString();
    }

    /// Returns `host:port` of each node.
    List<String> clientAddresses() {
        return ready.get("nodes")
                .valueStream()
                .map(node -> node.get("client").asString())
                .toList();
    }

    /// Returns the first node's port for `mqtt` or `amqp`.
    int port(String protocol) {
        String address = ready.at("/nodes/0/protocols/" + protocol).asString();
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    /// Kills all processes. They are suspended first, so that none reacts to the end of another.
    void kill() throws IOException, InterruptedException {
        List<ProcessHandle> processes = processes(supervisor);
        List<String> suspend = new ArrayList<>(List.of("kill", "-STOP"));
        processes.forEach(process -> suspend.add(Long.toString(process.pid())));
        new ProcessBuilder(suspend).inheritIO().start().waitFor();
        processes.forEach(ProcessHandle::destroyForcibly);
        processes.forEach(
                process -> process.onExit().orTimeout(TIMEOUT_MINUTES, MINUTES).join());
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
