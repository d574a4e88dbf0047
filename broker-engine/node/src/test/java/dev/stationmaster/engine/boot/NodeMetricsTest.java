package dev.stationmaster.engine.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.testing.IntegrationTest;
import io.nats.client.Connection;
import io.nats.client.JetStreamApiException;
import io.nats.client.PublishOptions;
import io.nats.client.PullSubscribeOptions;
import io.nats.client.api.StreamConfiguration;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class NodeMetricsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Test
    void theMonitoringPortServesLatenciesRejectionsAndHeadroom(@TempDir Path store) throws Exception {
        try (BareBroker broker = BareBroker.start(store, "jetstream {}");
                Connection client = broker.connect()) {
            client.jetStreamManagement()
                    .addStream(StreamConfiguration.builder()
                            .name("S")
                            .subjects("s")
                            .build());
            client.jetStream().publish("s", new byte[1]);
            PublishOptions wrongSequence =
                    PublishOptions.builder().expectedLastSequence(9).build();
            assertThatThrownBy(() -> client.jetStream().publish("s", new byte[1], wrongSequence))
                    .isInstanceOf(JetStreamApiException.class);
            client.jetStream()
                    .subscribe("s", PullSubscribeOptions.builder().durable("d").build())
                    .fetch(1, TIMEOUT)
                    .getFirst()
                    .ackSync(TIMEOUT);

            URI metrics = URI.create("http://127.0.0.1:" + broker.monitorPort() + "/metrics");
            try (InputStream in = metrics.toURL().openStream()) {
                assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                        .contains("memphis_ack_latency_seconds_bucket{le=\"+Inf\"} 1\n")
                        .contains("memphis_rejected_messages_total{reason=\"other\"} 1.0\n")
                        .contains("memphis_rejected_messages_total{reason=\"schema\"} 0.0\n")
                        .containsPattern("memphis_produce_latency_seconds_count\\{durability=\"leader\"} [1-9]")
                        .containsPattern("memphis_commit_seconds_count [1-9]")
                        .containsPattern("memphis_fsync_seconds_count [1-9]")
                        .containsPattern("\nmemphis_node_disk_headroom_bytes [1-9]")
                        .containsPattern("\nmemphis_node_memory_headroom_bytes [1-9]");
            }
        }
    }
}
