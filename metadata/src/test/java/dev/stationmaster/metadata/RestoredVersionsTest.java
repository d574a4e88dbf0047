package dev.stationmaster.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.StartsProcesses;
import org.junit.jupiter.api.Test;

@StartsProcesses
class RestoredVersionsTest {
    @Test
    void aRestoredDatabaseDoesNotRepeatVersions() {
        long lost;
        try (MetadataStores stores = StoreKind.POSTGRES.open()) {
            stores.users().create(User.create("ann", User.UserType.APPLICATION, "hash"));
            lost = stores.users().version();
        }
        // Opening resets the tables.
        try (MetadataStores stores = StoreKind.POSTGRES.open()) {
            stores.users().create(User.create("ben", User.UserType.APPLICATION, "hash"));

            assertThat(stores.users().version()).isGreaterThan(lost);
            assertThat(stores.users().hasIssued(lost)).isFalse();
        }
    }
}
