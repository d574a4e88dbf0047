package dev.stationmaster.engine.stationclient;

import dev.stationmaster.engine.jsapi.ReadPage;
import dev.stationmaster.engine.jsapi.ReadRequest;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.subject.SubjectTree;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Follows the end of one partition for all listeners of this node, and passes each message to those whose filters
/// match. Confined to the services' thread.
final class PartitionTail {
    private static final int PAGE_BYTES = 256 * 1024;
    private static final long WAIT_MILLIS = 2000;

    private final StationServices services;
    private final StreamRef partition;
    private final List<String> allMessages;
    private final SubjectTree<Set<TopicListener.Cursor>> byFilter = new SubjectTree<>();
    private final Set<TopicListener.Cursor> cursors = new HashSet<>();
    private long through;

    PartitionTail(StationServices services, StreamRef partition, long through) {
        this.services = services;
        this.partition = partition;
        this.allMessages = KeyFilter.subjects(List.of(KeyFilter.ALL), partition);
        this.through = through;
    }

    /// The last sequence that was passed on.
    long through() {
        return through;
    }

    void add(TopicListener.Cursor cursor) {
        cursors.add(cursor);
        for (String filter : cursor.filters) {
            Set<TopicListener.Cursor> matching = byFilter.get(filter);
            if (matching == null) {
                matching = new LinkedHashSet<>();
                byFilter.put(filter, matching);
            }
            matching.add(cursor);
        }
    }

    void remove(TopicListener.Cursor cursor) {
        cursors.remove(cursor);
        for (String filter : cursor.filters) {
            Set<TopicListener.Cursor> matching = byFilter.get(filter);
            if (matching != null && matching.remove(cursor) && matching.isEmpty()) {
                byFilter.remove(filter);
            }
        }
    }

    /// Reads until it has no listeners.
    void read() {
        if (cursors.isEmpty()) {
            services.onTailEnded(partition);
            return;
        }
        services.reader()
                .read(partition.id(), new ReadRequest(through + 1, allMessages, PAGE_BYTES, WAIT_MILLIS))
                .whenCompleteAsync(
                        (page, failure) -> {
                            if (failure == null) {
                                onPage(page);
                            } else if (StationException.of(failure).kind() == StationException.Kind.NOT_FOUND) {
                                List.copyOf(cursors).forEach(this::remove);
                            }
                            read();
                        },
                        services.executor());
    }

    private void onPage(ReadPage page) {
        for (StoredMessage message : page.messages()) {
            for (Set<TopicListener.Cursor> matching : byFilter.match(message.subject())) {
                for (TopicListener.Cursor cursor : matching) {
                    cursor.onLive(message);
                }
            }
        }
        through = page.through();
    }
}
