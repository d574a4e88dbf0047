package dev.stationmaster.engine.powercut;

import dev.stationmaster.engine.ChildJvm;
import dev.stationmaster.engine.boot.BrokerMain;
import dev.stationmaster.testing.LoopDisk;
import dev.stationmaster.testing.TestPorts;
import io.nats.client.Connection;
import io.nats.client.Nats;
import io.nats.client.Options;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import tools.jackson.databind.json.JsonMapper;

/// A server in a process of its own that can be frozen.
final class Server implements AutoCloseable {
    private final Process process;
    private final int port;
    private final int monitorPort;
    private final Path said;

    private Server(Process process, int port, int monitorPort, Path said) {
        this.process = process;
        this.port = port;
        this.monitorPort = monitorPort;
        this.said = said;
    }

    /// What to start on a store directory and two ports.
    interface Command {
        ProcessBuilder process(Path store, int port, int monitorPort);
    }

    /// The bare broker of this build.
    static Command stationmaster(String sync) {
        return (store, port, monitorPort) -> ChildJvm.builder(
                BrokerMain.class,
                "--monitor-port",
                Integer.toString(monitorPort),
                "--port",
                Integer.toString(port),
                "--store",
                store.toString(),
                "--sync",
                sync);
    }

    /// Debian's nats-server as it comes.
    static Command natsServer() {
        return (store, port, monitorPort) -> new ProcessBuilder(
                "nats-server",
                "-m",
                Integer.toString(monitorPort),
                "-a",
                "127.0.0.1",
                "-p",
                Integer.toString(port),
                "-js",
                "-sd",
                store.toString());
    }

    /// Starts and waits until it takes clients.
    static Server start(Command command, Path store, Path said) throws IOException {
        int port = TestPorts.next();
        int monitorPort = TestPorts.next();
        Process process = command.process(store, port, monitorPort)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(said.toFile()))
                .start();
        Server server = new Server(process, port, monitorPort, said);
        try {
            Awaitility.await()
                    .atMost(Duration.ofMinutes(2))
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(50))
                    .until(() -> server.answers() || !process.isAlive());
        } catch (RuntimeException e) {
            server.close();
            throw new IOException("did not start: " + Files.readString(said), e);
        }
        if (!process.isAlive()) {
            throw new IOException("ended at its start: " + Files.readString(said));
        }
        return server;
    }

    private boolean answers() {
        try (Connection connection = connect()) {
            connection.jetStreamManagement().getAccountStatistics();
            return true;
        } catch (Exception e) {
            return false;
        }
    }

    Connection connect() throws IOException, InterruptedException {
        return Nats.connect(Options.builder()
                .server("nats://127.0.0.1:" + port)
                .connectionTimeout(Duration.ofSeconds(30))
                .maxReconnects(0)
                .maxMessagesInOutgoingQueue(20_000)
                .errorListener(new io.nats.client.ErrorListener() {})
                .build());
    }

    /// How often Stationmaster has flushed its logs.
    long logFlushes() throws IOException {
        try (InputStream in =
                URI.create("http://127.0.0.1:" + monitorPort + "/varz").toURL().openStream()) {
            return JsonMapper.shared()
                    .readTree(in)
                    .requiredAt("/jetstream/stats/log_flushes")
                    .asLong();
        }
    }

    /// Stops its threads where they are.
    void freeze() throws IOException {
        LoopDisk.run("kill", "-STOP", Long.toString(process.pid()));
    }

    String said() throws IOException {
        return Files.readString(said);
    }

    /// Kills it, frozen or not.
    @Override
    public void close() throws IOException {
        process.destroyForcibly();
        try {
            if (!process.waitFor(60, TimeUnit.SECONDS)) {
                throw new IOException("process " + process.pid() + " does not end");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
