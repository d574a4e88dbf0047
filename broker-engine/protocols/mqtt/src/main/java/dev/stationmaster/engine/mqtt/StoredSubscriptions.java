package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.BlockingCalls;
import dev.stationmaster.engine.stationclient.RecordTable;
import dev.stationmaster.engine.stationclient.StoredRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Saves the subscriptions of a persistent session. The first 256 and all shared ones are in the session's record, and
/// the others in numbered pages, so that a change writes only its page. Confined to the event loop.
final class StoredSubscriptions {
    static final String TABLE = "mqtt_subscriptions";

    private static final int PAGE_SIZE = 128;

    private final SessionScope scope;
    private final RecordTable table;
    private final Page inRecord = new Page(RecordTable.ANY);
    private final List<Page> pages = new ArrayList<>(0);

    /// By the filter's text.
    private final Map<String, Page> locations = new HashMap<>();

    private SessionRecords.Revised stored;

    /// The stored JSON of a page.
    record PageImage(int version, List<MqttSubscription> subscriptions) {
        static PageImage parse(StoredRecord stored) {
            return RecordJson.read(stored.key(), stored.value(), PageImage.class);
        }
    }

    private static final class Page {
        final Map<String, MqttSubscription> subscriptions = new LinkedHashMap<>();
        long revision;
        boolean hasChanged;

        Page(long revision) {
            this.revision = revision;
        }
    }

    StoredSubscriptions(SessionScope scope, SessionRecords.Revised stored, List<StoredRecord> storedPages) {
        this.scope = scope;
        this.table = scope.services().stations().table(TABLE);
        this.stored = stored;
        stored.record().subscriptions().forEach(subscription -> place(subscription, inRecord));
        for (StoredRecord record : storedPages) {
            Page page = new Page(record.revision());
            pages.add(page);
            PageImage.parse(record).subscriptions().forEach(subscription -> place(subscription, page));
        }
    }

    /// Blocks. A session's pages are numbered from 1 without gaps.
    static List<StoredRecord> readPages(RecordTable table, String name, SessionRecord session) {
        List<StoredRecord> found = new ArrayList<>();
        while (true) {
            Optional<StoredRecord> page = BlockingCalls.await(table.get(keyOf(name, session, found.size() + 1)));
            if (page.isEmpty()) {
                return found;
            }
            found.add(page.get());
        }
    }

    private static String keyOf(String name, SessionRecord session, int number) {
        return name + "/" + session.id() + "/" + number;
    }

    SessionRecord record() {
        return stored.record();
    }

    Stream<MqttSubscription> all() {
        return Stream.concat(Stream.of(inRecord), pages.stream()).flatMap(page -> page.subscriptions.values().stream());
    }

    void put(MqttSubscription subscription) {
        Page page = locations.get(subscription.filter().text());
        page = page == null ? pageFor(subscription.filter()) : page;
        page.hasChanged |= !subscription.equals(place(subscription, page));
    }

    private @Nullable MqttSubscription place(MqttSubscription subscription, Page page) {
        locations.put(subscription.filter().text(), page);
        return page.subscriptions.put(subscription.filter().text(), subscription);
    }

    private Page pageFor(TopicFilter filter) {
        if (filter.isShared() || inRecord.subscriptions.size() < MqttLimits.RECORD_FILTERS) {
            return inRecord;
        }
        for (Page page : pages) {
            if (page.subscriptions.size() < PAGE_SIZE) {
                return page;
            }
        }
        pages.add(new Page(RecordTable.ABSENT));
        return pages.getLast();
    }

    void remove(String text) {
        Page page = locations.remove(text);
        if (page != null) {
            page.subscriptions.remove(text);
            page.hasChanged = true;
        }
    }

    /// Writes what has changed; one call at a time. A failure closes the connection: the record is another
    /// connection's, or its revision is unknown.
    ///
    /// @param stations those on which the session may have a group
    CompletableFuture<Void> save(Map<Long, String> stations) {
        CompletableFuture<Void> saved = CompletableFuture.completedFuture(null);
        if (inRecord.hasChanged || !stations.equals(stored.record().stations())) {
            inRecord.hasChanged = false;
            SessionRecord record = stored.record().withSubscriptions(inRecord.subscriptions.values(), stations);
            saved = scope.client()
                    .onExecutor(scope.services().sessions().put(scope.name(), record, stored.revision()))
                    .thenAccept(written -> stored = written);
        }
        for (int i = 0; i < pages.size(); i++) {
            int number = i + 1;
            if (pages.get(i).hasChanged) {
                saved = saved.thenCompose(_ -> savePage(number));
            }
        }
        return saved.whenComplete((_, failure) -> {
            if (failure != null) {
                scope.connection().fail(failure);
            }
        });
    }

    private CompletableFuture<Void> savePage(int number) {
        Page page = pages.get(number - 1);
        page.hasChanged = false;
        byte[] json = RecordJson.write(new PageImage(RecordJson.VERSION, List.copyOf(page.subscriptions.values())));
        return scope.client()
                .onExecutor(table.put(keyOf(scope.name(), stored.record(), number), json, page.revision))
                .thenAccept(revision -> page.revision = revision);
    }
}
