package dev.stationmaster.gateway.topic;

import dev.stationmaster.engine.contract.RetainedRequests;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The retained messages without their payloads. It follows the brokers' log of changes. Not thread-safe.
final class RetainedTopics {
    /// Of an entry, apart from the characters of its topic.
    private static final long ENTRY_BYTES = 128;

    private final TopicRequests requests;
    private final long bytesMax;
    private final NavigableMap<String, RetainedRequests.Change> byTopic = new TreeMap<>(TopicOrder::compare);
    private final Map<String, String> stationNames = new HashMap<>();
    private long through;
    private long bytes;
    private boolean isLoaded;
    private boolean isTruncated;

    RetainedTopics(TopicRequests requests, long bytesMax) {
        this.requests = requests;
        this.bytesMax = bytesMax;
    }

    /// Sends one request.
    ///
    /// @return whether there is more to read
    boolean step() {
        RetainedRequests.Changes page = requests.retainedChanges(through);
        if (page.last() < through || (isTruncated && bytes < bytesMax / 2)) {
            // The table was restored, or there is room again for what was left out.
            byTopic.clear();
            through = 0;
            bytes = 0;
            isLoaded = false;
            isTruncated = false;
            return true;
        }
        page.changes().forEach(this::apply);
        through = page.through();
        isLoaded |= through >= page.last();
        return through < page.last();
    }

    private void apply(RetainedRequests.Change change) {
        long size = ENTRY_BYTES + change.topic().length();
        if (byTopic.remove(change.topic()) != null) {
            bytes -= size;
        }
        if (change.payloadBytes() == 0) {
            return;
        }
        if (bytes + size > bytesMax) {
            isTruncated = true;
            return;
        }
        bytes += size;
        String station = stationNames.computeIfAbsent(change.station(), name -> name);
        byTopic.put(
                change.topic(),
                new RetainedRequests.Change(
                        change.topic(),
                        change.revision(),
                        station,
                        change.storedMillis(),
                        change.expiresMillis(),
                        change.payloadBytes()));
    }

    void removeExpired(long nowMillis) {
        for (Iterator<RetainedRequests.Change> all = byTopic.values().iterator(); all.hasNext(); ) {
            RetainedRequests.Change message = all.next();
            if (message.expiresMillis() != 0 && message.expiresMillis() <= nowMillis) {
                all.remove();
                bytes -= ENTRY_BYTES + message.topic().length();
            }
        }
    }

    /// In [TopicOrder], without the topics before `first`.
    Iterator<RetainedRequests.Change> from(String first) {
        return byTopic.tailMap(first, true).values().iterator();
    }

    boolean isLoaded() {
        return isLoaded;
    }

    boolean isTruncated() {
        return isTruncated;
    }
}
