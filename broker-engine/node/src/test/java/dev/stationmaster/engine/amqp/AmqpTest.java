package dev.stationmaster.engine.amqp;

import static dev.stationmaster.engine.amqp.Clients.bytes;
import static dev.stationmaster.engine.amqp.Clients.consume;
import static dev.stationmaster.engine.amqp.Clients.declare;
import static dev.stationmaster.engine.amqp.Clients.drain;
import static dev.stationmaster.engine.amqp.Clients.outcomeOf;
import static dev.stationmaster.engine.amqp.Clients.publish;
import static dev.stationmaster.engine.amqp.Clients.text;
import static dev.stationmaster.engine.boot.InProcessCluster.ROOT;
import static dev.stationmaster.testing.Eventually.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.GetResponse;
import com.rabbitmq.client.Return;
import dev.stationmaster.engine.amqp.Clients.Inbox;
import dev.stationmaster.engine.boot.InProcessCluster;
import dev.stationmaster.engine.stationclient.PublishResult;
import dev.stationmaster.metadata.DeadLetter;
import dev.stationmaster.testing.IntegrationTest;
import dev.stationmaster.testing.TestRun;
import dev.stationmaster.testing.WithCluster;
import io.nats.client.api.MessageInfo;
import io.nats.client.impl.Headers;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Two connections on different nodes of three.
@IntegrationTest
class AmqpTest {

    @WithCluster(nodes = 3)
    private static InProcessCluster cluster;

    private Connection here;
    private Connection there;
    private Channel first;
    private Channel second;

    @BeforeAll
    static void start() throws Exception {
        // The first declaration creates the topology stream, which can time out on a busy machine.
        await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(AmqpTest::declareAndDeleteQueue);
    }

    private static void declareAndDeleteQueue() throws Exception {
        Connection connection = Clients.connect(cluster, 1, ROOT);
        try {
            Channel channel = Clients.confirming(connection);
            declare(channel, "warm-up");
            channel.queueDelete("warm-up");
        } finally {
            connection.abort();
        }
    }

    @BeforeEach
    void connect() throws Exception {
        here = Clients.connect(cluster, 1, ROOT);
        there = Clients.connect(cluster, 2, ROOT);
        first = Clients.confirming(here);
        second = Clients.confirming(there);
    }

    @AfterEach
    void disconnect() {
        here.abort();
        there.abort();
    }

    @Test
    void aLargeMessageArrivesWithItsTypedPropertiesAndIsRemovedByItsAck() throws Exception {
        declare(first, "orders");
        byte[] body = new byte[300_000];
        new Random(TestRun.seed()).nextBytes(body);
        Map<String, Object> headers =
                Map.of("count", (short) 7, "nested", Map.of("price", new BigDecimal("1.50")), "unit", "kg");
        second.basicPublish(
                "",
                "orders",
                properties()
                        .headers(headers)
                        .deliveryMode(2)
                        .contentType("a/b")
                        .userId("Root")
                        .build(),
                body);
        second.waitForConfirmsOrDie(TIMEOUT.toMillis());

        MessageInfo stored = cluster.nats().jetStreamManagement().getMessage("orders$1", 1);
        assertThat(stored.getHeaders().getFirst("unit")).isEqualTo("kg");
        assertThat(stored.getHeaders().getFirst("content-type")).isEqualTo("a/b");
        Delivery delivery = consume(first, "orders").next();
        assertThat(delivery.getBody()).isEqualTo(body);
        assertThat(delivery.getEnvelope().getRoutingKey()).isEqualTo("orders");
        assertThat(delivery.getProperties().getDeliveryMode()).isEqualTo(2);
        assertThat(delivery.getProperties().getUserId()).isEqualTo("Root");
        assertThat(delivery.getProperties().getHeaders())
                .containsEntry("count", (short) 7)
                .containsEntry("nested", headers.get("nested"));
        first.basicAck(delivery.getEnvelope().getDeliveryTag(), false);
        first.close();
        assertThat(cluster.lag("orders", 1, "amqp")).isZero();
    }

    @Test
    void exchangesRouteOneCopyToEachQueueAsSoonAsTheyAreBound() throws Exception {
        declare(first, "Routed A");
        declare(first, "routed-b");
        first.exchangeDeclare("events", "topic");
        first.exchangeDeclare("by-header", "headers", false, true, true, null);
        first.queueBind("Routed A", "events", "eu.#");
        first.queueBind("Routed A", "events", "*.paid");
        first.exchangeBind("by-header", "events", "#");
        first.exchangeBind("events", "by-header", "", Map.of("kind", 2));
        first.queueBind("routed-b", "by-header", "", Map.of("kind", 2));

        publish(second, "events", "eu.paid", "both patterns");
        publish(
                second,
                "events",
                "us.open",
                properties().headers(Map.of("kind", 2L)).build(),
                "cycle");
        publish(
                second,
                "events",
                "us.open",
                properties().headers(Map.of("BCC", List.of("eu"))).build(),
                "blind");
        first.queueUnbind("Routed A", "events", "eu.#");
        publish(second, "events", "eu.open", "unbound");

        assertThat(text(first.basicGet("Routed A", true).getBody())).isEqualTo("both patterns");
        assertThat(first.basicGet("Routed A", true).getProps().getHeaders()).isEmpty();
        assertThat(first.basicGet("Routed A", true)).isNull();
        assertThat(drain(first, "routed-b")).containsExactly("cycle");

        first.exchangeUnbind("events", "by-header", "", Map.of("kind", 2L));
        first.queueDelete("routed-b");
        assertThat(outcomeOf(() -> second.exchangeDeclarePassive("by-header"))).startsWith("404");
    }

    @Test
    void anUnroutableMandatoryMessageIsReturnedBeforeItsConfirm() throws Exception {
        BlockingQueue<Return> returned = new LinkedBlockingQueue<>();
        first.addReturnListener(returned::add);

        first.basicPublish("amq.direct", "nowhere", false, null, bytes("dropped"));
        first.basicPublish("", "nowhere", true, null, bytes("returned"));
        first.waitForConfirmsOrDie(TIMEOUT.toMillis());

        assertThat(returned).singleElement().satisfies(message -> {
            assertThat(message.getReplyCode()).isEqualTo(312);
            assertThat(text(message.getBody())).isEqualTo("returned");
        });
    }

    @Test
    void onlyAMessageThatViolatesTheSchemaIsNacked() throws Exception {
        cluster.createStation("typed", 1, "message_age_sec", "{\"type\":\"object\"}");
        await().atMost(TIMEOUT).until(() -> hasStation(1, "typed"));
        await().atMost(TIMEOUT)
                .until(() -> PublisherConfirms.areAcked(
                        first, () -> first.basicPublish("", "typed", true, null, bytes("{}"))));
        Channel channel = Clients.confirming(here);
        List<String> nacks = Collections.synchronizedList(new ArrayList<>());
        channel.addConfirmListener((_, _) -> {}, (number, isMultiple) -> nacks.add(number + " " + isMultiple));

        for (String text : List.of("{}", "{}", "[]", "{}")) {
            channel.basicPublish("", "typed", null, bytes(text));
        }

        channel.waitForConfirms(TIMEOUT.toMillis());
        assertThat(nacks).containsExactly("3 false");
        assertThat(cluster.nats().jetStreamManagement().getConsumerNames("typed$1"))
                .isEmpty();
        Channel unconfirmed = here.createChannel();
        unconfirmed.basicPublish("", "typed", null, bytes("[]"));
        assertThat(outcomeOf(() -> unconfirmed.queueDeclarePassive("typed")))
                .startsWith("406")
                .contains("does not match schema typed");
    }

    @Test
    void aChangedPrefetchAppliesToARunningConsumerOfAStation() throws Exception {
        cluster.createStation("prefetched", 1);
        fill("prefetched", 6);
        second.basicQos(1);
        Inbox inbox = consume(second, "prefetched");
        assertThat(inbox.nextText()).isEqualTo("0");
        assertThat(second.queueDeclarePassive("prefetched").getMessageCount()).isEqualTo(5);

        second.basicQos(3);
        assertThat(List.of(inbox.nextText(), inbox.nextText())).containsExactly("1", "2");
        assertThat(second.queueDeclarePassive("prefetched").getMessageCount()).isEqualTo(3);

        second.basicQos(1);
        second.basicAck(3, true);
        assertThat(inbox.nextText()).isEqualTo("3");
        assertThat(second.queueDeclarePassive("prefetched").getMessageCount()).isEqualTo(2);
    }

    @Test
    void aGlobalPrefetchIsSharedByTheConsumersOfAChannel() throws Exception {
        fill("shared-a", 2);
        fill("shared-b", 2);
        second.basicQos(3, true);
        Inbox a = consume(second, "shared-a");
        assertThat(List.of(a.nextText(), a.nextText())).containsExactly("0", "1");

        Inbox b = consume(second, "shared-b");
        assertThat(b.nextText()).isEqualTo("0");
        assertThat(second.queueDeclarePassive("shared-b").getMessageCount()).isOne();
        second.basicAck(1, false);
        assertThat(b.nextText()).isEqualTo("1");
    }

    @Test
    void requeuedMessagesAreCountedAndRedeliveredInOrder() throws Exception {
        fill("requeued", 3);
        assertThat(second.basicGet("requeued", false).getMessageCount()).isEqualTo(2);
        second.basicGet("requeued", false);

        second.basicNack(2, true, true);
        assertThat(second.queueDeclarePassive("requeued").getMessageCount()).isEqualTo(3);
        assertThat(second.basicGet("requeued", false).getEnvelope().isRedeliver())
                .isTrue();
        second.basicRecover();
        assertThat(text(second.basicGet("requeued", false).getBody())).isEqualTo("0");
        second.close();

        assertThat(drain(first, "requeued")).containsExactly("0", "1", "2");
        first.basicAck(1, false);
        assertThat(outcomeOf(() -> first.basicQos(1))).isEqualTo("406 PRECONDITION_FAILED - unknown delivery tag 1");
    }

    @Test
    void aCanceledConsumerCanStillAcknowledge() throws Exception {
        fill("canceled", 2);
        second.basicQos(1);
        Inbox inbox = consume(second, "canceled");
        long tag = inbox.next().getEnvelope().getDeliveryTag();

        second.basicCancel(inbox.tag);
        second.basicAck(tag, false);
        second.close();

        assertThat(drain(first, "canceled")).containsExactly("1");
    }

    @Test
    void aRejectedMessageIsADeadLetterThatCanBeResent() throws Exception {
        declare(first, "poison");
        publish(first, "", "poison", properties().priority(4).build(), "bad");
        Inbox inbox = consume(second, "poison");

        second.basicReject(inbox.next().getEnvelope().getDeliveryTag(), false);
        cluster.resend(await().atMost(TIMEOUT)
                .until(() -> cluster.deadLetters("poison"), rows -> !rows.isEmpty())
                .getFirst());

        Delivery resent = inbox.next();
        assertThat(resent.getProperties().getPriority()).isEqualTo(4);
        second.basicAck(resent.getEnvelope().getDeliveryTag(), false);
        await().atMost(TIMEOUT).until(() -> cluster.deadLetters("poison").isEmpty());
    }

    @Test
    void aDeadLetterExchangeGetsRejectedAndExhaustedMessagesWithTheirHistory() throws Exception {
        first.exchangeDeclare("dlx", "direct");
        declare(first, "parked");
        first.queueBind("parked", "dlx", "work");
        first.queueDeclare("work", true, false, false, Map.of("x-dead-letter-exchange", "dlx", "x-delivery-limit", 1));
        publish(first, "", "work", "rejected");
        publish(first, "", "work", "exhausted");

        second.basicReject(second.basicGet("work", false).getEnvelope().getDeliveryTag(), false);
        second.basicReject(second.basicGet("work", false).getEnvelope().getDeliveryTag(), true);
        second.basicReject(second.basicGet("work", false).getEnvelope().getDeliveryTag(), true);

        Inbox parked = consume(first, "parked");
        assertThat(parked.next().getProperties().getHeaders().get("x-death").toString())
                .contains("reason=rejected", "count=1", "queue=work", "routing-keys=[work]");
        assertThat(parked.next().getProperties().getHeaders().get("x-first-death-reason"))
                .hasToString("delivery_limit");
        first.queueUnbind("parked", "dlx", "work");
        publish(first, "", "work", "without route");
        second.basicReject(second.basicGet("work", false).getEnvelope().getDeliveryTag(), false);
        assertThat(await().atMost(TIMEOUT).until(() -> cluster.deadLetters("work"), rows -> !rows.isEmpty()))
                .extracting(DeadLetter::reason)
                .containsExactly("rejected; exchange 'dlx' has no route for it");
    }

    @Test
    void anExclusiveQueueIsLockedAndEndsWithItsConnection() throws Exception {
        String queue = first.queueDeclare("", false, true, false, null).getQueue();
        publish(second, "", queue, "from anyone");

        assertThat(outcomeOf(() -> consume(second, queue))).startsWith("405");
        assertThat(drain(first, queue)).containsExactly("from anyone");
        here.close();
        assertThat(hasStation(1, queue)).isFalse();
    }

    @Test
    void anAutoDeleteQueueEndsWithItsLastConsumerOnAnyNode() throws Exception {
        first.queueDeclare("passing", false, false, true, null);
        Inbox local = consume(first, "passing");
        consume(second, "passing");
        await().atMost(TIMEOUT).until(() -> first.queueDeclarePassive("passing").getConsumerCount() == 2);
        assertThat(outcomeOf(() -> here.createChannel().queueDelete("passing", true, false)))
                .startsWith("406");
        assertThat(outcomeOf(() -> here.createChannel()
                        .basicConsume("passing", true, "", false, true, null, new DefaultConsumer(null))))
                .isEqualTo("403 ACCESS_REFUSED - queue 'passing' is in exclusive use");

        first.basicCancel(local.tag);
        assertThat(hasStation(1, "passing")).isTrue();
        second.close();
        await().atMost(TIMEOUT).until(() -> !hasStation(1, "passing"));
    }

    @Test
    void deletingAQueueCancelsItsConsumersAndRemovesItsBindings() throws Exception {
        fill("doomed", 3);
        first.queueBind("doomed", "amq.fanout", "");
        second.basicQos(1);
        Inbox inbox = consume(second, "doomed");
        inbox.next();

        assertThat(first.queueDelete("doomed").getMessageCount()).isEqualTo(2);
        assertThat(inbox.canceled.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isEqualTo(inbox.tag);
        second.basicAck(1, false);
        declare(second, "doomed");
        publish(second, "amq.fanout", "", "unbound");
        assertThat(drain(second, "doomed")).isEmpty();
    }

    @Test
    void concurrentDeclarationsCreateOneQueueThatOwnsItsStation() throws Exception {
        first.queueDeclareNoWait("raced", true, false, false, null);
        declare(second, "raced");
        publish(first, "", "raced", "a");

        assertThat(outcomeOf(() -> second.queueDeclare("raced", true, false, false, Map.of("x-max-length", 5))))
                .endsWith("inequivalent arg 'x-max-length' for queue 'raced': received 5 but current is none");
        assertThat(first.queuePurge("raced").getMessageCount()).isOne();
        first.queueDelete("raced");
        assertThat(hasStation(1, "raced")).isFalse();
    }

    @Test
    void purgingAndDeletingAStationOfOthersActOnlyOnTheGroup() throws Exception {
        cluster.createStation("sensors", 2);
        cluster.nats()
                .jetStream()
                .publish(
                        "sensors$1.final",
                        new Headers()
                                .put("Content-Type", "a/b")
                                .put("unit", "C")
                                .put("sm-amqp", "AQ=="),
                        bytes("21"));
        cluster.nats().jetStream().publish("sensors$2.final", bytes("22"));
        declare(first, "sensors");

        GetResponse response = first.basicGet("sensors/billing", true);
        assertThat(response.getProps().getContentType()).isEqualTo("a/b");
        assertThat(response.getProps().getHeaders()).containsOnlyKeys("unit");
        assertThat(first.queuePurge("sensors").getMessageCount()).isEqualTo(2);
        first.queueDelete("sensors");

        assertThat(drain(first, "sensors/billing")).containsExactly("22");
        assertThat(cluster.nats().jetStreamManagement().getConsumerNames("sensors$1"))
                .containsExactly("billing");
        assertThat(outcomeOf(() -> first.queueBind("sensors/billing", "amq.direct", "k")))
                .contains("cannot be bound");
    }

    @Test
    void lengthAndAgeLimitsDropMessages() throws Exception {
        first.queueDeclare("short", true, false, false, Map.of("x-max-length", 2));
        first.queueDeclare("fresh", true, false, false, Map.of("x-message-ttl", 1));
        publish(first, "", "short", "dropped");
        publish(first, "", "short", properties().expiration("0").build(), "expired");
        publish(first, "", "short", properties().expiration("3600000").build(), "kept");

        publish(first, "", "fresh", "old");
        // Its time of life is as long as that of "expired", and began later.
        await().atMost(TIMEOUT).until(() -> first.queueDeclarePassive("fresh").getMessageCount() == 0);
        assertThat(drain(first, "short")).containsExactly("kept");
    }

    @Test
    void aDirectReplyReachesItsChannelFromAnotherNode() throws Exception {
        declare(first, "rpc");
        Inbox replies = consume(first, "amq.rabbitmq.reply-to", true);
        publish(first, "", "rpc", properties().replyTo("amq.rabbitmq.reply-to").build(), "question");
        String address = second.basicGet("rpc", true).getProps().getReplyTo();
        await().atMost(TIMEOUT)
                .until(() -> outcomeOf(() -> there.createChannel().queueDeclarePassive(address))
                        .equals("ok"));

        publish(second, "", address, properties().correlationId("7").build(), "response");

        Delivery reply = replies.next();
        assertThat(text(reply.getBody())).isEqualTo("response");
        assertThat(reply.getProperties().getCorrelationId()).isEqualTo("7");
        first.basicCancel(replies.tag);
        assertThat(outcomeOf(() -> first.queueDeclarePassive(address))).startsWith("404");
    }

    @Test
    void amqTopicJoinsTheTopicsOfBothProtocols() throws Exception {
        cluster.createStation("plant", 1);
        declare(first, "alarms");
        first.queueBind("alarms", "amq.topic", "*.*.alarm");

        // No AMQP client has ever connected to node 3.
        await().atMost(TIMEOUT).until(() -> hasStation(3, "alarms"));
        assertThat(Clients.publishTopic(cluster, 3, ROOT, "plant/1/alarm", "fire"))
                .isInstanceOf(PublishResult.Stored.class);
        publish(second, "amq.topic", "plant.2.alarm", "flood");
        publish(second, "amq.topic", "house.2.alarm", "burglar");

        com.rabbitmq.client.Envelope copy = first.basicGet("alarms", true).getEnvelope();
        assertThat(copy.getExchange() + " " + copy.getRoutingKey()).isEqualTo("amq.topic plant.1.alarm");
        assertThat(drain(first, "alarms")).containsExactly("flood", "burglar");
        assertThat(cluster.nats().jetStreamManagement().getMessage("plant$1", 2).getSubject())
                .isEqualTo("plant$1.final.2.alarm");
        assertThat(cluster.nats().jetStreamManagement().getMessage("mqtt$1", 1).getSubject())
                .isEqualTo("mqtt$1.final.house.2.alarm");
    }

    @Test
    void confirmedMessagesKeepTheirOrderAcrossALeaderChange() throws Exception {
        declare(first, "moving");
        Inbox inbox = consume(second, "moving");
        for (int i = 0; i < 3000; i++) {
            first.basicPublish("", "moving", null, bytes("" + i));
            if (i == 1500) {
                cluster.changeLeader("moving$1");
            }
        }
        first.waitForConfirmsOrDie(TIMEOUT.toMillis());

        for (int i = 0; i < 3000; i++) {
            assertThat(inbox.nextText()).isEqualTo("" + i);
        }
    }

    private void fill(String queue, int count) throws Exception {
        declare(first, queue);
        for (int i = 0; i < count; i++) {
            publish(first, "", queue, "" + i);
        }
    }

    private static boolean hasStation(int node, String name) {
        return cluster.services(node)
                .openDetached("", "test", "test")
                .station(name)
                .isPresent();
    }

    private static AMQP.BasicProperties.Builder properties() {
        return new AMQP.BasicProperties.Builder();
    }
}
