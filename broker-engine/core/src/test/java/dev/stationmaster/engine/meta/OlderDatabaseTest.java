package dev.stationmaster.engine.meta;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.station.StationPlan;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.OlderDatabase;
import dev.stationmaster.metadata.SchemaStore;
import dev.stationmaster.metadata.User;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The nodes have copied from one database, and then get an older one.
class OlderDatabaseTest {
    private final MetaWorld world = new MetaWorld();
    private final MetadataStores newer = MetadataStores.inMemory();
    private final MetadataStores older = MetadataStores.inMemory();

    @ParameterizedTest
    @CsvSource({"behind,true", "equal,true", "ahead,true", "behind,false", "equal,false"})
    void itsUsersTakeEffectAndTheDifferenceIsReportedOnce(String counter, boolean isUpgraded) {
        if (isUpgraded) {
            world.raiseLevel();
        }
        for (MetadataStores stores : List.of(older, newer)) {
            addUser(stores, "leaver");
            addUser(stores, "stayer");
        }
        newer.users().remove("leaver");
        newer.users().setPasswordHash("stayer", "new");
        addUser(newer, "joiner");
        copyFrom(newer);
        if (!counter.equals("behind")) {
            older.users().advancePast(newer.users().version() - (counter.equals("equal") ? 1 : 0));
        }

        copyFrom(older);
        older.users().remove("stayer");
        copyFrom(older);

        assertThat(world.directory.users()).extracting(UserRef::name).containsExactly("leaver");
        assertThat(reports(older))
                .singleElement()
                .asString()
                .contains("Can log in again: leaver.", "reverted: stayer.", "Removed: joiner.");
        assertThat(reports(newer)).isEmpty();
        assertThat(world.problems.all()).isEmpty();
    }

    @Test
    void itsSchemaTakesEffect() {
        attachSecondVersion();
        older.schemas().create("order", "json", "ana", content("{}"));

        copyFrom(older);

        assertThat(world.directory.schema("order").ref().number()).isEqualTo(1);
        assertThat(reports(older)).singleElement().asString().contains("version 1 of schema order", "version 2");
    }

    @Test
    void anotherTextWithTheSameNumbersTakesEffect() {
        attachSecondVersion();
        createTwoVersions(older, "true");

        copyFrom(older);

        assertThat(world.directory.schema("order").ref().text()).isEqualTo("true");
        assertThat(world.directory
                        .schemaTerms(world.directory.station("orders"))
                        .getLast()
                        .textHash())
                .isEqualTo("true".hashCode());
    }

    @Test
    void aMissingSchemaStaysInForceUntilItIsCreatedAgain() {
        attachSecondVersion();

        copyFrom(older);
        assertThat(world.directory.schema("order").ref().number()).isEqualTo(2);
        older.schemas().create("order", "json", "ana", content("true"));
        copyFrom(older);

        assertThat(world.directory.schema("order").ref().text()).isEqualTo("true");
        assertThat(reports(older)).singleElement().asString().contains("no schema order");
    }

    private void attachSecondVersion() {
        world.raiseLevel();
        StationRef.Settings settings = StationPlan.automatic();
        world.changes
                .createStation("orders", settings, StationPlan.streams("orders", settings), "root")
                .join();
        world.changes
                .updateStation("orders", StationRef.Change.ofSchema("order"))
                .join();
        createTwoVersions(newer, "{ }");
        copyFrom(newer);
    }

    private void copyFrom(MetadataStores stores) {
        world.problems.recordIn(stores.audit());
        UserCopier users =
                new UserCopier(stores.users(), world.directory, world.features, world.changes, world.problems);
        SchemaCopier schemas = new SchemaCopier(stores.schemas(), world.directory, () -> world.changes, world.problems);
        for (int i = 0; i < 3; i++) {
            users.look();
            schemas.look();
        }
    }

    private static void createTwoVersions(MetadataStores stores, String second) {
        stores.schemas().create("order", "json", "ana", content("{}"));
        stores.schemas().addVersion("order", "ana", content(second));
        stores.schemas().activate("order", 2);
    }

    private static SchemaStore.Content content(String text) {
        return new SchemaStore.Content(text, "", new byte[0]);
    }

    private static void addUser(MetadataStores stores, String name) {
        stores.users().create(User.create(name, User.UserType.APPLICATION, "hash"));
    }

    private static List<String> reports(MetadataStores stores) {
        return OlderDatabase.reports(stores.audit(), Instant.EPOCH);
    }
}
