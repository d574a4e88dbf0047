package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.message.ClientIdentity;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/// Who reads from a consumer; of many, those that were heard of last. Confined to the group loop.
final class Readers {
    private static final int MAX = 1000;

    private record Connection(int node, long client) {}

    /// In the order in which they were heard of last.
    private final LinkedHashMap<Connection, Reader> readers = new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Connection, Reader> eldest) {
            return size() > MAX;
        }
    };

    Reader of(ClientIdentity client) {
        return readers.computeIfAbsent(new Connection(client.node(), client.clientId()), _ -> new Reader(client));
    }

    Collection<Reader> all() {
        return Collections.unmodifiableCollection(readers.values());
    }
}
