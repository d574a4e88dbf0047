package dev.stationmaster.engine.ingest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.contract.RejectionHeaders;
import dev.stationmaster.engine.deadletter.DeadLetterWriter;
import dev.stationmaster.engine.delivery.FakeRouter;
import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.meta.SchemaRef;
import dev.stationmaster.engine.meta.StationRef;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.stationapi.StationWorld;
import dev.stationmaster.metadata.DeadLetter;
import dev.stationmaster.metadata.DeadLetterStore;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SchemaCheckTest {
    private static final String ORDER =
            "{\"type\":\"record\",\"name\":\"Order\",\"fields\":[{\"name\":\"amount\",\"type\":\"int\"}]}";
    private static final String GOOD = "{\"amount\":1}";
    private static final String BAD = "{\"amount\":\"one\"}";

    private final StationWorld world = new StationWorld();
    private final DeadLetterStore letters = world.stores.deadLetters();
    private final DeadLetterWriter writer = new DeadLetterWriter(world, new FakeRouter(), Optional.of(letters), 1);
    private long now;
    private final Publishers publishers = new Publishers(() -> now);
    private final SchemaCheck check = new SchemaCheck(world, writer, publishers);

    @BeforeEach
    void open() {
        writer.start();
        world.ask(
                "$memphis_station_creations",
                "{\"name\":\"my.orders\",\"partitions_number\":2,\"username\":\"root\","
                        + "\"dls_configuration\":{\"schemaverse\":true}}");
        enforce(true);
    }

    @AfterEach
    void close() {
        writer.close();
        world.close();
    }

    private void enforce(boolean enforced) {
        SchemaRef schema = new SchemaRef("order", "avro", 1, ORDER, "", Map.of(), 1);
        world.updateStation(
                "my.orders", StationRef.Change.ofSchema("order", enforced).with(schema));
    }

    private JetStreamError publish(String payload, String reply) {
        return publish(payload, reply, StationWorld.JS);
    }

    private JetStreamError publish(String payload, String reply, ClientIdentity from) {
        StreamRef second = world.stations.get("my.orders").partitions().getLast();
        return check.problem(
                second,
                new Message(
                        "my#orders$2.final",
                        reply,
                        HeaderBlock.of("$memphis_producedBy", "till"),
                        payload.getBytes(StandardCharsets.UTF_8)),
                from);
    }

    @Test
    void whoWaitsHearsOfStationRuleAndField() {
        assertThat(publish(GOOD, "inbox")).isNull();
        JetStreamError problem = publish(BAD, "inbox");
        assertThat(problem.code()).isEqualTo(400);
        assertThat(problem.description())
                .startsWith("message rejected by station my.orders because it does not match schema order: amount ")
                .endsWith("(rule type, field amount)");
        enforce(false);
        assertThat(publish(BAD, "inbox")).isNull();
    }

    @Test
    void aRejectedProducerHasARejectedRateAndNoStoredRate() {
        for (int i = 0; i < 60; i++) {
            now += 100_000_000;
            publish(BAD, "inbox");
        }
        Map<Long, Integer> partitions =
                Map.of(world.stations.get("my.orders").partitions().getLast().id(), 2);

        assertThat(publishers.of(partitions)).singleElement().satisfies(producer -> {
            assertThat(producer.name()).isEqualTo("till");
            assertThat(producer.perSecond()).isEmpty();
            assertThat(producer.and(producer).rejectedPerSecond()).isBetween(19.0, 21.0);
            assertThat(producer.lastRejectedMillis()).isNotNull();
        });
        assertThat(publishers.rejectedByStation()).isEqualTo(Map.of("my.orders", 60L));
    }

    @Test
    void aRejectedMessageBecomesADeadLetterWhereTheStationKeepsThem() {
        assertThat(publish("\"copy of a dead letter\"", "inbox", ClientIdentity.ofNode(1)))
                .isNotNull();
        publish(GOOD, "");
        assertThat(publish(BAD, "inbox")).isNotNull();
        world.updateStation("my.orders", new StationRef.Change(null, false, null, null));
        assertThat(publish("{}", "")).isNotNull();
        world.updateStation("my.orders", new StationRef.Change(null, true, null, null));
        assertThat(publish("[]", "")).isNotNull();
        await().atMost(Duration.ofSeconds(60))
                .until(() -> letters.countByStation().getOrDefault("my.orders", 0L) == 2);
        var rows = letters.list(DeadLetterStore.Filter.ofAll(10, 100));
        assertThat(rows).extracting(row -> new String(row.payload())).containsExactlyInAnyOrder(BAD, "[]");
        assertThat(rows)
                .allMatch(row -> row.kind() == DeadLetter.Kind.SCHEMA
                        && row.partition() == 2
                        && row.headers().containsKey(RejectionHeaders.PARTITION_KNOWN)
                        && row.producer().equals("till")
                        && !row.reason().isEmpty());
    }
}
