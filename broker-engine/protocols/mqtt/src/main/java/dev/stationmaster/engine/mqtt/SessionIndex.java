package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.RecordView;
import dev.stationmaster.engine.stationclient.StationException;
import dev.stationmaster.engine.stationclient.StationException.Kind;
import dev.stationmaster.engine.stationclient.StoredRecord;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// This node's summary of all session records, for limits and sweeps. It is slightly behind the table. Written on the
/// services' thread, read on any.
final class SessionIndex implements RecordView.Observer {
    private final ClientIdRegistry clients;
    private final Map<String, Summary> summaries = new ConcurrentHashMap<>();
    private final AtomicInteger persistentCount = new AtomicInteger();
    private final AtomicLong bytes = new AtomicLong();

    /// Of the pages of [StoredSubscriptions], as last counted. Written on any thread.
    private volatile long pageBytes;

    /// @param willDelaySeconds negative without a will
    record Summary(SessionRecord.Presence presence, long willDelaySeconds, List<TopicFilter> shares, int bytes) {}

    SessionIndex(ClientIdRegistry clients) {
        this.clients = clients;
    }

    @Override
    public void onChange(String name, Optional<StoredRecord> stored) {
        Summary summary = stored.map(SessionIndex::summarize).orElse(null);
        Summary previous = summary == null ? summaries.remove(name) : summaries.put(name, summary);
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
                record.sharedFilters(),
                stored.value().length);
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
