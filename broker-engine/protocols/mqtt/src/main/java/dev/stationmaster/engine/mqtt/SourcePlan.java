package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.KeyFilter;
import dev.stationmaster.engine.stationclient.Station;
import dev.stationmaster.engine.stationclient.StationAdministration;
import dev.stationmaster.engine.stationclient.StationClient;
import dev.stationmaster.engine.stationclient.TopicAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The groups and listeners that a session's filters need, by the stations that exist now.
///
/// A filter concerns the stations that its first level matches. It also concerns the default station while its first
/// level can match something else, and from then on, because a backlog may be there. So does a filter of a station that
/// is newer than the default one, where schedules for its topics may be pending.
final class SourcePlan {
    private final StationClient client;
    private final Predicate<Key> exists;
    private final Map<Key, Source> sources = new LinkedHashMap<>();
    private int partitions;
    private boolean isIncomplete;

    /// @param sharedGroup `""` for the session's own group or listener
    record Key(long stationId, String sharedGroup) {}

    /// @param keys empty for a shared group of the whole station
    /// @param share null for the session's own group or listener
    record Source(
            Key key,
            Station station,
            Set<KeyFilter> keys,
            @Nullable TopicFilter share) {
        boolean isShared() {
            return share != null;
        }

        boolean isDefault() {
            return station.name().equals(TopicAddress.DEFAULT_STATION);
        }
    }

    private SourcePlan(StationClient client, Predicate<Key> exists) {
        this.client = client;
        this.exists = exists;
    }

    /// Leaves out what would exceed the limit of partitions, new sources first.
    ///
    /// @param exists whether the session has a source already
    /// @param hasLostStation whether one of its stations was deleted, whose topics then went to the default station
    static SourcePlan of(
            StationClient client, Predicate<Key> exists, SubscriptionIndex filters, boolean hasLostStation) {
        SourcePlan plan = new SourcePlan(client, exists);
        List<Source> needed = plan.ownSources(filters, hasLostStation);
        filters.sharedFilters().forEach(filter -> needed.addAll(plan.sourcesOf(filter)));
        needed.sort(Comparator.comparing(source -> !exists.test(source.key())));
        for (Source source : needed) {
            plan.isIncomplete |= !plan.tryAdd(List.of(source));
        }
        return plan;
    }

    private List<Source> ownSources(SubscriptionIndex filters, boolean hasLostStation) {
        Set<String> levels = filters.firstLevels();
        List<Station> candidates =
                levels.size() > FilterCover.PATTERNS_MAX || levels.contains("+") || levels.contains("#")
                        ? client.readableStations()
                        : levels.stream()
                                .flatMap(level -> client.topicStation(level).stream())
                                .toList();
        List<Source> needed = new ArrayList<>();
        int namedLevels = 0;
        for (Station station : candidates) {
            if (station.name().equals(TopicAddress.DEFAULT_STATION)) {
                continue;
            }
            namedLevels += levels.contains(station.name()) && !isNewerThanDefault(station) ? 1 : 0;
            Source source = named(station, filters.cover(station.name()), null);
            if (!source.keys().isEmpty() && allowsFilters(station)) {
                needed.add(source);
            }
        }
        boolean needsDefault = namedLevels < levels.size() || hasLostStation;
        defaultSource(filters.cover(), null)
                .filter(source -> !levels.isEmpty() && (needsDefault || exists.test(source.key())))
                .ifPresent(needed::add);
        return needed;
    }

    Map<Key, Source> sources() {
        return sources;
    }

    boolean isIncomplete() {
        return isIncomplete;
    }

    /// Whether the filter needs the default station, and the user may read that.
    static boolean needsDefaultStation(StationClient client, TopicFilter filter) {
        return namedStation(client, filter).isEmpty() && mayReceive(client, filter, TopicAddress.DEFAULT_STATION);
    }

    /// Why the filter cannot receive from the station that it names.
    static Optional<MqttException> stationProblem(StationClient client, TopicFilter filter) {
        return namedStation(client, filter).map(station -> {
            if (!mayReceive(client, filter, station.name())) {
                return mayNotRead(client, filter, station.name());
            }
            return station.isAckBased() && !isWholeStationShare(filter)
                    ? new MqttException(
                            ReasonCode.IMPLEMENTATION_SPECIFIC_ERROR,
                            "station " + station.name() + " is ack-based; subscribe to $share/<group>/" + station.name()
                                    + "/#")
                    : null;
        });
    }

    /// A member of a shared subscription takes messages away from the others, so it must be allowed all that it could
    /// get. The right on a station's topics does not include the groups of other sessions.
    private static boolean mayReceive(StationClient client, TopicFilter filter, String station) {
        if (!filter.isShared()) {
            return client.topics().mayReadSome(station, filter.pattern());
        }
        boolean namesSession =
                isWholeStationShare(filter) && MqttNames.isSession(MqttNames.wholeStationGroup(filter.shareName()));
        return client.topics().mayReadAll(station, filter.pattern()) && (!namesSession || client.mayRead(station));
    }

    private static MqttException mayNotRead(StationClient client, TopicFilter filter, String station) {
        String what = !client.topics().readsByTopic()
                ? "station " + station
                : filter.isShared()
                        ? "all of " + filter.pattern() + ", as a shared subscription requires"
                        : "any topic of " + filter.pattern();
        return new MqttException(
                ReasonCode.NOT_AUTHORIZED, "user " + client.identity().user() + " may not read " + what);
    }

    /// Checks a new subscription's filter, and counts its partitions. The plan is then good only for further checks.
    ///
    /// @throws MqttException if it is refused
    void admit(TopicFilter filter) {
        Optional<MqttException> problem = stationProblem(client, filter);
        if (problem.isPresent()) {
            throw problem.get();
        }
        String first = filter.firstLevel();
        boolean isAllowed = mayReceive(client, filter, TopicAddress.DEFAULT_STATION)
                || (filter.beginsWithWildcard()
                        ? client.readableStations().stream()
                                .anyMatch(station -> mayReceive(client, filter, station.name()))
                        // The station may be created later.
                        : StationAdministration.nameProblem("Station", first).isEmpty()
                                && mayReceive(client, filter, first));
        if (!isAllowed) {
            throw mayNotRead(client, filter, TopicAddress.DEFAULT_STATION);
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
        needed.forEach(source -> sources.putIfAbsent(source.key(), source));
        return true;
    }

    /// The stations from which the filter receives, and the default station, from which it may later.
    List<Station> stationsOf(TopicFilter filter) {
        return Stream.concat(sourcesOf(filter).stream().map(Source::station), defaultStation().stream())
                .distinct()
                .toList();
    }

    /// What one filter needs of the stations that the user may read.
    private List<Source> sourcesOf(TopicFilter filter) {
        List<Source> needed = new ArrayList<>(2);
        TopicFilter share = filter.isShared() ? filter : null;
        Optional<Station> named = namedStation(client, filter);
        List<Station> matching = (filter.beginsWithWildcard() ? client.readableStations().stream() : named.stream())
                .filter(station -> mayReceive(client, filter, station.name()))
                .toList();
        for (Station station : matching) {
            if (isWholeStationShare(filter)) {
                Key key = new Key(station.id(), groupOnStation(filter));
                needed.add(new Source(key, station, Set.of(), filter));
            } else if (allowsFilters(station) && !station.name().equals(TopicAddress.DEFAULT_STATION)) {
                needed.add(named(station, Stream.of(filter.pattern()), share));
            }
        }
        defaultSource(Set.of(filter.pattern()), share)
                .filter(source -> named.map(this::isNewerThanDefault).orElse(true) || exists.test(source.key()))
                .filter(_ -> mayReceive(client, filter, TopicAddress.DEFAULT_STATION))
                .ifPresent(needed::add);
        return needed;
    }

    private boolean allowsFilters(Station station) {
        return !station.isAckBased() && client.topics().mayReadSomeIn(station.name());
    }

    private boolean isNewerThanDefault(Station station) {
        return defaultStation().filter(older -> older.id() < station.id()).isPresent();
    }

    private Optional<Station> defaultStation() {
        return client.station(TopicAddress.DEFAULT_STATION).filter(this::allowsFilters);
    }

    private static Source named(Station station, Stream<String> patterns, @Nullable TopicFilter share) {
        return source(station, stationKeys(patterns), share);
    }

    /// What the patterns select in a station that their first level matches.
    static Set<KeyFilter> stationKeys(Stream<String> patterns) {
        return patterns.map(pattern -> new TopicFilter("", pattern).keysAfterFirstLevel())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /// The group of a shared filter on a station other than the default one.
    static String groupOnStation(TopicFilter share) {
        return isWholeStationShare(share)
                ? MqttNames.wholeStationGroup(share.shareName())
                : MqttNames.filteredGroup(share);
    }

    private Optional<Source> defaultSource(Set<String> patterns, @Nullable TopicFilter share) {
        return defaultStation().map(station -> source(station, defaultKeys(patterns), share));
    }

    /// What the patterns select in the default station.
    static Set<KeyFilter> defaultKeys(Set<String> patterns) {
        Set<KeyFilter> keys = new LinkedHashSet<>();
        for (String pattern : patterns) {
            keys.add(KeyFilter.of(pattern));
            if (new TopicFilter("", pattern).matches(TopicAddress.DEFAULT_STATION)) {
                keys.add(KeyFilter.WITHOUT_KEY);
            }
        }
        return keys;
    }

    private static Source source(Station station, Set<KeyFilter> keys, @Nullable TopicFilter share) {
        Key key = new Key(station.id(), share == null ? "" : MqttNames.filteredGroup(share));
        return new Source(key, station, keys, share);
    }

    private static boolean isWholeStationShare(TopicFilter filter) {
        return filter.isShared()
                && !filter.beginsWithWildcard()
                && filter.keysAfterFirstLevel().equals(KeyFilter.ALL);
    }

    private static Optional<Station> namedStation(StationClient client, TopicFilter filter) {
        String first = filter.firstLevel();
        return filter.beginsWithWildcard() || first.equals(TopicAddress.DEFAULT_STATION)
                ? Optional.empty()
                : client.topicStation(first);
    }
}
