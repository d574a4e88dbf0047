package dev.stationmaster.engine.ingest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.stationmaster.engine.contract.ProducersReply.Producer;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.replication.Outcome;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PublishersTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Map<Long, Integer> ORDERS = Map.of(7L, 1, 8L, 2);

    private long now;
    private final Publishers publishers = new Publishers(() -> now);

    private void publish(long stream, String producer, long client, Outcome outcome) {
        byte[] headers = producer.isEmpty() ? HeaderBlock.NONE : HeaderBlock.of("$memphis_producedBy", producer);
        ClientIdentity from = new ClientIdentity(client, 1, "root", "importer", "go", false, false);
        Pace pace = publishers.of(stream, new Message("orders.final", "", headers, new byte[1]), from);
        publishers.count(pace, outcome);
    }

    private void publish(long stream, String producer, long client, int perSecond, int seconds) {
        for (int i = 0; i < perSecond * seconds; i++) {
            now += SECOND / perSecond;
            publish(stream, producer, client, new Outcome.Stored(i));
        }
    }

    private Producer named(String name) {
        return publishers.of(ORDERS).stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void eachProducerHasItsOwnRateOnEachPartition() {
        for (int round = 0; round < 10; round++) {
            publish(7, "checkout", 1, 100, 1);
            publish(8, "checkout", 2, new Outcome.Stored(1));
        }
        assertThat(named("checkout").perSecond().get(1)).isCloseTo(100, within(5.0));
        assertThat(named("checkout").perSecond().get(2)).isCloseTo(1, within(0.5));
        assertThat(named("checkout").connections()).isEqualTo(2);
    }

    @Test
    void shortLivedClientsHaveNoConnectionsAndTheirTrueRate() {
        publishers.trackConnections(_ -> false);
        for (int client = 1; client <= 20; client++) {
            publish(7, "cron", client, 1, 1);
        }

        assertThat(named("cron").connections()).isZero();
        assertThat(named("cron").perSecond().get(1)).isCloseTo(1, within(0.01));
    }

    @Test
    void whoPublishesNoMoreIsIdle() {
        publish(7, "import", 1, 50, 5);
        long startMillis = System.currentTimeMillis();
        long last = named("import").lastMillis();
        now += 7 * SECOND;
        assertThat(named("import").perSecond().get(1)).isZero();
        now += 60 * SECOND;
        assertThat(named("import").connections()).isZero();
        long shift = last - named("import").lastMillis();
        assertThat(shift).isCloseTo(67_000, within(System.currentTimeMillis() - startMillis + 1));
    }

    @Test
    void theFirstSecondsAreNoHighRate() {
        publish(7, "new", 1, new Outcome.Stored(1));
        assertThat(named("new").perSecond().get(1)).isEqualTo(1);
    }

    @Test
    void onlyWhatTheStreamHasCounts() {
        publish(7, "p", 1, new Outcome.Unknown(false, "no leader"));
        assertThat(named("p").perSecond().get(1)).isZero();
        publish(7, "p", 1, new Outcome.Duplicate(3));
        assertThat(named("p").perSecond().get(1)).isEqualTo(1);
    }

    @Test
    void whoNamesNoProducerIsKnownByTheClientsName() {
        publish(7, "", 1, new Outcome.Stored(1));
        publish(9, "elsewhere", 1, new Outcome.Stored(1));
        assertThat(publishers.of(ORDERS)).extracting(Producer::name).isEqualTo(List.of("importer"));
    }

    @Test
    void whoCameAndWentMakesRoomForOthers() {
        for (int client = 1; client <= 10_000; client++) {
            publish(7, "short", client, new Outcome.Stored(client));
        }
        ClientIdentity late = new ClientIdentity(10_001, 1, "root", "late", "go", false, false);
        Message message = new Message("orders.final", "", HeaderBlock.NONE, new byte[1]);
        assertThat(publishers.of(7, message, late)).isNull();
        now += 61 * SECOND;
        assertThat(publishers.of(7, message, late)).isNotNull();
    }
}
