package dev.stationmaster.gateway.watch;

import dev.stationmaster.gateway.history.Figure;
import dev.stationmaster.gateway.history.History;
import dev.stationmaster.gateway.history.Series;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Puts each picture into the history. A sum with a missing part is left out, so that it is a gap and not a dip.
/// Confined to the watch thread.
final class Recorder {
    private final History history;
    private final Supplier<OptionalLong> deadLetters;

    Recorder(History history, Supplier<OptionalLong> deadLetters) {
        this.history = history;
        this.deadLetters = deadLetters;
    }

    OptionalLong deadLetters() {
        return deadLetters.get();
    }

    void take(Picture picture) {
        take(picture, deadLetters());
    }

    /// @param deadLetterCount in the database at the time of the picture
    void take(Picture picture, OptionalLong deadLetterCount) {
        Map<Series, Double> figures = new HashMap<>();
        deadLetterCount.ifPresent(stored -> picture.queuedLetters()
                .total()
                .ifPresent(queued -> put(figures, Series.of(Figure.CLUSTER_DEAD_LETTERS), stored + queued)));
        // Without the list of stations, the picture repeats the figures of an earlier round.
        if (picture.sample().stations().isPresent()) {
            put(figures, Series.of(Figure.CLUSTER_IN), total(picture, StationFigures::inPerSecond));
            put(figures, Series.of(Figure.CLUSTER_OUT), total(picture, StationFigures::outPerSecond));
            put(figures, Series.of(Figure.CLUSTER_LAG), picture.lag());
            picture.all()
                    .forEach(station ->
                            putStation(figures, station, picture.sample().atMillis()));
        }
        picture.sample()
                .cluster()
                .ifPresent(cluster -> cluster.nodeList().forEach(node -> {
                    Picture.NodeRates rates = picture.rates(node.id());
                    put(figures, Series.of(Figure.NODE_IN, node.id()), orNull(rates.inPerSecond()));
                    put(figures, Series.of(Figure.NODE_OUT, node.id()), orNull(rates.outPerSecond()));
                    put(figures, Series.of(Figure.NODE_CPU_PERCENT, node.id()), node.cpuPercent());
                    put(figures, Series.of(Figure.NODE_MEMORY_BYTES, node.id()), node.memoryBytes());
                }));
        history.record(picture.sample().atMillis() / 1000, figures);
    }

    /// Null if the rate of a station is unknown. A new station has no rate yet, but adds nothing while it is empty.
    private static @Nullable Double total(Picture picture, Function<StationFigures, @Nullable Double> rate) {
        boolean isComplete = picture.all().stream()
                .allMatch(station ->
                        rate.apply(station) != null || Long.valueOf(0).equals(station.messages()));
        return isComplete ? picture.sum(rate) : null;
    }

    private static void putStation(Map<Series, Double> figures, StationFigures station, long nowMillis) {
        if (!station.isComplete()) {
            return;
        }
        put(figures, Series.of(Figure.STATION_IN, station.name()), station.inPerSecond());
        put(figures, Series.of(Figure.STATION_OUT, station.name()), station.outPerSecond());
        for (GroupFigures group : station.groups()) {
            Long oldest = group.oldestUnsettledMillis();
            long ageMillis = oldest == null ? 0 : Math.max(0, nowMillis - oldest);
            put(figures, of(Figure.GROUP_UNDELIVERED, station, group), group.undelivered());
            put(figures, of(Figure.GROUP_ACK_PENDING, station, group), group.ackPending());
            put(figures, of(Figure.GROUP_OLDEST_MILLIS, station, group), ageMillis);
        }
    }

    private static Series of(Figure figure, StationFigures station, GroupFigures group) {
        return new Series(figure, station.name(), group.name());
    }

    private static @Nullable Double orNull(Optional<Double> value) {
        return value.orElse(null);
    }

    private static void put(Map<Series, Double> figures, Series series, @Nullable Number value) {
        if (value != null) {
            figures.put(series, value.doubleValue());
        }
    }
}
