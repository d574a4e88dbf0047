package dev.stationmaster.desktop.e2e;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.cluster.DataDirectory;
import dev.stationmaster.desktop.cluster.LocalSupervisor;
import dev.stationmaster.gateway.SupervisorClient;
import dev.stationmaster.testing.LoopDisk;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.opentest4j.AssertionFailedError;
import tools.jackson.databind.JsonNode;

/// A cluster started by `stationmaster up --json` in the foreground, as a user's terminal holds it.
final class RunningCluster implements AutoCloseable {
    private static final Duration START_LIMIT = Duration.ofMinutes(6);

    /// Long timeouts, so that a starved machine causes no elections and failed logins. C1 only, because a cluster of a
    /// test ends before C2 pays off.
    static final Map<String, String> ENVIRONMENT = Map.of(
            "STATIONMASTER_ELECTION_TIMEOUT_MS", "1000",
            "STATIONMASTER_LOGIN_TIMEOUT_MS", "30000",
            "STATIONMASTER_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1");

    private final Process supervisor;
    private final Path data;
    private final JsonNode ready;

    private RunningCluster(Process supervisor, Path data, JsonNode ready) {
        this.supervisor = supervisor;
        this.data = data;
        this.ready = ready;
    }

    /// Starts with free ports and waits for the ready line; anything else fails with what the supervisor said.
    static RunningCluster start(Path data, String... options) {
        return start(Product.interruptibleCommand(), Map.of(), data, options);
    }

    /// @param launcher the command that takes `up` and its options
    /// @param environment variables in addition to the usual ones
    static RunningCluster start(List<String> launcher, Map<String, String> environment, Path data, String... options) {
        List<String> words = new ArrayList<>(List.of("up", "--json", "--ports", "auto", "--data", data.toString()));
        words.addAll(Arrays.asList(options));
        try {
            Files.createDirectories(data.getParent());
            Path log = data.resolveSibling("up.log");
            Instant start = Instant.now();
            ProcessBuilder builder = new ProcessBuilder(
                            Stream.concat(launcher.stream(), words.stream()).toList())
                    .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
            builder.environment().putAll(ENVIRONMENT);
            builder.environment().putAll(environment);
            Process process = builder.start();
            String line = firstLine(process, log);
            Duration startup = Duration.between(start, Instant.now());
            JsonNode ready = Product.JSON.readTree(line);
            if (!"ready".equals(ready.path("event").asString())) {
                process.waitFor(30, SECONDS);
                throw new AssertionFailedError("up said " + line + "\n" + tail(log));
            }
            System.out.println(words + " ready after " + startup.toMillis() + " ms");
            return new RunningCluster(process, data, ready);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private static String firstLine(Process process, Path log) throws IOException, InterruptedException {
        BufferedReader reader = process.inputReader();
        CompletableFuture<String> line = CompletableFuture.supplyAsync(() -> {
            try {
                return reader.readLine();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        try {
            String first = line.get(START_LIMIT.toSeconds(), SECONDS);
            if (first == null) {
                throw new AssertionFailedError("up ended without a line, exit " + process.waitFor() + "\n" + tail(log));
            }
            return first;
        } catch (TimeoutException | java.util.concurrent.ExecutionException e) {
            process.destroy();
            throw new AssertionFailedError("up was not ready in " + START_LIMIT + "\n" + tail(log), e);
        }
    }

    private static String tail(Path log) throws IOException {
        List<String> lines = Files.readAllLines(log);
        return String.join("\n", lines.subList(Math.max(0, lines.size() - 40), lines.size()));
    }

    JsonNode ready() {
        return ready;
    }

    Path data() {
        return data;
    }

    int nodes() {
        return ready.get("nodes").size();
    }

    int clientPort(int node) {
        return port(ready.get("nodes").get(node - 1).get("client").asString());
    }

    /// @param listener `websocket`, `monitor`, `cluster` or `link`
    int nodePort(int node, String listener) {
        return port(ready.get("nodes").get(node - 1).get(listener).asString());
    }

    /// @param protocol `mqtt`, `amqp` or `grpc`
    int protocolPort(int node, String protocol) {
        return port(
                ready.get("nodes").get(node - 1).get("protocols").get(protocol).asString());
    }

    String rest() {
        return ready.get("rest").asString();
    }

    String exporter() {
        return ready.get("exporter").asString();
    }

    static int port(String address) {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1).replaceAll("/.*", ""));
    }

    /// Every address of the ready line as a port, in its order.
    List<Integer> ports() {
        List<Integer> ports = new ArrayList<>();
        for (JsonNode node : ready.get("nodes")) {
            for (String key : List.of("client", "websocket", "monitor", "cluster", "link")) {
                ports.add(port(node.get(key).asString()));
            }
            node.path("protocols")
                    .valueStream()
                    .map(JsonNode::asString)
                    .filter(address -> !address.isEmpty())
                    .forEach(address -> ports.add(port(address)));
        }
        for (String key : List.of("rest", "api", "postgres")) {
            ports.add(port(ready.get(key).asString()));
        }
        ports.add(port(ready.get("exporter").asString().replace("/metrics", "")));
        return ports;
    }

    /// Runs a command with `--json` on this cluster, in this JVM; for example `node kill 2`.
    Product.Result run(String... words) {
        List<String> all = new ArrayList<>(Arrays.asList(words));
        all.addAll(List.of("--data", data.toString(), "--json"));
        return Cli.run(all.toArray(String[]::new));
    }

    JsonNode status() {
        Product.Result result = run("status", "--health-only");
        assertThat(result.exit()).as("status: %s%s", result.out(), result.err()).isZero();
        return result.json();
    }

    /// Unlike [#run], it allows concurrent calls.
    SupervisorClient supervisorClient() {
        return LocalSupervisor.require(new DataDirectory(data));
    }

    Path nodeDirectory(int node) {
        return data.resolve("node-" + node);
    }

    boolean isAlive() {
        return supervisor.isAlive();
    }

    void stopNode(int node) {
        changeNode("stop", node);
    }

    void killNode(int node) {
        changeNode("kill", node);
    }

    /// Starts a node that is down and waits until it has caught up.
    void startNode(int node) {
        changeNode("start", node);
        ClusterView.awaitCaughtUp(clientPort(node), node);
    }

    /// Starts all nodes that are down, and waits until they have caught up and the gateway serves.
    void restoreHealth() {
        List<Integer> down = status().get("nodes")
                .valueStream()
                .filter(node -> !node.path("pid").isNumber())
                .map(node -> node.get("id").asInt())
                .toList();
        down.forEach(node -> changeNode("start", node));
        down.forEach(node -> ClusterView.awaitCaughtUp(clientPort(node), node));
        Awaitility.await("a healthy gateway")
                .atMost(START_LIMIT)
                .pollDelay(Duration.ZERO)
                .pollInSameThread()
                .ignoreExceptions()
                .untilAsserted(() -> {
                    RestClient.get(rest() + "/monitoring/ready");
                    assertThat(status().at("/gateway/state").asString()).isEqualTo("healthy");
                });
    }

    /// The gateway that runs now; the ready line names only the first.
    ProcessHandle gateway() {
        return ProcessHandle.of(status().at("/gateway/pid").asLong()).orElseThrow();
    }

    private void changeNode(String action, int node) {
        Product.Result result = run("node", action, Integer.toString(node));
        assertThat(result.exit())
                .as("node %s %d: %s%s", action, node, result.out(), result.err())
                .isZero();
    }

    /// Supervisor, brokers, gateway, postmaster and all their children, as they run now.
    Set<ProcessHandle> processes() {
        Set<ProcessHandle> all = new LinkedHashSet<>();
        Stream.concat(Stream.of(supervisor.pid()), postmaster().stream())
                .flatMap(pid -> ProcessHandle.of(pid).stream())
                .forEach(handle -> {
                    all.add(handle);
                    handle.descendants().forEach(all::add);
                });
        return all;
    }

    /// Empty while the database is stopped. The folder is not searched: files come and go in that of a running cluster.
    Optional<Long> postmaster() {
        try {
            return Files.readAllLines(data.resolve("postgres/postmaster.pid")).stream()
                    .findFirst()
                    .map(pid -> Long.parseLong(pid.strip()));
        } catch (NoSuchFileException stopped) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Ctrl-C: sends the terminal's signal and waits until the supervisor has ended.
    void interrupt() {
        signal("INT", List.of(supervisor.pid()));
        try {
            if (!supervisor.waitFor(60, SECONDS)) {
                throw new AssertionFailedError("still running 60 s after the interrupt");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    int exitValue() {
        return supervisor.exitValue();
    }

    /// SIGKILL to everything in one `kill` call, as a power cut would end it.
    void killEverything() {
        kill(processes());
    }

    private void kill(Set<ProcessHandle> all) {
        signal("KILL", all.stream().map(ProcessHandle::pid).toList());
        all.forEach(handle -> handle.onExit().orTimeout(30, SECONDS).join());
        supervisor.onExit().join();
    }

    /// Suspends all processes, cuts the power of their disk and kills them.
    void cutPower(LoopDisk disk) throws IOException {
        signal("STOP", processes().stream().map(ProcessHandle::pid).toList());
        // Includes those that were started during the first listing.
        Set<ProcessHandle> all = processes();
        try {
            disk.cutPower();
        } finally {
            kill(all);
        }
    }

    static void signal(String name, List<Long> pids) {
        List<String> command = new ArrayList<>(List.of("kill", "-" + name));
        pids.forEach(pid -> command.add(Long.toString(pid)));
        Product.run(Duration.ofSeconds(10), command);
    }

    /// Ends whatever a failed test left running; a stopped cluster is left alone.
    @Override
    public void close() {
        if (supervisor.isAlive()) {
            Set<ProcessHandle> all = processes();
            interruptQuietly();
            all.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private void interruptQuietly() {
        try {
            interrupt();
        } catch (AssertionError e) {
            System.err.println(e.getMessage());
        }
    }
}
