package dev.stationmaster.gateway.connection;

import dev.stationmaster.engine.contract.MqttSessionDetails;
import dev.stationmaster.engine.contract.MqttSessionInfo;
import dev.stationmaster.engine.contract.MqttSessionRequests;
import dev.stationmaster.engine.contract.MqttSessionRequests.SavedCopies;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.broker.MqttNodeRequests;
import dev.stationmaster.gateway.contract.MqttSessionNamesView;
import dev.stationmaster.gateway.contract.MqttSessionsView;
import dev.stationmaster.gateway.contract.MqttSessionsView.Row;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.watch.GroupFigures;
import dev.stationmaster.gateway.watch.MqttSessionDirectory;
import dev.stationmaster.gateway.watch.Picture;
import dev.stationmaster.gateway.watch.StationFigures;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Lists, describes and deletes MQTT sessions through the nodes. Thread-safe.
public final class MqttSessionAdmin {
    private static final String UNKNOWN = "SM-MQTT-SESSION-UNKNOWN";
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(8);
    private static final Duration DELETE_TIMEOUT = Duration.ofSeconds(30);

    private final BrokerLink link;
    private final MqttNodeRequests nodes;
    private final Supplier<Picture> picture;
    /// That of the last list; any request may replace it.
    private volatile MqttSessionDirectory directory = MqttSessionDirectory.NONE;

    public MqttSessionAdmin(BrokerLink link, Supplier<Picture> picture) {
        this.link = link;
        this.nodes = new MqttNodeRequests(link);
        this.picture = picture;
    }

    public MqttSessionsView list(String filter, MqttSessionsView.Order order, int offset, int limit) {
        MqttSessionDirectory current = directory.refreshed(link, true, READ_TIMEOUT);
        directory = current;
        Collection<MqttSessionInfo> all = current.byGroup().values();
        List<String> words = List.of(filter.toLowerCase(Locale.ROOT).strip().split("\\s+"));
        Backlogs backlogs = new Backlogs(
                picture.get(),
                nodes.send(MqttSessionRequests.SAVED, Map.of(), SavedCopies.class, READ_TIMEOUT, UNKNOWN));
        List<Row> matching = all.stream()
                .filter(session -> matches(session, words))
                .map(session -> new Row(session, backlogs.of(session)))
                .sorted(comparator(order).thenComparing(row -> row.session().clientId()))
                .toList();
        return new MqttSessionsView(
                matching.stream().skip(offset).limit(limit).toList(), matching.size(), all.size(), (int)
                        all.stream().filter(MqttSessionInfo::online).count());
    }

    private static boolean matches(MqttSessionInfo session, List<String> words) {
        String text = (session.clientId() + " " + session.user()).toLowerCase(Locale.ROOT);
        return words.stream().allMatch(word -> switch (word) {
            case "is:online" -> session.online();
            case "is:offline" -> !session.online();
            // A short word would occur in many hashes.
            default -> text.contains(word) || session.group().equals(word);
        });
    }

    private static Comparator<Row> comparator(MqttSessionsView.Order order) {
        return switch (order) {
            case ID -> Comparator.comparing(row -> row.session().clientId(), String.CASE_INSENSITIVE_ORDER);
            case BACKLOG ->
                Comparator.<Row>comparingLong(row -> Objects.requireNonNullElse(row.backlog(), Long.MAX_VALUE))
                        .reversed();
            case OFFLINE ->
                Comparator.comparingLong(row ->
                        row.session().online() ? Long.MAX_VALUE : row.session().sinceMillis());
        };
    }

    public MqttSessionDetails get(MqttSessionRequests.Query query) {
        return nodes.send(MqttSessionRequests.GET, query, MqttSessionDetails.class, READ_TIMEOUT, UNKNOWN);
    }

    public MqttSessionRequests.Deleted delete(MqttSessionRequests.Target target) {
        if (target.clientId() == null) {
            throw Refusal.invalid("Field 'clientId' is missing (expected: the client ID of an MQTT session)");
        }
        return nodes.send(
                MqttSessionRequests.DELETE, target, MqttSessionRequests.Deleted.class, DELETE_TIMEOUT, UNKNOWN);
    }

    public MqttSessionNamesView names(String knownVersion, Rights rights) {
        Map<String, Boolean> isReadable = new HashMap<>();
        Map<String, String> clientIds = picture.get().sample().sessions().byGroup().values().stream()
                .filter(session -> session.stations().stream()
                        .anyMatch(station -> isReadable.computeIfAbsent(station, rights::mayRead)))
                .collect(Collectors.toMap(MqttSessionInfo::group, MqttSessionInfo::clientId));
        // Unlike the directory's version, it does not change when a client connects.
        String version = clientIds.size() + "-"
                + Integer.toHexString(
                        new TreeSet<>(clientIds.keySet()).toString().hashCode());
        return version.equals(knownVersion)
                ? new MqttSessionNamesView(version, true, Map.of())
                : new MqttSessionNamesView(version, false, clientIds);
    }

    /// The backlog of each session at one moment.
    private static final class Backlogs {
        private final Picture picture;
        private final SavedCopies copies;
        /// By station and group.
        private final Map<String, Map<String, Long>> lags = new HashMap<>();

        Backlogs(Picture picture, SavedCopies copies) {
            this.picture = picture;
            this.copies = copies;
        }

        @Nullable
        Long of(MqttSessionInfo session) {
            if (!picture.isCurrent() || copies.unknown().contains(session.group())) {
                return null;
            }
            long backlog = copies.counts().getOrDefault(session.group(), 0L);
            for (String name : session.stations()) {
                StationFigures station = picture.station(name).orElse(null);
                if (station != null && !station.isComplete()) {
                    return null;
                }
                backlog += station == null ? 0 : lagsOf(station).getOrDefault(session.group(), 0L);
            }
            return backlog;
        }

        private Map<String, Long> lagsOf(StationFigures station) {
            return lags.computeIfAbsent(
                    station.name(),
                    _ -> station.groups().stream().collect(Collectors.toMap(GroupFigures::name, GroupFigures::lag)));
        }
    }
}
