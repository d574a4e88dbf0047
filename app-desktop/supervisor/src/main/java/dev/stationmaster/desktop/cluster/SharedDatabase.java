package dev.stationmaster.desktop.cluster;

import dev.stationmaster.metadata.MetadataConfig;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataStores;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The database of a cluster without a supervisor, which several starting processes may migrate at once.
final class SharedDatabase {
    private static final Logger LOG = LoggerFactory.getLogger(SharedDatabase.class);
    private static final int ATTEMPTS_MAX = 5;
    private static final Duration RETRY_AFTER = Duration.ofSeconds(2);

    private SharedDatabase() {}

    /// Migrates the database, and then returns the result of `work` on it.
    ///
    /// @throws ClusterException if the database is unavailable or has a newer schema
    static <T> T call(MetadataConfig connection, Function<MetadataStores, T> work) {
        try (MetadataStores stores = MetadataStores.connect(connection)) {
            migrate(stores, connection);
            return work.apply(stores);
        } catch (MetadataException cause) {
            throw ClusterException.failed(cause.code(), String.valueOf(cause.getMessage()));
        }
    }

    static void use(MetadataConfig connection, Consumer<MetadataStores> work) {
        var _ = call(connection, stores -> {
            work.accept(stores);
            return true;
        });
    }

    /// Flyway locks each migration, but fails if another process is just creating its history table.
    private static void migrate(MetadataStores stores, MetadataConfig connection) {
        for (int attempt = 1; attempt < ATTEMPTS_MAX; attempt++) {
            try {
                Database.migrate(stores, connection);
                return;
            } catch (MetadataException failure) {
                if (failure.fault().isPresent()) {
                    throw failure;
                }
                LOG.info("Another process may be migrating the database; will retry: {}", failure.getMessage());
                LockSupport.parkNanos(RETRY_AFTER.toNanos());
            }
        }
        Database.migrate(stores, connection);
    }
}
