package dev.stationmaster.gateway.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.api.ClusterEndpoints;
import dev.stationmaster.gateway.api.CompatStationEndpoints;
import dev.stationmaster.gateway.api.DeadLetterEndpoints;
import dev.stationmaster.gateway.api.StationEndpoints;
import dev.stationmaster.gateway.contract.ActivityView;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.metadata.AuditEntry;
import dev.stationmaster.metadata.AuditStore;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataStores;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AuditTrailTest {
    private final Flaky store = new Flaky(MetadataStores.inMemory().audit());
    private final AuditTrail trail = new AuditTrail(store, Clock.systemUTC());

    @AfterEach
    void close() {
        trail.close();
    }

    private void write(ApiEndpoint<?, ?> endpoint, boolean isCertain, Map<String, List<String>> fields) {
        trail.write(endpoint.audit(), "ann", "10.0.0.7", isCertain, name -> fields.getOrDefault(name, List.of()));
    }

    private List<String> messages() {
        return trail.list(Long.MAX_VALUE, 100).entries().stream()
                .map(ActivityView.Entry::message)
                .toList();
    }

    @Test
    void tellsInWordsWhatWasDoneToWhat() {
        write(ClusterEndpoints.CHANGE_NODE, true, Map.of("node", List.of("3"), "action", List.of("kill")));
        write(CompatStationEndpoints.DELETE, true, Map.of("station_names", List.of("a", "b")));
        write(DeadLetterEndpoints.DROP, true, Map.of("response.dropped", List.of("3")));
        assertThat(messages())
                .containsExactly("Dropped 3 dead letters", "Deleted station b", "Deleted station a", "Node 3: kill");
        ActivityView.Entry kill = trail.list(Long.MAX_VALUE, 100).entries().getLast();
        assertThat(List.of(kill.action(), kill.target(), kill.user())).containsExactly("node-kill", "3", "ann");
    }

    @Test
    void saysWhereItIsNotKnownWhatBecameOfIt() {
        write(StationEndpoints.DELETE, false, Map.of("name", List.of("a$1\\{x}")));
        assertThat(messages()).containsExactly("Deleted station a$1\\{x} (outcome unknown)");
    }

    @Test
    void isReadByThePage() {
        for (int i = 0; i < 5; i++) {
            write(StationEndpoints.CREATE, true, Map.of("name", List.of("s" + i)));
        }
        ActivityView first = trail.list(Long.MAX_VALUE, 3);
        assertThat(first.entries()).extracting(ActivityView.Entry::target).containsExactly("s4", "s3", "s2");
        ActivityView second = trail.list(first.next(), 3);
        assertThat(second.entries()).extracting(ActivityView.Entry::target).containsExactly("s1", "s0");
        assertThat(second.next()).isNull();
    }

    @Test
    void losesNothingWhileTheMetadataIsAway() {
        store.isAway = true;
        write(StationEndpoints.CREATE, true, Map.of("name", List.of("one")));
        write(StationEndpoints.CREATE, true, Map.of("name", List.of("two")));
        assertThat(messages()).isEmpty();
        store.isAway = false;
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(
                        () -> assertThat(messages()).containsExactly("Created station two", "Created station one"));
    }

    /// A store that can be away.
    private static final class Flaky implements AuditStore {
        private final AuditStore store;
        volatile boolean isAway;

        Flaky(AuditStore store) {
            this.store = store;
        }

        @Override
        public void addAll(List<AuditEntry> entries) {
            if (isAway) {
                throw new MetadataException(MetadataException.Kind.UNAVAILABLE, "away", new IllegalStateException());
            }
            store.addAll(entries);
        }

        @Override
        public List<AuditEntry> ofStation(String station, int limit) {
            return store.ofStation(station, limit);
        }

        @Override
        public List<AuditEntry> list(long below, int limit) {
            return store.list(below, limit);
        }

        @Override
        public int removeBefore(Instant limit) {
            return store.removeBefore(limit);
        }
    }
}
