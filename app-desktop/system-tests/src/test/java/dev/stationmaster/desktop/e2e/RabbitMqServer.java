package dev.stationmaster.desktop.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.stationmaster.testing.TestPorts;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A RabbitMQ node on free loopback ports, with its own data and its own Erlang port mapper.
final class RabbitMqServer implements AutoCloseable {
    private final Path data = Product.newData("rabbitmq");
    private final int port = TestPorts.next();
    private final List<Process> processes = new ArrayList<>();

    private final Path program;
    private Map<String, String> environment = Map.of();

    private RabbitMqServer(Path program) {
        this.program = program;
    }

    /// Skips the calling test unless `rabbitmq-server` is on the PATH, with Erlang.
    static RabbitMqServer start() throws IOException {
        Optional<Path> program = Arrays.stream(
                        System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .map(folder -> Path.of(folder, "rabbitmq-server"))
                .filter(Files::isExecutable)
                .findFirst();
        assumeTrue(program.isPresent(), "rabbitmq-server is not on the PATH");
        var server = new RabbitMqServer(program.orElseThrow());
        try {
            server.launch();
            return server;
        } catch (IOException | RuntimeException | AssertionError e) {
            server.stop();
            throw e;
        }
    }

    private void launch() throws IOException {
        Files.createDirectories(data);
        Path config = Files.writeString(data.resolve("rabbitmq.conf"), "listeners.tcp.1 = 127.0.0.1:" + port + "\n");
        Path plugins = Files.writeString(data.resolve("plugins"), "[].\n");
        int portMapperPort = TestPorts.next();
        environment = Map.ofEntries(
                Map.entry("HOME", data.toString()),
                Map.entry("ERL_EPMD_ADDRESS", "127.0.0.1"),
                Map.entry("ERL_EPMD_PORT", Integer.toString(portMapperPort)),
                Map.entry("RABBITMQ_NODENAME", "test" + port + "@localhost"),
                Map.entry("RABBITMQ_DIST_PORT", Integer.toString(TestPorts.next())),
                Map.entry("RABBITMQ_CONFIG_FILE", config.toString()),
                Map.entry("RABBITMQ_ENABLED_PLUGINS_FILE", plugins.toString()),
                Map.entry("RABBITMQ_MNESIA_BASE", data.resolve("db").toString()),
                Map.entry("RABBITMQ_LOG_BASE", data.resolve("logs").toString()),
                // Without busy waiting, idle schedulers leave the CPU to the other broker.
                Map.entry(
                        "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS",
                        "+sbwt none +sbwtdcpu none +sbwtdio none -start_epmd false"
                                + " -kernel inet_dist_use_interface {127,0,0,1}"));
        startAndAwait("epmd", portMapperPort);
        startAgain();
    }

    /// Ends the broker with SIGKILL or SIGTERM, and leaves the port mapper running.
    void stopBroker(boolean crashes) {
        Process broker = processes.removeLast();
        List<ProcessHandle> tree = treeOf(broker);
        if (crashes) {
            tree.forEach(ProcessHandle::destroyForcibly);
        } else {
            broker.destroy();
        }
        broker.onExit().join();
    }

    void startAgain() throws IOException {
        startAndAwait(program.toString(), port);
    }

    private static List<ProcessHandle> treeOf(Process process) {
        return Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
    }

    private void startAndAwait(String command, int listener) throws IOException {
        Path log = data.resolve(Path.of(command).getFileName() + ".log");
        var builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().putAll(environment);
        Process process = builder.start();
        processes.add(process);
        await().atMost(Duration.ofMinutes(4)).until(() -> !process.isAlive() || accepts(listener));
        assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
    }

    private static boolean accepts(int port) {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException _) {
            return false;
        }
    }

    URI url() {
        return URI.create("amqp://guest:guest@127.0.0.1:" + port);
    }

    private void stop() {
        for (Process process : processes.reversed()) {
            treeOf(process).forEach(ProcessHandle::destroyForcibly);
            process.onExit().join();
        }
    }

    @Override
    public void close() {
        stop();
        Product.delete(data);
    }
}
