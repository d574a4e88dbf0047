package dev.stationmaster.engine.boot;

import static dev.stationmaster.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.BrowsePage;
import dev.stationmaster.engine.contract.BrowseRequest;
import dev.stationmaster.testing.IntegrationTest;
import dev.stationmaster.testing.WithCluster;
import io.nats.client.Connection;
import io.nats.client.JetStreamManagement;
import io.nats.client.JetStreamSubscription;
import io.nats.client.Message;
import io.nats.client.PublishOptions;
import io.nats.client.PullSubscribeOptions;
import io.nats.client.PurgeOptions;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.StreamConfiguration;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A consumer's ledger as the leaders of a running cluster report it.
@IntegrationTest
class ClusterLedgerTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final StreamConfiguration STREAM =
            StreamConfiguration.builder().name("s").subjects("s.*").replicas(3).build();

    @Test
    void aBacklogThatExpiresUnderAnotherLeaderIsCounted(
            @WithCluster(nodes = 3, options = InProcessCluster.BARE) InProcessCluster cluster) throws Exception {
        int leader;
        try (Connection root = cluster.connect(1, InProcessCluster.ROOT)) {
            JetStreamManagement streams = root.jetStreamManagement();
            publish(root);
            JetStreamSubscription pull =
                    root.jetStream().subscribe(null, PullSubscribeOptions.fastBind("s", "archive"));
            pull.pull(5);
            for (int i = 0; i < 5; i++) {
                Message message = pull.nextMessage(TIMEOUT);
                if (i < 3) {
                    message.ackSync(TIMEOUT);
                }
            }
            streams.purgeStream("s", PurgeOptions.builder().sequence(8).build());
            streams.deleteMessage("s", 39, false);

            eventually(() -> assertThat(terms(root)).containsExactly(20L, 3L, 14L, 1L, 1L, 1L, 0L));
            String name = streams.getStreamInfo("s").getClusterInfo().getLeader();
            leader = name.charAt(name.length() - 1) - '0';
        }

        cluster.stop(leader);

        try (Connection root = cluster.connect(leader % 3 + 1, InProcessCluster.ROOT)) {
            eventually(() -> assertThat(terms(root)).containsExactly(20L, 3L, 14L, 1L, 1L, 1L, 0L));
            eventually(() -> root.jetStreamManagement()
                    .updateStream(StreamConfiguration.builder(STREAM)
                            .maxAge(Duration.ofSeconds(1))
                            .duplicateWindow(Duration.ofSeconds(1))
                            .build()));

            eventually(() -> assertThat(terms(root)).containsExactly(20L, 3L, 0L, 0L, 1L, 1L, 15L));
            assertThat(Ledgers.of(root, "archive").path("sinceCreation").asBoolean())
                    .isTrue();
            // The consumer does not want the last message, which may expire after its backlog.
            eventually(() -> assertThat(List.of(removedBy(root, 7), removedBy(root, 39), removedBy(root, 40)))
                    .containsExactly("purge", "delete", "age"));
        }
    }

    /// The consumer wants the odd sequences of 40.
    private static void publish(Connection root) throws Exception {
        eventually(() -> root.jetStreamManagement().addStream(STREAM));
        ConsumerConfiguration archive = ConsumerConfiguration.builder()
                .durable("archive")
                .filterSubject("s.1")
                .ackWait(Duration.ofHours(1))
                .build();
        eventually(() -> root.jetStreamManagement().addOrUpdateConsumer("s", archive));
        for (int i = 1; i <= 40; i++) {
            String subject = "s." + i % 2;
            PublishOptions once = PublishOptions.builder().messageId("id-" + i).build();
            eventually(() -> root.jetStream().publish(subject, new byte[1], once));
        }
    }

    private static List<Long> terms(Connection root) throws InterruptedException {
        JsonNode ledger = Ledgers.of(root, "archive");
        return List.of(
                        "/offered",
                        "/acknowledged",
                        "/waiting",
                        "/inFlight",
                        "/removed/purge",
                        "/removed/delete",
                        "/removed/age")
                .stream()
                .map(term -> ledger.at(term).asLong())
                .toList();
    }

    private static String removedBy(Connection root, long sequence) throws InterruptedException {
        BrowseRequest request =
                new BrowseRequest(BrowseRequest.Direction.UP, BrowseRequest.Start.SEQUENCE, sequence, 1, 1, 0);
        Message reply = root.request(BrowseRequest.SUBJECTS + "s", JSON.writeValueAsBytes(request), TIMEOUT);
        return JSON.readValue(reply.getData(), BrowsePage.class).removedBy();
    }
}
