package dev.stationmaster.engine.meta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.stationapi.StationWorld;
import dev.stationmaster.metadata.SchemaStore;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SchemaCopierTest {
    @Test
    void copiesWhatStationsHaveAndWhatIsActivatedLater() {
        try (StationWorld world = new StationWorld()) {
            SchemaStore schemas = world.stores.schemas();
            for (String name : new String[] {"order", "unused"}) {
                schemas.create(name, "json", "ana", new SchemaStore.Content("{}", "", new byte[0]));
            }
            schemas.addVersion("order", "ana", new SchemaStore.Content("{ }", "", new byte[0]));
            world.ask(
                    "$memphis_station_creations",
                    "{\"name\":\"orders\",\"partitions_number\":1,\"username\":\"root\"}");
            world.updateStation("orders", StationRef.Change.ofSchema("order"));
            assertThat(world.schema("order")).isNull();
            LeaderDuty duty = SchemaCopier.duty(world.stores, world, () -> world, new CopyProblems());
            duty.start();
            try {
                awaitNumber(world, 1);
                schemas.activate("order", 2);
                awaitNumber(world, 2);
                assertThat(world.schema("unused")).isNull();
            } finally {
                duty.stop();
            }
        }
    }

    private static void awaitNumber(StationWorld world, int number) {
        await().atMost(Duration.ofSeconds(60)).until(() -> {
            ActiveSchema known = world.schema("order");
            return known != null && known.ref().number() == number;
        });
    }
}
