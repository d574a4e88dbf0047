package dev.stationmaster.gateway;

import static dev.stationmaster.gateway.RunningGateway.get;
import static dev.stationmaster.gateway.RunningGateway.json;
import static dev.stationmaster.gateway.RunningGateway.post;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.metadata.DeadLetter;
import dev.stationmaster.metadata.NewDeadLetter;
import dev.stationmaster.testing.ApiBaseline;
import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// What programs written against earlier releases rely on at the REST gateway and the management API.
@IntegrationTest
class HttpCompatibilityTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static RunningGateway gateway;
    private static String authorization;

    @BeforeAll
    static void start() throws IOException {
        FakeBrokers brokers = new FakeBrokers();
        brokers.station("orders", 1);
        brokers.stream("EVENTS");
        gateway = new RunningGateway(brokers, RunningGateway.config());
        authorization = "Bearer " + gateway.adminToken();
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @Test
    void restGatewayKeepsItsBaseline() throws IOException {
        ApiBaseline.in("gateway/src/test/baselines/openapi-rest.txt")
                .assertKeptBy(OpenApiFacts.of(json(get(gateway.rest() + "/openapi.json"))));
    }

    @Test
    void managementApiKeepsItsBaseline() throws IOException {
        ApiBaseline.in("gateway/src/test/baselines/openapi-management.txt")
                .assertKeptBy(OpenApiFacts.of(json(get(gateway.api() + "/openapi.json"))));
    }

    @Test
    void connectNamesTheRestPort() {
        assertThat(console("connect").path("restPort").intValue(0))
                .isEqualTo(URI.create(gateway.rest()).getPort());
    }

    @Test
    void partitionsNameTheirRaftGroup() {
        JsonNode cluster = await().atMost(TIMEOUT)
                .until(
                        () -> console("cluster"),
                        view -> !view.path("partitions").isEmpty());
        assertThat(cluster.at("/partitions/0/group").stringValue("")).isEqualTo("r1-1");
    }

    @Test
    void liveFiguresCountStationsAndSumTheirRates() {
        assertThat(live().propertyNames()).contains("stations", "inPerSecond", "outPerSecond");
        String station = gateway.rest() + "/stations/orders";
        String[] headers = {"Authorization", "Bearer " + gateway.token("root"), "Content-Type", "application/json"};
        await().atMost(TIMEOUT).until(() -> {
            post(station + "/produce/single", "{}", headers);
            return live().path("inPerSecond").doubleValue() > 0;
        });
        assertThat(live().path("stations").intValue()).isEqualTo(1);
        assertThat(live().path("outPerSecond").doubleValue()).isZero();
        await().atMost(TIMEOUT).until(() -> {
            post(station + "/produce/single", "{}", headers);
            post(station + "/consume/batch", "{\"consumer_name\":\"c\",\"batch_size\":1}", headers);
            return live().path("outPerSecond").doubleValue() > 0;
        });
    }

    @Test
    void causesListTheIdsOfTheirNewestThousandDeadLetters() {
        List<Long> newestFirst = gateway.metadata
                .deadLetters()
                .addAll(IntStream.rangeClosed(1, 1_001)
                        .mapToObj(sequence -> deadLetter(sequence, "timeout"))
                        .toList())
                .reversed();
        long other = gateway.metadata.deadLetters().add(deadLetter(1_002, "unknown customer"));

        assertThat(causeIds("")).containsExactly(newestFirst.subList(0, 1_000), List.of(other));
        assertThat(causeIds("&causeIds=2")).containsExactly(newestFirst.subList(0, 2), List.of(other));
        assertThat(causeIds("&causeIds=0")).containsExactly(List.of(), List.of());
    }

    private static List<List<Long>> causeIds(String query) {
        return console("deadletters?station=orders&limit=1" + query)
                .path("causes")
                .valueStream()
                .map(cause ->
                        cause.path("ids").valueStream().map(JsonNode::longValue).toList())
                .toList();
    }

    private static NewDeadLetter deadLetter(int sequence, String reason) {
        Instant at = Instant.now().plusSeconds(sequence);
        return new NewDeadLetter(
                "orders",
                1,
                1,
                sequence,
                DeadLetter.Kind.POISON,
                "billing",
                reason,
                2,
                "shop",
                Map.of(),
                new byte[0],
                at,
                at);
    }

    private static JsonNode live() {
        return json(get(gateway.api() + "/live.json"));
    }

    private static JsonNode console(String path) {
        return json(get(gateway.api() + "/api/console/" + path, "Authorization", authorization));
    }
}
