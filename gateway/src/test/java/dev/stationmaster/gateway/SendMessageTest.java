package dev.stationmaster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.ProduceRequest.Produced;
import dev.stationmaster.gateway.sdk.PartitionChoice;
import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `POST /api/console/stations/{name}/messages`.
@IntegrationTest
class SendMessageTest {
    private static RunningGateway gateway;
    private static String token;

    @BeforeAll
    static void start() throws IOException {
        gateway = new RunningGateway();
        token = "Bearer " + gateway.adminToken();
        gateway.brokers.station("orders", 3);
        gateway.brokers.stream("EVENTS");
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @Test
    void aKeyAlwaysGoesToItsPartition() {
        int expected = new PartitionChoice.Key("c9").of(List.of(1, 2, 3), new AtomicInteger());
        for (int i = 0; i < 3; i++) {
            assertThat(send("orders", "{\"key\":\"c9\",\"messageId\":\"keyed-" + i + "\"}")
                            .partition())
                    .isEqualTo(expected);
        }
    }

    @Test
    void aRepeatedMessageIdIsReportedAsADuplicate() {
        Produced first = send("orders", "{\"messageId\":\"once\"}");
        assertThat(first.duplicate()).isFalse();
        assertThat(send("orders", "{\"messageId\":\"once\"}"))
                .isEqualTo(new Produced(first.partition(), first.sequence(), true));
    }

    @Test
    void aStreamGetsTheNatsMessageIdAndNoHeadersOfAStation() {
        send("stream:EVENTS", "{\"text\":\"x\",\"headers\":{\"trace\":\"7\"},\"messageId\":\"e1\"}");
        assertThat(gateway.brokers.messages("EVENTS").getLast().headers())
                .containsExactly(Map.entry("trace", "7"), Map.entry("Nats-Msg-Id", "e1"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            orders | {"key":"a","partition":1} | cannot be combined
            orders | {"partition":4} | Partition 4 does not exist
            orders | {"subject":"a"} | only to NATS streams
            orders | {"messageId":"a","headers":{"Msg-Id":"b"}} | cannot be combined
            orders | {"messageId":"a\\r\\nb: c"} | line break
            orders | {"timing":{"every":"0"}} | must be a whole number of seconds
            stream:EVENTS | {"timing":{"delay":"1m"}} | only to stations
            stream:EVENTS | {"key":"a"} | only to stations
            stream:EVENTS | {"subject":"orders$1.final"} | stream EVENTS stores EVENTS.final
            """)
    void invalidAttributesAreRejected(String station, String body, String message) {
        HttpResponse<String> response = post(station, body);
        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains(message);
    }

    private static Produced send(String station, String body) {
        HttpResponse<String> response = post(station, body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return Json.mapper().readValue(response.body(), Produced.class);
    }

    private static HttpResponse<String> post(String station, String body) {
        return RunningGateway.call(
                "POST", gateway.api() + "/api/console/stations/" + station + "/messages", body, "Authorization", token);
    }
}
