package dev.stationmaster.metadata.memory;

import dev.stationmaster.metadata.Undo;
import dev.stationmaster.metadata.UndoStore;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// What can be taken back, by id.
final class MemoryUndoStore implements UndoStore {
    private final TreeMap<Long, Undo> undos = new TreeMap<>();
    private final Set<Long> taken = new HashSet<>();
    private long lastId;

    @Override
    public synchronized Undo add(String kind, String target, String data, String user) {
        Undo undo = new Undo(++lastId, kind, target, data, user, Instant.now());
        undos.put(undo.id(), undo);
        return undo;
    }

    @Override
    public synchronized Optional<Undo> byId(long id) {
        return Optional.ofNullable(undos.get(id));
    }

    @Override
    public synchronized Optional<Undo> take(long id) {
        return undos.containsKey(id) && taken.add(id) ? Optional.of(undos.get(id)) : Optional.empty();
    }

    @Override
    public synchronized void giveBack(long id) {
        taken.remove(id);
    }

    @Override
    public synchronized int removeBefore(Instant limit) {
        int before = undos.size();
        undos.values().removeIf(undo -> undo.at().isBefore(limit));
        taken.retainAll(undos.keySet());
        return before - undos.size();
    }
}
