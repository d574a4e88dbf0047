package dev.stationmaster.gateway.watch;

import dev.stationmaster.engine.contract.StationsReply;
import java.time.Duration;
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
/// @param lastCluster the last reply about nodes and groups, however old; see [#cluster]
/// @param clusterAtNanos when that reply arrived, on the monotonic clock
/// @param streams that are not stations, including the internal ones
/// @param nodeRates messages per second in and out, by node
public record Picture(
        Sample sample,
        Optional<ClusterReply> lastCluster,
        long clusterAtNanos,
        List<StationFigures> stations,
        List<StationFigures> streams,
        Map<Integer, NodeRates> nodeRates,
        Map<String, StationFigures> byName) {

    /// Readings of this age no longer say how the cluster is.
    private static final Duration STALE = Duration.ofSeconds(4);

    public record NodeRates(Optional<Double> inPerSecond, Optional<Double> outPerSecond) {
        static final NodeRates UNKNOWN = new NodeRates(Optional.empty(), Optional.empty());
    }

    /// @param all stations and streams
    static Picture of(
            Sample sample,
            Optional<ClusterReply> cluster,
            long clusterAtNanos,
            List<StationFigures> all,
            Map<Integer, NodeRates> nodeRates) {
        Map<Boolean, List<StationFigures>> isStream =
                all.stream().collect(Collectors.partitioningBy(one -> StationsReply.isStream(one.name())));
        return new Picture(
                sample,
                cluster,
                clusterAtNanos,
                List.copyOf(isStream.get(false)),
                List.copyOf(isStream.get(true)),
                Map.copyOf(nodeRates),
                all.stream().collect(Collectors.toMap(StationFigures::name, Function.identity(), (a, _) -> a)));
    }

    static final Picture NONE = of(Sample.NONE, Optional.empty(), 0, List.of(), Map.of());

    /// Nodes and groups; empty if the brokers never responded. Once the last reply is stale, no node is up and all
    /// measurements are null.
    public Optional<ClusterReply> cluster() {
        return isCurrent() ? lastCluster : lastCluster.map(ClusterReply::silent);
    }

    /// Whether a broker has reported on the cluster within the last few seconds.
    public boolean isCurrent() {
        return lastCluster.isPresent() && clusterAge().compareTo(STALE) < 0;
    }

    /// The age of [#lastCluster]; meaningless while that is empty.
    public Duration clusterAge() {
        return Duration.ofNanos(System.nanoTime() - clusterAtNanos);
    }

    /// Stations, and behind them the streams that NATS clients made.
    public List<StationFigures> all() {
        return Stream.concat(stations.stream(), streams.stream().filter(one -> !StationsReply.isInternal(one.name())))
                .toList();
    }

    /// The streams with the state of the protocol servers, which no list shows.
    public List<StationFigures> internal() {
        return streams.stream()
                .filter(one -> StationsReply.isInternal(one.name()))
                .toList();
    }

    public List<StationFigures> allWithInternal() {
        return Stream.concat(stations.stream(), streams.stream()).toList();
    }

    /// A station in whatever case it is written, or a stream exactly as it is called.
    public Optional<StationFigures> station(String name) {
        return Optional.ofNullable(byName.get(StationsReply.nameOf(name)));
    }

    public QueueDirectory queues() {
        return sample.queues();
    }

    public QueuedLetters queuedLetters() {
        return sample.queuedLetters();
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

    /// A figure of all stations and streams that are known; null when none is.
    public @Nullable Double sum(Function<StationFigures, @Nullable Double> figure) {
        double sum = 0;
        List<StationFigures> all = all();
        boolean known = all.isEmpty() && isKnown();
        for (StationFigures station : all) {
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
        List<StationFigures> all = all();
        return isKnown() && all.stream().allMatch(StationFigures::isComplete)
                ? (Long) all.stream()
                        .flatMap(station -> station.groups().stream())
                        .mapToLong(GroupFigures::lag)
                        .sum()
                : null;
    }

    /// Whether the brokers ever answered.
    public boolean isKnown() {
        return lastCluster.isPresent() || !byName.isEmpty();
    }

    public long ageMillis() {
        return sample.atMillis() == 0 ? -1 : Math.max(0, System.currentTimeMillis() - sample.atMillis());
    }
}
