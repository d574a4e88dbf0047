package dev.stationmaster.metadata.postgres;

import static dev.stationmaster.metadata.TestDatabase.column;
import static dev.stationmaster.metadata.TestDatabase.execute;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.metadata.Job;
import dev.stationmaster.metadata.JobStore;
import dev.stationmaster.metadata.MetadataConfig;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.ResendAttemptStore;
import dev.stationmaster.metadata.StationDefaults;
import dev.stationmaster.metadata.TestDatabase;
import dev.stationmaster.metadata.postgres.migration.Migrations;
import dev.stationmaster.testing.StartsProcesses;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// What holds for every table that the migrations create.
@StartsProcesses
class MigratedTablesTest {
    private static final String TABLES = "select relname from pg_class t"
            + " where relkind = 'r' and relnamespace = 'public'::regnamespace and relname <> '" + Migrations.HISTORY
            + "'";

    /// As release 0.5.0 sums up the counts.
    private static final String RELEASED_SUM = """
            with gone as (delete from dead_letter_counts returning *)
            insert into dead_letter_counts
            select station, cause, sum(change) from gone group by station, cause having sum(change) <> 0""";

    @Test
    void eachHasAPrimaryKeyAndIsCheckedForRights() {
        MetadataConfig database = TestDatabase.createEmpty();
        MetadataStores.migrate(database);

        assertThat(column(database, TABLES)).containsExactlyInAnyOrderElementsOf(Catalog.TABLES);
        assertThat(column(
                        database,
                        TABLES + " and not exists (select from pg_index where indrelid = t.oid and indisprimary)"))
                .isEmpty();
    }

    @Test
    void equalCountsSurviveTheMigrationWhileAllTablesArePublished() {
        MetadataConfig database = TestDatabase.createEmpty();
        Migrations.runTo(database, 12);
        execute(database, "insert into dead_letter_counts select 'orders', 'x', 1 from generate_series(1, 3)");
        execute(database, "create publication everything for all tables");

        MetadataStores.migrate(database);

        try (MetadataStores stores = MetadataStores.connect(database)) {
            assertThat(stores.deadLetters().countByStation()).isEqualTo(Map.of("orders", 3L));
            execute(database, RELEASED_SUM);
            stores.deadLetters().removeDroppedBefore(Instant.EPOCH);
            assertThat(column(database, "select change from dead_letter_counts"))
                    .containsExactly("3");
        }
    }

    @Test
    void aNewClusterKeepsMessagesForSevenDays() {
        MetadataConfig database = TestDatabase.createEmpty();
        MetadataStores.migrate(database);

        try (MetadataStores stores = MetadataStores.connect(database)) {
            assertThat(StationDefaults.of(stores.settings()).retentionValue()).isEqualTo(604_800);
        }
    }

    @Test
    void anUpgradedClusterKeepsOneHourUnlessItsRetentionWasSet() {
        MetadataConfig database = TestDatabase.createEmpty();
        Migrations.runTo(database, 12);
        execute(
                database,
                "insert into users (name, type, password_hash, created_at, last_login)"
                        + " values ('root', 'root', '', now(), now())");
        execute(database, "insert into settings values ('station_default_retention', 'messages=500')");

        MetadataStores.migrate(database);

        try (MetadataStores stores = MetadataStores.connect(database)) {
            assertThat(StationDefaults.of(stores.settings())).isEqualTo(new StationDefaults("messages", 500, 1));
            stores.settings().remove(StationDefaults.RETENTION);
            assertThat(StationDefaults.of(stores.settings()))
                    .isEqualTo(new StationDefaults("message_age_sec", 3600, 1));
        }
    }

    @Test
    void aJobOfSchema12KeepsItsOutcomesAndHasNoResultsUntilItRecordsAttempts() {
        MetadataConfig database = TestDatabase.createEmpty();
        Migrations.runTo(database, 12);
        execute(database, """
                insert into jobs (kind, station, request, items_per_second, total, done, position, note, created_by)
                values ('resend-dead-letters', 'orders', '{}', 0, 2000, 1500, 1500, 'no room', 'ann');
                insert into job_outcomes select 1, item, 'done', '' from generate_series(1, 1500) as item""");

        MetadataStores.migrate(database);

        try (MetadataStores stores = MetadataStores.connect(database)) {
            ResendAttemptStore attempts = stores.deadLetters().attempts();
            assertThat(attempts.totals(List.of(1L))).isEmpty();
            assertThat(stores.jobs().countOmittedOutcomes(1)).isZero();

            Job job = stores.jobs().take("a", Duration.ofHours(1)).orElseThrow();
            attempts.begin(job, "", List.of(), List.of());
            stores.jobs().save(new JobStore.Hold(1, "a", Duration.ZERO), new JobStore.Step(1500, List.of(), "no room"));

            assertThat(attempts.totals(List.of(1L))).containsOnlyKeys(1L);
            assertThat(stores.jobs().stalled(Duration.ZERO)).hasSize(1);
        }
    }
}
