package dev.stationmaster.engine.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.ChildJvm;
import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.NodeConfigFile;
import dev.stationmaster.testing.StartsProcesses;
import dev.stationmaster.testing.TestPorts;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@StartsProcesses
class NodeMainTest {
    @TempDir
    Path folder;

    private NodeConfig config;

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGUSR2")
    void aNodeOfAClusterSendsItsClientsElsewhereOnTheSignal() throws Exception {
        Process node = start();
        try {
            assertThat(node.inputReader().readLine()).contains("\"event\":\"ready\"");
            try (Socket socket = new Socket("127.0.0.1", config.ports().client())) {
                BufferedReader in =
                        new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
                assertThat(in.readLine()).startsWith("INFO").doesNotContain("\"ldm\":true");
                socket.getOutputStream()
                        .write(("CONNECT {\"verbose\":false,\"protocol\":1,\"user\":\"console\",\"pass\":\"pw\"}\r\n"
                                        + "PING\r\n")
                                .getBytes(StandardCharsets.UTF_8));
                assertThat(in.readLine()).isEqualTo("PONG");
                new ProcessBuilder("kill", "-USR2", Long.toString(node.pid()))
                        .start()
                        .waitFor();
                assertThat(in.lines()
                                .filter(line -> !line.equals("PING"))
                                .findFirst()
                                .orElseThrow())
                        .contains("\"ldm\":true");
            }
        } finally {
            node.destroy();
        }
        assertThat(node.waitFor(60, TimeUnit.SECONDS)).isTrue();
    }

    @BeforeEach
    void configure() throws Exception {
        Iterator<Integer> ports = TestPorts.next(3).iterator();
        int client = ports.next();
        int raft = ports.next();
        int link = ports.next();
        config = new NodeConfig(
                1,
                "node-1",
                "test",
                "secret",
                folder,
                "127.0.0.1",
                new NodeConfig.Ports(client, -1, -1, raft, link),
                List.of(new NodeConfig.Member(1, DiskIdentity.formatted(folder), "127.0.0.1", client, raft, link)),
                NodeConfig.Sync.ALWAYS,
                Duration.ofSeconds(1),
                1 << 20,
                new NodeConfig.Access(false, "console", "pw", "", List.of()),
                Optional.empty());
    }

    private Process start() throws Exception {
        Path file = Files.createTempFile(folder, "node", ".json");
        NodeConfigFile.write(file, config);
        ProcessBuilder starting = ChildJvm.builder(NodeMain.class, "--config", file.toString());
        starting.environment().put(LameDuckSignal.JVM_SIGNAL, "30");
        return starting.start();
    }
}
