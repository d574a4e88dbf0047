package dev.stationmaster.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.NodeConfig.Timeouts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

class NodeConfigFileTest {
    private static final String EARLIER = """
            {"node": 1, "serverName": "memphis-0", "clusterName": "stationmaster-1a", "secret": "s",
             "directory": "node-1", "host": "127.0.0.1",
             "ports": {"client": 6666, "websocket": 7770, "monitor": 8222, "cluster": 6222, "link": 7222},
             "members": [{"node": 1, "diskId": "aa", "host": "127.0.0.1", "clientPort": 6666, "clusterPort": 6222,
                          "linkPort": 7222}],
             "sync": "ALWAYS", "syncIntervalMillis": 1000, "maxPayload": 8388608,
             "access": {"clusterUsers": true, "internalUser": "$sm", "internalPassword": "p", "token": "", "users": []},
             "metadata": {"jdbcUrl": "jdbc:postgresql://127.0.0.1:5432/sm", "user": "sm", "password": "x"},
             "allowedOrigins": [], "tls": null}""";

    @TempDir
    Path folder;

    @Test
    void whatIsWrittenIsReadBack() {
        NodeConfig config = config().withTimeouts(
                        new Timeouts(Duration.ofSeconds(1), Duration.ofSeconds(3), Duration.ofSeconds(7)));
        Path file = folder.resolve("node-2.json");
        NodeConfigFile.write(file, config);
        assertThat(NodeConfigFile.read(file)).isEqualTo(config);
    }

    @Test
    void theFileOfAnEarlierSupervisorIsRead() throws Exception {
        Path file = Files.writeString(folder.resolve("node-1.json"), EARLIER);
        assertThat(NodeConfigFile.readService(file).config()).isEqualTo(NodeConfigFile.read(file));

        Files.writeString(file, EARLIER.replace("127.0.0.1", "192.0.2.1"));
        assertThat(NodeConfigFile.read(file).peerHost()).isEqualTo("192.0.2.1");
        assertThatThrownBy(() -> NodeConfigFile.readService(file)).hasMessageContaining("peerTls is required");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0     | 5672 | protocols.mqtt must be between 1 and 65535, or -1 for off, but is 0
            -1    | 70000 | protocols.amqp must be between 1 and 65535, or -1 for off, but is 70000
            1883  | 1883 | protocols.amqp and protocols.mqtt are both 1883
            6666  | -1   | protocols.mqtt and ports.client are both 6666
            """)
    void invalidProtocolPortsAreNamed(int mqtt, int amqp, String problem) throws Exception {
        String protocols = "\"protocols\": {\"mqtt\": %d, \"amqp\": %d}".formatted(mqtt, amqp);
        Path file = Files.writeString(folder.resolve("node-1.json"), EARLIER.replace("\"tls\": null", protocols));

        assertThatThrownBy(() -> NodeConfigFile.readService(file)).hasMessageEndingWith(problem);
    }

    @Test
    void aBrokenFileIsNamed() throws Exception {
        Path file = Files.writeString(folder.resolve("node-1.json"), "{\"node\":");
        assertThatThrownBy(() -> NodeConfigFile.read(file))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("node-1.json");
    }

    @Test
    void aFileWithoutTimeoutsGetsTheDefaults() throws Exception {
        assertThat(readWithTimeouts("{}").timeouts())
                .isEqualTo(new Timeouts(Duration.ofMillis(300), Duration.ofMillis(600), Duration.ofSeconds(2)));
    }

    @Test
    void theMaximumElectionTimeoutDefaultsToTwiceTheMinimum() throws Exception {
        assertThat(readWithTimeouts("{'electionTimeoutMinMillis': 900}")
                        .timeouts()
                        .electionMax())
                .hasMillis(1800);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'electionTimeoutMinMillis': 0}   | minimum election timeout is 0 ms, but must be between 10 and 600000 ms
            {'electionTimeoutMaxMillis': 300} | is 300 ms, but must be greater than the minimum of 300 ms
            {'loginTimeoutMillis': 600001}    | login timeout is 600001 ms, but must be between 10 and 600000 ms
            """)
    void anInvalidTimeoutIsRejected(String timeouts, String message) {
        assertThatThrownBy(() -> readWithTimeouts(timeouts))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("node-2.json", message);
    }

    /// @param timeouts a JSON object, with ' for "
    private NodeConfig readWithTimeouts(String timeouts) throws Exception {
        ObjectNode json = (ObjectNode) JsonMapper.shared().readTree(NodeConfigFile.toJson(config()));
        json.remove(List.of("electionTimeoutMinMillis", "electionTimeoutMaxMillis", "loginTimeoutMillis"));
        json.setAll((ObjectNode) JsonMapper.shared().readTree(timeouts.replace('\'', '"')));
        return NodeConfigFile.read(Files.writeString(folder.resolve("node-2.json"), json.toString()));
    }

    private NodeConfig config() {
        return new NodeConfig(
                2,
                "memphis-1",
                "local",
                "s3cret",
                folder.resolve("node-2"),
                "127.0.0.1",
                new NodeConfig.Ports(6676, 7780, 8232, 6232, 7232),
                List.of(
                        new NodeConfig.Member(1, "aa", "127.0.0.1", 6666, 6222, 7222),
                        new NodeConfig.Member(2, "bb", "127.0.0.1", 6676, 6232, 7232)),
                NodeConfig.Sync.ALWAYS,
                Duration.ofSeconds(1),
                8 << 20,
                new NodeConfig.Access(true, "$sm", "pw", "", List.of()),
                Optional.of(new NodeConfig.Metadata("jdbc:postgresql://127.0.0.1:5432/sm", "sm", "x")));
    }
}
