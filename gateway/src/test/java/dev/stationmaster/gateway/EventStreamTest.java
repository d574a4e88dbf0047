package dev.stationmaster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.EventKind;
import dev.stationmaster.gateway.contract.EventView;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.events.Events;
import dev.stationmaster.gateway.events.NewEvent;
import dev.stationmaster.gateway.http.HttpServer;
import dev.stationmaster.gateway.http.Limits;
import dev.stationmaster.gateway.management.ApiRouter;
import dev.stationmaster.gateway.management.EventRoutes;
import dev.stationmaster.testing.IntegrationTest;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/// `GET /api/console/events` and the history, over HTTP.
@Timeout(240)
@IntegrationTest
class EventStreamTest {
    private static final String PATH = "/api/console/events";
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    /// One block of the stream.
    private record Message(String id, String event, JsonNode data) {}

    /// A reader as a browser's `EventSource` is: he knows the last id.
    private static final class Follower implements AutoCloseable {
        private final HttpClient http = HttpClient.newHttpClient();
        private final BufferedReader in;
        private String last;

        Follower(String url, String token, String last) throws IOException, InterruptedException {
            HttpRequest.Builder request =
                    HttpRequest.newBuilder(URI.create(url)).header("Authorization", "Bearer " + token);
            if (!last.isEmpty()) {
                request.header("Last-Event-ID", last);
            }
            HttpResponse<InputStream> answer = http.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
            assertThat(answer.statusCode()).isEqualTo(200);
            assertThat(answer.headers().firstValue("Content-Type")).contains("text/event-stream");
            in = new BufferedReader(new InputStreamReader(answer.body(), StandardCharsets.UTF_8));
            // The greeting, which tells where he stands.
            this.last = in.readLine().substring(4);
            assertThat(in.readLine()).isEmpty();
        }

        /// The next event; comments are passed over.
        Message next() throws IOException {
            String event = "";
            String data = "";
            while (true) {
                String line = in.readLine();
                if (line.startsWith("id: ")) {
                    last = line.substring(4);
                } else if (line.startsWith("event: ")) {
                    event = line.substring(7);
                } else if (line.startsWith("data: ")) {
                    data = line.substring(6);
                } else if (line.isEmpty() && !data.isEmpty()) {
                    return new Message(last, event, Json.mapper().readTree(data));
                }
            }
        }

        @Override
        public void close() {
            http.shutdownNow();
        }
    }

    @Test
    void aReaderGoesOnWhereHeWasWhenTheGatewayIsThereAgain() throws Exception {
        FakeBrokers brokers = new FakeBrokers();
        brokers.station("orders", 1);
        String last;
        try (RunningGateway gateway = new RunningGateway(brokers, directory)) {
            awaitHistory(gateway, "orders");
            try (Follower follower = new Follower(gateway.api() + PATH, gateway.adminToken(), "")) {
                brokers.station("audit", 1);
                Message created = follower.next();
                assertThat(created.event()).isEqualTo("station-created");
                assertThat(created.data().path("about").path("station").asString())
                        .isEqualTo("audit");
                last = follower.last;
            }
            brokers.remove("audit");
            try (Follower follower = new Follower(gateway.api() + PATH, gateway.adminToken(), last)) {
                assertThat(follower.next().event()).isEqualTo("station-removed");
            }
        }
        brokers.station("late", 1);
        try (RunningGateway gateway = new RunningGateway(brokers, directory);
                Follower follower = new Follower(gateway.api() + PATH, gateway.adminToken(), last)) {
            List<String> seen = new ArrayList<>();
            while (!seen.contains("station-created late")) {
                Message message = follower.next();
                if (!message.event().equals("unwatched")) {
                    seen.add(message.event() + " "
                            + message.data().path("about").path("station").asString());
                }
            }
            assertThat(seen).containsExactly("station-removed audit", "station-created late");
        }
    }

    /// Nobody has looked until then.
    private static void awaitHistory(RunningGateway gateway, String station) {
        String url = gateway.api() + "/api/console/history/stations/" + station + "?seconds=60";
        Awaitility.await()
                .atMost(PATIENCE)
                .until(() -> answer(gateway, url).path("in").size() >= 2);
    }

    private static JsonNode answer(RunningGateway gateway, String url) {
        return RunningGateway.json(RunningGateway.get(url, "Authorization", "Bearer " + gateway.adminToken()));
    }

    @Test
    void theClustersPageTellsWhatIsAboutNoStation() throws IOException {
        long now = System.currentTimeMillis();
        try (Events events = Events.open(directory.resolve("gateway/events"), now)) {
            events.tell(new NewEvent(now, EventKind.NODE_DOWN, "a node", EventView.About.node(3)));
            events.tell(new NewEvent(now, EventKind.JOB, "a job", EventView.About.job("7")));
            for (int i = 0; i < 300; i++) {
                events.tell(new NewEvent(now, EventKind.DEAD_LETTERS, "a letter", EventView.About.station("orders")));
                events.tell(
                        new NewEvent(now, EventKind.GROUP_CREATED, "a group", EventView.About.group("orders", "g")));
            }
        }
        try (RunningGateway gateway = new RunningGateway(new FakeBrokers(), directory)) {
            JsonNode told =
                    answer(gateway, gateway.api() + "/api/console/cluster").path("events");
            assertThat(told.valueStream().map(event -> event.path("text").asString()))
                    .containsExactly("a job", "a node");

            JsonNode brief = answer(gateway, gateway.api() + "/api/console/cluster?detail=brief");
            assertThat(brief.path("events")).isEmpty();
            assertThat(brief.path("services")).isNotEmpty();
        }
    }

    @Test
    void needsALoginAndANumberToGoOnFrom() throws IOException {
        try (RunningGateway gateway = new RunningGateway()) {
            assertThat(RunningGateway.get(gateway.api() + PATH).statusCode()).isEqualTo(401);
            var refused = RunningGateway.get(
                    gateway.api() + PATH, "Authorization", "Bearer " + gateway.adminToken(), "Last-Event-ID", "x1");
            assertThat(refused.statusCode()).isEqualTo(400);
            assertThat(refused.body()).contains("Last-Event-ID x1");
            var history = RunningGateway.get(
                    gateway.api() + "/api/console/history/nodes?seconds=604801",
                    "Authorization",
                    "Bearer " + gateway.adminToken());
            assertThat(history.statusCode()).isEqualTo(400);
            assertThat(history.body()).contains("seconds is 604801", "between 1 and 604800");
        }
    }

    /// More events than the ring, the sockets and the server's marks hold together, while he does not read.
    @Test
    void aSlowReaderIsToldWhatHeMissedAndCostsNothing() throws Exception {
        ApiRouter router = new ApiRouter();
        try (Events events = Events.open(directory, System.currentTimeMillis());
                HttpServer server = new HttpServer()) {
            new EventRoutes(events, _ -> Rights.ROOT).addTo(router);
            int port = server.open(
                            "127.0.0.1",
                            0,
                            Limits.ofBody(1000),
                            new HandlerSite(router.router().routes().getFirst()))
                    .port();
            try (Follower follower = new Follower("http://127.0.0.1:" + port + PATH, "x", "")) {
                int told = 0;
                for (int batch = 0; batch < 300; batch++) {
                    List<NewEvent> more = new ArrayList<>();
                    for (int i = 0; i < 200; i++) {
                        more.add(new NewEvent(
                                1, EventKind.JOB, Integer.toString(told++), EventView.About.job("x".repeat(100))));
                    }
                    events.tell(more);
                }
                int expected = 0;
                int gaps = 0;
                while (expected < told) {
                    Message message = follower.next();
                    if (message.event().equals("gap")) {
                        gaps++;
                        message = follower.next();
                        assertThat(number(message)).isGreaterThanOrEqualTo(expected);
                        expected = number(message);
                    }
                    assertThat(number(message)).isEqualTo(expected++);
                }
                assertThat(gaps).isPositive();
            }
        }
    }

    private static int number(Message message) {
        return Integer.parseInt(message.data().path("text").asString());
    }
}
