package dev.stationmaster.gateway.station;

import dev.stationmaster.engine.contract.ConsumerReset;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.contract.GroupReset;
import dev.stationmaster.gateway.contract.MessageLoss;
import dev.stationmaster.gateway.contract.StationChange;
import dev.stationmaster.gateway.contract.StreamLimits.Limit;
import dev.stationmaster.gateway.station.PartitionContents.Backlog;
import dev.stationmaster.metadata.DeadLetterStore;
import dev.stationmaster.metadata.MetadataException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Computes which messages an action would cost, from the current state of the partitions' leaders. It changes
/// nothing, and fails if a partition does not respond. Thread-safe.
public final class LossPreviews {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final StationAdmin stations;
    private final BrokerLink link;

    /// The effect of another retention.
    public record RetentionEffect(StationChange.Removal removal, MessageLoss loss) {}

    public LossPreviews(StationAdmin stations) {
        this.stations = stations;
        this.link = stations.link();
    }

    public MessageLoss ofPurge(String name) {
        return everything(stations.get(name)).total();
    }

    public MessageLoss ofDeletion(String name, DeadLetterStore deadLetters) {
        StationsReply.Station station = stations.get(name);
        LossTally tally = everything(station);
        try {
            tally.setDeadLetters(deadLetters.countByStation().getOrDefault(station.name(), 0L));
        } catch (MetadataException _) {
            tally.setDeadLetters(null);
        }
        return new TopicLoss(link, station).addTo(tally.total(), tally.hasMqttBacklog());
    }

    private LossTally everything(StationsReply.Station station) {
        LossTally tally = new LossTally(station.name());
        for (StationsReply.Partition partition : station.partitions()) {
            PartitionContents stored = PartitionContents.read(link, station, partition);
            tally.addDeleted(stored.messages());
            tally.addSchedules(stored.schedules());
            for (Backlog backlog : stored.backlogs(link, station)) {
                tally.addUnacknowledged(backlog.group(), backlog.messages());
                if (backlog.isOfMqtt() && backlog.messages() > 0 && !stored.isInterestBased()) {
                    tally.markMqttBacklog();
                }
            }
        }
        return tally;
    }

    public RetentionEffect ofRetention(StationsReply.Station station, StationChange change) {
        String type = Objects.requireNonNullElse(change.retentionType(), station.retentionType());
        Long value = change.retentionValue();
        LossTally tally = new LossTally(station.name());
        if (value == null || type.equals("ack_based")) {
            return new RetentionEffect(new StationChange.Removal(0, true, null), tally.total());
        }
        boolean isByAge = type.equals("message_age_sec");
        long limit = isByAge ? System.currentTimeMillis() - TimeUnit.SECONDS.toMillis(value) : value;
        for (StationsReply.Partition partition : station.partitions()) {
            PartitionContents stored = PartitionContents.read(link, station, partition);
            Overdue.Cut cut = new Overdue(link).under(station, stored, type, limit);
            tally.addDeleted(cut.messages());
            if (!cut.isExact()) {
                tally.markEstimated();
            }
            if (cut.messages() > 0) {
                stored.backlogs(link, station)
                        .forEach(backlog -> tally.addUnacknowledged(backlog.group(), cutOff(stored, backlog, cut)));
            }
        }
        MessageLoss loss = tally.total();
        return new RetentionEffect(
                new StationChange.Removal(loss.deleted(), loss.isExact(), isByAge ? (Long) limit : null), loss);
    }

    /// What a NATS stream loses with new limits. Where several delete messages, their overlap is unknown.
    ///
    /// @param hasOwnTtls whether some messages may be exempt from the maximum age
    MessageLoss ofLimits(StationsReply.Station stream, Map<Limit, Long> limits, boolean hasOwnTtls) {
        PartitionContents stored =
                PartitionContents.read(link, stream, stream.partitionList().getFirst());
        long perSubject = limits.getOrDefault(Limit.MAX_MESSAGES_PER_SUBJECT, 0L);
        long surplus = perSubject == 0 ? 0 : stored.surplusPerSubject(link, stream, perSubject);
        Overdue.Cut cut = new Overdue.Cut(0, true, stored.firstSequence());
        boolean isExact = true;
        for (Map.Entry<Limit, Long> limit : limits.entrySet()) {
            Overdue.Cut oldest = oldestBeyond(stream, stored, limit.getKey(), limit.getValue());
            if (oldest != null && oldest.messages() > 0) {
                isExact &= oldest.isExact() && (limit.getKey() == Limit.MAX_MESSAGES || (surplus == 0 && !hasOwnTtls));
                cut = oldest.messages() > cut.messages() ? oldest : cut;
            }
        }
        Overdue.Cut all = new Overdue.Cut(Math.max(surplus, cut.messages()), isExact, cut.keptFrom());
        LossTally tally = new LossTally(stream.name());
        tally.addDeleted(all.messages());
        for (Backlog backlog : all.messages() == 0 ? List.<Backlog>of() : stored.backlogs(link, stream)) {
            tally.addUnacknowledged(backlog.group(), cutOff(stored, backlog, all));
            // A limit per subject also deletes from the middle of a backlog.
            isExact &= surplus == 0 || backlog.messages() == 0;
        }
        if (!isExact) {
            tally.markEstimated();
        }
        return tally.total();
    }

    /// Null unless the limit deletes the oldest messages.
    private Overdue.@Nullable Cut oldestBeyond(
            StationsReply.Station stream, PartitionContents stored, Limit limit, long value) {
        Overdue overdue = new Overdue(link);
        return value == 0
                ? null
                : switch (limit) {
                    case MAX_AGE ->
                        overdue.under(
                                stream, stored, "message_age_sec", Math.max(0, System.currentTimeMillis() - value));
                    case MAX_BYTES -> overdue.under(stream, stored, "bytes", value);
                    case MAX_MESSAGES -> overdue.under(stream, stored, "messages", value);
                    case MAX_MESSAGES_PER_SUBJECT, MAX_MESSAGE_BYTES -> null;
                };
    }

    /// How much of a backlog is among the oldest messages.
    private long cutOff(PartitionContents stored, Backlog backlog, Overdue.Cut cut) {
        long atLeast = Math.clamp(backlog.messages() - (stored.messages() - cut.messages()), 0, cut.messages());
        if (backlog.isContiguous() || backlog.messages() == 0 || backlog.ackFloor() + 1 >= cut.keptFrom()) {
            return atLeast;
        }
        // Only the leader knows which messages a filter selects, and which are in flight.
        ConsumerReset skip = ConsumerReset.countingBacklogBefore(backlog.consumer(), cut.keptFrom());
        byte[] reply = link.request(ConsumerReset.SUBJECTS + stored.partition().stream(), Json.bytes(skip), TIMEOUT);
        return Math.max(atLeast, Json.read(reply, ConsumerReset.Reply.class).skipped());
    }

    /// @return empty if the station has no such group
    public Optional<MessageLoss> ofGroupDeletion(String name, String group) {
        StationsReply.Station station = stations.get(name);
        String consumer = group.replace('.', '#');
        LossTally tally = new LossTally(station.name());
        boolean exists = false;
        for (StationsReply.Partition partition : station.partitions()) {
            PartitionContents stored = PartitionContents.read(link, station, partition);
            List<Backlog> others = new ArrayList<>(stored.backlogs(link, station));
            Optional<Backlog> own = others.stream()
                    .filter(backlog -> backlog.consumer().equals(consumer))
                    .findFirst();
            if (own.isEmpty()) {
                continue;
            }
            exists = true;
            others.remove(own.get());
            tally.addUnacknowledged(own.get().group(), own.get().messages());
            // Unlike a stream, a station holds its messages while it has no group.
            if (stored.isInterestBased() && (!others.isEmpty() || StationsReply.isStream(station.name()))) {
                addUnneeded(tally, stored, others, own.get().messages());
            }
        }
        return exists ? Optional.of(tally.total()) : Optional.empty();
    }

    /// @param moves the result of a dry run
    /// @return an entry for each station in which messages are skipped
    public List<MessageLoss> ofReset(List<GroupReset.Partition> moves) {
        return moves.stream()
                .filter(move -> move.skipped() > 0)
                .map(GroupReset.Partition::station)
                .distinct()
                .map(name -> ofReset(stations.get(name), moves))
                .toList();
    }

    private MessageLoss ofReset(StationsReply.Station station, List<GroupReset.Partition> moves) {
        LossTally tally = new LossTally(station.name());
        for (StationsReply.Partition partition : station.partitions()) {
            Map<String, GroupReset.Partition> byGroup = new HashMap<>();
            moves.stream()
                    .filter(move -> move.station().equals(station.name()) && move.partition() == partition.partition())
                    .forEach(move -> byGroup.put(move.group().replace('#', '.'), move));
            byGroup.forEach((group, move) -> tally.addUnacknowledged(group, move.skipped()));
            long skipped = byGroup.values().stream()
                    .mapToLong(GroupReset.Partition::skipped)
                    .sum();
            if (skipped == 0) {
                continue;
            }
            PartitionContents stored = PartitionContents.read(link, station, partition);
            if (stored.isInterestBased()) {
                List<Backlog> remaining = stored.backlogs(link, station).stream()
                        .map(backlog -> afterReset(backlog, byGroup.get(backlog.group())))
                        .toList();
                addUnneeded(tally, stored, remaining, skipped);
            }
        }
        return tally.total();
    }

    private static Backlog afterReset(Backlog backlog, GroupReset.@Nullable Partition move) {
        return move == null
                ? backlog
                : new Backlog(
                        backlog.consumer(),
                        Math.max(0, backlog.messages() - move.skipped() + move.again()),
                        move.next() - 1,
                        backlog.isContiguous(),
                        backlog.isOfMqtt());
    }

    /// Adds the messages that no remaining backlog contains. If backlogs have gaps, that is an upper bound.
    ///
    /// @param released how many messages the action takes out of backlogs
    private static void addUnneeded(LossTally tally, PartitionContents stored, List<Backlog> remaining, long released) {
        long needed = remaining.stream().mapToLong(Backlog::messages).max().orElse(0);
        long unneeded = Math.clamp(stored.messages() - needed, 0, released);
        tally.addDeleted(unneeded);
        if (unneeded > 0 && remaining.stream().anyMatch(backlog -> backlog.messages() > 0 && !backlog.isContiguous())) {
            tally.markEstimated();
        }
    }
}
