package dev.stationmaster.gateway.undo;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.UndoneView;
import dev.stationmaster.metadata.Undo;
import dev.stationmaster.metadata.UndoStore;
import java.util.List;
import java.util.Optional;

/// Takes changes back, each once. Thread-safe.
public final class Undos {
    private final UndoStore store;
    private final List<TakesBack> ways;

    public Undos(UndoStore store, List<TakesBack> ways) {
        this.store = store;
        this.ways = List.copyOf(ways);
    }

    /// @throws Refusal `UNKNOWN` when there is nothing to take back any more
    public UndoneView undo(long id) throws InterruptedException {
        Optional<Undo> undo = store.take(id);
        Optional<TakesBack> way = undo.flatMap(taken ->
                ways.stream().filter(one -> one.kind().equals(taken.kind())).findFirst());
        if (way.isEmpty()) {
            throw new Refusal(
                    Refusal.Kind.UNKNOWN,
                    "SM-UNDO-UNKNOWN",
                    "Nothing to undo: there is no such undo ID, or its change was already undone or is more than an hour old");
        }
        try {
            return new UndoneView(way.get().takeBack(undo.orElseThrow()));
        } catch (RuntimeException e) {
            store.giveBack(id);
            throw e;
        }
    }

    /// Names of the stations or schemas that taking it back changes; none where that is not known.
    public List<String> touches(long id) {
        return store.byId(id).stream()
                .flatMap(undo -> ways.stream()
                        .filter(way -> way.kind().equals(undo.kind()))
                        .flatMap(way -> way.touches(undo).stream()))
                .toList();
    }
}
