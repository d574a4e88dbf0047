package dev.stationmaster.engine.boot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.IntegrationTest;
import io.nats.client.Connection;
import io.nats.client.ConsumeOptions;
import io.nats.client.ConsumerContext;
import io.nats.client.IterableConsumer;
import io.nats.client.JetStreamManagement;
import io.nats.client.JetStreamSubscription;
import io.nats.client.Message;
import io.nats.client.PullRequestOptions;
import io.nats.client.PullSubscribeOptions;
import io.nats.client.Subscription;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.PriorityPolicy;
import io.nats.client.api.StreamConfiguration;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Priority groups as jnats uses them.
@IntegrationTest
class PriorityGroupsClientTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration PIN_TIMEOUT = Duration.ofHours(1);

    @TempDir
    Path store;

    private BareBroker broker;
    private Connection connection;
    private JetStreamManagement streams;

    @BeforeEach
    void start() throws Exception {
        open();
        streams.addStream(StreamConfiguration.builder().name("S").subjects("S").build());
    }

    private void open() throws Exception {
        broker = BareBroker.start(store);
        connection = broker.connect();
        streams = connection.jetStreamManagement();
    }

    @AfterEach
    void stop() throws Exception {
        connection.close();
        broker.close();
    }

    @Test
    void theStandbyTakesOverAfterAnUnpin() throws Exception {
        create(PriorityPolicy.PinnedClient);
        ConsumeOptions options = ConsumeOptions.builder().group("jobs").build();
        ConsumerContext context = connection.getConsumerContext("S", "d");
        IterableConsumer active = context.iterate(options);
        publish();
        String pin = active.nextMessage(TIMEOUT).getHeaders().getFirst("Nats-Pin-Id");
        IterableConsumer standby = connection.getConsumerContext("S", "d").iterate(options);
        publish();
        assertThat(active.nextMessage(TIMEOUT).metaData().streamSequence()).isEqualTo(2);
        assertThat(context.getConsumerInfo().getPriorityGroupStates().getFirst().getPinnedClientId())
                .isEqualTo(pin);

        assertThat(streams.unpinConsumer("S", "d", "jobs")).isTrue();
        publish();

        Message taken = standby.nextMessage(TIMEOUT);
        assertThat(taken.metaData().streamSequence()).isEqualTo(3);
        assertThat(taken.getHeaders().getFirst("Nats-Pin-Id")).isNotBlank().isNotEqualTo(pin);
    }

    @Test
    void aLaterPullWithALowerPriorityNumberIsServedFirst() throws Exception {
        create(PriorityPolicy.Prioritized);
        JetStreamSubscription far = pull(PullRequestOptions.builder(1).priority(2));
        JetStreamSubscription near = pull(PullRequestOptions.builder(1).priority(1));
        publish();
        publish();
        assertThat(near.nextMessage(TIMEOUT).metaData().streamSequence()).isOne();
        assertThat(far.nextMessage(TIMEOUT).metaData().streamSequence()).isEqualTo(2);
    }

    @Test
    void anOverflowPullWaitsForTheBacklog() throws Exception {
        create(PriorityPolicy.Overflow);
        JetStreamSubscription overflow = pull(PullRequestOptions.builder(5).minPending(2));
        publish();
        assertThat(streams.getConsumerInfo("S", "d").getNumAckPending()).isZero();
        publish();
        assertThat(overflow.nextMessage(TIMEOUT).metaData().streamSequence()).isOne();
        assertThat(streams.getConsumerInfo("S", "d").getNumPending()).isOne();
    }

    @Test
    void theSettingsSurviveABackupAndARestart() throws Exception {
        create(PriorityPolicy.PinnedClient);
        publish();
        List<byte[]> archive = snapshot();
        streams.deleteStream("S");
        assertThat(SnapshotClient.restore(connection, "S", "{\"name\":\"S\",\"subjects\":[\"S\"]}", archive))
                .doesNotContain("error");
        stop();
        open();

        ConsumerConfiguration config = streams.getConsumerInfo("S", "d").getConsumerConfiguration();
        assertThat(config.getPriorityPolicy()).isEqualTo(PriorityPolicy.PinnedClient);
        assertThat(config.getPriorityGroups()).containsExactly("jobs");
        assertThat(config.getPriorityTimeout()).isEqualTo(PIN_TIMEOUT);
    }

    private List<byte[]> snapshot() throws Exception {
        Subscription inbox = connection.subscribe(connection.createInbox());
        byte[] request = ("{\"deliver_subject\":\"" + inbox.getSubject() + "\"}").getBytes(UTF_8);
        connection.request("$JS.API.STREAM.SNAPSHOT.S", request, TIMEOUT);
        List<byte[]> chunks = new ArrayList<>();
        for (Message chunk = inbox.nextMessage(TIMEOUT);
                chunk.getData().length > 0;
                chunk = inbox.nextMessage(TIMEOUT)) {
            chunks.add(chunk.getData());
            if (chunk.getReplyTo() != null) {
                connection.publish(chunk.getReplyTo(), new byte[0]);
            }
        }
        return chunks;
    }

    private void create(PriorityPolicy policy) throws Exception {
        streams.createConsumer(
                "S",
                ConsumerConfiguration.builder()
                        .durable("d")
                        .ackWait(Duration.ofHours(1))
                        .priorityPolicy(policy)
                        .priorityGroups("jobs")
                        .priorityTimeout(PIN_TIMEOUT)
                        .build());
    }

    private JetStreamSubscription pull(PullRequestOptions.Builder request) throws Exception {
        JetStreamSubscription subscription =
                connection.jetStream().subscribe(null, PullSubscribeOptions.bind("S", "d"));
        subscription.pull(request.group("jobs").build());
        return subscription;
    }

    private void publish() throws Exception {
        assertThat(connection.request("S", new byte[1], TIMEOUT)).isNotNull();
    }
}
