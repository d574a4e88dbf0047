package dev.stationmaster.engine.mqtt;

import static dev.stationmaster.engine.stationclient.BlockingCalls.await;

import dev.stationmaster.engine.contract.MqttSessionInfo;
import dev.stationmaster.engine.contract.MqttSessionRequests.ListRequest;
import dev.stationmaster.engine.contract.MqttSessionRequests.Listing;
import dev.stationmaster.engine.stationclient.RecordView;
import dev.stationmaster.engine.stationclient.StationException;
import dev.stationmaster.engine.stationclient.StationServices;
import dev.stationmaster.engine.stationclient.StoredRecord;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lists the stored sessions from this node's view of their table. A record is parsed when it is first listed.
/// Thread-safe; the methods block.
final class SessionCatalog {
    private static final Logger LOG = LoggerFactory.getLogger(SessionCatalog.class);
    private static final int PAGE_SIZE = 500;

    private final RecordView view;
    // Guarded by `this`.
    private final NavigableMap<String, Entry> entries = new TreeMap<>();

    /// @param info null, like `owner`, while the session is being deleted, and if its record is not readable
    private record Entry(long revision, @Nullable MqttSessionInfo info, SavedCopyCounter.@Nullable Owner owner) {}

    SessionCatalog(StationServices stations) {
        this.view = stations.table(SessionRecords.TABLE).view();
    }

    static MqttSessionInfo infoOf(String name, SessionRecord record) {
        SessionRecord.Presence presence = record.presence();
        return new MqttSessionInfo(
                record.clientId(),
                name,
                record.user(),
                presence.state() == SessionRecord.State.CONNECTED,
                presence.sinceMillis(),
                presence.expirySeconds(),
                record.will() != null,
                record.stations().values().stream().distinct().sorted().toList());
    }

    Listing list(ListRequest request) {
        await(view.loaded());
        if (request.catchUp()) {
            await(view.caughtUp());
        }
        return page(request);
    }

    private synchronized Listing page(ListRequest request) {
        String version = update();
        if (version.equals(request.known())) {
            return new Listing(version, List.of(), null);
        }
        List<MqttSessionInfo> page = entries.tailMap(request.after(), false).values().stream()
                .flatMap(entry -> Stream.ofNullable(entry.info()))
                .limit(PAGE_SIZE)
                .toList();
        return new Listing(
                version, page, page.size() < PAGE_SIZE ? null : page.getLast().group());
    }

    synchronized List<SavedCopyCounter.Owner> all() {
        String _ = update();
        return entries.values().stream()
                .flatMap(entry -> Stream.ofNullable(entry.owner()))
                .toList();
    }

    /// @return a version that is the same on all nodes: a write raises the last revision, a deletion lowers the count
    private String update() {
        entries.keySet().removeIf(name -> view.get(name).isEmpty());
        long last = 0;
        for (StoredRecord stored : view.all()) {
            Entry known = entries.get(stored.key());
            if (known == null || known.revision() != stored.revision()) {
                entries.put(stored.key(), entryOf(stored));
            }
            last = Math.max(last, stored.revision());
        }
        return entries.size() + "-" + last;
    }

    private static Entry entryOf(StoredRecord stored) {
        try {
            SessionRecord record = SessionRecord.parse(stored);
            if (record.presence().state() != SessionRecord.State.ENDING) {
                return new Entry(
                        stored.revision(),
                        infoOf(stored.key(), record),
                        SavedCopyCounter.Owner.of(stored.key(), record, stored.revision()));
            }
        } catch (StationException e) {
            LOG.warn("An MQTT session is not listed: {}", e.getMessage());
        }
        return new Entry(stored.revision(), null, null);
    }
}
