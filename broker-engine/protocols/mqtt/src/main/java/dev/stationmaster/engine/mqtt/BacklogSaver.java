package dev.stationmaster.engine.mqtt;

import static dev.stationmaster.engine.stationclient.BlockingCalls.await;

import dev.stationmaster.engine.stationclient.BlockingCalls;
import dev.stationmaster.engine.stationclient.KeyFilter;
import dev.stationmaster.engine.stationclient.PartitionLog;
import dev.stationmaster.engine.stationclient.RecordTable;
import dev.stationmaster.engine.stationclient.StationClient;
import dev.stationmaster.engine.stationclient.StationException;
import dev.stationmaster.engine.stationclient.StationMessage;
import dev.stationmaster.engine.stationclient.StationServices;
import dev.stationmaster.engine.stationclient.TopicAddress;
import dev.stationmaster.engine.stationclient.TopicRights;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Copies an offline session's messages of QoS 1 and 2 out of the default station. Thread-safe; it blocks.
final class BacklogSaver {
    private static final Logger LOG = LoggerFactory.getLogger(BacklogSaver.class);

    private final StationClient node;
    private final StationServices stations;
    private final SessionRecords sessions;
    private final RecordTable table;
    private final RecordTable subscriptions;

    BacklogSaver(StationServices stations, SessionRecords sessions) {
        this.node = stations.openDetached("", ApplicationMessage.PROTOCOL, "mqtt-backlogs");
        this.stations = stations;
        this.sessions = sessions;
        this.table = stations.table(SavedMessage.TABLE);
        this.subscriptions = stations.table(StoredSubscriptions.TABLE);
    }

    /// Fails with `CONFLICT` if the session changes meanwhile.
    ///
    /// @param after what an earlier call returned since the session's last connection, or 0
    /// @return the sequence up to which the session needs nothing of the partition; less than `last` at a limit
    long save(String name, PartitionLog log, long after, long last) {
        SessionRecords.Revised found = sessions.find(name);
        if (found == null || found.record().presence().state() != SessionRecord.State.DISCONNECTED) {
            return after;
        }
        SessionRecord session = found.record();
        SubscriptionIndex filters = filtersOf(name, session, 1);
        boolean hasGroup = session.stations().containsValue(TopicAddress.DEFAULT_STATION);
        if (filters.size() == 0 || !(hasGroup || hasLostStation(session))) {
            return last;
        }
        long floor = hasGroup ? log.ackFloor(name) : 0;
        long start = Math.max(Math.max(after, floor), session.savedThrough(log.stationId(), log.number()));
        Copier copier = new Copier(name, session, start);
        Set<KeyFilter> keys = SourcePlan.defaultKeys(filters.cover());
        TopicRights rights = rightsOf(session.user(), session.clientId());
        while (copier.through < last && !copier.isFull) {
            PartitionLog.Page page = log.read(copier.through, keys);
            List<SavedMessage> due = page.messages().stream()
                    .filter(message ->
                            rights.mayRead(message.station(), message.address().topic()))
                    .filter(message -> isDue(filters, name, log.stationId(), message, 1))
                    .map(message -> new SavedMessage(log.stationId(), message))
                    .toList();
            copier.copy(due, page.through());
        }
        if (!copier.copied.isEmpty()) {
            SessionRecord saved = session.withSavedThrough(log.stationId(), log.number(), copier.through);
            try {
                await(sessions.put(name, saved, found.revision()));
            } catch (StationException e) {
                if (e.kind() == StationException.Kind.CONFLICT) {
                    discardIfEnded(name, session.id());
                }
                throw e;
            }
            if (hasGroup) {
                log.settleSaved(name, copier.copied);
            }
        }
        return copier.through;
    }

    /// Deletes the copies of a session that ended while they were written; nothing else would.
    ///
    /// @return whether it has ended
    boolean discardIfEnded(String name, String sessionId) {
        SessionRecords.Revised found = sessions.find(name);
        if (found != null
                && found.record().id().equals(sessionId)
                && found.record().presence().state() != SessionRecord.State.ENDING) {
            return false;
        }
        List<CompletableFuture<Long>> deletions = new ArrayList<>();
        SavedMessage.forEach(table, name, sessionId, copy -> deletions.add(table.delete(copy.key(), RecordTable.ANY)));
        deletions.forEach(BlockingCalls::await);
        return true;
    }

    /// Its next connection then creates a group that starts at the default station's first message.
    private boolean hasLostStation(SessionRecord session) {
        return session.stations().entrySet().stream()
                .anyMatch(group -> node.station(group.getValue())
                        .filter(station -> station.id() == group.getKey())
                        .isEmpty());
    }

    TopicRights rightsOf(String user, String clientId) {
        return stations.openDetachedForTopics(user, ApplicationMessage.PROTOCOL, "mqtt-backlogs", clientId)
                .topics();
    }

    /// How many more copies a session may have that has this many.
    long room(int count) {
        return await(table.bytes()) >= MqttLimits.SAVED_BYTES
                ? 0
                : Math.min(MqttLimits.SESSION_SAVED_MESSAGES - count, MqttLimits.SAVED_MESSAGES - await(table.count()));
    }

    /// Its subscriptions that are not shared and have at least this QoS.
    SubscriptionIndex filtersOf(String name, SessionRecord session, int qosMin) {
        SubscriptionIndex filters = new SubscriptionIndex();
        Stream.concat(
                        session.subscriptions().stream(),
                        StoredSubscriptions.readPages(subscriptions, name, session).stream()
                                .flatMap(page -> StoredSubscriptions.PageImage.parse(page).subscriptions().stream()))
                .filter(subscription ->
                        subscription.qos() >= qosMin && !subscription.filter().isShared())
                .forEach(filters::put);
        return filters;
    }

    static boolean isDue(SubscriptionIndex filters, String name, long stationId, StationMessage stored, int qosMin) {
        ApplicationMessage message = ApplicationMessage.of(stored, false);
        return message.qos() >= qosMin
                && filters.matching(message.topic()).stream()
                        .anyMatch(subscription -> subscription.takes(stationId, stored, name));
    }

    /// Writes one session's copies without a gap, until a limit is reached.
    private final class Copier {
        private final String name;
        private final SessionRecord session;
        private final List<Long> copied = new ArrayList<>();
        private long through;
        private boolean isFull;

        /// The session's copies; negative until they are counted.
        private int count = -1;

        Copier(String name, SessionRecord session, long through) {
            this.name = name;
            this.session = session;
            this.through = through;
        }

        void copy(List<SavedMessage> messages, long pageEnd) {
            int room = messages.isEmpty() ? 0 : (int) Math.clamp(room(), 0, (long) messages.size());
            messages.subList(0, room).stream()
                    .map(message -> table.put(message.keyIn(name, session.id()), message.toBytes(), RecordTable.ANY))
                    .toList()
                    .forEach(BlockingCalls::await);
            count += room;
            messages.subList(0, room).forEach(copy -> copied.add(copy.message().sequence()));
            isFull = room < messages.size();
            through = isFull ? messages.get(room).message().sequence() - 1 : pageEnd;
            if (isFull && (!copied.isEmpty() || session.saved() == null)) {
                LOG.warn(
                        "Offline MQTT session {} has {} saved messages and will lose newer ones when station mqtt removes"
                                + " them; the limits are {} for a session, and {} or {} bytes for the cluster",
                        name,
                        count,
                        MqttLimits.SESSION_SAVED_MESSAGES,
                        MqttLimits.SAVED_MESSAGES,
                        MqttLimits.SAVED_BYTES);
            }
        }

        private long room() {
            if (count < 0) {
                count = 0;
                await(table.create());
                SavedMessage.forEach(table, name, session.id(), record -> {
                    SavedMessage copy = SavedMessage.parse(record);
                    if (!copy.isOfDefaultStation() || copy.isCommitted(session)) {
                        count++;
                    } else {
                        await(table.delete(record.key(), record.revision()));
                    }
                });
            }
            return BacklogSaver.this.room(count);
        }
    }
}
