package dev.stationmaster.engine.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FeedTicketTest {
    private static final Instant EXPIRY = Instant.parse("2030-01-01T00:00:00Z");
    private static final Instant NOW = EXPIRY.minusSeconds(1);
    private static final String TICKET = FeedTicket.issue("key", "ann", "hash", EXPIRY);

    @Test
    void isValidUntilItExpiresOrThePasswordChanges() {
        assertThat(verify("key", TICKET, "hash", NOW)).contains("ann");
        assertThat(verify("key", TICKET, "hash", EXPIRY)).isEmpty();
        assertThat(verify("key", TICKET, "new hash", NOW)).isEmpty();
        assertThat(verify("other key", TICKET, "hash", NOW)).isEmpty();
    }

    @Test
    void cannotBeAltered() {
        String[] parts = TICKET.split("\\.", -1);
        assertThat(verify("key", "726f6f74." + parts[1] + "." + parts[2], "hash", NOW))
                .isEmpty();
        assertThat(verify("key", parts[0] + "." + parts[1] + "0." + parts[2], "hash", NOW))
                .isEmpty();
        assertThat(verify("key", "", "hash", NOW)).isEmpty();
    }

    private static Optional<String> verify(String key, String ticket, String passwordHash, Instant now) {
        return FeedTicket.verify(key, ticket, _ -> Optional.of(passwordHash), now);
    }
}
