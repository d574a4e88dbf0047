package dev.stationmaster.engine.meta;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.station.StationPlan;
import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.SchemaStore;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Meta commands above one log entry: schemas travel in parts, configurations are refused.
class LargeMetaCommandTest {
    private final MetaWorld world = new MetaWorld();

    @BeforeEach
    void createStation() {
        StationRef.Settings settings = StationPlan.automatic();
        world.changes
                .createStation("orders", settings, StationPlan.streams("orders", settings), "root")
                .join();
    }

    @Test
    void largeSchemaIsRefusedByNameAtTheBaseLevel() {
        world.applied.clear();
        assertThat(error(attach(schema(600_000))))
                .contains("schema order with its references", "requires feature level 2", "at level 1");
        assertThat(world.applied).isEmpty();
    }

    @Test
    void largeSchemaTravelsInPartsAndALostPartIsSentAgain() {
        world.raiseLevel();
        AtomicInteger parts = new AtomicInteger();
        world.lost = _ -> parts.incrementAndGet() == 2;
        SchemaRef large = schema(600_000);

        assertThat(attach(large).join()).isInstanceOf(MetaClient.Result.Done.class);
        assertThat(world.directory.schema("order").ref()).isEqualTo(large);
        assertThat(parts).hasValue(6);
    }

    @Test
    void schemaAboveTheLimitForPartsIsRefused() {
        world.raiseLevel();
        assertThat(error(attach(schema(CommandParts.BYTES_MAX)))).contains("schema order", "maximum of 8,388,608");
    }

    @Test
    void refusedSchemaVersionIsReportedUntilItArrives() {
        SchemaStore schemas = MetadataStores.inMemory().schemas();
        schemas.create("order", "json", "ana", new SchemaStore.Content("{}", "", new byte[0]));
        attach(SchemaRef.read(schemas, "order").orElseThrow()).join();
        schemas.addVersion("order", "ana", new SchemaStore.Content("{" + "\n".repeat(270_000) + "}", "", new byte[0]));
        schemas.activate("order", 2);
        SchemaCopier copier = new SchemaCopier(schemas, world.directory, () -> world.changes, world.problems);
        copier.look();
        assertThat(world.problems.all()).singleElement().asString().contains("Version 2 of schema order", "level 2");

        world.raiseLevel();
        IntStream.range(0, 10).forEach(_ -> copier.look());
        assertThat(world.directory.schema("order").ref().number()).isEqualTo(2);
        assertThat(world.problems.all()).isEmpty();
    }

    @Test
    void streamWithTooManySubjectsIsRefused() {
        world.raiseLevel();
        world.changes.createStream(StreamConfig.of("known", List.of("k"))).join();
        world.applied.clear();
        List<String> subjects =
                IntStream.range(0, 600).mapToObj("%01000d"::formatted).toList();

        assertThat(error(world.changes.createStream(StreamConfig.of("wide", subjects))))
                .contains("configuration of stream wide", "maximum of 524,288");
        assertThat(error(world.changes.updateStream(StreamConfig.of("known", subjects))))
                .contains("configuration of stream known", "maximum of 524,288");
        assertThat(world.applied).isEmpty();
    }

    @Test
    void oversizedStationSettingsAreRefused() {
        StationRef.Change change = new StationRef.Change(null, null, "d".repeat(600_000), null);
        assertThat(error(world.changes.updateStation("orders", change)))
                .contains("configuration of station orders", "maximum of 524,288");
    }

    private CompletableFuture<MetaClient.Result<StationRef>> attach(SchemaRef schema) {
        return world.changes.updateStation(
                "orders", StationRef.Change.ofSchema("order").with(schema));
    }

    private static SchemaRef schema(int referenceBytes) {
        return new SchemaRef("order", "json", 1, "{}", "", Map.of("part", "{" + " ".repeat(referenceBytes) + "}"), 1);
    }

    private static <T> String error(CompletableFuture<MetaClient.Result<T>> change) {
        return ((MetaClient.Result.Failed<T>) change.join()).error().description();
    }
}
