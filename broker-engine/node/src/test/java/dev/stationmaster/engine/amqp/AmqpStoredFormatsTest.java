package dev.stationmaster.engine.amqp;

import static dev.stationmaster.engine.amqp.Clients.bytes;
import static dev.stationmaster.engine.amqp.Clients.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.amqpcodec.Envelope;
import dev.stationmaster.engine.amqpcodec.FieldTable;
import dev.stationmaster.engine.amqpcodec.FieldValue;
import dev.stationmaster.engine.amqpcodec.MessageProperties.Property;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// These bytes are on users' disks: later builds must read them.
class AmqpStoredFormatsTest {
    private static final String EXCHANGE = """
            {"version":1,"name":"logs","type":"topic","durable":true,"auto_delete":false,"internal":true}""";
    private static final String BINDING = """
            {"version":1,"source":"logs","destination":"Errors","to_exchange":false,"key":"*.error",\
            "arguments":"AWFsAAAAAAAAAAc=","user":"ada"}""";
    private static final String QUEUE = """
            {"version":1,"name":"Errors","station":"errors-1","group":"amqp","group_only":false,"station_id":12,\
            "state":"consumed","user":"ada","connection":"c","process":"p","durable":true,"exclusive":false,\
            "auto_delete":true,"message_ttl_ms":-1,"expires_ms":5000,"max_length":-1,"delivery_limit":3,\
            "dead_letter_exchange":"","dead_letter_routing_key":"dead"}""";

    @Test
    void anExchange() {
        Exchange exchange = new Exchange("logs", Exchange.Type.TOPIC, true, false, true);

        assertThat(text(TopologyFormat.encode(exchange))).isEqualTo(EXCHANGE);
        assertThat(TopologyFormat.decodeExchange(withUnknownField(EXCHANGE))).isEqualTo(exchange);
        assertThat(TopologyFormat.exchangeKey("logs"))
                .isEqualTo("exchange/98f38f12db221a8cf8ca7aadfdcd759b01d52eb4ebb3eedbb2d97e92805c6960");
    }

    @Test
    void aBinding() {
        Binding binding =
                new Binding("logs", "Errors", false, "*.error", FieldTable.EMPTY.with("a", FieldValue.of(7)), "ada");

        assertThat(text(TopologyFormat.encode(binding))).isEqualTo(BINDING);
        assertThat(TopologyFormat.decodeBinding(withUnknownField(BINDING))).isEqualTo(binding);
        assertThat(TopologyFormat.keyOf(binding))
                .isEqualTo("binding/d352dd78cf25972e18f084a5bf2616dddc9b6a08da47716b1c99fd842b69e875");
    }

    @Test
    void aBindingWithSeveralUsersHasVersion3() {
        String stored = BINDING.replace("\"version\":1", "\"version\":3").replace("}", ",\"later_users\":[\"bea\"]}");

        Binding binding = TopologyFormat.decodeBinding(Clients.bytes(stored));

        assertThat(binding.users()).isEqualTo(new RouteUsers("ada", List.of("bea")));
        assertThat(text(TopologyFormat.encode(binding))).isEqualTo(stored);
    }

    @Test
    void aQueue() {
        Queue queue = new Queue(
                "Errors",
                new QueueAddress("errors-1", "amqp", false),
                new QueueSettings(
                        true,
                        false,
                        true,
                        QueueArguments.parse(FieldTable.EMPTY
                                .with("x-expires", FieldValue.of(5000))
                                .with("x-delivery-limit", FieldValue.of(3))
                                .with("x-dead-letter-exchange", FieldValue.of(""))
                                .with("x-dead-letter-routing-key", FieldValue.of("dead")))),
                Queue.Kind.UNMIGRATED,
                new Queue.Declarer("ada", "c", "p"),
                Queue.State.CONSUMED,
                12,
                4);

        assertThat(text(TopologyFormat.encode(queue))).isEqualTo(QUEUE);
        assertThat(TopologyFormat.decodeQueue(withUnknownField(QUEUE), 4)).isEqualTo(queue);
        assertThat(TopologyFormat.queueKey("Errors"))
                .isEqualTo("queue/cb702378f31507efa79a2a2c6046050bc9f578f149c88e3c0a3d9532ab4b5300");
    }

    @Test
    void aQueueWithAPolicy() {
        String stored = """
                {"version":2,"name":"jobs","station":"jobs","group":"amqp","group_only":false,"station_id":12,\
                "state":"ready","user":"ada","connection":"c","process":"p","durable":true,"exclusive":false,\
                "auto_delete":false,"kind":"policy","arguments":"DngtbWF4LXByaW9yaXR5bAAAAAAAAAAK"}""";

        Queue queue = TopologyFormat.decodeQueue(withUnknownField(stored), 4);

        assertThat(queue.groupSpec().queue().orElseThrow().format()).isEqualTo("overflow=drop-head max-priority=10");
        assertThat(text(TopologyFormat.encode(queue))).isEqualTo(stored);
    }

    @Test
    void aLaterVersionIsNotMisread() {
        assertThatThrownBy(() -> TopologyFormat.decodeExchange(bytes(EXCHANGE.replace(":1,", ":4,"))))
                .hasMessage("The record has version 4, but this build reads up to version 3");
    }

    @Test
    void anEnvelope() {
        byte[] stored = FrameClient.hex("01 0178 016b 9000 03612f62 02");

        Envelope envelope = Envelope.decode(stored).orElseThrow();

        assertThat(envelope.exchange()).isEqualTo("x");
        assertThat(envelope.routingKey()).isEqualTo("k");
        assertThat(envelope.properties().text(Property.CONTENT_TYPE)).contains("a/b");
        assertThat(envelope.encode()).isEqualTo(stored);
        for (int length = 0; length < stored.length; length++) {
            assertThat(Envelope.decode(Arrays.copyOf(stored, length))).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "orders, orders, amqp",
        "sensors/billing, sensors, billing",
        "Errors, errors-cb702378f31507ef, amqp",
        "missing/billing, missing-billing-1f6cef4bf45898ee, amqp",
        "_ü, queue-d450f43564e0b94f, amqp"
    })
    void theStationOfAQueue(String queue, String station, String group) {
        assertThat(QueueAddress.of(queue, "sensors"::equals))
                .isEqualTo(new QueueAddress(station, group, !group.equals("amqp")));
    }

    private static byte[] withUnknownField(String json) {
        return bytes("{\"later\":[1]," + json.substring(1));
    }
}
