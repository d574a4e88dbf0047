package dev.stationmaster.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ImportedHashTest {
    /// Exported by RabbitMQ 4.2.5 for the password `app`.
    private static final String EXPORTED = "1moVDQM2vMP+teW3IpVjVT06P/ItDkZvcg24lMNYFfvIscgq";

    private static final String STORED =
            "$2r$SHA-256$d66a150d$$2a$10$IfSgVzsuc3d/c43B8xJBveC1ishaqaTRNHAiulKI2N73/MHqAS1tq";

    @Test
    void onlyTheOriginalPasswordMatches() {
        String stored = new ImportedHash("SHA-256", EXPORTED).toStored();

        assertThat(PasswordHash.matches("app", stored)).isTrue();
        for (String wrong : new String[] {"App", EXPORTED, stored}) {
            assertThat(PasswordHash.matches(wrong, stored)).as(wrong).isFalse();
        }
    }

    @Test
    void aStoredHashKeepsMatching() {
        assertThat(PasswordHash.matches("app", STORED)).isTrue();
    }

    @Test
    void aHashOfAnotherAlgorithmIsRefused() {
        assertThatThrownBy(() -> new ImportedHash("SHA-512", EXPORTED)).hasMessageContaining("68 bytes, not 36");
    }
}
