package dev.stationmaster.gateway;

import static dev.stationmaster.gateway.RunningGateway.get;
import static dev.stationmaster.gateway.RunningGateway.post;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// The exporter's page, read as Prometheus reads it.
@IntegrationTest
class ExporterTest {
    private static final Pattern SAMPLE =
            Pattern.compile("([a-zA-Z_:][a-zA-Z0-9_:]*)(\\{([a-zA-Z_][a-zA-Z0-9_]*=\"(\\\\.|[^\"\\\\])*\",?)*})?"
                    + " (-?[0-9.eE+-]+|NaN|[+-]Inf)");
    private static RunningGateway gateway;

    @BeforeAll
    static void start() throws IOException {
        gateway = new RunningGateway();
        String token = "Bearer " + gateway.token("root");
        for (int i = 0; i < 3; i++) {
            post(
                    gateway.rest() + "/stations/or.ders/produce/single",
                    "x",
                    "Authorization",
                    token,
                    "Content-Type",
                    "text/plain");
        }
        post(
                gateway.rest() + "/stations/or.ders/consume/batch",
                "{\"consumer_name\":\"c\",\"batch_size\":1}",
                "Authorization",
                token);
        // The watch looks once a second, whoever asks.
        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .until(() -> get(gateway.exporter()).body().contains("consumer_group=\"rest-gateway\""));
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @Test
    void writesOnePageThatParsesWithOneTypeANameAndNoSeriesTwice() {
        HttpResponse<String> page = get(gateway.exporter());
        assertThat(page.headers().firstValue("Content-Type")).contains("text/plain; version=0.0.4; charset=utf-8");
        Map<String, String> types = new HashMap<>();
        Set<String> series = new HashSet<>();
        for (String line : page.body().split("\n")) {
            if (line.startsWith("# TYPE ")) {
                String[] words = line.split(" ");
                assertThat(types.put(words[2], words[3])).as(line).isNull();
            } else if (!line.startsWith("#")) {
                var matcher = SAMPLE.matcher(line);
                assertThat(matcher.matches()).as(line).isTrue();
                assertThat(series.add(line.substring(0, line.lastIndexOf(' '))))
                        .as(line)
                        .isTrue();
            }
        }
        assertThat(types).containsEntry("memphis_stream_total_messages", "gauge");
        assertThat(types).containsEntry("memphis_station_produced_messages_total", "counter");
        assertThat(types.keySet().stream().anyMatch(name -> name.startsWith("jvm_")))
                .isTrue();
    }

    @Test
    void showsCountsLagAndNodes() {
        assertThat(get(gateway.exporter()).body().replaceAll(",gateway=\"[^\"]+\"", ""))
                .contains(
                        "memphis_station_produced_messages_total{account=\"$memphis\",partition=\"1\",station=\"or.ders\"}"
                                + " 3.0\n")
                .contains("memphis_cg_lag_messages{account=\"$memphis\",consumer_group=\"rest-gateway\","
                        + "partition=\"1\",station=\"or.ders\"} 2.0\n")
                .contains("stream_name=\"or#ders$1\"")
                .contains("memphis_node_up{node=\"1\"} 1.0\n")
                .contains("memphis_dls_added_total{node=\"1\"} 7.0\n")
                .contains("memphis_dls_resent_total{node=\"1\"} 3.0\n")
                .contains("memphis_dls_waiting{node=\"1\"} 1.0\n")
                .contains("memphis_metadata_up 1.0\n")
                .contains(
                        "memphis_http_request_seconds_bucket{api=\"rest\",path=\"/stations/{station}/produce/single\","
                                + "status=\"2xx\",le=\"+Inf\"} 3\n")
                .contains("memphis_dls_messages{account=\"$memphis\",station=\"or.ders\"} 0.0\n")
                .contains(
                        "memphis_rest_requests_total{code=\"200\",method=\"POST\",path=\"/stations/{station}/produce/single\"}"
                                + " 3");
    }

    @Test
    void theCountersThatAGatewayKeepsAreOtherSeriesOnAnotherGateway() throws IOException {
        try (RunningGateway other = new RunningGateway()) {
            assertThat(ownCounters(gateway))
                    .anyMatch(series -> series.startsWith("memphis_dls_dropped_total"))
                    .allMatch(series -> series.contains("gateway=\""))
                    .doesNotContainAnyElementsOf(ownCounters(other));
        }
    }

    private static List<String> ownCounters(RunningGateway scraped) {
        return get(scraped.exporter())
                .body()
                .lines()
                .filter(line -> line.matches("(?!#)\\w+_(total|seconds_count)[{ ].*"))
                .filter(line -> !line.contains("node=") && !line.contains("partition="))
                .map(line -> line.substring(0, line.lastIndexOf(' ')))
                .toList();
    }

    @Test
    void noNodeIsUpAndNoGroupHasAQuorumWhileAllBrokersAreDown() {
        gateway.brokers.down = true;
        try {
            awaitPage("memphis_node_up{node=\"1\"} 0.0\n", "memphis_raft_has_quorum{group=\"r1-1\"} 0.0\n");
        } finally {
            gateway.brokers.down = false;
        }
        awaitPage("memphis_node_up{node=\"1\"} 1.0\n", "consumer_group=\"rest-gateway\"");
    }

    private static void awaitPage(String... parts) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(get(gateway.exporter()).body()).contains(parts));
    }

    @Test
    void compressesThePageIfTheClientAcceptsGzip() throws IOException {
        URLConnection connection = URI.create(gateway.exporter()).toURL().openConnection();
        connection.setRequestProperty("Accept-Encoding", "gzip");
        try (InputStream in = new GZIPInputStream(connection.getInputStream())) {
            assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8)).contains("memphis_node_up");
        }
        assertThat(connection.getContentEncoding()).isEqualTo("gzip");
        assertThat(get(gateway.exporter(), "Accept-Encoding", "gzip;q=0").body())
                .contains("memphis_node_up");
    }

    @Test
    void servesNothingElse() {
        assertThat(get(gateway.exporter() + "x").statusCode()).isEqualTo(404);
        assertThat(post(gateway.exporter(), "").statusCode()).isEqualTo(405);
    }
}
