package dev.stationmaster.engine.stationapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.metadata.Client;
import dev.stationmaster.metadata.ClientType;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.Producer;
import dev.stationmaster.metadata.memory.MemoryStores;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class ClientRosterTest {
    private static final ClientIdentity SDK = new ClientIdentity(7, 1, "root", "own::root", "go", true, false);

    @Test
    void rowsAreWrittenAfterAnUnforeseenFailure() {
        try (ClientRoster roster = new ClientRoster(new MemoryStores(), 1)) {
            roster.start();
            assertThatThrownBy(() -> roster.call("broken", Duration.ofSeconds(60), all -> {
                        throw new IllegalStateException("unforeseen");
                    }))
                    .isInstanceOf(MetadataException.class);
            assertThat(roster.<String>call("sound", Duration.ofSeconds(60), all -> "answered"))
                    .isEqualTo("answered");
        }
    }

    @Test
    void aRowIsActiveAsLongAsTheSocketThatAskedForIt() {
        try (ClientRoster roster = new ClientRoster(new MemoryStores(), 1)) {
            roster.start();
            roster.onConnected(SDK);
            produce(roster, "invented");
            assertThat(active(roster)).isOne();

            roster.onDisconnected(SDK);
            assertThat(active(roster)).isZero();

            produce(roster, "own");
            assertThat(active(roster)).as("gone before its request was served").isZero();
        }
    }

    @Test
    void theClientsOfALostNodeAreGoneUntilItSaysOtherwise() {
        MemoryStores stores = new MemoryStores();
        LostNodes leader = new LostNodes(stores, () -> List.of(1));
        try (ClientRoster roster = new ClientRoster(stores, 1)) {
            roster.start();
            roster.onConnected(SDK);
            produce(roster, "own");
            assertThat(active(roster)).isOne();

            leader.look();
            assertThat(active(roster)).isZero();

            roster.confirm();
            assertThat(active(roster)).isOne();
            leader.look();
            assertThat(active(roster)).isOne();
        }
    }

    @Test
    void rowsWaitWhileTheDatabaseCannotBeWrittenAndRequestsNameTheCause() {
        MemoryStores stores = new MemoryStores();
        AtomicBoolean isRefusing = new AtomicBoolean(true);
        try (ClientRoster roster = new ClientRoster(RefusingStores.of(stores, _ -> isRefusing.get()), 1)) {
            roster.onConnected(SDK);
            produce(roster, "own");
            roster.start();
            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> assertThatThrownBy(() -> roster.call("probe", Duration.ZERO, _ -> true))
                            .hasMessage("No right on producers."));

            isRefusing.set(false);

            await().atMost(Duration.ofMinutes(2))
                    .until(() -> stores.producers().all(9).size() == 1);
        }
    }

    private static void produce(ClientRoster roster, String id) {
        roster.add(Producer.of(new Client(
                "orders",
                "shop",
                ClientType.APPLICATION,
                id,
                id,
                "go",
                4,
                1,
                true,
                List.of(1),
                Instant.EPOCH,
                Instant.EPOCH)));
        roster.tie(id, SDK);
    }

    private static int active(ClientRoster roster) {
        return roster.call(
                "count",
                Duration.ofSeconds(60),
                all -> all.producers().active(10).size());
    }
}
