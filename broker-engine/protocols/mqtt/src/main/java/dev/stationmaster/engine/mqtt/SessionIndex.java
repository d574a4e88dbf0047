package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.RecordView;
import dev.stationmaster.engine.stationclient.StationException;
import dev.stationmaster.engine.stationclient.StationException.Kind;
import dev.stationmaster.engine.stationclient.StoredRecord;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// This node's summary of all session records, for limits and sweeps. It is slightly behind the table. Written on the
/// services' thread, read on any.
final class SessionIndex implements RecordView.Observer {
    /// More sessions with the same will are not one device.
    private static final int SAME_WILL_MAX = 16;

    private final ClientIdRegistry clients;
    private final Map<String, Summary> summaries = new ConcurrentHashMap<>();

    /// The names of the connected sessions by their [Summary#willKey].
    private final Map<Long, Set<String>> byWill = new ConcurrentHashMap<>();

    private final AtomicInteger persistentCount = new AtomicInteger();
    private final AtomicLong bytes = new AtomicLong();

    /// Of the pages of [StoredSubscriptions], as last counted. Written on any thread.
    private volatile long pageBytes;

    /// @param willDelaySeconds negative without a will
    /// @param willKey a hash of its user and its will
    record Summary(
            SessionRecord.Presence presence, long willDelaySeconds, long willKey, List<TopicFilter> shares, int bytes) {
        boolean isConnectedWithWill() {
            return willDelaySeconds >= 0 && presence.state() == SessionRecord.State.CONNECTED;
        }
    }

    SessionIndex(ClientIdRegistry clients) {
        this.clients = clients;
    }

    @Override
    public void onChange(String name, Optional<StoredRecord> stored) {
        Summary summary = stored.map(SessionIndex::summarize).orElse(null);
        Summary previous = summary == null ? summaries.remove(name) : summaries.put(name, summary);
        if (previous != null && previous.isConnectedWithWill()) {
            byWill.computeIfPresent(
                    previous.willKey(), (_, names) -> names.remove(name) && names.isEmpty() ? null : names);
        }
        if (summary != null && summary.isConnectedWithWill()) {
            byWill.computeIfAbsent(summary.willKey(), _ -> ConcurrentHashMap.newKeySet(1))
                    .add(name);
        }
        count(previous, -1);
        count(summary, 1);
        clients.holder(name)
                .filter(holder -> summary == null || !summary.presence().isHeldBy(holder.connectionId()))
                .ifPresent(ClientIdRegistry.Holder::onRecordChanged);
    }

    private static Summary summarize(StoredRecord stored) {
        SessionRecord record = SessionRecord.parse(stored);
        Will will = record.will();
        return new Summary(
                record.presence(),
                will == null ? -1 : will.delaySeconds(),
                will == null ? 0 : keyOf(record.user(), will),
                record.sharedFilters(),
                stored.value().length);
    }

    private static long keyOf(String user, Will will) {
        byte[] names = (user + '\0' + will.message().topic() + '\0').getBytes(StandardCharsets.UTF_8);
        byte[] payload = will.message().payload();
        byte[] all = Arrays.copyOf(names, names.length + payload.length);
        System.arraycopy(payload, 0, all, names.length, payload.length);
        return UUID.nameUUIDFromBytes(all).getMostSignificantBits();
    }

    /// The first few connected sessions of the user that have this will.
    List<String> withSameWill(String user, Will will) {
        return byWill.getOrDefault(keyOf(user, will), Set.of()).stream()
                .limit(SAME_WILL_MAX)
                .toList();
    }

    private void count(@Nullable Summary summary, int sign) {
        if (summary != null) {
            persistentCount.addAndGet(summary.presence().expirySeconds() > 0 ? sign : 0);
            bytes.addAndGet((long) sign * summary.bytes());
        }
    }

    Map<String, Summary> summaries() {
        return Collections.unmodifiableMap(summaries);
    }

    /// @throws StationException if the cluster has no room for another persistent session
    void requireRoomForSession(String name) {
        if (persistentCount.get() >= MqttLimits.PERSISTENT_SESSIONS && !summaries.containsKey(name)) {
            throw new StationException(
                    Kind.LIMIT, "the limit of " + MqttLimits.PERSISTENT_SESSIONS + " persistent sessions is reached");
        }
    }

    void setPageBytes(long counted) {
        pageBytes = counted;
    }

    /// Whether the records may grow.
    boolean hasRoom() {
        return bytes.get() + pageBytes < MqttLimits.SESSION_RECORDS_BYTES;
    }

    static StationException full() {
        return new StationException(
                Kind.LIMIT,
                "stored subscriptions and wills have reached the limit of " + MqttLimits.SESSION_RECORDS_BYTES
                        + " bytes");
    }
}
