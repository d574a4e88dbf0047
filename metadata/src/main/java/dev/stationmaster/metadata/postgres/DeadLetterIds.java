package dev.stationmaster.metadata.postgres;

import org.jdbi.v3.core.Handle;

/// The sequence that assigns the IDs of dead letters.
final class DeadLetterIds {
    private DeadLetterIds() {}

    /// Returns whether the sequence was below the ID.
    static boolean reserveThrough(Handle handle, long id) {
        if (lastAssigned(handle) >= id) {
            return false;
        }
        // Otherwise a concurrent insert could pass the ID, and the sequence would be set back.
        handle.execute("lock table dead_letters in share row exclusive mode");
        handle.execute("select setval('dead_letters_id_seq', ?)", Math.max(id, lastAssigned(handle)));
        return true;
    }

    private static long lastAssigned(Handle handle) {
        return handle.createQuery(
                        "select case when is_called then last_value else last_value - 1 end from dead_letters_id_seq")
                .mapTo(Long.class)
                .one();
    }
}
