package dev.stationmaster.gateway.group;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.JourneyView;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.message.MessagesQuery;
import dev.stationmaster.gateway.watch.GroupFigures;
import dev.stationmaster.gateway.watch.StationFigures;
import dev.stationmaster.gateway.watch.Watch;
import dev.stationmaster.metadata.DeadLetter;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataStores;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// `GET /api/console/stations/{name}/messages/{partition}/{sequence}/journey`. Thread-safe.
public final class JourneyQuery {
    private final MessagesQuery messages;
    private final Watch watch;
    private final Recordings recordings;
    private final MetadataStores metadata;

    public JourneyQuery(MessagesQuery messages, Watch watch, Recordings recordings, MetadataStores metadata) {
        this.messages = messages;
        this.watch = watch;
        this.recordings = recordings;
        this.metadata = metadata;
    }

    /// A removed message still has a journey while its deliveries, its dead letter or its removal are on record.
    ///
    /// @throws Refusal `UNKNOWN`
    public JourneyView view(String name, int partition, long sequence) throws InterruptedException {
        StationFigures station = watch.lookFor(name, seen -> seen.station(name).isPresent())
                .station(name)
                .orElseThrow(() -> Refusal.unknownStation(name));
        Optional<StationFigures.OnPartition> place = station.partitions().stream()
                .filter(on -> on.partition().partition() == partition)
                .findFirst();
        Optional<Recording> recording = place.flatMap(_ -> recordings.look(station.facts()));
        List<Recording.Noted> events =
                recording.map(record -> record.events(partition)).orElse(List.of());
        DeadLetter letter =
                place.flatMap(on -> letter(on.partition(), sequence)).orElse(null);
        MessagesView.Message message;
        boolean isDeleted = false;
        String removedBy = null;
        try {
            message = messages.whole(name, partition, sequence);
        } catch (Refusal refusal) {
            boolean isRecorded = sequence > 0 && events.stream().anyMatch(event -> event.sequence() == sequence);
            if (refusal.kind() != Refusal.Kind.UNKNOWN) {
                throw refusal;
            }
            removedBy = messages.removalCause(name, partition, sequence).orElse(null);
            if (letter == null && !isRecorded && removedBy == null) {
                throw refusal;
            }
            message = deleted(station, partition, sequence, events, letter);
            isDeleted = true;
        }
        return new JourneyView(
                        message,
                        place.map(StationFigures.OnPartition::leader).orElse(0),
                        recording.map(record -> record.sinceMillis(partition)).orElse(null),
                        message.delivery().stream()
                                .map(delivery -> line(station, sequence, delivery, events, letter))
                                .toList(),
                        isDeleted)
                .toBuilder().removedBy(removedBy).build();
    }

    private Optional<DeadLetter> letter(StationsReply.Partition partition, long sequence) {
        try {
            return metadata.deadLetters().byMessage(Long.parseLong(partition.streamId()), sequence);
        } catch (MetadataException _) {
            return Optional.empty();
        }
    }

    /// What is left of a deleted message; its groups are those with a recorded delivery or a dead letter.
    private static MessagesView.Message deleted(
            StationFigures station,
            int partition,
            long sequence,
            List<Recording.Noted> events,
            @Nullable DeadLetter letter) {
        List<MessagesView.Delivery> groups = station.groups().stream()
                .map(GroupFigures::name)
                .filter(group -> isDeadIn(letter, group)
                        || events.stream()
                                .anyMatch(event -> event.sequence() == sequence
                                        && event.group().equals(group)))
                .map(group -> new MessagesView.Delivery(group, "settled"))
                .toList();
        return new MessagesView.Message(
                partition,
                sequence,
                letter == null ? 0 : letter.sentAt().toEpochMilli(),
                letter == null ? "" : letter.producer(),
                letter == null ? 0 : letter.size(),
                List.of(),
                "",
                true,
                groups);
    }

    private static boolean isDeadIn(@Nullable DeadLetter letter, String group) {
        return letter != null && letter.groups().contains(group);
    }

    private JourneyView.Line line(
            StationFigures station,
            long sequence,
            MessagesView.Delivery delivery,
            List<Recording.Noted> events,
            @Nullable DeadLetter letter) {
        String group = delivery.group();
        MemberNames members = MemberNames.of(metadata, station.name(), group);
        // Only messages of other keys can overtake it then.
        boolean isOrderedByKey = station.groups().stream()
                .anyMatch(one ->
                        one.name().equals(group) && one.policy().orderBy().isPresent());
        List<Recording.Noted> ofGroup =
                events.stream().filter(event -> event.group().equals(group)).toList();
        List<Recording.Noted> ofMessage =
                ofGroup.stream().filter(event -> event.sequence() == sequence).toList();
        boolean isDead = isDeadIn(letter, group);
        return new JourneyView.Line(
                group,
                members.connected(),
                isDead ? "dead" : delivery.state(),
                JourneySteps.of(group, ofMessage, isDead ? letter : null, members),
                isOrderedByKey ? 0 : JourneySteps.overtakenBy(ofGroup, sequence));
    }
}
