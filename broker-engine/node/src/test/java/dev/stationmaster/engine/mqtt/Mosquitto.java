package dev.stationmaster.engine.mqtt;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.stationmaster.testing.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A Mosquitto on a free loopback port that admits everybody. A test is skipped where it is not installed.
final class Mosquitto implements AutoCloseable {
    private static final Path PROGRAM = Path.of(System.getProperty("mosquitto", "/usr/sbin/mosquitto"));

    private final int port = TestPorts.next(1).getFirst();
    private final Process process;

    /// @param settings further lines of its configuration
    Mosquitto(Path folder, String settings) throws IOException {
        assumeTrue(Files.isExecutable(PROGRAM), PROGRAM + " is not installed");
        Path config = folder.resolve("mosquitto.conf");
        Files.writeString(
                config, "listener " + port + " 127.0.0.1\nallow_anonymous true\nset_tcp_nodelay true\n" + settings);
        process = new ProcessBuilder(PROGRAM.toString(), "-c", config.toString())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("mosquitto.log").toFile())
                .start();
        MqttClusterSupport.eventually().ignoreExceptions().untilAsserted(() -> new MqttTestClient(port).close());
    }

    int port() {
        return port;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
