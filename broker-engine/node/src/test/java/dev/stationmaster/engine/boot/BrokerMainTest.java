package dev.stationmaster.engine.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.ChildJvm;
import dev.stationmaster.testing.StartsProcesses;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@StartsProcesses
class BrokerMainTest {
    @TempDir
    Path folder;

    @Test
    void namesAWrongFlagWithoutAStackTrace() throws Exception {
        Process broker = broker("--colour", "red");
        String errors = new String(broker.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(broker.waitFor()).isEqualTo(2);
        assertThat(errors).contains("Unknown option --colour").doesNotContain("\tat ");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGUSR2")
    void withoutJetStreamItKeepsNothingAndALameDuckSendsItsClientsAway() throws Exception {
        Path config = Files.writeString(
                folder.resolve("broker.json"),
                "{\"port\": 0, \"jetstream\": false, \"client_advertise\": \"broker.example.org:4333\"}");
        ProcessBuilder starting = command("--json", "--store", folder.toString(), "--config", config.toString());
        starting.environment().put(LameDuckSignal.JVM_SIGNAL, "30");
        Process broker = starting.start();
        String client = readJsonReadyLine(broker);
        try (Socket socket = new Socket("127.0.0.1", Integer.parseInt(client.substring(client.indexOf(':') + 1)))) {
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            assertThat(in.readLine())
                    .contains("\"host\":\"broker.example.org\",\"port\":4333")
                    .containsPattern("\"server_id\":\"N[A-Z2-7]{55}\"")
                    .doesNotContain("jetstream");
            socket.getOutputStream()
                    .write(("CONNECT {\"verbose\":false,\"protocol\":1,\"headers\":true,\"no_responders\":true}\r\n"
                                    + "SUB in 1\r\nPUB $JS.API.INFO in 0\r\n\r\nPING\r\n")
                            .getBytes(StandardCharsets.UTF_8));
            assertThat(in.readLine()).isEqualTo("HMSG in 1 16 16");
            assertThat(in.readLine()).isEqualTo("NATS/1.0 503");
            in.readLine();
            in.readLine();
            assertThat(in.readLine()).isEqualTo("PONG");
            assertThat(new ProcessBuilder("kill", "-USR2", Long.toString(broker.pid()))
                            .start()
                            .waitFor())
                    .isZero();
            assertThat(nextLineButPing(in)).contains("\"ldm\":true");
        } finally {
            broker.waitFor(60, TimeUnit.SECONDS);
            broker.destroy();
        }
        assertThat(broker.exitValue()).isZero();
        assertThat(folder.resolve("raft")).doesNotExist();
    }

    @Test
    void saysInWordsThatItIsReadyAndNamesADamagedFileInOneLine() throws Exception {
        Process first = broker("--port", "0", "--store", folder.toString());
        try {
            assertThat(first.inputReader().readLine()).matches("ready: client 127\\.0\\.0\\.1:\\d+, pid \\d+");
        } finally {
            first.destroy();
        }
        assertThat(first.waitFor(60, TimeUnit.SECONDS)).isTrue();
        for (String name : List.of("log/r1-1/slot-0.log", "disk.json")) {
            Path file = folder.resolve(name);
            byte[] sound = Files.readAllBytes(file);
            Files.write(file, Arrays.copyOf(sound, sound.length / 2));
            Process broker = broker("--port", "0", "--store", folder.toString());
            List<String> lines = broker.errorReader()
                    .lines()
                    .filter(line -> !line.contains(" INFO "))
                    .toList();
            assertThat(broker.waitFor()).isEqualTo(1);
            assertThat(lines).hasSize(1);
            assertThat(lines.getFirst())
                    .contains(file.toString())
                    .contains("damaged")
                    .endsWith("(SM-DATA)");
            Files.write(file, sound);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "30"})
    void aRecordingOfTheJvmSendsNobodyAway(String otherSignal) throws Exception {
        ProcessBuilder starting = command("--json", "--port", "0", "--store", folder.toString());
        if (!otherSignal.isEmpty()) {
            starting.environment().put(LameDuckSignal.JVM_SIGNAL, otherSignal);
        }
        Process broker = starting.start();
        String client = readJsonReadyLine(broker);
        try (Socket socket = new Socket("127.0.0.1", Integer.parseInt(client.substring(client.indexOf(':') + 1)))) {
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            assertThat(in.readLine()).startsWith("INFO");
            socket.getOutputStream().write("CONNECT {\"verbose\":false}\r\n".getBytes(StandardCharsets.UTF_8));
            jcmd(
                    broker,
                    "JFR.start",
                    "name=all",
                    "settings=none",
                    "+jdk.ExecutionSample#enabled=true",
                    "+jdk.ExecutionSample#period=1ms");
            Path recording = folder.resolve("all.jfr");
            await().atMost(Duration.ofMinutes(2)).until(() -> {
                for (int i = 0; i < 2_000; i++) {
                    socket.getOutputStream().write("PING\r\n".getBytes(StandardCharsets.UTF_8));
                    assertThat(nextLineButPing(in)).isEqualTo("PONG");
                }
                jcmd(broker, "JFR.dump", "name=all", "filename=" + recording);
                return RecordingFile.readAllEvents(recording).stream()
                        .anyMatch(event -> event.getEventType().getName().equals("jdk.ExecutionSample"));
            });
        } finally {
            broker.destroy();
        }
        assertThat(broker.waitFor(60, TimeUnit.SECONDS)).isTrue();
    }

    /// Checks the ready line of `--json` and returns the address for clients.
    private static String readJsonReadyLine(Process broker) throws IOException {
        JsonNode ready = JsonMapper.shared().readTree(broker.inputReader().readLine());
        assertThat(ready.path("event").asString()).isEqualTo("ready");
        assertThat(ready.path("client").asString()).matches("127\\.0\\.0\\.1:\\d+");
        assertThat(ready.path("pid").asLong()).isEqualTo(broker.pid());
        return ready.path("client").asString();
    }

    /// The broker pings a client two seconds after it has connected.
    private static String nextLineButPing(BufferedReader in) throws IOException {
        String line = in.readLine();
        return "PING".equals(line) ? in.readLine() : line;
    }

    private static void jcmd(Process broker, String... words) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                "-J-XX:TieredStopAtLevel=1",
                "-J-Dsun.tools.attach.attachTimeout=60000",
                Long.toString(broker.pid())));
        command.addAll(List.of(words));
        Process asking = new ProcessBuilder(command).redirectErrorStream(true).start();
        String answer = new String(asking.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(asking.waitFor()).as(answer).isZero();
    }

    private static Process broker(String... words) throws IOException {
        return command(words).start();
    }

    private static ProcessBuilder command(String... words) {
        return ChildJvm.builder(BrokerMain.class, words);
    }
}
