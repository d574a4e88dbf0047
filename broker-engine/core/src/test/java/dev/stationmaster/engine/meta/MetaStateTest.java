package dev.stationmaster.engine.meta;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.SchemaTerm;
import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.testing.TestRun;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class MetaStateTest {
    private final MetaState state = new MetaState();
    private final MetaDirectory directory = new MetaDirectory();

    private MetaState.Answer apply(MetaCommand command) {
        MetaState.Answer answer = state.apply(MetaCodec.decode(MetaCodec.encode(command)), 1_000);
        directory.show(state, 1);
        return answer;
    }

    private static MetaCommand.CreateStream stream(String name, String... subjects) {
        return new MetaCommand.CreateStream(StreamConfig.of(name, List.of(subjects)), List.of("r1-1", "r1-2", "r1-3"));
    }

    private static MetaCommand.CreateStation station(String name, int partitions) {
        StationRef.Settings settings = new StationRef.Settings(
                "message_age_sec", 3600, "file", 3, 120_000, partitions, true, true, "", false, "", false);
        return new MetaCommand.CreateStation(
                name, settings, StreamConfig.of("template", List.of()), List.of("r3-1", "r3-2", "r3-3"), "root", 7);
    }

    private static long idOf(MetaState.Answer answer) {
        return ((MetaState.Answer.Of) answer).owner().id();
    }

    @Test
    void aStreamIsFoundOnlyBetweenReadyAndDelete() {
        long id = idOf(apply(stream("A", "a.*")));
        assertThat(directory.streamFor("a.b")).isNull();
        apply(new MetaCommand.Ready(id));
        assertThat(directory.streamFor("a.b")).isNotNull();
        assertThat(directory.streamFor("a.b.c")).isNull();
        apply(new MetaCommand.Delete("A", false));
        assertThat(directory.stream("A")).isNull();
        assertThat(apply(stream("A", "z"))).isInstanceOf(MetaState.Answer.Refused.class);
        apply(new MetaCommand.Forget(id));
        assertThat(idOf(apply(stream("A", "z")))).isGreaterThan(id);
    }

    @Test
    void overlappingSubjectsAreRefusedAlsoThroughWildcards() {
        apply(stream("A", "a.*"));
        assertThat(apply(stream("B", "a.b"))).isInstanceOf(MetaState.Answer.Refused.class);
        assertThat(apply(stream("B", "*.b"))).isInstanceOf(MetaState.Answer.Refused.class);
        assertThat(apply(stream("B", ">"))).isInstanceOf(MetaState.Answer.Refused.class);
        assertThat(apply(stream("B", "b.>"))).isInstanceOf(MetaState.Answer.Of.class);
    }

    @Test
    void aStationThatIsGoneIsNobodysDeadLetterStation() {
        long dead = idOf(apply(station("dead.letters", 1)));
        long other = idOf(apply(station("other", 1)));
        long orders = idOf(apply(station("orders", 1)));
        List.of(dead, other, orders).forEach(id -> apply(new MetaCommand.Ready(id)));
        apply(new MetaCommand.ChangeStation("orders", new StationRef.Change(null, null, "dead.letters", "s")));
        apply(new MetaCommand.ChangeStation("other", new StationRef.Change(null, null, "orders", null)));
        apply(new MetaCommand.Delete("dead.letters", true));
        apply(new MetaCommand.ForgetStation(dead));
        assertThat(directory.station("orders").settings().dlsStation()).isEmpty();
        assertThat(directory.station("orders").settings().schema()).isEqualTo("s");
        assertThat(directory.station("other").settings().dlsStation()).isEqualTo("orders");
        assertThat(idOf(apply(station("dead.letters", 1)))).isGreaterThan(orders);
    }

    @Test
    void aStationSpreadsItsPartitionsOverTheGroups() {
        long id = idOf(apply(station("my.station", 3)));
        apply(new MetaCommand.Ready(id));
        StationRef station = directory.station("my#station");
        assertThat(station).isNotNull();
        assertThat(station.partitions())
                .extracting(StreamRef::name)
                .containsExactly("my#station$1", "my#station$2", "my#station$3");
        assertThat(station.partitions())
                .extracting(stream -> stream.group().name())
                .containsExactly("r3-1", "r3-2", "r3-3");
        assertThat(directory.streamFor("my#station$2.final"))
                .isEqualTo(station.partitions().get(1));
    }

    @Test
    void theImageHoldsEverything() {
        Random random = new Random(TestRun.seed());
        for (int at = 0; at < 50; at++) {
            switch (random.nextInt(4)) {
                case 0 -> apply(stream("S" + random.nextInt(10), "s" + random.nextInt(10)));
                case 1 -> apply(station("st" + random.nextInt(5), 1 + random.nextInt(4)));
                case 2 -> apply(new MetaCommand.Ready(random.nextInt(20)));
                default -> apply(new MetaCommand.Delete("S" + random.nextInt(10), false));
            }
        }
        apply(new MetaCommand.PutUsers(
                3, List.of(new UserRef("root", "root", "x", false, List.of(), List.of(), List.of(), List.of()))));
        long station = idOf(apply(station("with.schema", 1)));
        apply(new MetaCommand.Ready(station));
        apply(new MetaCommand.ChangeStation(
                "with.schema", StationRef.Change.ofSchema("order").with(schema("order", 1, 5))));
        assertThat(state.image().schemas()).hasSize(1);
        byte[] image = MetaCodec.JSON.writeValueAsBytes(state.image());
        MetaState copy = new MetaState();
        copy.restore(MetaCodec.JSON.readValue(image, MetaState.Image.class), 0);
        assertThat(copy.image()).isEqualTo(state.image());
        assertThat(copy.apply(stream("S1", "s1"), 5)).isEqualTo(state.apply(stream("S1", "s1"), 5));
    }

    private static SchemaRef schema(String name, int number, long revision) {
        return new SchemaRef(name, "json", number, "{}", "", Map.of("part", "{}"), revision);
    }

    @Test
    void theNewestCopyOfASchemaIsKeptWhileAStationHasIt() {
        for (String name : List.of("orders", "other")) {
            apply(new MetaCommand.Ready(idOf(apply(station(name, 1)))));
        }
        apply(new MetaCommand.PutSchema(schema("order", 1, 5)));
        assertThat(directory.schema("order")).as("no station has it").isNull();
        StationRef.Change attached = StationRef.Change.ofSchema("order").with(schema("order", 1, 5));
        apply(new MetaCommand.ChangeStation("orders", attached));
        apply(new MetaCommand.ChangeStation("other", attached));
        ActiveSchema first = directory.schema("order");
        assertThat(first).isNotNull();
        apply(new MetaCommand.PutSchema(schema("order", 7, 4)));
        assertThat(directory.schema("order")).as("older, and read once").isSameAs(first);
        apply(new MetaCommand.PutSchema(schema("order", 2, 6)));
        assertThat(directory.schema("order").ref().number()).isEqualTo(2);
        apply(new MetaCommand.ChangeStation("orders", StationRef.Change.ofSchema("")));
        assertThat(directory.schema("order")).isNotNull();
        apply(new MetaCommand.Delete("other", true));
        apply(new MetaCommand.ForgetStation(state.owners().getLast().id()));
        assertThat(directory.schema("order")).isNull();
    }

    @Test
    void messagesAreHeldAgainstASchemaWhereItsStationSaysSo() {
        apply(new MetaCommand.Ready(idOf(apply(station("orders", 2)))));
        StreamRef stream = directory.station("orders").partitions().getLast();
        StationRef.Change attached = StationRef.Change.ofSchema("order").with(schema("order", 1, 5));
        apply(new MetaCommand.ChangeStation("orders", attached));
        assertThat(directory.enforced(stream)).isNull();
        apply(new MetaCommand.ChangeStation("orders", StationRef.Change.ofSchema("order", true)));
        assertThat(directory.enforced(stream))
                .isSameAs(directory.schema("order"))
                .isNotNull();
        apply(new MetaCommand.ChangeStation(
                "orders", StationRef.Change.ofSchema("other").with(schema("other", 3, 6))));
        assertThat(directory.enforced(stream).ref().number()).isEqualTo(3);
        apply(new MetaCommand.ChangeStation("orders", StationRef.Change.ofSchema("")));
        assertThat(directory.enforced(stream)).isNull();
        apply(new MetaCommand.ChangeStation("orders", attached));
        assertThat(directory.enforced(stream)).isNull();
    }

    @Test
    void readsImagesAndChangesOfBeforeSchemasWereCopied() {
        apply(new MetaCommand.Ready(idOf(apply(station("orders", 1)))));
        ObjectNode image = (ObjectNode) MetaCodec.JSON.readTree(MetaCodec.JSON.writeValueAsBytes(state.image()));
        image.remove("schemas");
        ((ObjectNode) image.get("owners").get(0).get("station")).remove("enforced");
        MetaState copy = new MetaState();
        copy.restore(MetaCodec.JSON.treeToValue(image, MetaState.Image.class), 0);
        assertThat(copy.image()).isEqualTo(state.image());
        String change = "\12\1{\"name\":\"orders\",\"change\":{\"dlsPoison\":null,\"schema\":\"order\"}}";
        copy.apply(MetaCodec.decode(change.getBytes(StandardCharsets.US_ASCII)), 1_000);
        assertThat(copy.owners().getFirst().station().schema()).isEqualTo("order");
    }

    @Test
    void denyWinsOverAllow() {
        UserRef user = new UserRef(
                "ana", "application", "", true, List.of("orders.*"), List.of("*"), List.of("orders.secret"), List.of());
        assertThat(user.mayRead("orders.eu")).isTrue();
        assertThat(user.mayRead("orders.secret")).isFalse();
        assertThat(user.mayRead("other")).isFalse();
        assertThat(user.mayWrite("anything")).isTrue();
    }

    @Test
    void changesOfAStationAtTheSameTimeKeepEachOthers() {
        apply(new MetaCommand.Ready(idOf(apply(station("orders", 1)))));
        apply(new MetaCommand.ChangeStation("orders", StationRef.Change.ofSchema("order")));
        apply(new MetaCommand.ChangeStation("orders", new StationRef.Change(false, null, "dead", null)));
        assertThat(directory.station("orders").settings())
                .returns("order", StationRef.Settings::schema)
                .returns(false, StationRef.Settings::dlsPoison)
                .returns(true, StationRef.Settings::dlsSchemaverse)
                .returns("dead", StationRef.Settings::dlsStation);
    }

    private static SchemaRef order(int version, long revision) {
        return new SchemaRef("order", "json", version, "{}", "", Map.of(), revision);
    }

    @Test
    void aStationKeepsWhichVersionWasInForceWhen() {
        long id = idOf(apply(station("orders", 1)));
        apply(new MetaCommand.Ready(id));
        state.apply(new MetaCommand.ChangeStation("orders", StationRef.Change.ofSchema("order")), 10);
        state.apply(new MetaCommand.PutSchema(order(1, 1)), 15);
        state.apply(new MetaCommand.PutSchema(order(2, 2)), 20);
        state.apply(new MetaCommand.PutSchema(order(2, 3)), 25);
        state.apply(new MetaCommand.ChangeStation("orders", StationRef.Change.ofSchema("")), 30);
        apply(new MetaCommand.ChangeStation(
                "orders", StationRef.Change.ofSchema("order").with(order(1, 4))));

        assertThat(directory.schemaTerms(directory.station("orders")))
                .containsExactly(
                        new SchemaTerm("order", "json", 1, "{}".hashCode(), 10, 20),
                        new SchemaTerm("order", "json", 2, "{}".hashCode(), 20, 30),
                        new SchemaTerm("order", "json", 1, "{}".hashCode(), 1_000, SchemaTerm.OPEN));
        MetaState restored = new MetaState();
        ObjectNode image = MetaCodec.JSON.valueToTree(state.image());
        restored.restore(MetaCodec.JSON.readValue(image.toString(), MetaState.Image.class), 0);
        assertThat(restored.terms()).isEqualTo(state.terms());
        restored.restore(MetaCodec.JSON.treeToValue(image.without("terms"), MetaState.Image.class), 0);
        assertThat(restored.terms().get(id))
                .as("from an older image")
                .containsExactly(new SchemaTerm("order", "json", 1, "{}".hashCode(), 0, SchemaTerm.OPEN));

        for (int version = 5; version < 200; version++) {
            state.apply(new MetaCommand.PutSchema(order(version, version)), 1_000 + version);
        }
        assertThat(state.terms().get(id)).hasSize(SchemaTerms.TERMS_MAX);
        apply(new MetaCommand.Delete("orders", true));
        apply(new MetaCommand.ForgetStation(id));
        assertThat(state.terms()).isEmpty();
    }
}
