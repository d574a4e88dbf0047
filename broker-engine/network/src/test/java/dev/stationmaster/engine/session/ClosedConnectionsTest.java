package dev.stationmaster.engine.session;

import static dev.stationmaster.engine.session.CloseCause.CLIENT_CLOSED;
import static dev.stationmaster.engine.session.CloseCause.KEEP_ALIVE;
import static dev.stationmaster.engine.session.CloseCause.WRONG_PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.stationmaster.engine.session.ClosedConnections.Client;
import dev.stationmaster.engine.session.ClosedConnections.Group;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ClosedConnectionsTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private final ClosedConnections closed = new ClosedConnections();

    @Test
    void aClientThatRetriesWithGeneratedNamesIsOneGroup() {
        closed.addRefused(client("10.0.0.1", "sensor-1"), WRONG_PASSWORD, "", NOW);
        for (int i = 1; i <= 1_000; i++) {
            String name = "mqttjs_" + UUID.randomUUID().toString().substring(0, 8);
            closed.addRefused(client("10.0.0.1", name), WRONG_PASSWORD, "", NOW.plusSeconds(i));
        }

        assertThat(closed.groups(NOW))
                .extracting(group -> group.client().name(), Group::count, Group::first, Group::last)
                .containsExactly(
                        tuple("sensor-1", 1L, NOW, NOW),
                        tuple("mqttjs_*", 1_000L, NOW.plusSeconds(1), NOW.plusSeconds(1_000)));
    }

    @Test
    void sdkClientsThatFailedKeepTheirConnectionIds() {
        String first = UUID.randomUUID() + "::shop";
        String second = UUID.randomUUID() + "::shop";
        for (String name : new String[] {first, second, first}) {
            closed.addClosed(client("10.0.0.1", name), KEEP_ALIVE, "", NOW);
            closed.addClosed(client("10.0.0.1", name), CLIENT_CLOSED, "", NOW);
        }

        assertThat(closed.groups(NOW))
                .extracting(group -> group.client().name(), Group::count)
                .containsExactly(tuple(second, 1L), tuple(first, 2L), tuple("*::shop", 3L));
    }

    @Test
    void oneAddressCannotDisplaceOthersAndOneCauseCannotDisplaceAnother() {
        closed.addClosed(client("10.0.0.1", "rare"), KEEP_ALIVE, "", NOW);
        closed.addClosed(client("10.0.0.1", "rare"), CLIENT_CLOSED, "", NOW);
        for (int i = 0; i < 1_000; i++) {
            closed.addClosed(client("10.0.0.2", "job-" + i), CLIENT_CLOSED, "", NOW);
        }
        assertThat(closed.groups(NOW)).hasSize(2 + ClosedConnections.GROUPS_PER_ADDRESS_MAX);

        for (int i = 0; i < 1_000; i++) {
            closed.addClosed(client("2001:db8::" + i, "job"), CLIENT_CLOSED, "", NOW);
        }
        assertThat(closed.groups(NOW))
                .hasSize(1 + ClosedConnections.GROUPS_PER_CAUSE_MAX)
                .anyMatch(group -> group.cause() == KEEP_ALIVE);
    }

    @Test
    void anExpiredGroupIsNeitherListedNorCounted() {
        Instant later = NOW.plus(ClosedConnections.RETENTION).plusSeconds(1);
        closed.addRefused(client("10.0.0.1", "a"), WRONG_PASSWORD, "", NOW);
        assertThat(closed.groups(later)).isEmpty();

        closed.addRefused(client("10.0.0.1", "a"), WRONG_PASSWORD, "", later);
        assertThat(closed.groups(later)).extracting(Group::count).containsExactly(1L);
    }

    @Test
    void longTextIsTruncatedBetweenCharacters() {
        closed.addRefused(client("10.0.0.1", "😀".repeat(5_000)), WRONG_PASSWORD, "x".repeat(5_000), NOW);

        Group group = closed.groups(NOW).getFirst();
        assertThat(group.client().name()).isEqualTo("😀".repeat(99) + "…");
        assertThat(group.detail()).hasSize(200);
    }

    private static Client client(String ip, String name) {
        return new Client("nats", ip, "shop", name, "go", "1.37.0");
    }
}
