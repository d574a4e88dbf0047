package dev.stationmaster.engine.mqtt;

import static dev.stationmaster.engine.stationclient.BlockingCalls.await;

import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.mqtt.SessionRecord.Presence;
import dev.stationmaster.engine.mqtt.SessionRecord.State;
import dev.stationmaster.engine.stationclient.BlockingCalls;
import dev.stationmaster.engine.stationclient.RecordTable;
import dev.stationmaster.engine.stationclient.StationClient;
import dev.stationmaster.engine.stationclient.StationException;
import dev.stationmaster.engine.stationclient.StationException.Kind;
import dev.stationmaster.engine.stationclient.StationServices;
import dev.stationmaster.engine.stationclient.StoredRecord;
import dev.stationmaster.engine.stationclient.TopicAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The life cycle of stored sessions. Every write is a compare-and-set, so a connection, its successor and the sweep
/// cannot undo each other, and every step can be repeated after a failure. Thread-safe; futures complete on any thread.
final class SessionRecords {
    static final String TABLE = "mqtt_sessions";

    /// After this time another node may take over the deletion of a session's groups.
    static final long ENDING_SECONDS_MAX = 30;

    private static final Logger LOG = LoggerFactory.getLogger(SessionRecords.class);
    private static final long COUNT_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int OPEN_ATTEMPTS = 30;
    private static final Duration OPEN_BACKOFF = Duration.ofMillis(100);
    private static final Duration RELEASE_BACKOFF = Duration.ofSeconds(1);

    private final StationServices stations;
    private final RecordTable table;
    private final RecordTable packets;
    private final RecordTable subscriptions;
    private final SharedSubscriptions shares;
    private final SessionIndex index;
    private final WillPublisher wills;
    private final String process;
    private final AtomicLong pagesCountedNanos = new AtomicLong(System.nanoTime() - COUNT_INTERVAL_NANOS);

    /// With all rights: a session's groups must go even if its user has.
    private final StationClient node;

    record Revised(SessionRecord record, long revision) {}

    /// @param stored null for a clean session without a will
    /// @param packets the QoS 2 state of a resumed session
    /// @param pages its further subscriptions
    record Opened(
            @Nullable Revised stored, boolean isResumed, Optional<StoredRecord> packets, List<StoredRecord> pages) {
        static Opened created(@Nullable Revised stored) {
            return new Opened(stored, false, Optional.empty(), List.of());
        }
    }

    SessionRecords(StationServices stations, SessionIndex index, WillPublisher wills, SharedSubscriptions shares) {
        this.stations = stations;
        this.table = stations.table(TABLE);
        this.packets = stations.table(Qos2State.TABLE);
        this.subscriptions = stations.table(StoredSubscriptions.TABLE);
        this.shares = shares;
        this.index = index;
        this.wills = wills;
        this.process = stations.liveness().id();
        this.node = stations.openDetached("", ApplicationMessage.PROTOCOL, "mqtt-sessions");
    }

    /// Resumes or replaces the stored session. Call it once the client ID is claimed.
    CompletableFuture<Opened> open(String name, ConnectRequest request, ClientIdentity client) {
        return BlockingCalls.supply(() -> {
            for (int attempt = 1; ; attempt++) {
                try {
                    return tryOpen(name, request, client);
                } catch (StationException e) {
                    if (e.kind() != Kind.CONFLICT || attempt == OPEN_ATTEMPTS) {
                        throw e;
                    }
                    BlockingCalls.backOff(OPEN_BACKOFF);
                }
            }
        });
    }

    private Opened tryOpen(String name, ConnectRequest request, ClientIdentity client) {
        long now = System.currentTimeMillis();
        Presence connected =
                new Presence(State.CONNECTED, process, client.connectionId(), now, request.expirySeconds());
        Revised found = request.isIdAssigned() ? null : find(name);
        if (found != null) {
            SessionRecord old = asDisconnected(found.record());
            if (isBeingEnded(old.presence(), now)) {
                throw new StationException(Kind.CONFLICT, "the previous session of this client is being deleted");
            }
            boolean isOwner = old.user().equals(client.user());
            if (!isOwner && !found.record().presence().isExpired(now) && node.userExists(old.user())) {
                throw belongsToAnotherUser(request.clientId());
            }
            if (isOwner && !request.isCleanStart() && !old.presence().isExpired(now)) {
                maybePublishWill(name, old);
                Revised resumed = await(put(name, old.with(connected, request.will()), found.revision()));
                return new Opened(
                        resumed,
                        true,
                        await(packets.get(name)),
                        StoredSubscriptions.readPages(subscriptions, name, old));
            }
            end(name, old, found.revision());
        }
        if (request.expirySeconds() == 0 && request.will() == null) {
            return Opened.created(null);
        }
        if (request.expirySeconds() > 0) {
            index.requireRoomForSession(name);
        }
        if (!hasRoom()) {
            throw SessionIndex.full();
        }
        SessionRecord created = new SessionRecord(
                RecordJson.VERSION,
                client.connectionId(),
                request.clientId(),
                client.user(),
                connected,
                request.will(),
                List.of(),
                Map.of());
        return Opened.created(await(put(name, created, RecordTable.ABSENT)));
    }

    static MqttException belongsToAnotherUser(String clientId) {
        return new MqttException(
                ReasonCode.CLIENT_IDENTIFIER_NOT_VALID, "client ID " + clientId + " is in use by another user");
    }

    private boolean isBeingEnded(Presence presence, long nowMillis) {
        return presence.state() == State.ENDING
                && !presence.hasLasted(ENDING_SECONDS_MAX, nowMillis)
                && stations.liveness().isReachable(presence.process());
    }

    /// Fails with `CONFLICT` if the record has another revision.
    CompletableFuture<Revised> put(String name, SessionRecord record, long expectedRevision) {
        byte[] json = RecordJson.write(record);
        if (record.presence().state() == State.CONNECTED && json.length > stations.payloadBytesMax()) {
            return CompletableFuture.failedFuture(new StationException(
                    Kind.LIMIT,
                    "session state of " + json.length + " bytes exceeds the limit of " + stations.payloadBytesMax()
                            + " bytes"));
        }
        return table.put(name, json, expectedRevision).thenApply(revision -> new Revised(record, revision));
    }

    /// Whether sessions may add subscriptions. Their pages are counted in the background, about once a second.
    boolean hasRoom() {
        long counted = pagesCountedNanos.get();
        long now = System.nanoTime();
        if (now - counted >= COUNT_INTERVAL_NANOS && pagesCountedNanos.compareAndSet(counted, now)) {
            subscriptions.bytes().thenAccept(index::setPageBytes);
        }
        return index.hasRoom();
    }

    /// Asks the leader whether the session is still this connection's.
    CompletableFuture<Boolean> isHeldBy(String name, String connectionId) {
        return table.get(name)
                .thenApply(stored -> stored.isPresent()
                        && SessionRecord.parse(stored.get()).presence().isHeldBy(connectionId));
    }

    CompletableFuture<Void> deleteGroup(String station, String name) {
        return node.admin().deleteGroup(station, name);
    }

    /// Records the end of a connection, unless its session has moved on. It keeps trying, because no sweep touches a
    /// session whose node is alive.
    CompletableFuture<Void> release(
            String name,
            String connectionId,
            long expirySeconds,
            boolean keepsWill,
            Map<Long, Map<Integer, Long>> handedOver) {
        return BlockingCalls.run(() -> {
            while (!stations.scheduler().isShutdown()) {
                try {
                    Revised found = find(name);
                    if (found != null && found.record().presence().isHeldBy(connectionId)) {
                        SessionRecord record = found.record().withSent(handedOver);
                        Presence gone = record.presence().next(State.DISCONNECTED, process, expirySeconds);
                        Will will = keepsWill ? record.will() : null;
                        if (will != null && wills.isHeld(will)) {
                            // The deletion waits for this record, so the will is left to the sweep.
                            await(put(name, record.with(gone, will), found.revision()));
                        } else {
                            advance(name, record.with(gone, will), found.revision(), true);
                        }
                    }
                    return;
                } catch (StationException e) {
                    if (e.kind() == Kind.INVALID) {
                        LOG.warn("Failed to record the end of {}: {}", name, e.getMessage());
                        return;
                    }
                    LOG.debug("Failed to record the end of {}; will retry: {}", name, e.getMessage());
                    BlockingCalls.backOff(RELEASE_BACKOFF);
                }
            }
        });
    }

    /// Does what is due for a session without a live connection, unless its presence has changed.
    CompletableFuture<Void> sweep(String name, Presence seen, boolean mayEnd) {
        return BlockingCalls.run(() -> {
            Revised found = find(name);
            if (found != null && found.record().presence().equals(seen)) {
                advance(name, asDisconnected(found.record()), found.revision(), mayEnd);
            }
        });
    }

    /// Ends a session now. Blocks, and fails with `CONFLICT` if its record has changed or it is already being ended.
    void delete(String name, Revised found) {
        if (isBeingEnded(found.record().presence(), System.currentTimeMillis())) {
            throw new StationException(Kind.CONFLICT, "the session is being deleted");
        }
        end(name, found.record(), found.revision());
    }

    private SessionRecord asDisconnected(SessionRecord record) {
        Presence presence = record.presence();
        return presence.state() == State.CONNECTED
                ? record.with(presence.next(State.DISCONNECTED, process, presence.expirySeconds()), record.will())
                        .withSentBefore(System.currentTimeMillis())
                : record;
    }

    private void advance(String name, SessionRecord record, long revision, boolean mayEnd) {
        if (mayEnd && record.presence().isExpired(System.currentTimeMillis())) {
            end(name, record, revision);
        } else {
            await(put(name, maybePublishWill(name, record), revision));
        }
    }

    /// @return the record without its will if that was due
    private SessionRecord maybePublishWill(String name, SessionRecord record) {
        Will will = record.will();
        if (will == null || !record.presence().hasLasted(will.delaySeconds(), System.currentTimeMillis())) {
            return record;
        }
        wills.publish(name, record, will);
        return record.with(record.presence(), null);
    }

    private void end(String name, SessionRecord record, long revision) {
        long current = revision;
        Will will = record.will();
        if (!record.stations().isEmpty()) {
            // The next session's groups have the same name, so it must wait.
            Presence ending = record.presence().next(State.ENDING, process, 0);
            current = await(put(name, record.with(ending, will), revision)).revision();
        }
        if (will != null) {
            wills.publish(name, record, will);
        }
        record.stations().values().forEach(station -> await(deleteGroup(station, name)));
        await(packets.get(name)).ifPresent(state -> await(packets.delete(name, state.revision())));
        for (StoredRecord page :
                StoredSubscriptions.readPages(subscriptions, name, record).reversed()) {
            await(subscriptions.delete(page.key(), page.revision()));
        }
        RecordTable saved = stations.table(SavedMessage.TABLE);
        List<CompletableFuture<Long>> deletions = new ArrayList<>();
        if (!record.stations().isEmpty()
                || record.saved() != null
                || !record.subscriptions().isEmpty()) {
            SavedMessage.forEach(
                    saved, name, record.id(), copy -> deletions.add(saved.delete(copy.key(), RecordTable.ANY)));
        }
        deletions.forEach(BlockingCalls::await);
        if (!deletions.isEmpty()) {
            stations.reportUnreadRemoved(
                    TopicAddress.DEFAULT_STATION,
                    "The end of MQTT session " + record.clientId() + " dropped " + deletions.size()
                            + (deletions.size() == 1 ? " saved message" : " saved messages"));
        }
        await(table.delete(name, current));
        record.sharedFilters().forEach(shares::onMemberGone);
    }

    /// Blocks.
    @Nullable
    Revised find(String name) {
        return await(table.get(name))
                .map(stored -> new Revised(SessionRecord.parse(stored), stored.revision()))
                .orElse(null);
    }
}
