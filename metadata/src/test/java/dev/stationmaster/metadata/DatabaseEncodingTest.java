package dev.stationmaster.metadata;

import static dev.stationmaster.metadata.Samples.NOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.metadata.postgres.migration.Migrations;
import dev.stationmaster.testing.StartsProcesses;
import java.util.List;
import java.util.Set;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;

/// Databases that cannot store every character.
@StartsProcesses
class DatabaseEncodingTest {
    @Test
    void aNewDatabaseIsRefusedBeforeAnythingIsWritten() {
        MetadataConfig database = TestDatabase.createForOrdinaryUser("WIN1252");

        assertThatThrownBy(() -> MetadataStores.migrate(database))
                .hasMessageContainingAll("WIN1252", "ENCODING 'UTF8'");

        assertThat(TestDatabase.column(database, "select tablename from pg_tables where schemaname = 'public'"))
                .isEmpty();
    }

    @Test
    void oneThatAReleaseUsesKeepsWhatItCannotStoreAsEscapes() {
        try (MetadataStores stores = upgraded("WIN1252")) {
            DeadLetterStore letters = stores.deadLetters();
            letters.addAll(List.of(
                    Samples.poison("orders", 1, "billing", "plain", NOON),
                    Samples.poison("stream:Ł", 2, "grupa-ż", "city Łódź 😀\0", NOON)
                            .withTrail(List.of(new DeadLetter.Delivery(
                                    "grupa-ż", NOON, "名前", DeadLetter.Delivery.Outcome.EXPIRED)))));
            stores.audit().addAll(List.of(Samples.entry("orders", "Łódź", "root", NOON)));
            stores.producers().add(Producer.of(Samples.client("orders", "Łódź", "ź", 1, false, NOON)));

            assertThat(letters.list(DeadLetterStore.Filter.ofStation("stream:Ł", 9, 0)))
                    .extracting(DeadLetter::reason)
                    .containsExactly("city \\u0141ód\\u017a \\ud83d\\ude00\\ufffd");
            assertThat(letters.sequencesOfGroup(5_000_000_000L, "grupa-ż", List.of(1L, 2L)))
                    .containsExactly(2L);
            assertThat(stores.audit().ofStation("orders", 9)).hasSize(1);
            assertThat(stores.producers().confirm(Set.of("ź", "nul\0"), 1)).isOne();
            assertThat(stores.warnings())
                    .singleElement()
                    .satisfies(warning -> assertThat(warning.text()).contains("WIN1252, not UTF-8"));
            assertThatThrownBy(() -> stores.settings().put("key", "Łódź")).hasMessageContaining("WIN1252");
            assertThat(stores.health().fault()).isEmpty();
        }
    }

    @Test
    void aCauseIsNotCutInsideACharacterWithoutAnEncoding() {
        try (MetadataStores stores = upgraded("SQL_ASCII")) {
            stores.deadLetters().add(Samples.poison("orders", 1, "billing", "x" + "ż".repeat(150), NOON));
            stores.deadLetters().add(Samples.poison("orders", 2, "billing", "Łódź", NOON));

            assertThat(stores.deadLetters().causes("orders"))
                    .extracting(DeadLetterStore.Cause::cause)
                    .hasSize(2)
                    .contains("Łódź");
        }
    }

    /// Created as release 0.5.0 did it, and then migrated by this one.
    private static MetadataStores upgraded(String encoding) {
        MetadataConfig database = TestDatabase.createForOrdinaryUser(encoding);
        Flyway.configure()
                .dataSource(database.jdbcUrl(), database.user(), database.password())
                .locations("classpath:dev/stationmaster/metadata/postgres/migration")
                .table(Migrations.HISTORY)
                .target("12")
                .load()
                .migrate();
        MetadataStores.migrate(database);
        return MetadataStores.connect(database);
    }
}
