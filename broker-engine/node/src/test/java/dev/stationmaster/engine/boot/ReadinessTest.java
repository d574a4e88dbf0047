package dev.stationmaster.engine.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.testing.IntegrationTest;
import dev.stationmaster.testing.LongRunOnly;
import dev.stationmaster.testing.WithCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// The readiness probe of the Helm chart on three nodes. It waits out the real grace period.
@IntegrationTest
@LongRunOnly
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "moves a directory with open files")
class ReadinessTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String READY = "{\"status\":\"ok\"}";

    @Test
    void aNodeWithAStorageFaultIsNotReadyUnlessTheQuorumIsLost(@WithCluster(nodes = 3) InProcessCluster cluster)
            throws Exception {
        for (int node = 1; node <= 3; node++) {
            awaitProbe(cluster, node, READY);
        }
        Path base = cluster.config(3).directory().getParent();
        Path streams = cluster.config(3).directory().resolve("streams");
        Path aside = Files.move(streams, base.resolve("aside"));
        Files.createFile(streams);
        cluster.createStation("orders", 1);
        await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            cluster.nats().publish("orders$1.final", "unread", new byte[500_000]);
            assertThat(get(cluster, 3, "/healthz")).contains("stopped");
        });

        awaitProbe(cluster, 3, "is out of sync");
        assertThat(probe(cluster, 1)).isEqualTo(READY);
        assertThat(probe(cluster, 2)).isEqualTo(READY);

        cluster.stop(2);
        awaitProbe(cluster, 3, READY);
        assertThat(probe(cluster, 1)).isEqualTo(READY);

        cluster.start(2);
        awaitProbe(cluster, 2, READY);
        awaitProbe(cluster, 3, "is out of sync");

        Files.move(Files.createSymbolicLink(base.resolve("link"), aside), streams, StandardCopyOption.ATOMIC_MOVE);
        awaitProbe(cluster, 3, READY);
    }

    private static void awaitProbe(InProcessCluster cluster, int node, String text) {
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(probe(cluster, node)).contains(text));
    }

    private static String probe(InProcessCluster cluster, int node) throws IOException, InterruptedException {
        return get(cluster, node, "/healthz?caught-up=true");
    }

    private static String get(InProcessCluster cluster, int node, String path)
            throws IOException, InterruptedException {
        int port = cluster.config(node).ports().monitor();
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(TIMEOUT)
                .build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
        }
    }
}
