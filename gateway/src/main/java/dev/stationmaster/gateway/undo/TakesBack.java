package dev.stationmaster.gateway.undo;

import dev.stationmaster.metadata.Undo;
import java.util.List;

/// Takes back one kind of change. Thread-safe.
public interface TakesBack {
    /// As in [Undo].
    String kind();

    /// @return what was taken back, as the end of a sentence
    String takeBack(Undo undo) throws InterruptedException;

    /// Names of the stations or schemas that taking it back changes.
    default List<String> touches(Undo undo) {
        return List.of(undo.target());
    }
}
