package dev.stationmaster.gateway.export;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.metrics.registry.MetricsRegistry;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.watch.ClusterReply;
import dev.stationmaster.gateway.watch.GroupFigures;
import dev.stationmaster.gateway.watch.GroupStats;
import dev.stationmaster.gateway.watch.Picture;
import dev.stationmaster.gateway.watch.Sample;
import dev.stationmaster.gateway.watch.StationFigures;
import io.micrometer.core.instrument.Tags;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Writes the exporter's page from made-up readings.
final class ExporterPage {
    /// A negative age, so that the reading is current however slowly the test runs.
    static final Duration CURRENT = Duration.ofHours(-1);

    private final MetricsCollector collector;

    ExporterPage(MetricsSettings settings) {
        this(settings, Tags.empty());
    }

    ExporterPage(MetricsSettings settings, Tags gatewayLabels) {
        collector = new MetricsCollector(new MetricsRegistry(Optional.empty(), "test"), settings, gatewayLabels);
    }

    /// The samples, without comments.
    List<String> scrape(ClusterReading reading) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            collector.writePage(reading, out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toString(StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.startsWith("#"))
                .toList();
    }

    /// The values of the lines that contain all parts.
    static List<Double> values(List<String> lines, String name, String... parts) {
        return lines.stream()
                .filter(line -> line.startsWith(name + "{") || line.startsWith(name + " "))
                .filter(line -> List.of(parts).stream().allMatch(line::contains))
                .map(line -> Double.valueOf(line.substring(line.lastIndexOf(' '))))
                .toList();
    }

    static Picture picture(ClusterReply cluster, Duration age, List<StationFigures> all) {
        long nanos = System.nanoTime() - age.toNanos();
        long millis = System.currentTimeMillis() - age.toMillis();
        Sample sample =
                new Sample(nanos, millis, Optional.of(cluster), Optional.of(List.of()), Map.of(), Map.of(), List.of());
        return new Picture(
                sample,
                Optional.of(cluster),
                nanos,
                all.stream().filter(one -> !StationsReply.isStream(one.name())).toList(),
                all.stream().filter(one -> StationsReply.isStream(one.name())).toList(),
                Map.of(),
                Map.of());
    }

    /// A station in group `r3-1`, led by node 1, whose consumer group `g` has acknowledged all messages but one.
    ///
    /// @param messages of each partition
    static StationFigures station(String name, long... messages) {
        return station(name, "null", messages);
    }

    /// @param ledger the JSON of the group's ledger on each partition
    static StationFigures station(String name, String ledger, long... messages) {
        List<StationFigures.OnPartition> partitions = new ArrayList<>();
        List<GroupFigures.OnPartition> consumers = new ArrayList<>();
        for (int number = 1; number <= messages.length; number++) {
            long count = messages[number - 1];
            GroupStats.Stream stream = Json.mapper()
                    .readValue(
                            """
                    {"stream":"%s$%d","messages":%d,"lastSeq":%d,"consumers":[
                      {"name":"g","undelivered":1,"acked":%d,"redeliveries":0,"ackFloorConsumerSeq":%d,"ledger":%s}]}
                    """.formatted(name, number, count, count, count - 1, count - 1, ledger),
                            GroupStats.Stream.class);
            partitions.add(new StationFigures.OnPartition(
                    new StationsReply.Partition(number, stream.stream(), "1", "r3-1"), 1, stream, null));
            consumers.add(
                    new GroupFigures.OnPartition(number, stream.consumerList().getFirst(), null, null, null));
        }
        String placed = Json.mapper()
                .writeValueAsString(partitions.stream()
                        .map(StationFigures.OnPartition::partition)
                        .toList());
        StationsReply.Station facts = Json.mapper().readValue("""
                {"name":"%s","createdAt":"2020-01-01T00:00:00Z","partitions":%s}
                """.formatted(name, placed), StationsReply.Station.class);
        return new StationFigures(facts, partitions, List.of(new GroupFigures("g", consumers)), null, null, null, null);
    }
}
