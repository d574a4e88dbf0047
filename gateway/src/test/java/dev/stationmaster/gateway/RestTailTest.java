package dev.stationmaster.gateway;

import static dev.stationmaster.gateway.RunningGateway.get;
import static dev.stationmaster.gateway.RunningGateway.post;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.testing.IntegrationTest;
import dev.stationmaster.testing.LongRunOnly;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/// Following a station over HTTP.
@Timeout(120)
@IntegrationTest
class RestTailTest {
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

    private record Event(String id, String name, JsonNode data) {}

    /// Reads as a browser's `EventSource` does.
    private static final class Follower implements AutoCloseable {
        private final HttpClient http = HttpClient.newHttpClient();
        private final BufferedReader in;
        private String last;

        Follower(String station, String after) throws IOException, InterruptedException {
            HttpRequest.Builder request = HttpRequest.newBuilder(
                            URI.create(gateway.rest() + "/stations/" + station + "/tail"))
                    .header("Authorization", token);
            if (!after.isEmpty()) {
                request.header("Last-Event-ID", after);
            }
            HttpResponse<InputStream> answer = http.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
            assertThat(answer.statusCode()).isEqualTo(200);
            assertThat(answer.headers().firstValue("Content-Type")).contains("text/event-stream");
            in = new BufferedReader(new InputStreamReader(answer.body(), StandardCharsets.UTF_8));
            last = in.readLine().substring(4);
        }

        Event next() throws IOException {
            String name = "message";
            while (true) {
                String line = in.readLine();
                if (line.startsWith("id: ")) {
                    last = line.substring(4);
                } else if (line.startsWith("event: ")) {
                    name = line.substring(7);
                } else if (line.startsWith("data: ")) {
                    return new Event(last, name, Json.mapper().readTree(line.substring(6)));
                }
            }
        }

        @Override
        public void close() {
            http.shutdownNow();
        }
    }

    private static void produce(String station, int partition, String text) {
        String[] headers = {
            "Authorization", token, "Content-Type", "text/plain", "X-Memphis-Partition-Number", "" + partition
        };
        assertThat(post(gateway.rest() + "/stations/" + station + "/produce/single", text, headers)
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void tellsEachNewMessageAndLeavesNoConsumer() throws Exception {
        gateway.brokers.station("followed", 2);
        produce("followed", 1, "before");
        try (Follower follower = new Follower("followed", "")) {
            produce("followed", 2, "a\nb");
            JsonNode first = follower.next().data();
            assertThat(first.path("message").asString()).isEqualTo("a\nb");
            assertThat(first.path("headers").path("Content-Type").asString()).isEqualTo("text/plain");
            assertThat(first.path("partition").asInt()).isEqualTo(2);
            assertThat(first.path("sequence").asInt()).isEqualTo(1);
            for (int i = 0; i < 30; i++) {
                produce("followed", 1, "m" + i);
            }
            for (int i = 0; i < 30; i++) {
                assertThat(follower.next().data().path("message").asString()).isEqualTo("m" + i);
            }
        }
        assertThat(gateway.brokers.streams.get("followed$1").durables).isEmpty();
    }

    @Test
    void goesOnWhereHeStoodAndNamesWhatIsGone() throws Exception {
        produce("resumed", 1, "one");
        Event one;
        try (Follower follower = new Follower("resumed", "")) {
            produce("resumed", 1, "two");
            one = follower.next();
        }
        produce("resumed", 1, "three");
        produce("resumed", 1, "four");
        produce("resumed", 1, "five");
        gateway.brokers.forget("resumed$1", 4);
        try (Follower follower = new Follower("resumed", one.id())) {
            Event gap = follower.next();
            assertThat(gap.name()).isEqualTo("gap");
            assertThat(gap.data().toString()).isEqualTo("{\"partition\":1,\"first\":3,\"last\":4}");
            assertThat(follower.next().data().path("message").asString()).isEqualTo("five");
            gateway.brokers.remove("resumed");
            assertThat(follower.next().name()).isEqualTo("end");
        }
    }

    @Test
    @LongRunOnly
    void onlySoManyFollowAtOnce() throws Exception {
        gateway.brokers.station("beloved", 1);
        String headers = "Authorization: " + token + "\r\n";
        List<RawHttp> followers = new ArrayList<>();
        try {
            RawHttp.Answer answer;
            do {
                RawHttp follower = new RawHttp(gateway.rest());
                followers.add(follower);
                answer = follower.send("GET", "/stations/beloved/tail", headers, "");
            } while (answer.status() == 200 && followers.size() < 200);
            assertThat(answer.status()).isEqualTo(503);
            assertThat(answer.body()).contains("The limit of 100 concurrent tail requests");
            assertThat(followers.size()).isLessThanOrEqualTo(101);
        } finally {
            for (RawHttp follower : followers) {
                follower.close();
            }
        }
        // Who leaves makes room.
        await().atMost(Duration.ofSeconds(60)).until(() -> {
            try (RawHttp next = new RawHttp(gateway.rest())) {
                return next.send("GET", "/stations/beloved/tail", headers, "").status() == 200;
            }
        });
    }

    @Test
    void followsNothingThatIsNotThereOrNotForHim() {
        gateway.brokers.station("secret", 1);
        String url = gateway.rest() + "/stations/%s/tail";
        assertThat(get(url.formatted("nowhere"), "Authorization", token).statusCode())
                .isEqualTo(404);
        assertThat(gateway.brokers.stations).doesNotContainKey("nowhere");
        assertThat(get(url.formatted("secret"), "Authorization", "Bearer " + gateway.token("app"))
                        .statusCode())
                .isEqualTo(403);
        assertThat(get(url.formatted("secret") + "?after=x", "Authorization", token)
                        .statusCode())
                .isEqualTo(400);
    }
}
