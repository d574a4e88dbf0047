package dev.stationmaster.engine.stationapi;

import dev.stationmaster.engine.auth.Access;
import dev.stationmaster.engine.deadletter.RetryQueue;
import dev.stationmaster.engine.jsapi.ApiRefusal;
import dev.stationmaster.engine.jsapi.RequestBody;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.meta.Directory;
import dev.stationmaster.engine.meta.PartitionNames;
import dev.stationmaster.engine.worker.Worker;
import dev.stationmaster.metadata.ConsumerMember;
import dev.stationmaster.metadata.ConsumerStore;
import dev.stationmaster.metadata.DeadLetterChoice;
import dev.stationmaster.metadata.DeadLetterSequences;
import dev.stationmaster.metadata.DeadLetterStore;
import dev.stationmaster.metadata.DeadLetterStore.Mark;
import dev.stationmaster.metadata.MetadataException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What groups acknowledge of the dead letters that were sent to them again: `$memphis_pm_acks`. Letters have running
/// numbers, which anybody can count, so only a member's word takes his group out of one. All of them wait for the
/// metadata, however long it is away. Thread-safe.
public final class ResentAcks implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ResentAcks.class);
    private static final int BATCH_MAX = 1_000;

    /// A client has 10,000 resent letters at most, so only forged ones come here.
    private static final int WAITING_MAX = 1_000_000;

    private static final int LOCAL_MEMBERS_MAX = 20_000;

    private record Ack(Mark mark, ClientIdentity from) {}

    private record Group(String station, String name) {}

    private record Seat(Group group, String connection) {}

    private final Access access;
    private final DeadLetterStore letters;
    private final ConsumerStore consumers;
    private final Consumer<List<DeadLetterSequences>> onProcessed;
    private final RetryQueue<Ack> waiting = new RetryQueue<>("resent-acknowledged", BATCH_MAX, ack -> 1, this::settle);

    /// The members that most recently joined or left through this node. They can hold letters without having a row:
    /// [ClientRoster] writes it asynchronously, and it is removed when they leave.
    private final Set<Seat> localMembers = Collections.synchronizedSet(Collections.newSetFromMap(new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Seat, Boolean> eldest) {
            return size() > LOCAL_MEMBERS_MAX;
        }
    }));

    public ResentAcks(Directory directory, DeadLetterStore letters, ConsumerStore consumers) {
        this(directory, letters, consumers, _ -> {});
    }

    /// @param onProcessed receives the dead letters that are gone because they were acknowledged
    public ResentAcks(
            Directory directory,
            DeadLetterStore letters,
            ConsumerStore consumers,
            Consumer<List<DeadLetterSequences>> onProcessed) {
        this.onProcessed = onProcessed;
        this.access = new Access(directory);
        this.letters = letters;
        this.consumers = consumers;
    }

    public void start() {
        waiting.start();
    }

    /// Nobody waits for an answer.
    void accept(Message message, ClientIdentity from) {
        if (waiting.size() >= WAITING_MAX) {
            LOG.warn(
                    "Ignored the ack of a resent dead letter: the database write queue is full ({} entries)",
                    WAITING_MAX);
            return;
        }
        try {
            RequestBody body = RequestBody.parse(message.payload());
            // Some SDKs send the id as text.
            Mark mark = new Mark(Long.parseLong(body.text("id")), PartitionNames.external(body.string("cg_name")));
            waiting.add(new Ack(mark, from));
        } catch (NumberFormatException | ApiRefusal unreadable) {
            LOG.info("Ignored a malformed ack of a resent dead letter: {}", unreadable.getMessage());
        }
    }

    /// Must be called before the member's row is added or removed.
    void onMemberChange(ConsumerMember member) {
        Seat seat = new Seat(
                new Group(member.client().station(), member.group()),
                member.client().connectionId());
        synchronized (localMembers) {
            localMembers.remove(seat);
            localMembers.add(seat);
        }
    }

    private List<Ack> settle(List<Ack> batch) {
        try {
            List<Mark> marks = ofMembers(batch);
            List<DeadLetterSequences> processed = sequencesOf(marks);
            letters.removeGroups(marks);
            onProcessed.accept(processed);
            return List.of();
        } catch (MetadataException e) {
            LOG.warn(
                    "Failed to record {} acks of resent dead letters; will retry: {}",
                    batch.size() + waiting.size(),
                    e.getMessage());
            return batch;
        }
    }

    private List<DeadLetterSequences> sequencesOf(List<Mark> marks) {
        List<DeadLetterSequences> found = new ArrayList<>();
        marks.stream()
                .collect(Collectors.groupingBy(Mark::group, Collectors.mapping(Mark::id, Collectors.toList())))
                .forEach((group, ids) ->
                        letters.sequences(DeadLetterChoice.ofIds(ids), DeadLetterSequences.ANY_TIME).stream()
                                .filter(each -> each.group().equals(group))
                                .forEach(found::add));
        return found;
    }

    private List<Mark> ofMembers(List<Ack> batch) {
        Map<Long, String> stations =
                letters.stations(batch.stream().map(ack -> ack.mark.id()).toList());
        Map<Group, Set<String>> connections = new HashMap<>();
        List<Mark> counting = new ArrayList<>();
        for (Ack ack : batch) {
            String station = stations.get(ack.mark.id());
            if (station == null) {
                continue;
            }
            Group group = new Group(station, ack.mark.group());
            if (ack.from.internal()
                    || isMember(ack.from, group, connections.computeIfAbsent(group, this::connections))) {
                counting.add(ack.mark);
            } else {
                LOG.info(
                        "Ignored the ack of dead letter {}: client '{}' is not a member of group {} of station {}",
                        ack.mark.id(),
                        ack.from.name(),
                        group.name,
                        station);
            }
        }
        return counting;
    }

    /// Members that are not connected now count too: their clients come back, or have just gone.
    private Set<String> connections(Group group) {
        return consumers.ofGroup(group.station, group.name).stream()
                .map(member -> member.client().connectionId())
                .collect(Collectors.toSet());
    }

    /// A connection's id stands in the headers of what it sends, so who knows one must be allowed to read as well.
    private boolean isMember(ClientIdentity client, Group group, Set<String> members) {
        String connection = client.connectionId();
        if (connection.isEmpty()
                || !(members.contains(connection) || localMembers.contains(new Seat(group, connection)))) {
            return false;
        }
        return access.mayRead(client, group.station);
    }

    public Worker worker() {
        return waiting.worker();
    }

    /// What is left waits in vain: the letters stay, and can be sent again.
    @Override
    public void close() {
        waiting.close();
    }
}
