package dev.stationmaster.metadata;

/// A store that other processes copy, and poll by its version. The database may be replaced by an older copy of
/// itself, so the version of a process's copy can be one that this store never had. The defaults suit a store
/// that is never replaced.
public interface VersionedStore {
    /// Grows with each change, by any amount.
    long version();

    /// Whether this store has or had the version. If not, the version came from a database that was since replaced.
    default boolean hasIssued(long version) {
        return true;
    }

    /// Raises the version above the given one, so that this store's content supersedes a copy with that version.
    default void advancePast(long version) {}
}
