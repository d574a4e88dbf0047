package dev.stationmaster.desktop.compatibility;

import static dev.stationmaster.desktop.compatibility.ClusterClient.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.nats.client.KeyValue;
import io.nats.client.KeyValueOptions;
import io.nats.client.ObjectStoreOptions;
import io.nats.client.api.KeyValueConfiguration;
import io.nats.client.api.ObjectStoreConfiguration;
import java.io.ByteArrayOutputStream;

/// A key-value bucket with history and a deleted key, and an object of several chunks.
final class BucketSample {
    private static final byte[] REPORT = "report\n".repeat(30_000).getBytes(UTF_8);
    private static final KeyValueOptions KEY_OPTIONS =
            KeyValueOptions.builder().jsRequestTimeout(TIMEOUT).build();
    private static final ObjectStoreOptions OBJECT_OPTIONS =
            ObjectStoreOptions.builder().jsRequestTimeout(TIMEOUT).build();

    private BucketSample() {}

    static void write(ClusterClient client, int replicas, int round) throws Exception {
        client.nats()
                .keyValueManagement(KEY_OPTIONS)
                .create(KeyValueConfiguration.builder()
                        .name("prices" + round)
                        .maxHistoryPerKey(5)
                        .replicas(replicas)
                        .build());
        KeyValue prices = client.nats().keyValue("prices" + round, KEY_OPTIONS);
        prices.put("coffee", "3.20");
        prices.put("coffee", "3.40");
        prices.put("tea", "2.80");
        prices.delete("tea");
        client.nats()
                .objectStoreManagement(OBJECT_OPTIONS)
                .create(ObjectStoreConfiguration.builder("reports" + round)
                        .replicas(replicas)
                        .build());
        client.nats().objectStore("reports" + round, OBJECT_OPTIONS).put("march", REPORT);
    }

    static void assertWorks(ClusterClient client, int round) throws Exception {
        KeyValue prices = client.nats().keyValue("prices" + round, KEY_OPTIONS);
        assertThat(prices.get("coffee").getValueAsString()).isEqualTo("3.40");
        assertThat(prices.get("coffee", 1).getValueAsString()).isEqualTo("3.20");
        assertThat(prices.get("tea")).isNull();
        assertThat(prices.update("coffee", "3.60", 2)).isEqualTo(5);
        ByteArrayOutputStream report = new ByteArrayOutputStream();
        client.nats().objectStore("reports" + round, OBJECT_OPTIONS).get("march", report);
        assertThat(report.toByteArray()).isEqualTo(REPORT);
    }
}
