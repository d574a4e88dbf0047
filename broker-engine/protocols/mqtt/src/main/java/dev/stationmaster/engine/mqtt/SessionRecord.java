package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.StationMessage;
import dev.stationmaster.engine.stationclient.StoredRecord;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// What is stored of a persistent session, or of a clean one with a will. Stored as JSON under the session's name.
///
/// @param id differs from that of an earlier session with the same client ID
/// @param stations the names, by ID, of those on which it may have a group
/// @param saved null unless some of its backlog was ever copied to [SavedMessage]s
/// @param sent null until a connection has ended
record SessionRecord(
        int version,
        String id,
        String clientId,
        String user,
        Presence presence,
        @Nullable Will will,
        List<MqttSubscription> subscriptions,
        Map<Long, String> stations,
        @Nullable Saved saved,
        @Nullable Sent sent) {

    enum State {
        CONNECTED,
        DISCONNECTED,
        /// Its groups are being deleted.
        ENDING
    }

    /// @param process the `NodeLiveness` ID of the node that set the state
    /// @param connection the ID of its latest connection
    /// @param sinceMillis when the state was set, since 1970
    /// @param expirySeconds how long the session outlives its connection
    record Presence(State state, String process, String connection, long sinceMillis, long expirySeconds) {
        boolean hasLasted(long seconds, long nowMillis) {
            return seconds == 0 || nowMillis - sinceMillis >= TimeUnit.SECONDS.toMillis(seconds);
        }

        boolean isExpired(long nowMillis) {
            return state == State.ENDING || (state == State.DISCONNECTED && hasLasted(expirySeconds, nowMillis));
        }

        boolean isHeldBy(String connectionId) {
            return state == State.CONNECTED && connection.equals(connectionId);
        }

        Presence next(State nextState, String byProcess, long nextExpirySeconds) {
            return new Presence(nextState, byProcess, connection, System.currentTimeMillis(), nextExpirySeconds);
        }
    }

    /// How far the copies replace what its group on the default station delivers.
    ///
    /// @param through by partition number, the last sequence
    record Saved(long stationId, Map<Integer, Long> through) {
        long through(long station, int partition) {
            return station == stationId ? through.getOrDefault(partition, 0L) : 0;
        }
    }

    /// What earlier connections may have sent, although a failover has lost their acknowledgements.
    ///
    /// @param through by station ID and partition number, the last sequence
    /// @param beforeMillis when a connection was last found to have ended without recording that; 0 for never
    record Sent(Map<Long, Map<Integer, Long>> through, long beforeMillis) {
        static final Sent NOTHING = new Sent(Map.of(), 0);

        boolean includes(long stationId, StationMessage message) {
            return TimeUnit.NANOSECONDS.toMillis(message.timeNanos()) <= beforeMillis
                    || message.sequence()
                            <= through.getOrDefault(stationId, Map.of()).getOrDefault(message.partition(), 0L);
        }
    }

    SessionRecord(
            int version,
            String id,
            String clientId,
            String user,
            Presence presence,
            @Nullable Will will,
            List<MqttSubscription> subscriptions,
            Map<Long, String> stations) {
        this(version, id, clientId, user, presence, will, subscriptions, stations, null, null);
    }

    static SessionRecord parse(StoredRecord stored) {
        return RecordJson.read(stored.key(), stored.value(), SessionRecord.class);
    }

    List<TopicFilter> sharedFilters() {
        return subscriptions.stream()
                .map(MqttSubscription::filter)
                .filter(TopicFilter::isShared)
                .toList();
    }

    SessionRecord with(Presence nextPresence, @Nullable Will nextWill) {
        return new SessionRecord(
                version, id, clientId, user, nextPresence, nextWill, subscriptions, stations, saved, sent);
    }

    long savedThrough(long stationId, int partition) {
        return saved == null ? 0 : saved.through(stationId, partition);
    }

    SessionRecord withSavedThrough(long stationId, int partition, long sequence) {
        Map<Integer, Long> through =
                new HashMap<>(saved != null && saved.stationId() == stationId ? saved.through() : Map.of());
        through.put(partition, sequence);
        return new SessionRecord(
                version,
                id,
                clientId,
                user,
                presence,
                will,
                subscriptions,
                stations,
                new Saved(stationId, through),
                sent);
    }

    SessionRecord withSubscriptions(Collection<MqttSubscription> current, Map<Long, String> withGroups) {
        return new SessionRecord(
                version, id, clientId, user, presence, will, List.copyOf(current), Map.copyOf(withGroups), saved, sent);
    }

    Sent sentEarlier() {
        return sent == null ? Sent.NOTHING : sent;
    }

    /// @param handedOver what the groups have handed to the connection that ends, as in [Sent#through]
    SessionRecord withSent(Map<Long, Map<Integer, Long>> handedOver) {
        Map<Long, Map<Integer, Long>> through = new HashMap<>();
        for (Long stationId : stations.keySet()) {
            Map<Integer, Long> sequences = new HashMap<>(sentEarlier().through().getOrDefault(stationId, Map.of()));
            sequences.putAll(handedOver.getOrDefault(stationId, Map.of()));
            if (!sequences.isEmpty()) {
                through.put(stationId, sequences);
            }
        }
        return with(new Sent(through, sentEarlier().beforeMillis()));
    }

    /// Its connection has ended by this time, and it is unknown what it has sent.
    SessionRecord withSentBefore(long millis) {
        return with(new Sent(sentEarlier().through(), millis));
    }

    private SessionRecord with(Sent next) {
        return new SessionRecord(version, id, clientId, user, presence, will, subscriptions, stations, saved, next);
    }
}
