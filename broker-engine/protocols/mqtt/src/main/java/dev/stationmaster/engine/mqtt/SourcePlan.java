package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.KeyFilter;
import dev.stationmaster.engine.stationclient.Station;
import dev.stationmaster.engine.stationclient.StationAdministration;
import dev.stationmaster.engine.stationclient.StationClient;
import dev.stationmaster.engine.stationclient.TopicAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// The groups and listeners that a session's filters need, by the stations that exist now.
///
/// A filter concerns the stations that its first level matches. It also concerns the default station while its first
/// level can match something else, and from then on, because a backlog may be there.
final class SourcePlan {
    private final StationClient client;
    private final Predicate<Key> exists;
    private final Map<Key, Source> sources = new LinkedHashMap<>();
    private int partitions;
    private boolean isIncomplete;

    /// @param sharedGroup `""` for the session's own group or listener
    record Key(long stationId, String sharedGroup) {}

    /// @param keys empty for a shared group of the whole station
    /// @param filter the first one that needs it; a shared group has no other
    record Source(Key key, Station station, Set<KeyFilter> keys, TopicFilter filter) {
        boolean isShared() {
            return filter.isShared();
        }
    }

    /// @param exists whether the session has a source already
    SourcePlan(StationClient client, Predicate<Key> exists) {
        this.client = client;
        this.exists = exists;
    }

    /// Leaves out what would exceed the limit of partitions, new sources first.
    static SourcePlan of(StationClient client, Predicate<Key> exists, Collection<TopicFilter> filters) {
        SourcePlan plan = new SourcePlan(client, exists);
        List<Source> needed = new ArrayList<>();
        filters.forEach(filter -> needed.addAll(plan.sourcesOf(filter)));
        needed.sort(Comparator.comparing(source -> !exists.test(source.key())));
        for (Source source : needed) {
            plan.isIncomplete |= !plan.tryAdd(List.of(source));
        }
        return plan;
    }

    Map<Key, Source> sources() {
        return sources;
    }

    boolean isIncomplete() {
        return isIncomplete;
    }

    /// Whether the filter needs the default station, and the user may read that.
    static boolean needsDefaultStation(StationClient client, TopicFilter filter) {
        return namedStation(client, filter).isEmpty() && client.mayRead(TopicAddress.DEFAULT_STATION);
    }

    /// Adds a new subscription's filter.
    ///
    /// @throws MqttException if it is refused
    void add(TopicFilter filter) {
        Optional<Station> named = namedStation(client, filter);
        String first = filter.firstLevel();
        boolean isAllowed;
        if (named.isPresent()) {
            isAllowed = client.mayRead(first);
        } else if (filter.beginsWithWildcard()) {
            isAllowed = client.mayRead(TopicAddress.DEFAULT_STATION)
                    || !client.readableStations().isEmpty();
        } else {
            // The station may be created later.
            isAllowed = client.mayRead(TopicAddress.DEFAULT_STATION)
                    || (StationAdministration.nameProblem("Station", first).isEmpty() && client.mayRead(first));
        }
        if (!isAllowed) {
            throw new MqttException(
                    ReasonCode.NOT_AUTHORIZED,
                    "user " + client.identity().user() + " may not read station "
                            + named.map(Station::name).orElse(TopicAddress.DEFAULT_STATION));
        }
        if (named.isPresent() && named.get().isAckBased() && !isWholeStationShare(filter)) {
            throw new MqttException(
                    ReasonCode.IMPLEMENTATION_SPECIFIC_ERROR,
                    "station " + first + " is ack-based; subscribe to $share/<group>/" + first + "/#");
        }
        if (!tryAdd(sourcesOf(filter))) {
            throw new MqttException(
                    ReasonCode.QUOTA_EXCEEDED,
                    "filter " + filter.text() + " exceeds the limit of " + MqttLimits.SESSION_PARTITIONS
                            + " partitions for a session");
        }
    }

    private boolean tryAdd(List<Source> needed) {
        int added = needed.stream()
                .filter(source -> !sources.containsKey(source.key()))
                .mapToInt(source -> source.station().partitions())
                .sum();
        if (partitions + added > MqttLimits.SESSION_PARTITIONS) {
            return false;
        }
        partitions += added;
        for (Source source : needed) {
            Source present = sources.putIfAbsent(source.key(), source);
            if (present != null) {
                present.keys().addAll(source.keys());
            }
        }
        return true;
    }

    /// What one filter needs of the stations that the user may read.
    List<Source> sourcesOf(TopicFilter filter) {
        List<Source> needed = new ArrayList<>(2);
        Optional<Station> named = namedStation(client, filter);
        List<Station> matching = filter.beginsWithWildcard()
                ? client.readableStations()
                : named.filter(station -> client.mayRead(station.name())).stream()
                        .toList();
        for (Station station : matching) {
            if (isWholeStationShare(filter)) {
                Key key = new Key(station.id(), MqttNames.wholeStationGroup(filter.shareName()));
                needed.add(new Source(key, station, new LinkedHashSet<>(), filter));
            } else if (!station.isAckBased() && !station.name().equals(TopicAddress.DEFAULT_STATION)) {
                needed.add(filtered(station, filter, filter.keysAfterFirstLevel()));
            }
        }
        client.station(TopicAddress.DEFAULT_STATION)
                .filter(station -> !station.isAckBased() && client.mayRead(station.name()))
                .map(station -> filtered(station, filter, KeyFilter.of(filter.pattern())))
                .filter(source -> named.isEmpty() || exists.test(source.key()))
                .ifPresent(source -> {
                    if (filter.matches(TopicAddress.DEFAULT_STATION)) {
                        source.keys().add(KeyFilter.WITHOUT_KEY);
                    }
                    needed.add(source);
                });
        return needed;
    }

    private static Source filtered(Station station, TopicFilter filter, KeyFilter keys) {
        Key key = new Key(station.id(), filter.isShared() ? MqttNames.filteredGroup(filter) : "");
        return new Source(key, station, new LinkedHashSet<>(List.of(keys)), filter);
    }

    private static boolean isWholeStationShare(TopicFilter filter) {
        return filter.isShared() && filter.keysAfterFirstLevel().equals(KeyFilter.ALL);
    }

    private static Optional<Station> namedStation(StationClient client, TopicFilter filter) {
        String first = filter.firstLevel();
        return filter.beginsWithWildcard() || first.equals(TopicAddress.DEFAULT_STATION)
                ? Optional.empty()
                : client.topicStation(first);
    }
}
