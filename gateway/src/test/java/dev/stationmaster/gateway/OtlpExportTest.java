package dev.stationmaster.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.stationmaster.testing.IntegrationTest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.metrics.v1.Metric;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

@IntegrationTest
class OtlpExportTest {
    private final Map<String, Metric> metrics = new ConcurrentHashMap<>();
    private final Map<String, String> resource = new ConcurrentHashMap<>();

    @Test
    void pushesClusterMetricsWithoutAScrapeAndContinuesAfterAFailure() throws IOException {
        AtomicBoolean failsNext = new AtomicBoolean(true);
        HttpServer receiver = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        receiver.createContext("/v1/metrics", exchange -> {
            try (exchange) {
                ExportMetricsServiceRequest request = ExportMetricsServiceRequest.parseFrom(exchange.getRequestBody());
                boolean fails = failsNext.getAndSet(false);
                if (!fails) {
                    remember(request);
                }
                exchange.sendResponseHeaders(fails ? 503 : 200, -1);
            }
        });
        receiver.start();
        try (RunningGateway _ = new RunningGateway(Map.of(
                "STATIONMASTER_OTLP_ENDPOINT",
                "http://127.0.0.1:" + receiver.getAddress().getPort(),
                "STATIONMASTER_OTLP_INTERVAL_MS",
                "300"))) {
            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                assertThat(metrics).containsKeys("memphis_node_up", "memphis_dls_added", "memphis_metadata_query");
                assertThat(metrics.get("memphis_node_up")
                                .getGauge()
                                .getDataPoints(0)
                                .getAsDouble())
                        .isEqualTo(1);
            });
        } finally {
            receiver.stop(0);
        }
        assertThat(metrics.get("memphis_dls_added").getSum().getDataPoints(0).getAsDouble())
                .as("the node's 7 dead letters precede the start time of the series")
                .isZero();
        assertThat(metrics.get("memphis_metadata_query")
                        .getHistogram()
                        .getDataPoints(0)
                        .getExplicitBoundsList())
                .contains(0.001, 10.0);
        assertThat(resource.get("service.namespace")).isEqualTo("test");
        assertThat(resource.get("service.instance.id")).matches("gateway-[0-9a-f]{8}");
    }

    private void remember(ExportMetricsServiceRequest request) {
        request.getResourceMetricsList().forEach(process -> {
            process.getResource()
                    .getAttributesList()
                    .forEach(attribute -> resource.put(
                            attribute.getKey(), attribute.getValue().getStringValue()));
            process.getScopeMetricsList()
                    .forEach(scope -> scope.getMetricsList().forEach(metric -> metrics.put(metric.getName(), metric)));
        });
    }
}
