package dev.stationmaster.gateway.watch;

import dev.stationmaster.engine.contract.StationsReply;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The cluster as it was last seen, with everything derived from that. Immutable.
///
/// @param streams that NATS clients made and that are no stations
/// @param nodeRates messages per second in and out, by node
public record Picture(
        Sample sample,
        Optional<ClusterReply> cluster,
        List<StationFigures> stations,
        List<StationFigures> streams,
        Map<Integer, NodeRates> nodeRates,
        Map<String, StationFigures> byName) {

    public record NodeRates(Optional<Double> inPerSecond, Optional<Double> outPerSecond) {
        static final NodeRates UNKNOWN = new NodeRates(Optional.empty(), Optional.empty());
    }

    /// @param all stations and streams
    static Picture of(
            Sample sample,
            Optional<ClusterReply> cluster,
            List<StationFigures> all,
            Map<Integer, NodeRates> nodeRates) {
        Map<Boolean, List<StationFigures>> isStream =
                all.stream().collect(Collectors.partitioningBy(one -> StationsReply.isStream(one.name())));
        return new Picture(
                sample,
                cluster,
                List.copyOf(isStream.get(false)),
                List.copyOf(isStream.get(true)),
                Map.copyOf(nodeRates),
                all.stream().collect(Collectors.toMap(StationFigures::name, Function.identity(), (a, _) -> a)));
    }

    static final Picture NONE = of(Sample.NONE, Optional.empty(), List.of(), Map.of());

    /// Stations, and behind them the streams.
    public List<StationFigures> all() {
        return Stream.concat(stations.stream(), streams.stream()).toList();
    }

    /// A station in whatever case it is written, or a stream exactly as it is called.
    public Optional<StationFigures> station(String name) {
        return Optional.ofNullable(byName.get(StationsReply.nameOf(name)));
    }

    /// Partitions that nobody answers for now, as people call them.
    public List<String> silent() {
        return silent(_ -> true);
    }

    /// Those of some stations.
    public List<String> silent(Predicate<String> isWanted) {
        return all().stream()
                .filter(station -> isWanted.test(station.name()))
                .flatMap(station -> silent(station).stream())
                .toList();
    }

    /// Those of one station.
    public List<String> silent(StationFigures station) {
        boolean isOne = station.partitions().size() == 1;
        return station.partitions().stream()
                .map(StationFigures.OnPartition::partition)
                .filter(partition -> sample.missing().contains(partition.group()))
                .map(partition -> isOne ? station.name() : station.name() + "/" + partition.partition())
                .toList();
    }

    public NodeRates rates(int node) {
        return nodeRates.getOrDefault(node, NodeRates.UNKNOWN);
    }

    /// A figure of all stations that are known; null when none is.
    public @Nullable Double sum(Function<StationFigures, @Nullable Double> figure) {
        double sum = 0;
        boolean known = stations.isEmpty() && isKnown();
        for (StationFigures station : stations) {
            Double one = figure.apply(station);
            if (one != null) {
                sum += one;
                known = true;
            }
        }
        return known ? (Double) sum : null;
    }

    /// What waits for all consumer groups; null while a partition does not answer.
    public @Nullable Long lag() {
        return isKnown() && stations.stream().allMatch(StationFigures::isComplete)
                ? (Long) stations.stream()
                        .flatMap(station -> station.groups().stream())
                        .mapToLong(GroupFigures::lag)
                        .sum()
                : null;
    }

    /// Whether the brokers ever answered.
    public boolean isKnown() {
        return cluster.isPresent() || !stations.isEmpty();
    }

    public long ageMillis() {
        return sample.atMillis() == 0 ? -1 : Math.max(0, System.currentTimeMillis() - sample.atMillis());
    }
}
