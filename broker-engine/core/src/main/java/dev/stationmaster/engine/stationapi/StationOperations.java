package dev.stationmaster.engine.stationapi;

import dev.stationmaster.engine.consumer.ConsumerConfig;
import dev.stationmaster.engine.contract.StationError;
import dev.stationmaster.engine.group.GroupClient;
import dev.stationmaster.engine.jsapi.ConsumerDraft;
import dev.stationmaster.engine.jsapi.RequestBody;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.meta.PartitionNames;
import dev.stationmaster.engine.meta.StationRef;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.router.Router;
import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.metadata.Client;
import dev.stationmaster.metadata.ClientType;
import dev.stationmaster.metadata.ConsumerMember;
import dev.stationmaster.metadata.UnreadReports;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// The operations behind the SDKs' requests, for clients inside the node. The caller checks permissions. Thread-safe;
/// a method blocks unless it says otherwise, and throws [Failure] when it fails.
public final class StationOperations {
    private final Stations stations;
    private final GroupDurables durables;
    private final ClientRoster roster;
    private final ResentAcks resentAcks;
    private final DeletionHook deletions;
    private final AtomicLong nextUnreadEventNanos = new AtomicLong(System.nanoTime());

    /// An operation was refused or could not be completed.
    public static final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final StationError error;

        Failure(StationError error, String message) {
            super(message, null, false, false);
            this.error = error;
        }

        public StationError error() {
            return error;
        }
    }

    /// A consumer group's durables, added up over its partitions.
    ///
    /// @param waitingPulls requests of members that wait for messages
    /// @param returned of the unacknowledged messages, those that wait for redelivery; 0 unless the group is kept
    public record GroupState(
            ConsumerConfig config, long undelivered, long unacknowledged, int waitingPulls, long returned) {}

    public StationOperations(Router router, GroupClient groups, StationApi.Rooms services) {
        this.stations = new Stations(
                router,
                services.directory(),
                services.meta(),
                services.roster(),
                services.changes(),
                services.defaults(),
                services.deletions());
        this.deletions = services.deletions();
        this.durables = new GroupDurables(services.inquiries(), groups);
        this.roster = services.roster();
        this.resentAcks = services.acks();
    }

    /// The settings of a station that is created by its first use. May wait for the database.
    public StationRef.Settings defaultSettings() {
        return stations.defaults();
    }

    /// @return false if the station exists already
    public boolean createStation(
            String name, StationRef.Settings settings, List<StreamConfig> partitions, ClientIdentity from) {
        return createStation(name, settings, partitions, from, 0);
    }

    /// @param node where a station with one replica should be; 0 for any
    public boolean createStation(
            String name, StationRef.Settings settings, List<StreamConfig> partitions, ClientIdentity from, int node) {
        Problem problem = stations.create(name, settings, partitions, from.user(), from, node);
        if (problem.error() == StationError.STATION_EXISTS) {
            stations.awaitShown(name);
            return false;
        }
        require(problem);
        return true;
    }

    /// Removes the limits on age and length from the streams of an ack-based station.
    public void removeStreamLimits(StationRef station) {
        // The streams take on new limits only when the retention value changes, which ack-based retention ignores.
        for (long value : new long[] {1, 0}) {
            require(stations.setAckBasedRetention(station, value));
        }
    }

    /// Does not block.
    public DeletionHook deletions() {
        return deletions;
    }

    public void deleteStation(StationRef station, ClientIdentity from) {
        require(stations.remove(station.name(), from));
        stations.tellRemoved(station.internalName());
    }

    /// @return how many messages were removed
    public long purge(StationRef station, ClientIdentity from) {
        long purged = 0;
        for (RequestBody response : callAll(station, "STREAM.PURGE.", "")) {
            requireSuccess(response);
            purged += response.number("purged", 0);
        }
        stations.changes().tellOfStation(from, "station-purge", station.name(), "Purged station " + station.name());
        return purged;
    }

    /// Creates the group where it is missing.
    ///
    /// @param startsAtEnd whether a new group skips the stored messages
    /// @param adjust changes the durable of each partition, new or not
    public void putGroup(
            StationRef station,
            String group,
            long ackWaitMillis,
            boolean startsAtEnd,
            BiConsumer<ConsumerDraft, StreamRef> adjust,
            Runnable onCreated) {
        String problem = durables.put(
                station,
                new GroupDurables.Wish(
                        PartitionNames.internal(group),
                        ackWaitMillis,
                        0,
                        true,
                        1,
                        startsAtEnd ? 0 : -1,
                        onCreated,
                        adjust));
        if (!problem.isEmpty()) {
            throw new Failure(StationError.UNAVAILABLE, "failed to set up group " + group + ": " + problem);
        }
    }

    /// Empty unless the group is on every partition.
    public Optional<GroupState> findGroup(StationRef station, String group) {
        ConsumerConfig config = null;
        long undelivered = 0;
        long unacknowledged = 0;
        int waiting = 0;
        long returned = 0;
        for (RequestBody info : callAll(station, "CONSUMER.INFO.", "." + PartitionNames.internal(group))) {
            if (GroupDurables.isGone(GroupDurables.errorCode(info))) {
                return Optional.empty();
            }
            requireSuccess(info);
            config = GroupDurables.config(info);
            undelivered += info.number("num_pending", 0);
            unacknowledged += info.number("num_ack_pending", 0);
            waiting += info.count("num_waiting", 0);
            returned += info.number("sm_num_returned", 0);
        }
        return config == null
                ? Optional.empty()
                : Optional.of(new GroupState(config, undelivered, unacknowledged, waiting, returned));
    }

    /// Whether a member of any protocol waits for or holds a message, or has pulled or acknowledged within this time.
    public boolean isConsumedWithin(StationRef station, String group, Duration time) {
        for (RequestBody info : callAll(station, "CONSUMER.INFO.", "." + PartitionNames.internal(group))) {
            if (!GroupDurables.isGone(GroupDurables.errorCode(info))) {
                requireSuccess(info);
                long unusedNanos = info.number("sm_unused_ns", -1);
                if (info.number("num_waiting", 0) > 0
                        || info.number("num_ack_pending", 0) > info.number("sm_num_returned", 0)
                        || (unusedNanos >= 0 && Duration.ofNanos(unusedNanos).compareTo(time) < 0)) {
                    return true;
                }
            }
        }
        return false;
    }

    /// Deletes the group with its members' rows; its dead letters stay. Does nothing if it does not exist.
    public void deleteGroup(StationRef station, String group) {
        for (RequestBody response : callAll(station, "CONSUMER.DELETE.", "." + PartitionNames.internal(group))) {
            if (!GroupDurables.isGone(GroupDurables.errorCode(response))) {
                requireSuccess(response);
            }
        }
        roster.removeGroup(station.name(), group);
    }

    /// Writes to the audit log. Does not block.
    public void audit(ClientIdentity from, String action, StationRef station, String message) {
        stations.changes().tellOfStation(from, action, station.name(), message);
    }

    /// Writes to the audit log, and makes at most one event an hour. Does not block.
    public void reportUnreadRemoved(String station, String message) {
        long now = System.nanoTime();
        long due = nextUnreadEventNanos.get();
        boolean isEvent = now - due >= 0 && nextUnreadEventNanos.compareAndSet(due, now + TimeUnit.HOURS.toNanos(1));
        stations.changes()
                .log()
                .accept(
                        isEvent
                                ? UnreadReports.removed(station, false, message, Instant.now())
                                : UnreadReports.removedAgain(station, message, Instant.now()));
    }

    /// Records a group's member, which is active until [#removeMember] or [#onDisconnected].
    public ConsumerMember addMember(
            StationRef station, String group, ConsumerConfig config, String name, ClientIdentity from) {
        Instant now = Instant.now();
        String connection = from.connectionId();
        Client client = new Client(
                station.name(),
                name,
                ClientType.APPLICATION,
                connection,
                connection,
                from.lang(),
                0,
                from.node(),
                true,
                ClientForm.partitions(station),
                now,
                now);
        ConsumerMember member = new ConsumerMember(
                0, client, group, TimeUnit.NANOSECONDS.toMillis(config.ackWaitNanos()), config.maxDeliver(), 1, -1);
        resentAcks.onMemberChange(member);
        roster.add(member);
        roster.tie(connection, from);
        return member;
    }

    /// Does not block.
    public void removeMember(ConsumerMember member) {
        resentAcks.onMemberChange(member);
        Client client = member.client();
        roster.removeConsumer(client.station(), client.name(), client.connectionId());
    }

    /// Call before the connection's first [#addMember]. Does not block.
    public void onConnected(ClientIdentity client) {
        roster.onConnected(client);
    }

    /// Does not block.
    public void onDisconnected(ClientIdentity client) {
        roster.onDisconnected(client);
    }

    private List<RequestBody> callAll(StationRef station, String prefix, String suffix) {
        List<CompletableFuture<@Nullable RequestBody>> calls = new ArrayList<>();
        for (StreamRef partition : station.partitions()) {
            calls.add(durables.call(partition, prefix + partition.name() + suffix, "")
                    .<@Nullable RequestBody>handle((response, _) -> response));
        }
        List<RequestBody> responses = new ArrayList<>();
        for (CompletableFuture<@Nullable RequestBody> call : calls) {
            RequestBody response = call.join();
            if (response == null) {
                throw new Failure(
                        StationError.UNAVAILABLE,
                        "a partition leader of station " + station.name() + " did not respond");
            }
            responses.add(response);
        }
        return responses;
    }

    private static void requireSuccess(RequestBody response) {
        if (GroupDurables.errorCode(response) != 0) {
            throw new Failure(StationError.UNAVAILABLE, GroupDurables.problem(response));
        }
    }

    private static void require(Problem problem) {
        if (!problem.isNone()) {
            throw new Failure(problem.error(), problem.text());
        }
    }
}
