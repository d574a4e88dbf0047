package dev.stationmaster.gateway.compat;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.deadletter.DeadLetterAdmin;
import dev.stationmaster.gateway.message.StoredMessage;
import dev.stationmaster.gateway.watch.Picture;
import dev.stationmaster.gateway.watch.StationFigures;
import dev.stationmaster.gateway.watch.Watch;
import dev.stationmaster.metadata.Client;
import dev.stationmaster.metadata.ConsumerMember;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.Producer;
import dev.stationmaster.metadata.Tag;
import dev.stationmaster.metadata.TagStore;
import java.time.Instant;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The shapes that a station has in the management API, with the names that its clients know, misspelt ones
/// included.
public final class StationForms {
    private static final int ROWS_MAX = 5000;

    private final Watch watch;
    private final MetadataStores metadata;
    private final DeadLetterAdmin deadLetters;

    public StationForms(Watch watch, MetadataStores metadata, DeadLetterAdmin deadLetters) {
        this.watch = watch;
        this.metadata = metadata;
        this.deadLetters = deadLetters;
    }

    /// `getStations`.
    public StationForm.All withCounts(Rights rights) {
        Map<String, Long> dead = deadLetters.counts().orElse(Map.of());
        Set<String> active = activeStations();
        Map<String, List<Tag>> tags = tags();
        StationRows rows = StationRows.read(metadata);
        return new StationForm.All(newestFirst(watch.look(), rights).stream()
                .map(station -> new StationForm.Row(
                        form(station.facts(), "disk", rows),
                        orZero(station.messages()),
                        dead.getOrDefault(station.name(), 0L),
                        tagForms(tags.getOrDefault(station.name(), List.of())),
                        dead.getOrDefault(station.name(), 0L) > 0,
                        active.contains(station.name())))
                .toList());
    }

    /// Rows of `getAllStations` and of the main overview.
    public List<StationForm.Light> light(Rights rights) {
        Map<String, Long> dead = deadLetters.counts().orElse(Map.of());
        Set<String> active = activeStations();
        Map<String, List<Tag>> tags = tags();
        StationRows rows = StationRows.read(metadata);
        return newestFirst(watch.look(), rights).stream()
                .map(station -> new StationForm.Light(
                        form(station.facts(), "file", rows),
                        orZero(station.messages()),
                        tagForms(tags.getOrDefault(station.name(), List.of())),
                        dead.getOrDefault(station.name(), 0L) > 0,
                        active.contains(station.name())))
                .toList();
    }

    /// `getStation`.
    public StationForm.Details details(StationsReply.Station station) {
        return new StationForm.Details(
                form(station, "disk", StationRows.read(metadata)),
                time(station.createdInstant()),
                tagForms(tags().getOrDefault(station.name(), List.of())),
                new AnswerForms.DlsSwitches(station.dlsPoison(), station.dlsSchemaverse()),
                station.partitionList().size());
    }

    /// `createStation`.
    public StationForm.Created created(StationsReply.Station station) {
        return new StationForm.Created(
                form(station, "disk", StationRows.read(metadata)), time(station.createdInstant()), 0);
    }

    private static StationForm form(StationsReply.Station station, String fileName, StationRows rows) {
        return new StationForm(
                Integer.toUnsignedLong(station.internalName().hashCode()),
                station.name(),
                orEmpty(station.retentionType()),
                station.retentionValue(),
                orEmpty(station.storage()).equals("file") ? fileName : orEmpty(station.storage()),
                station.replicas(),
                0,
                rows.creator(station),
                time(station.createdInstant()),
                time(station.createdInstant()),
                false,
                orEmpty(station.schema()),
                0,
                station.idempotencyWindowMs(),
                true,
                station.dlsPoison(),
                station.dlsSchemaverse(),
                false,
                "$memphis",
                rows.isResending(station),
                station.partitionList().stream()
                        .map(StationsReply.Partition::partition)
                        .toList(),
                2,
                orEmpty(station.dlsStation()),
                false,
                "0001-01-01T00:00:00Z");
    }

    /// The body of a message as overviews and details show it.
    public static AnswerForms.MessageBody messageForm(StoredMessage message, int hexDigitsMax) {
        return new AnswerForms.MessageBody(
                time(Instant.ofEpochMilli(message.storedMillis())),
                message.size(),
                hex(message.payload(), hexDigitsMax),
                message.userHeaders());
    }

    static String hex(byte[] bytes, int digitsMax) {
        int count = Math.min(bytes.length, digitsMax / 2);
        return HexFormat.of().formatHex(bytes, 0, count);
    }

    public static List<StationForm.TagForm> tagForms(List<Tag> tags) {
        return tags.stream()
                .map(tag -> new StationForm.TagForm(tag.name(), tag.color()))
                .toList();
    }

    private static List<StationFigures> newestFirst(Picture picture, Rights rights) {
        return picture.stations().stream()
                .filter(station -> rights.mayRead(station.name()))
                .sorted((a, b) -> b.facts().createdInstant().compareTo(a.facts().createdInstant()))
                .limit(ROWS_MAX)
                .toList();
    }

    private Map<String, List<Tag>> tags() {
        return orEmpty(() -> metadata.tags().ofAll(TagStore.Kind.STATION)).orElse(Map.of());
    }

    private Set<String> activeStations() {
        Set<String> active = new HashSet<>();
        for (Producer producer :
                orEmpty(() -> metadata.producers().all(ROWS_MAX)).orElse(List.of())) {
            addActive(producer.client(), active);
        }
        for (ConsumerMember member :
                orEmpty(() -> metadata.consumers().all(ROWS_MAX)).orElse(List.of())) {
            addActive(member.client(), active);
        }
        return active;
    }

    private static void addActive(Client client, Set<String> active) {
        if (client.active()) {
            active.add(client.station());
        }
    }

    private static <T> Optional<T> orEmpty(java.util.function.Supplier<T> rows) {
        try {
            return Optional.of(rows.get());
        } catch (MetadataException _) {
            // A list without what the database knows is better than none.
            return Optional.empty();
        }
    }

    static String time(Instant instant) {
        return instant.toString();
    }

    private static long orZero(@Nullable Long number) {
        return number == null ? 0 : number;
    }

    private static String orEmpty(@Nullable String text) {
        return text == null ? "" : text;
    }
}
