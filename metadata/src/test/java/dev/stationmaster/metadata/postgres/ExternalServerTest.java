package dev.stationmaster.metadata.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.metadata.MetadataConfig;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.TestDatabase;
import dev.stationmaster.testing.StartsProcesses;
import java.time.Instant;
import java.util.SimpleTimeZone;
import java.util.TimeZone;
import java.util.concurrent.CompletableFuture;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.Test;

/// What a PostgreSQL server that is run by others requires of its clients.
@StartsProcesses
class ExternalServerTest {
    private final MetadataConfig shared = TestDatabase.connection();
    private final MetadataConfig oneConnection =
            new MetadataConfig(shared.jdbcUrl(), shared.user(), shared.password(), 1);

    @Test
    void callsLeaveNoSessionStateForAPoolerToLose() {
        try (Database database = new Database(oneConnection)) {
            for (int i = 0; i < 12; i++) {
                new PostgresUserStore(database).all();
            }
            database.run(handle -> {
                handle.execute("commit");
                assertThat(text(handle, "select count(*) from pg_prepared_statements"))
                        .isEqualTo("0");
                assertThat(text(handle, "show idle_in_transaction_session_timeout"))
                        .isEqualTo("0");
            });
        }
    }

    @Test
    void connectsFromATimeZoneThatTheServerDoesNotRecognize() {
        TimeZone original = TimeZone.getDefault();
        TimeZone.setDefault(new SimpleTimeZone(-12_600_000, "Atlantis/Poseidonia"));
        try (Database database = new Database(oneConnection)) {
            Instant time = Instant.parse("2031-07-01T12:00:00Z");
            String epoch = database.call(
                    handle -> handle.createQuery("select extract(epoch from cast(:time as timestamptz))::bigint")
                            .bind("time", time)
                            .mapTo(String.class)
                            .one());

            assertThat(epoch).isEqualTo(Long.toString(time.getEpochSecond()));
            assertThat(TimeZone.getDefault().getID()).isEqualTo("Atlantis/Poseidonia");
        } finally {
            TimeZone.setDefault(original);
        }
    }

    @Test
    void aCallWaitsLongerForABusyPoolThanForADeadServer() {
        try (Database database = new Database(oneConnection)) {
            CompletableFuture<String> waiting = database.call(handle -> {
                CompletableFuture<String> next = CompletableFuture.supplyAsync(
                        () -> database.call(other -> text(other, "select 'served'")), Thread::startVirtualThread);
                text(handle, "select pg_sleep(2.5)");
                return next;
            });
            assertThat(waiting.join()).isEqualTo("served");
        }
    }

    @Test
    void aFailedMigrationNamesTheScriptAndTheServersReason() {
        MetadataConfig occupied = TestDatabase.createEmpty();
        TestDatabase.execute(occupied, "create table users (id int)");

        assertThatThrownBy(() -> MetadataStores.migrate(occupied))
                .hasMessageContainingAll("V1__first_schema.sql", "relation \"users\" already exists");
    }

    @Test
    void aRejectedLoginNamesTheServersReason() {
        MetadataConfig wrong =
                new MetadataConfig(shared.jdbcUrl() + "?sslpassword=hunter2", shared.user(), "not-the-password");

        assertThatThrownBy(() -> MetadataStores.migrate(wrong))
                .hasMessageContaining("password authentication failed")
                .hasMessageNotContaining("hunter2");
        try (MetadataStores stores = MetadataStores.open(wrong)) {
            assertThatThrownBy(() -> stores.users().all())
                    .hasMessageContaining("password authentication failed")
                    .hasMessageNotContaining("hunter2");
        }
    }

    private static String text(Handle handle, String query) {
        return handle.createQuery(query).mapTo(String.class).one();
    }
}
