package dev.stationmaster.gateway;

import static dev.stationmaster.gateway.RunningGateway.json;
import static dev.stationmaster.gateway.RunningGateway.post;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.stationmaster.gateway.broker.Delivery;
import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/// Consuming over HTTP.
@IntegrationTest
class RestConsumeTest {
    private static RunningGateway gateway;
    private static String token;

    @BeforeAll
    static void start() throws IOException {
        gateway = new RunningGateway();
        token = "Bearer " + gateway.token("root");
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    private static HttpResponse<String> consume(String station, String body) {
        return post(
                gateway.rest() + "/stations/" + station + "/consume/batch",
                body,
                "Authorization",
                token,
                "Content-Type",
                "application/json");
    }

    private static void produce(String station, int partition, String text) {
        post(
                gateway.rest() + "/stations/" + station + "/produce/single",
                text,
                "Authorization",
                token,
                "Content-Type",
                "text/plain",
                "X-Memphis-Partition-Number",
                Integer.toString(partition));
    }

    @Test
    void handsOutMessagesWithHeadersAndSettlesThem() {
        produce("plain", 1, "one");
        produce("plain", 1, "two");
        JsonNode answer = json(consume("plain", "{\"consumer_name\":\"c\",\"batch_max_wait_time_ms\":200}"));
        assertThat(answer).hasSize(2);
        assertThat(answer.get(0).path("message").asString()).isEqualTo("one");
        assertThat(answer.get(0).path("headers").path("Content-Type").asString())
                .isEqualTo("text/plain");
        assertThat(answer.get(0).path("headers").toString()).doesNotContain("$memphis");
        assertThat(answer.get(0).properties()).hasSize(2);
        FakeBrokers.Durable durable =
                gateway.brokers.streams.get("plain$1").durables.get("rest-gateway");
        assertThat(durable.verdicts).containsExactly("+ACK", "+ACK");
    }

    @Test
    void namesTheGroupAfterTheGivenOne() {
        produce("named", 1, "x");
        consume("named", "{\"consumer_name\":\"c\",\"consumer_group\":\"Billing.eu\",\"batch_max_wait_time_ms\":100}");
        assertThat(gateway.brokers.streams.get("named$1").durables).containsOnlyKeys("billing#eu-rest-gateway");
    }

    @Test
    void waitsAsLongAsAskedWhenThereIsNothing() {
        gateway.brokers.station("wide", 3);
        for (String station : List.of("empty", "wide")) {
            consume(station, "{\"consumer_name\":\"c\",\"batch_max_wait_time_ms\":100}");
            long start = System.nanoTime();
            HttpResponse<String> answer = consume(station, "{\"consumer_name\":\"c\",\"batch_max_wait_time_ms\":400}");
            long millis = (System.nanoTime() - start) / 1_000_000;
            assertThat(answer.body()).isEqualTo("[]");
            assertThat(millis).isGreaterThanOrEqualTo(300);
        }
    }

    @Test
    void gathersFromAllPartitionsUpToTheBatchSize() {
        gateway.brokers.station("many", 3);
        for (int i = 0; i < 9; i++) {
            produce("many", 1 + i % 3, "m" + i);
        }
        String body = "{\"consumer_name\":\"c\",\"batch_size\":%d,\"batch_max_wait_time_ms\":500}";
        assertThat(json(consume("many", body.formatted(5)))).hasSize(5);
        assertThat(json(consume("many", body.formatted(100)))).hasSize(4);
    }

    @Test
    void waitsOnWhenAPullEndsEarly() {
        gateway.brokers.station("handed.over", 1);
        consume("handed.over", "{\"consumer_name\":\"c\",\"batch_max_wait_time_ms\":100}");
        gateway.brokers.earlyEnds.set(2);
        Thread producer = Thread.ofVirtual().start(() -> {
            Awaitility.await().until(() -> gateway.brokers.earlyEnds.get() == 0);
            produce("handed.over", 1, "late");
        });
        assertThat(json(consume("handed.over", "{\"consumer_name\":\"c\",\"batch_max_wait_time_ms\":60000}")))
                .hasSize(1);
        producer.interrupt();
    }

    @Test
    void wakesWhenAnyPartitionGetsAMessage() {
        gateway.brokers.station("late", 3);
        consume("late", "{\"consumer_name\":\"c\",\"batch_max_wait_time_ms\":100}");
        Thread producer = Thread.ofVirtual().start(() -> {
            Awaitility.await().pollDelay(Duration.ofMillis(300)).until(() -> true);
            produce("late", 2, "late");
        });
        // Longer than the HTTP client waits: the call succeeds only if the message ends it.
        JsonNode answer = json(consume("late", "{\"consumer_name\":\"c\",\"batch_max_wait_time_ms\":60000}"));
        assertThat(answer).hasSize(1);
        producer.interrupt();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "garbage|Invalid request body",
                "[]|Invalid request body",
                "{\"consumer_name\":5}|Invalid request body",
                "{\"consumer_name\":\"c\",\"batch_size\":\"5\"}|Invalid request body",
                "{}|Consumer name is required",
                "{\"consumer_name\":\"c\",\"ack\":\"later\"}|ack must be auto or manual, but is later",
                "{\"consumer_name\":\"c\",\"batch_size\":5001}|Batch size can not be greater than 5000 or less than 1: got 5001",
                "{\"consumer_name\":\"c\",\"batch_size\":-1}|Batch size can not be greater than 5000 or less than 1: got -1",
                "{\"consumer_name\":\"-c\"}|Consumer name can not start or end with non alphanumeric character",
            })
    void refusesBadRequestsByName(String body, String error) {
        HttpResponse<String> answer = consume("bad", body);
        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(json(answer).path("error").asString()).isEqualTo(error);
        assertThat(json(answer).path("success").asBoolean()).isFalse();
    }

    @Test
    void keepsBinaryPayloadsWholeAsBase64() {
        byte[] binary = {0, (byte) 0xff, (byte) 0xfe, 10};
        post(
                gateway.rest() + "/stations/binary/produce/single",
                binary,
                "Authorization",
                token,
                "Content-Type",
                "application/octet-stream");
        JsonNode answer = json(consume("binary", "{\"consumer_name\":\"c\",\"encoding\":\"base64\"}"));
        assertThat(Base64.getDecoder().decode(answer.get(0).path("message").asString()))
                .isEqualTo(binary);
    }

    @Test
    void leavesItToTheCallerToSettleWhenAsked() {
        produce("manual", 1, "done");
        produce("manual", 1, "back");
        String body = "{\"consumer_name\":\"c\",\"ack\":\"manual\",\"batch_max_wait_time_ms\":100}";
        JsonNode got = json(consume("manual", body));
        assertThat(got).hasSize(2);
        FakeBrokers.Durable durable =
                gateway.brokers.streams.get("manual$1").durables.get("rest-gateway");
        assertThat(durable.verdicts).isEmpty();
        String done = got.get(0).path("ack_token").asString();
        String back = got.get(1).path("ack_token").asString();
        HttpResponse<String> answer = ack("manual", "{\"acks\":[\"" + done + "\"],\"nacks\":[\"" + back + "\"]}");
        assertThat(answer.body()).isEqualTo("{\"success\":true,\"error\":null}");
        assertThat(durable.verdicts).containsExactly("+ACK", "-NAK");
        assertThat(json(consume("manual", body)).get(0).path("message").asString())
                .isEqualTo("back");

        assertThat(ack("other", "{\"acks\":[\"" + done + "\"]}").statusCode()).isEqualTo(400);
        assertThat(ack("manual", "{\"acks\":[\"" + tampered(done) + "\"]}").statusCode())
                .isEqualTo(400);
        gateway.brokers.remove("manual");
        HttpResponse<String> gone = ack("manual", "{\"acks\":[\"" + back + "\"]}");
        assertThat(gone.statusCode()).isEqualTo(503);
        assertThat(json(gone).path("unsettled").get(0).asString()).isEqualTo(back);
    }

    private static String tampered(String token) {
        return (token.startsWith("_") ? "-" : "_") + token.substring(1);
    }

    private static HttpResponse<String> ack(String station, String body) {
        return post(gateway.rest() + "/stations/" + station + "/consume/ack", body, "Authorization", token);
    }

    @Test
    void handsOutFirstWhatWasSentAgainToTheGroup() {
        String body = "{\"consumer_name\":\"c\",\"metadata\":true,\"batch_max_wait_time_ms\":100}";
        consume("again", body);
        produce("again", 1, "new");
        List<Map.Entry<String, String>> headers = List.of(
                Map.entry("$memphis_pm_id", "of an earlier resend"),
                Map.entry("$memphis_pm_id", "7"),
                Map.entry("$memphis_pm_cg_name", "rest-gateway"));
        gateway.brokers
                .groupMembers
                .get("$memphis_dls_again.rest-gateway")
                .accept(new Delivery("x", "", headers, "old".getBytes(StandardCharsets.UTF_8)));
        assertThat(consume("again", body).body()).isEqualTo("[{\"message\":\"old\",\"headers\":{}}]");
        assertThat(gateway.brokers.letterAcks).containsExactly("{\"id\":7,\"cg_name\":\"rest-gateway\"}");
        assertThat(json(consume("again", body)).get(0).path("message").asString())
                .isEqualTo("new");
    }

    @Test
    void tellsWhereAMessageStandsWhenAsked() {
        gateway.brokers.station("placed", 3);
        produce("placed", 2, "x");
        JsonNode got = json(consume("placed", "{\"consumer_name\":\"c\",\"metadata\":true}"))
                .get(0);
        assertThat(got.path("partition").asInt()).isEqualTo(2);
        assertThat(got.path("sequence").asInt()).isEqualTo(1);
        assertThat(Instant.parse(got.path("timestamp").asString()))
                .isCloseTo(Instant.now(), within(5, ChronoUnit.MINUTES));
    }

    @Test
    void readsOnePartitionAloneWhenAsked() {
        gateway.brokers.station("chosen", 3);
        produce("chosen", 2, "two");
        produce("chosen", 3, "three");
        String body = "{\"consumer_name\":\"c\",\"batch_max_wait_time_ms\":100,%s}";
        assertThat(json(consume("chosen", body.formatted("\"partition_number\":3"))))
                .hasSize(1);
        // "key" falls on the second of three.
        assertThat(json(consume("chosen", body.formatted("\"partition_key\":\"key\""))))
                .hasSize(1);
        assertThat(consume("chosen", body.formatted("\"partition_number\":4")).statusCode())
                .isEqualTo(400);
        assertThat(consume("chosen", body.formatted("\"partition_number\":1,\"partition_key\":\"k\""))
                        .statusCode())
                .isEqualTo(400);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "application/x-www-form-urlencoded|consumer_name=c&batch_size=1",
                "application/xml|<r><consumer_name>c</consumer_name><batch_size>1</batch_size></r>",
            })
    void readsFormsAndXml(String type, String body) {
        produce("forms", 1, "one");
        produce("forms", 1, "two");
        String url = gateway.rest() + "/stations/forms/consume/batch";
        assertThat(json(post(url, body, "Authorization", token, "Content-Type", type)))
                .hasSize(1);
    }

    @Test
    void refusesAUserWhoMayNotConsume() {
        HttpResponse<String> answer = post(
                gateway.rest() + "/stations/forbidden/consume/batch",
                "{\"consumer_name\":\"c\"}",
                "Authorization",
                "Bearer " + gateway.token("app"));
        assertThat(answer.statusCode()).isEqualTo(403);
    }

    @Test
    void whatComesAfterACallerWentAwayIsForTheNext() throws IOException {
        consume("left", "{\"consumer_name\":\"c\",\"batch_max_wait_time_ms\":100}");
        String body = "{\"consumer_name\":\"c\",\"batch_max_wait_time_ms\":20000}";
        URI uri = URI.create(gateway.rest());
        try (Socket socket = new Socket(uri.getHost(), uri.getPort())) {
            socket.getOutputStream()
                    .write(("POST /stations/left/consume/batch HTTP/1.1\r\nHost: x\r\nAuthorization: " + token
                                    + "\r\nContent-Length: " + body.length() + "\r\n\r\n" + body)
                            .getBytes(StandardCharsets.US_ASCII));
            Awaitility.await().until(() -> gateway.brokers.pulls.get() == 1);
        }
        Awaitility.await().until(() -> gateway.brokers.pulls.get() == 0);
        produce("left", 1, "back");
        JsonNode answer = json(consume("left", body));
        assertThat(answer).hasSize(1);
        assertThat(answer.get(0).path("message").asString()).isEqualTo("back");
    }
}
