package dev.stationmaster.metadata;

import static dev.stationmaster.metadata.TestDatabase.execute;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.metadata.DatabaseFault.Cause;
import dev.stationmaster.testing.StartsProcesses;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A database that responds, but refuses statements. Each test repairs what it breaks.
@StartsProcesses
class UnwritableDatabaseTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static MetadataConfig owner;
    private static MetadataConfig admin;
    private static MetadataStores stores;

    @BeforeAll
    static void open() {
        owner = TestDatabase.createForOrdinaryUser("UTF8");
        admin = TestDatabase.asSuperuser(owner);
        MetadataStores.migrate(owner);
        stores = MetadataStores.connect(owner);
    }

    @AfterAll
    static void close() {
        stores.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"role %1$s", "database %2$s", "role %1$s in database %2$s"})
    void theRemedyForReadOnlyWorksInAReadOnlySession(String level) {
        String database = owner.jdbcUrl().replaceAll(".*/|\\?.*", "");
        execute(admin, "alter " + level.formatted(owner.user(), database) + " set default_transaction_read_only = on");
        String remedy = stores.health().fault().orElseThrow().remedy();

        execute(admin, "set default_transaction_read_only = on; commit; " + remedy.substring(remedy.indexOf("BEGIN")));

        assertThat(stores.health().fault()).isEmpty();
    }

    @Test
    void aNewReadOnlyDatabaseIsRefusedWithTheRemedy() {
        MetadataConfig empty = TestDatabase.createEmpty();
        String database = empty.jdbcUrl().replaceAll(".*/", "");
        execute(empty, "alter database " + database + " set default_transaction_read_only = on");

        assertThatThrownBy(() -> MetadataStores.migrate(empty))
                .hasMessageContaining("ALTER DATABASE " + database + " RESET");
    }

    @Test
    void readOnlyIsFoundWithoutAWriteAndOldSessionsRecover() {
        assertThat(stores.health().fault()).isEmpty();
        execute(admin, "alter role " + owner.user() + " set default_transaction_read_only = on");
        // This pool's session is older than the setting.
        assertThat(stores.health().fault()).map(DatabaseFault::cause).contains(Cause.READ_ONLY);

        try (MetadataStores later = MetadataStores.connect(owner)) {
            assertThatThrownBy(() -> later.settings().put("key", "refused"))
                    .isInstanceOfSatisfying(
                            MetadataException.class,
                            failure -> assertThat(failure.isTemporary()).isTrue())
                    .hasMessageContaining("read-only");
            // It sets the isolation level.
            assertThat(later.schemas().all()).isEmpty();
            assertThat(later.observedFault()).isPresent();

            execute(admin, "alter role " + owner.user() + " reset default_transaction_read_only");
            later.settings().put("key", "stored");
            await().atMost(TIMEOUT).until(() -> later.observedFault().isEmpty());
        }
        assertThat(stores.settings().get("key")).contains("stored");
        assertThat(stores.health().fault()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "INSERT, table dead_letter_pieces",
        "SELECT, table users",
        "DELETE, table undos",
        "SELECT, table stationmaster_schema_history",
        "USAGE, sequence dead_letters_id_seq",
        "USAGE, schema public"
    })
    void aMissingRightIsNamedAndItsRemedyRestoresIt(String right, String object) {
        String others = object.startsWith("schema") ? ", public, pg_database_owner" : "";
        execute(admin, "revoke " + right + " on " + object + " from " + owner.user() + others);

        DatabaseHealth health = stores.health();
        DatabaseFault fault = health.fault().orElseThrow();
        execute(admin, fault.remedy().substring(fault.remedy().indexOf("GRANT")));

        assertThat(fault.text()).contains(owner.user() + " lacks " + right + " on " + object + ".");
        assertThat(health.status()).isNotInstanceOf(MetadataStatus.WrongSchema.class);
        assertThat(stores.health().fault()).isEmpty();
    }

    @Test
    void aMissingTableIsNamed() {
        execute(admin, "alter table tags rename to labels");
        DatabaseHealth health = stores.health();
        execute(admin, "alter table labels rename to tags");

        assertThat(health.fault()).map(DatabaseFault::text).contains("The database lacks the table tags.");
    }

    @Test
    void aFullDiskLastsUntilTheRefusedWriteSucceeds() {
        execute(admin, """
                create function no_space() returns trigger language plpgsql
                    as $$ begin raise disk_full using message = 'could not extend file'; end $$;
                create trigger no_space before insert on undos execute function no_space()""");
        Runnable write = () -> stores.undos().add("kind", "target", "{}", "root");

        assertThatThrownBy(write::run).hasMessageContaining("disk is full: could not extend file");
        stores.settings().put("other", "write");
        assertThat(stores.health().fault()).map(DatabaseFault::cause).contains(Cause.DISK_FULL);

        execute(admin, "drop trigger no_space on undos");
        write.run();
        assertThat(stores.health().fault()).isEmpty();
    }

    @Test
    void aValueThatCannotBeStoredIsNoFaultOfTheDatabase() {
        assertThatThrownBy(() -> stores.settings().put("key", "a\0b")).hasMessageContaining("0x00");

        assertThat(stores.health().fault()).isEmpty();
    }

    @Test
    void auditEntriesWaitForARightAndOnlyARefusedOneIsLost() {
        execute(admin, "revoke insert on audit_logs from " + owner.user());
        execute(admin, "alter table audit_logs add constraint no_bad check (message <> 'bad')");
        try (MetadataStores own = MetadataStores.connect(owner);
                AuditWriter writer = new AuditWriter(own.audit())) {
            writer.write(List.of(entry("first"), entry("bad"), entry("last")));
            execute(admin, "grant insert on audit_logs to " + owner.user());

            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(own.audit().ofStation("audited", 9))
                            .extracting(AuditEntry::message)
                            .containsExactly("last", "first"));
        }
    }

    private static AuditEntry entry(String message) {
        return Samples.entry("audited", message, "root", Samples.NOON);
    }

    @Test
    void aFailingDeletionDoesNotSkipTheLaterOnes() {
        stores.audit().addAll(List.of(Samples.entry("swept", "old", "root", Samples.NOON.minus(Duration.ofDays(9)))));
        execute(admin, "revoke delete on dead_letters, producers from " + owner.user());

        assertThatThrownBy(() -> RowRetention.of(stores.settings()).sweep(stores, Samples.NOON))
                .hasMessageContaining("DELETE on table dead_letters");
        execute(admin, "grant delete on dead_letters, producers to " + owner.user());

        assertThat(stores.audit().ofStation("swept", 9)).isEmpty();
    }

    @Test
    void otherReadersOfTheTablesAreAWarning() {
        String reader = owner.user() + "_anon";
        execute(admin, "create role %1$s; grant usage on schema public to %1$s".formatted(reader));
        assertThat(stores.warnings()).isEmpty();

        execute(admin, "grant select on users to " + reader);
        assertThat(stores.warnings())
                .singleElement()
                .satisfies(warning -> assertThat(warning.describe()).contains(reader, "schema public", "separate"));

        execute(admin, "alter table users enable row level security");
        assertThat(stores.warnings()).isEmpty();
    }
}
