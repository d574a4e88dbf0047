package dev.stationmaster.metadata;

import java.time.Instant;
import java.util.Optional;

/// What can be taken back.
public interface UndoStore {
    /// @param kind and the others as in [Undo]
    Undo add(String kind, String target, String data, String user);

    /// Whether it was taken or not.
    Optional<Undo> byId(long id);

    /// Hands it to the first who asks, and to nobody else.
    Optional<Undo> take(long id);

    /// It could not be taken back now: somebody may ask again.
    void giveBack(long id);

    int removeBefore(Instant limit);
}
