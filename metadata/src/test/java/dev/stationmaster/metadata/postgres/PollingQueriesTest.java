package dev.stationmaster.metadata.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.metadata.DeadLetterStore;
import dev.stationmaster.metadata.MetadataConfig;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.TestDatabase;
import dev.stationmaster.testing.StartsProcesses;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// The queries that an idle cluster repeats every second.
@StartsProcesses
class PollingQueriesTest {
    @Test
    void needNoExplicitTransaction() {
        MetadataConfig config = TestDatabase.createEmpty();
        MetadataStores.migrate(config);
        try (MetadataStores stores = MetadataStores.connect(config);
                Database observer = new Database(config)) {
            Map<String, Runnable> polls = Map.of(
                    "name = 'users'", () -> stores.users().version(),
                    "name = 'schemas'", () -> stores.schemas().version(),
                    "from settings", () -> stores.settings().all(),
                    "where is_active", () -> stores.producers().active(1),
                    "from dead_letter_counts", () -> stores.deadLetters().countByStation(),
                    "max(id)", () -> stores.deadLetters().newestId(),
                    "order by last_at", () -> stores.deadLetters().list(DeadLetterStore.Filter.ofAll(1, 0)));

            polls.forEach((text, poll) -> {
                poll.run();
                // After a transaction, the connection's last statement is COMMIT.
                assertThat(lastStatements(observer)).anyMatch(statement -> statement.contains(text), text);
            });
        }
    }

    @Test
    void theChangeTokenChangesWhenAnOlderTransactionCommitsLast() {
        MetadataConfig config = TestDatabase.createEmpty();
        MetadataStores.migrate(config);
        try (MetadataStores stores = MetadataStores.connect(config);
                Database other = new Database(config)) {
            String first = stores.changeToken().orElseThrow();

            String beforeCommit = other.call(handle -> {
                handle.execute("update versions set version = version + 1 where name = 'users'");
                stores.settings().put("key", "value");
                return stores.changeToken().orElseThrow();
            });

            assertThat(List.of(first, beforeCommit, stores.changeToken().orElseThrow()))
                    .doesNotHaveDuplicates();
        }
    }

    private static List<String> lastStatements(Database observer) {
        return observer.call(
                handle -> handle.createQuery("select query from pg_stat_activity where datname = current_database()"
                                + " and pid <> pg_backend_pid()")
                        .mapTo(String.class)
                        .list());
    }
}
