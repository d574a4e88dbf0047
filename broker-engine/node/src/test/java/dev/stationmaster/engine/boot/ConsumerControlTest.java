package dev.stationmaster.engine.boot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.IntegrationTest;
import io.nats.client.Connection;
import io.nats.client.JetStreamManagement;
import io.nats.client.Message;
import io.nats.client.Subscription;
import io.nats.client.api.ConsumerInfo;
import io.nats.client.impl.NatsJetStreamMetaData;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Pause and reset through the JetStream API, on a stream of ten messages.
@IntegrationTest
class ConsumerControlTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final String FUTURE = "2200-01-01T00:00:00Z";

    @TempDir
    Path store;

    private BareBroker broker;
    private Connection connection;
    private JetStreamManagement streams;

    @BeforeEach
    void start() throws Exception {
        open();
        api("STREAM.CREATE.S", "{'name':'S'}");
        for (int i = 0; i < 10; i++) {
            connection.request("S", new byte[1], TIMEOUT);
        }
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
    void aPauseSurvivesAnUpdateAndARestartUntilItIsResumed() throws Exception {
        create("d", "");
        Subscription advisories = connection.subscribe("$JS.EVENT.ADVISORY.CONSUMER.PAUSE.S.d");
        assertThat(streams.pauseConsumer("S", "d", ZonedDateTime.parse(FUTURE)).isPaused())
                .isTrue();
        assertThat(new String(advisories.nextMessage(TIMEOUT).getData(), UTF_8)).contains("\"paused\":true", FUTURE);
        create("d", ",'description':'changed','pause_until':'2100-01-01T00:00:00Z'");
        stop();
        open();

        ConsumerInfo info = streams.getConsumerInfo("S", "d");
        assertThat(info.getPaused()).isTrue();
        assertThat(info.getConsumerConfiguration().getPauseUntil()).isEqualTo(FUTURE);
        assertThat(pull("d", "{'no_wait':true}").isStatusMessage()).isTrue();

        assertThat(streams.resumeConsumer("S", "d")).isTrue();
        assertThat(next("d").metaData().streamSequence()).isOne();
        assertThat(create("d", ",'pause_until':'" + FUTURE + "'").has("paused")).isFalse();
    }

    @Test
    void aConsumerIsCreatedPausedAndAPauseEndsByItself() throws Exception {
        assertThat(create("d", ",'pause_until':'" + FUTURE + "'").path("paused").asBoolean())
                .isTrue();
        streams.pauseConsumer("S", "d", ZonedDateTime.now(ZoneOffset.UTC).plus(Duration.ofMillis(300)));
        assertThat(next("d").metaData().streamSequence()).isOne();
        assertThat(api("CONSUMER.PAUSE.S.d", "{'pause_until':'1960-01-01T00:00:00Z'}")
                        .get("paused")
                        .asBoolean())
                .isFalse();
    }

    @Test
    void aResetWithoutASequenceReturnsToTheFirstUnacknowledgedMessage() throws Exception {
        create("d", "");
        next("d").ackSync(TIMEOUT);
        next("d");
        next("d").ackSync(TIMEOUT);

        JsonNode reset = api("CONSUMER.RESET.S.d", "");

        assertThat(reset.get("reset_seq").asInt()).isEqualTo(2);
        assertThat(reset.get("num_ack_pending").asInt()).isZero();
        assertThat(reset.get("num_pending").asInt()).isEqualTo(9);
        assertThat(next("d").metaData().streamSequence()).isEqualTo(2);
        assertThat(next("d").metaData().streamSequence()).isEqualTo(3);

        create("new", ",'deliver_policy':'new'");
        assertThat(api("CONSUMER.RESET.S.new", "").get("reset_seq").asInt()).isEqualTo(11);
    }

    @Test
    void aResetMovesForwardAndBackAndSurvivesARestart() throws Exception {
        create("d", "");
        assertThat(api("CONSUMER.RESET.S.d", "{'seq':8}").get("num_pending").asInt())
                .isEqualTo(3);
        assertThat(next("d").metaData().streamSequence()).isEqualTo(8);
        api("CONSUMER.RESET.S.d", "{'seq':4}");
        stop();
        open();
        NatsJetStreamMetaData first = next("d").metaData();
        assertThat(first.streamSequence()).isEqualTo(4);
        assertThat(first.consumerSequence()).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"'durable_name':'c'", "'inactive_threshold':600000000000"})
    void aResetRestartsTheConsumerSequenceAndKeepsWaitingPullsAndThePin(String lifetime) throws Exception {
        api(
                "CONSUMER.CREATE.S.c",
                "{'stream_name':'S','config':{'ack_policy':'explicit','ack_wait':600000000000,'priority_groups':['a'],"
                        + "'priority_policy':'pinned_client'," + lifetime + "}}");
        Subscription inbox = connection.subscribe(connection.createInbox());
        connection.publish("$JS.API.CONSUMER.MSG.NEXT.S.c", inbox.getSubject(), json("{'batch':11,'group':'a'}"));
        String pin = inbox.nextMessage(TIMEOUT).getHeaders().getFirst("Nats-Pin-Id");
        for (int i = 1; i < 10; i++) {
            inbox.nextMessage(TIMEOUT);
        }

        ConsumerInfo reset = streams.resetConsumer("S", "c", 7);

        assertThat(reset.getDelivered().getConsumerSequence()).isZero();
        assertThat(reset.getAckFloor().getStreamSequence()).isEqualTo(6);
        assertThat(reset.getNumPending()).isEqualTo(4);
        Message again = inbox.nextMessage(TIMEOUT);
        assertThat(again.metaData().streamSequence()).isEqualTo(7);
        assertThat(again.metaData().consumerSequence()).isOne();
        assertThat(again.getHeaders().getFirst("Nats-Pin-Id")).isEqualTo(pin);
        assertThat(api("CONSUMER.RESET.S.c", "").get("reset_seq").asInt()).isEqualTo(7);
    }

    @Test
    void aResetBeyondTheEndSkipsTheMessagesBeforeThatSequence() throws Exception {
        create("d", "");
        assertThat(streams.resetConsumer("S", "d", 13).getNumPending()).isZero();
        stop();
        open();
        for (int i = 0; i < 3; i++) {
            connection.request("S", new byte[1], TIMEOUT);
        }
        assertThat(streams.getConsumerInfo("S", "d").getNumPending()).isOne();
        assertThat(next("d").metaData().streamSequence()).isEqualTo(13);
    }

    @Test
    void aResetOfLastPerSubjectChoosesTheLastMessagesAgain() throws Exception {
        create("d", ",'deliver_policy':'last_per_subject','filter_subject':'S'");
        assertThat(next("d").metaData().streamSequence()).isEqualTo(10);
        connection.request("S", new byte[1], TIMEOUT);
        assertThat(streams.resetConsumer("S", "d").getNumPending()).isOne();
        assertThat(next("d").metaData().streamSequence()).isEqualTo(11);
    }

    @Test
    void overlappingResetsAreAllAnswered() throws Exception {
        create("d", "");
        Message delivery = next("d");
        Subscription replies = connection.subscribe(connection.createInbox());
        delivery.ack();
        for (int i = 0; i < 20; i++) {
            connection.publish("$JS.API.CONSUMER.RESET.S.d", replies.getSubject(), json("{'seq':6}"));
        }
        for (int i = 0; i < 20; i++) {
            assertThat(new String(replies.nextMessage(TIMEOUT).getData(), UTF_8))
                    .containsAnyOf("\"reset_seq\":6", "another reset is in progress");
        }
        assertThat(next("d").metaData().streamSequence()).isEqualTo(6);
    }

    @Test
    void anInvalidRequestNamesTheValueAndTheLimit() throws Exception {
        create("from5", ",'deliver_policy':'by_start_sequence','opt_start_seq':5");
        create("last", ",'deliver_policy':'last'");
        api("STREAM.CREATE.I", "{'name':'I','retention':'interest'}");
        api("CONSUMER.CREATE.I.d", "{'stream_name':'I','config':{'durable_name':'d'}}");

        assertThat(error("RESET.S.from5", "{'seq':4}")).contains("10204", "sequence 4, minimum 5");
        assertThat(error("RESET.I.d", "{'seq':2}")).contains("10204", "sequence 2, maximum 1");
        assertThat(error("RESET.S.last", "{'seq':4}")).contains("10204", "deliver policy last");
        assertThat(error("RESET.S.from5", "{'sequence':6}")).contains("10025", "sequence");
        assertThat(error("PAUSE.S.from5", "{'pause_until':'soon'}")).contains("10025");
        assertThat(error("PAUSE.S.missing", "")).contains("10014");
        assertThat(next("from5").metaData().streamSequence()).isEqualTo(5);
    }

    private JsonNode create(String name, String settings) throws Exception {
        JsonNode info = api(
                "CONSUMER.CREATE.S." + name,
                "{'stream_name':'S','config':{'durable_name':'" + name
                        + "','ack_policy':'explicit','ack_wait':600000000000" + settings + "}}");
        assertThat(info.get("error")).isNull();
        return info;
    }

    private Message next(String consumer) throws Exception {
        return pull(consumer, "{'batch':1}");
    }

    private Message pull(String consumer, String body) throws Exception {
        Subscription inbox = connection.subscribe(connection.createInbox());
        connection.publish("$JS.API.CONSUMER.MSG.NEXT.S." + consumer, inbox.getSubject(), json(body));
        Message reply = inbox.nextMessage(TIMEOUT);
        inbox.unsubscribe();
        return reply;
    }

    private String error(String consumerCall, String body) throws Exception {
        return api("CONSUMER." + consumerCall, body).path("error").toString();
    }

    private JsonNode api(String call, String body) throws Exception {
        return JSON.readTree(
                connection.request("$JS.API." + call, json(body), TIMEOUT).getData());
    }

    private static byte[] json(String body) {
        return body.replace('\'', '"').getBytes(UTF_8);
    }
}
