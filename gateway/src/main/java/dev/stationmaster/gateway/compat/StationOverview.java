package dev.stationmaster.gateway.compat;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.deadletter.DeadLetterAdmin;
import dev.stationmaster.gateway.message.BrowsePosition;
import dev.stationmaster.gateway.message.MessageBrowser;
import dev.stationmaster.gateway.message.StoredMessage;
import dev.stationmaster.gateway.station.StationAdmin;
import dev.stationmaster.gateway.watch.ClusterReply;
import dev.stationmaster.gateway.watch.GroupFigures;
import dev.stationmaster.gateway.watch.Picture;
import dev.stationmaster.gateway.watch.StationFigures;
import dev.stationmaster.gateway.watch.Watch;
import dev.stationmaster.metadata.DeadLetter;
import dev.stationmaster.metadata.DeadLetterChoice;
import dev.stationmaster.metadata.DeadLetterStore;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.TagStore;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// `getStationOverviewData`: producers, groups, messages and dead letters of a station, or of one of its
/// partitions.
public final class StationOverview {
    private static final int ROWS_MAX = 5000;
    private static final int MESSAGES = 1000;
    private static final int HEX_DIGITS = 80;

    private final StationAdmin stations;
    private final MessageBrowser browser;
    private final Watch watch;
    private final MetadataStores metadata;
    private final DeadLetterAdmin deadLetters;

    public StationOverview(
            StationAdmin stations,
            MessageBrowser browser,
            Watch watch,
            MetadataStores metadata,
            DeadLetterAdmin deadLetters) {
        this.stations = stations;
        this.browser = browser;
        this.watch = watch;
        this.metadata = metadata;
        this.deadLetters = deadLetters;
    }

    /// @param partition 0 for all
    public OverviewForm of(String name, int partition) throws InterruptedException {
        StationsReply.Station station = stations.get(name);
        Picture picture = watch.look();
        Optional<StationFigures> figures = picture.station(station.name());
        List<StationFigures.OnPartition> scope = figures.map(StationFigures::partitions).orElse(List.of()).stream()
                .filter(on -> partition == 0 || on.partition().partition() == partition)
                .toList();
        long messages = scope.stream().mapToLong(on -> figure(on, true)).sum();
        long bytes = scope.stream().mapToLong(on -> figure(on, false)).sum();
        return new OverviewForm(
                clients(figures, station.name()),
                messages,
                messages == 0 ? 0 : bytes / messages,
                audit(station.name()),
                messages(station, partition),
                deadLetters(station.name(), partition),
                StationForms.tagForms(metadata.tags().of(TagStore.Kind.STATION, station.name())),
                placement(scope, picture, partition),
                settings(station));
    }

    private static long figure(StationFigures.OnPartition on, boolean messages) {
        var stream = on.stream();
        return stream == null ? 0 : messages ? stream.messages() : stream.bytes();
    }

    private OverviewForm.Clients clients(Optional<StationFigures> figures, String station) {
        ClientForms clients = new ClientForms(
                metadata.producers().ofStation(station, ROWS_MAX),
                metadata.consumers().ofStation(station, ROWS_MAX));
        Map<String, Long> dead = metadata.deadLetters().countByGroup(station);
        Map<String, GroupFigures> byName = new TreeMap<>();
        figures.ifPresent(f -> f.groups().forEach(group -> byName.put(group.name(), group)));
        List<OverviewForm.Group> groups = clients.groups().entrySet().stream()
                .map(group -> clients.group(group.getKey(), group.getValue(), byName.get(group.getKey()), dead))
                .sorted(Comparator.comparing(OverviewForm.Group::lastStatusChangeDate, Comparator.reverseOrder()))
                .toList();
        return new OverviewForm.Clients(
                clients.producers(true),
                clients.producers(false),
                List.of(),
                groups.stream().filter(OverviewForm.Group::isActive).toList(),
                groups.stream().filter(group -> !group.isActive()).toList(),
                List.of());
    }

    private List<OverviewForm.Audit> audit(String station) {
        return metadata.audit().ofStation(station, MESSAGES).stream()
                .map(entry -> new OverviewForm.Audit(
                        entry.id(),
                        entry.station(),
                        entry.message(),
                        0,
                        entry.user(),
                        StationForms.time(entry.at()),
                        "$memphis"))
                .toList();
    }

    /// The newest thousand, ascending; resent copies are left out.
    private List<OverviewForm.Message> messages(StationsReply.Station station, int partition)
            throws InterruptedException {
        List<StoredMessage> newest = browser.page(
                        station, partition, BrowsePosition.parse("newest"), MESSAGES, HEX_DIGITS / 2)
                .messages();
        return newest.reversed().stream()
                .filter(message -> !message.producer().equals("$memphis_dls"))
                .map(message -> new OverviewForm.Message(
                        message.sequence(),
                        message.producer(),
                        StationForms.hex(message.payload(), HEX_DIGITS),
                        StationForms.time(Instant.ofEpochMilli(message.storedMillis())),
                        message.connectionId(),
                        message.size(),
                        message.userHeaders(),
                        message.partition()))
                .toList();
    }

    private OverviewForm.DeadLetters deadLetters(String station, int partition) {
        List<DeadLetter> rows = metadata.deadLetters()
                .list(new DeadLetterStore.Filter(
                        DeadLetterChoice.ofStation(station).ofPartition(partition), null, MESSAGES, HEX_DIGITS / 2));
        return new OverviewForm.DeadLetters(
                deadForms(rows, DeadLetter.Kind.POISON),
                deadForms(rows, DeadLetter.Kind.SCHEMA),
                List.of(),
                partition == 0
                        ? deadLetters.counts().orElse(Map.of()).getOrDefault(station, (long) rows.size())
                        : rows.size());
    }

    private static List<OverviewForm.DeadLetter> deadForms(List<DeadLetter> rows, DeadLetter.Kind kind) {
        return rows.stream()
                .filter(row -> row.kind() == kind)
                .sorted(Comparator.comparing(DeadLetter::sentAt).reversed())
                .map(row -> new OverviewForm.DeadLetter(
                        row.sequence(),
                        row.id(),
                        new AnswerForms.MessageBody(
                                StationForms.time(row.sentAt()),
                                row.size(),
                                StationForms.hex(row.payload(), HEX_DIGITS),
                                DeadLetterAdmin.shownHeaders(row)),
                        row.partition(),
                        row.groups()))
                .toList();
    }

    private static OverviewForm.Placement placement(
            List<StationFigures.OnPartition> scope, Picture picture, int partition) {
        if (picture.cluster().map(ClusterReply::nodeList).orElse(List.of()).size() <= 1) {
            return new OverviewForm.Placement("memphis-0", List.of());
        }
        if (partition == 0 || scope.isEmpty()) {
            return new OverviewForm.Placement("", List.of());
        }
        String groupId = scope.getFirst().partition().group();
        return picture.cluster().map(ClusterReply::groupList).orElse(List.of()).stream()
                .filter(group -> group.id().equals(groupId))
                .findFirst()
                .map(group -> new OverviewForm.Placement(
                        nodeName(group.leader()),
                        group.memberList().stream()
                                .filter(member -> member.node() != group.leader())
                                .map(member -> nodeName(member.node()))
                                .toList()))
                .orElse(new OverviewForm.Placement("", List.of()));
    }

    private static String nodeName(int node) {
        return node == 0 ? "" : "memphis-" + (node - 1);
    }

    private OverviewForm.Settings settings(StationsReply.Station station) {
        StationRows rows = StationRows.read(metadata);
        return new OverviewForm.Settings(
                Map.of(),
                station.idempotencyWindowMs(),
                station.dlsPoison(),
                station.dlsSchemaverse(),
                false,
                rows.creator(station),
                rows.isResending(station),
                true,
                -1,
                List.of(),
                List.of(),
                List.of());
    }
}
