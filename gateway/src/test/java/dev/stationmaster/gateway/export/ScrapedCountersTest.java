package dev.stationmaster.gateway.export;

import static dev.stationmaster.gateway.export.ExporterPage.station;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.watch.ClusterReply;
import dev.stationmaster.gateway.watch.StationFigures;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What Prometheus counts from successive pages is what happened between them.
class ScrapedCountersTest {
    private static final String ACKED = "memphis_cg_acked_total";
    private static final String PRODUCED = "memphis_station_produced_messages_total";

    private final Map<String, Double> latest = new HashMap<>();

    private static ExporterPage gateway(boolean perPartition, Tags labels) {
        return new ExporterPage(new MetricsSettings(List.of("memphis"), perPartition, 1_000, Optional.empty()), labels);
    }

    /// @param nodeCount the value of each count that the node keeps
    /// @return the counters that have grown since their last samples, by name. A fall is a restart at zero.
    private Map<String, Double> scrape(ExporterPage gateway, long nodeCount, StationFigures... stations) {
        ClusterReply cluster = Json.mapper().readValue("""
                {"nodes":[{"id":1,"up":true,"memoryRefusals":N,"deadLetters":{"added":N,"resent":N},
                  "health":{"problems":[],"replicas":[{"group":"r3-1","state":"in-sync","repairedRecords":N,"lostMessages":N,
                    "snapshotsInstalled":N}]}}]}
                """.replace("N", Long.toString(nodeCount)), ClusterReply.class);
        ClusterReading reading = new ClusterReading(
                ExporterPage.picture(cluster, ExporterPage.CURRENT, List.of(stations)),
                new DatabaseProbe.Reading(true, Optional.empty()),
                List.of(),
                Optional.empty());
        Map<String, Double> increases = new HashMap<>();
        for (String line : gateway.scrape(reading)) {
            String name = line.split("[{ ]", -1)[0];
            double value = Double.parseDouble(line.substring(line.lastIndexOf(' ')));
            Double before = latest.put(line.substring(0, line.lastIndexOf(' ')), value);
            if (name.endsWith("_total") && before != null && value != before && value != 0) {
                increases.merge(name, value < before ? value : value - before, Double::sum);
            }
        }
        return increases;
    }

    private static String ledger(long acknowledged, long removed) {
        return "{\"acknowledged\":%d,\"removed\":{\"age\":%d}}".formatted(acknowledged, removed);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRestartedGatewayAddsNothingAfterTheCountsHaveRestarted(boolean perPartition) {
        ExporterPage first = gateway(perPartition, Tags.empty());
        scrape(first, 500, station("orders", ledger(500, 50), 500, 500));
        StationFigures recreated = station("orders", ledger(300, 30), 300, 300);
        assertThat(scrape(first, 300, recreated))
                .containsEntry(ACKED, 600.0)
                .containsEntry(PRODUCED, 600.0)
                .containsEntry("memphis_cg_removed_unread_messages_total", 60.0)
                .containsEntry("memphis_replica_lost_messages_total", 300.0);

        assertThat(scrape(gateway(perPartition, Tags.empty()), 300, recreated)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void twoGatewaysBehindOneAddressCountNothingTwice(boolean perPartition) {
        ExporterPage first = gateway(perPartition, Tags.of("gateway", "first"));
        ExporterPage second = gateway(perPartition, Tags.of("gateway", "second"));
        StationFigures idle = station("orders", ledger(300, 30), 300, 300);
        scrape(first, 500, station("orders", ledger(500, 50), 500, 500));
        scrape(first, 300, idle);

        assertThat(scrape(second, 300, idle)).isEmpty();
        assertThat(scrape(first, 300, idle)).isEmpty();
    }

    @Test
    void acksAreCountedThroughALeaderChangeAndARestartOfTheGateway() {
        scrape(gateway(true, Tags.empty()), 0, station("orders", ledger(500, 0), 501));

        // The new leader has seen 2 of them.
        assertThat(scrape(gateway(true, Tags.empty()), 0, station("orders", ledger(540, 0), 3)))
                .containsEntry(ACKED, 40.0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyTheTrafficOfAPartitionThatWasUnreadableIsAdded(boolean perPartition) {
        ExporterPage gateway = gateway(perPartition, Tags.empty());
        StationFigures before = station("orders", 500, 500);
        scrape(gateway, 0, before);

        assertThat(scrape(gateway, 0, StationFigures.unmeasured(before.facts())))
                .isEmpty();
        assertThat(scrape(gateway, 0, station("orders", 507, 500))).isEqualTo(Map.of(ACKED, 7.0, PRODUCED, 7.0));
    }

    @Test
    void aSumDoesNotFallWhenOneOfItsCountsRestartsOrDisappears() {
        ExporterPage gateway = gateway(false, Tags.empty());
        scrape(gateway, 0, station("orders", 1, 1));
        scrape(gateway, 0, station("orders", 500, 500));

        assertThat(scrape(gateway, 0, station("orders", 3, 500))).isEqualTo(Map.of(ACKED, 2.0, PRODUCED, 3.0));
        assertThat(scrape(gateway, 0, station("orders", 3))).isEmpty();
    }
}
