package dev.stationmaster.engine.boot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.IntegrationTest;
import io.nats.client.Connection;
import io.nats.client.Message;
import io.nats.client.Subscription;
import io.nats.client.impl.Headers;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// TTLs, schedules, atomic batches and counters, through a client.
@IntegrationTest
class MessageFeaturesTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final JsonMapper JSON = JsonMapper.builder().build();

    @TempDir
    static Path store;

    private static BareBroker broker;
    private static Connection connection;

    @BeforeAll
    static void start() throws Exception {
        broker = BareBroker.start(store);
        connection = broker.connect();
        create("OFF", "'max_msgs':-1");
        create("ON", "'allow_msg_ttl':true,'allow_msg_schedules':true,'allow_atomic':true");
        create("SUM", "'allow_msg_counter':true,'allow_atomic':true");
    }

    @AfterAll
    static void stop() throws Exception {
        connection.close();
        broker.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            OFF.a | Nats-TTL=5s                                                   | 10166
            OFF.a | Nats-Schedule=@hourly                                         | 10188
            OFF.a | Nats-Scheduler=OFF.b                                          | 10188
            OFF.a | Nats-Incr=1                                                   | 10168
            OFF.a | Nats-Batch-Id=b                                               | 10174
            ON.a  | Nats-TTL=500ms                                                | 10165
            ON.a  | Nats-TTL=99999999999999h                                      | 10165
            ON.a  | Nats-Schedule=0 0 0 30 2 *                                    | 10189
            ON.a  | Nats-Schedule=@every 10ms                                     | 10189
            ON.a  | Nats-Schedule=@hourly;Nats-Schedule-Time-Zone=+02:00          | 10223
            ON.a  | Nats-Schedule=@hourly;Nats-Schedule-Target=OFF.a              | 10190
            ON.a  | Nats-Schedule=@hourly;Nats-Schedule-Target=ON.a               | 10190
            ON.a  | Nats-Scheduler=ON.b                                           | 10212
            ON.a  | Nats-Batch-Id=b                                               | 10175
            ON.a  | Nats-Batch-Id=b;Nats-Batch-Sequence=2                         | 10176
            ON.a  | Nats-Batch-Id=b;Nats-Batch-Sequence=1001                      | 10199
            SUM.a | Other=1                                                       | 10169
            SUM.a | Nats-Incr=one                                                 | 10171
            """)
    void invalidHeadersAreRefused(String subject, String headers, int code) throws Exception {
        assertThat(errorOf(publish(subject, "", headers.split(";")))).isEqualTo(code);
    }

    @Test
    void anExpiredMessageLeavesAMarker() throws Exception {
        create(
                "TTL",
                "'subject_delete_marker_ttl':1000000000,'allow_msg_ttl':true,'republish':{'src':'>','dest':'out.>'}");
        Subscription stored = connection.subscribe("out.TTL.a");
        publish("TTL.a", "value", "Nats-TTL=1s");

        assertThat(stored.nextMessage(TIMEOUT).getData()).asString(UTF_8).isEqualTo("value");
        assertThat(stored.nextMessage(TIMEOUT).getHeaders().getFirst("Nats-Marker-Reason"))
                .isEqualTo("MaxAge");
    }

    @Test
    void aRepeatingSchedulePublishesItsPayloadAndHeaders() throws Exception {
        Subscription occurrences = connection.jetStream().subscribe("ON.tick");
        publish("ON.timer", "tick", "Nats-Schedule=@every 1s", "Nats-Schedule-Target=ON.tick", "Color=red");

        for (int i = 0; i < 2; i++) {
            Message occurrence = occurrences.nextMessage(TIMEOUT);
            assertThat(occurrence.getData()).asString(UTF_8).isEqualTo("tick");
            assertThat(occurrence.getHeaders().getFirst("Color")).isEqualTo("red");
            assertThat(occurrence.getHeaders().getFirst("Nats-Scheduler")).isEqualTo("ON.timer");
            assertThat(occurrence.getHeaders().containsKey("Nats-Schedule")).isFalse();
        }
    }

    @Test
    void aBatchIsStoredWholeOrNotAtAll() throws Exception {
        create("ALL", "'allow_atomic':true");
        String large = "x".repeat(900_000);
        for (String expected : new String[] {"7", "0"}) {
            publish("ALL.a", large, "Nats-Batch-Id=b", "Nats-Batch-Sequence=1");
            publish(
                    "ALL.b",
                    large,
                    "Nats-Batch-Id=b",
                    "Nats-Batch-Sequence=2",
                    "Nats-Expected-Last-Subject-Sequence=" + expected);
            JsonNode ack = publish("ALL.c", "", "Nats-Batch-Id=b", "Nats-Batch-Sequence=3", "Nats-Batch-Commit=eob");

            int stored = expected.equals("0") ? 2 : 0;
            assertThat(ack.path("count").asInt(0)).as(ack.toString()).isEqualTo(stored);
            assertThat(connection
                            .jetStreamManagement()
                            .getStreamInfo("ALL")
                            .getStreamState()
                            .getMsgCount())
                    .isEqualTo(stored);
        }
    }

    @Test
    void aCounterAddsSingleAndBatchedIncrements() throws Exception {
        assertThat(publish("SUM.n", "", "Nats-Incr=+9223372036854775807")
                        .path("val")
                        .asString())
                .isEqualTo("9223372036854775807");
        publish("SUM.n", "", "Nats-Incr=+5", "Nats-Batch-Id=c", "Nats-Batch-Sequence=1");
        JsonNode ack =
                publish("SUM.n", "", "Nats-Incr=-2", "Nats-Batch-Id=c", "Nats-Batch-Sequence=2", "Nats-Batch-Commit=1");

        assertThat(ack.path("val").asString()).isEqualTo("9223372036854775810");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Nats-Schedule=@daily;Nats-Schedule-Target=P.open.b                              | 0
            Nats-Schedule=@daily;Nats-Schedule-Target=P.closed                              | 403
            Nats-Schedule=@daily;Nats-Schedule-Target=P.open.b;Nats-Schedule-Source=P.closed | 403
            Nats-Schedule-Next=purge;Nats-Scheduler=P.closed                                | 403
            """)
    void aScheduleNeedsItsAuthorsPermissions(String headers, int status, @TempDir Path directory) throws Exception {
        String config = """
                authorization { users = [{user: app, password: secret, permissions: {
                  publish: ["P.open.>", "$JS.API.>"], subscribe: ["_INBOX.>"] }}] }
                no_auth_user: app
                """;
        try (BareBroker restricted = BareBroker.start(directory, config)) {
            Connection app = restricted.connect();
            String stream = "{\"name\":\"P\",\"subjects\":[\"P.>\"],\"allow_msg_schedules\":true}";
            assertThat(errorOf(publish(app, "$JS.API.STREAM.CREATE.P", stream))).isZero();
            JsonNode ack = publish(app, "P.open.a", "", headers.split(";"));
            app.close();

            assertThat(ack.path("error").path("code").asInt(0))
                    .as(ack.toString())
                    .isEqualTo(status);
        }
    }

    private static void create(String name, String settings) throws Exception {
        String config = "{'name':'" + name + "','subjects':['" + name + ".>']," + settings + "}";
        JsonNode response = publish("$JS.API.STREAM.CREATE." + name, config.replace('\'', '"'));
        assertThat(errorOf(response)).as(response.toString()).isZero();
    }

    private static JsonNode publish(String subject, String payload, String... namesAndValues) throws Exception {
        return publish(connection, subject, payload, namesAndValues);
    }

    private static JsonNode publish(Connection client, String subject, String payload, String... namesAndValues)
            throws Exception {
        Headers headers = new Headers();
        for (String header : namesAndValues) {
            String[] parts = header.split("=", 2);
            headers.add(parts[0], parts[1]);
        }
        return JSON.readTree(client.request(subject, headers, payload.getBytes(UTF_8), TIMEOUT)
                .getData());
    }

    private static int errorOf(JsonNode response) {
        return response.path("error").path("err_code").asInt(0);
    }
}
