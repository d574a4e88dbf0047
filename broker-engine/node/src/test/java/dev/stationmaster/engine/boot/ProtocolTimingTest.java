package dev.stationmaster.engine.boot;

import static dev.stationmaster.engine.boot.ProtocolCluster.ROOT;
import static dev.stationmaster.engine.boot.ProtocolCluster.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.GetResponse;
import dev.stationmaster.engine.boot.StationTestClient.Outcome;
import dev.stationmaster.engine.contract.ScheduleList;
import dev.stationmaster.engine.contract.ScheduleListRequest;
import dev.stationmaster.engine.mqtt.MqttTestClient;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.json.JsonMapper;

/// Schedules and TTLs mean the same for every protocol.
@IntegrationTest
class ProtocolTimingTest {
    private static final String SCHEDULE = "Nats-Schedule";
    private static final int MQTT_MESSAGE_EXPIRY = 2;

    private static ProtocolCluster cluster;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        cluster = ProtocolCluster.start(folder, 1);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @EnumSource
    void aScheduleIsHeldUntilItsTimeOrRefused(TestProtocol protocol) throws Exception {
        String station = createStation("later", protocol);
        try (StationTestClient client = protocol.connect(cluster.config(1), ROOT)) {
            for (Map<String, String> invalid : List.of(
                    Map.of(SCHEDULE, "0 0 25 * * *"),
                    Map.of(SCHEDULE, "@daily", "Nats-Schedule-Timezone", "Asia/Tokyo"),
                    Map.of("Nats-TTL", "soon"))) {
                assertThat(client.publish(station, bytes("refused"), invalid)).isEqualTo(Outcome.FAILED);
            }
            client.publish(station, bytes("next century"), Map.of(SCHEDULE, "@at 2200-01-01T00:00:00Z"));
            client.publish(station, bytes("soon"), Map.of(SCHEDULE, inASecond()));
            client.join(station, "readers");

            assertThat(receive(client)).isEqualTo("soon");
            assertThat(schedules(station)).extracting(ScheduleList.Entry::sequence).containsExactly(1L);
        }
    }

    @Test
    void anExpiredMqttOrAmqpMessageReachesNoNatsConsumer() throws Exception {
        String station = createStation("expiring", TestProtocol.NATS);
        try (MqttTestClient mqtt = new MqttTestClient(cluster.config(1).protocols().mqtt());
                Connection amqp = connectAmqp();
                StationTestClient nats = TestProtocol.NATS.connect(cluster.config(1), ROOT)) {
            nats.join(station, "readers");
            mqtt.connect(MqttTestClient.v5(""));
            mqtt.publish(MqttTestClient.message(station, "mqtt", 1)
                    .properties(MqttTestClient.numbers(MQTT_MESSAGE_EXPIRY, 1)));
            Channel channel = amqp.createChannel();
            channel.confirmSelect();
            channel.basicPublish(
                    "", station, new AMQP.BasicProperties.Builder().expiration("200").build(), bytes("amqp"));
            channel.waitForConfirmsOrDie(TIMEOUT.toMillis());
            mqtt.publish(MqttTestClient.message(station, "kept", 1)
                    .properties(MqttTestClient.numbers(MQTT_MESSAGE_EXPIRY, 3600)));

            eventually().until(() -> cluster.lag(station, 1, "readers") == 1);
            assertThat(receive(nats)).isEqualTo("kept");
        }
    }

    @Test
    void anAmqpOccurrenceHasItsPropertiesWithoutTheSchedule() throws Exception {
        try (Connection amqp = connectAmqp()) {
            Channel channel = amqp.createChannel();
            channel.queueDeclare("jobs", true, false, false, null);
            AMQP.BasicProperties sent = new AMQP.BasicProperties.Builder()
                    .headers(Map.of("nats-schedule", inASecond(), "Nats-Schedule-TTL", 3600, "attempt", 7))
                    .build();
            channel.basicPublish("", "jobs", sent, bytes("job"));

            GetResponse received = eventually().until(() -> channel.basicGet("jobs", true), Objects::nonNull);
            assertThat(received.getProps().getHeaders()).containsOnly(Map.entry("attempt", 7));
            assertThat(cluster.nats()
                            .jetStreamManagement()
                            .getStreamInfo("jobs$1")
                            .getStreamState()
                            .getLastSequence())
                    .as("the schedule and its occurrence")
                    .isEqualTo(2);
        }
    }

    private static String createStation(String prefix, TestProtocol protocol) throws Exception {
        String station = (prefix + "-" + protocol).toLowerCase(Locale.ROOT);
        cluster.createStation(station, 1);
        return station;
    }

    private static Connection connectAmqp() throws Exception {
        ConnectionFactory factory = new ConnectionFactory();
        factory.setHost("127.0.0.1");
        factory.setPort(cluster.config(1).protocols().amqp());
        factory.setUsername(ROOT);
        factory.setPassword(ProtocolCluster.PASSWORD);
        return factory.newConnection();
    }

    private static List<ScheduleList.Entry> schedules(String station) throws Exception {
        String list = cluster.request(ScheduleListRequest.SUBJECTS + station + "$1", new ScheduleListRequest(0, 10));
        return JsonMapper.shared().readValue(list, ScheduleList.class).schedules();
    }

    private static String inASecond() {
        return "@at " + Instant.now().plusSeconds(1);
    }

    private static String receive(StationTestClient consumer) {
        byte[] payload = eventually()
                .until(() -> consumer.receive(Duration.ofSeconds(1)), Optional::isPresent)
                .orElseThrow()
                .payload();
        return new String(payload, UTF_8);
    }

    private static ConditionFactory eventually() {
        return await().atMost(TIMEOUT).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(20));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
