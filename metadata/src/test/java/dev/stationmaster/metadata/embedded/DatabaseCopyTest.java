package dev.stationmaster.metadata.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.metadata.EmbeddedDatabase;
import dev.stationmaster.metadata.MetadataConfig;
import dev.stationmaster.metadata.MetadataStatus;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.TestDatabase;
import dev.stationmaster.metadata.User;
import dev.stationmaster.metadata.postgres.connection.PostgresDataSource;
import dev.stationmaster.metadata.postgres.migration.Migrations;
import dev.stationmaster.testing.Checkout;
import dev.stationmaster.testing.StartsProcesses;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@StartsProcesses
class DatabaseCopyTest {
    private static final Path FIXTURE = Checkout.path("metadata/src/test/resources/postgres-dump-1.zip");

    /// Has users with roles, schemas, dead letters and an audit log.
    private static MetadataConfig source;

    @TempDir
    Path directory;

    @BeforeAll
    static void fillSource() throws IOException, SQLException {
        source = TestDatabase.createEmpty();
        DatabaseDump.load(FIXTURE, source);
        TestDatabase.execute(source, "update users set full_name = '名前' where name = 'app1'");
    }

    @Test
    void copiesEveryRowAsAnOrdinaryUserBesideOtherTables() throws SQLException {
        MetadataConfig target = TestDatabase.createForOrdinaryUser("UTF8");
        TestDatabase.execute(target, "create schema broker; alter role current_user set search_path = broker");
        TestDatabase.execute(target, "create table invoices as select 7 as id");

        copy(source, target);

        Map<String, String> expected = rows(source);
        assertThat(expected.get("dead_letters")).isNotNull();
        expected.put("invoices", "(7)");
        assertThat(rows(target)).isEqualTo(expected);
        assertThat(directory).isEmptyDirectory();

        MetadataStores.migrate(target);
        try (MetadataStores stores = MetadataStores.open(target)) {
            stores.users().create(User.create("after", User.UserType.APPLICATION, ""));
            assertThat(stores.users().byName("after").orElseThrow().id()).isGreaterThan(36);
        }
        // Foreign keys and triggers are on again.
        TestDatabase.execute(target, "delete from schemas; delete from dead_letters");
        assertThat(rows(target)).containsEntry("schema_references", null).containsEntry("dead_letter_groups", null);
    }

    @Test
    void aCopyCanBeRepeatedUntilTheDatabasesDiffer() throws SQLException {
        MetadataConfig target = TestDatabase.createEmpty();
        copy(source, target);
        copy(source, target);
        assertThat(rows(target)).isEqualTo(rows(source));

        TestDatabase.execute(target, "update users set password_hash = 'changed' where name = 'app1'");
        Map<String, String> changed = rows(target);

        assertThatThrownBy(() -> copy(source, target)).hasMessageContaining("already has other data");
        // As when another cluster writes its first rows after the check.
        assertThatThrownBy(() -> DatabaseDump.load(FIXTURE, target)).hasMessageContaining("is not empty");
        assertThat(rows(target)).isEqualTo(changed);
    }

    @Test
    void aFailedCopyLeavesNoRowsAndQuotesNone() throws SQLException {
        MetadataConfig target = TestDatabase.createForOrdinaryUser("UTF8");
        Migrations.runTo(target, 12);
        TestDatabase.execute(target, "alter table users add constraint no_names check (full_name = '')");

        assertThatThrownBy(() -> copy(source, target))
                .hasMessageContaining("no_names")
                .hasMessageNotContaining("名前")
                .hasMessageNotContaining("COPY users");

        assertThat(rows(target)).containsEntry("audit_logs", null).containsEntry("users", null);
    }

    @Test
    void aTargetThatIsNotUtf8IsLeftUntouched() throws SQLException {
        MetadataConfig target = TestDatabase.createForOrdinaryUser("LATIN1");

        assertThatThrownBy(() -> copy(source, target)).hasMessageContainingAll("LATIN1", "ENCODING 'UTF8'");

        assertThat(rows(target)).isEmpty();
    }

    @Test
    void theKeysOfTheCountsContinueInTheCopy() {
        MetadataConfig current = TestDatabase.createEmpty();
        MetadataStores.migrate(current);
        String insert = "insert into dead_letter_counts values ('orders', '', 1), ('orders', '', 1)";
        TestDatabase.execute(current, insert);
        MetadataConfig target = TestDatabase.createEmpty();

        copy(current, target);
        TestDatabase.execute(target, insert);

        assertThat(TestDatabase.column(target, "select id from dead_letter_counts"))
                .hasSize(4);
    }

    @Test
    void anOlderSchemaIsCopiedButNeverMigratedUnderAnotherCluster() {
        MetadataConfig older = TestDatabase.createEmpty();
        Migrations.runTo(older, 4);
        TestDatabase.execute(older, "insert into settings values ('key', 'value')");
        assertThatThrownBy(() -> copy(source, older)).hasMessageContaining("in the table settings");
        try (MetadataStores stores = MetadataStores.open(older)) {
            assertThat(stores.status()).isEqualTo(new MetadataStatus.WrongSchema(4, Migrations.VERSION));
        }

        MetadataConfig target = TestDatabase.createEmpty();
        Migrations.runTo(target, 2);
        copy(older, target);
        MetadataStores.migrate(target);
        try (MetadataStores stores = MetadataStores.open(target)) {
            assertThat(stores.settings().get("key")).contains("value");
        }

        TestDatabase.execute(target, "delete from settings");
        assertThatThrownBy(() -> copy(older, target))
                .hasMessageContaining("schema version " + Migrations.VERSION + ", but the data has 4");
    }

    private void copy(MetadataConfig from, MetadataConfig to) {
        EmbeddedDatabase.copy(from, to, directory.resolve("dump.zip"));
    }

    /// The text of each table; null for an empty one.
    private static Map<String, String> rows(MetadataConfig database) throws SQLException {
        Map<String, String> rows = new TreeMap<>();
        try (Connection connection = new PostgresDataSource(database, Map.of()).getConnection()) {
            for (String table : DatabaseDump.tables(connection).keySet()) {
                String query = "select '" + table + "', string_agg(t::text, ' ' order by t::text) from " + table + " t";
                rows.putAll(DatabaseDump.pairs(connection, query));
            }
        }
        return rows;
    }
}
