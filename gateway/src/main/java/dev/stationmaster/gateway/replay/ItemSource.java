package dev.stationmaster.gateway.replay;

import dev.stationmaster.metadata.JobStore;
import java.util.List;
import java.util.Optional;

/// The messages of a replay, ascending by item. Confined to one thread.
interface ItemSource {
    /// @param missing the outcomes of the items that cannot be read
    /// @param position the last item that the page covers
    record Page(List<Item> items, List<JobStore.Outcome> missing, long position) {}

    /// @param isExact false if `messages` is an upper bound
    record Count(long messages, boolean isExact) {}

    Count count();

    /// Empty if no item follows the position.
    Optional<Page> read(long position, int itemsMax);

    /// Removes messages from their source, once their copies are stored. Can be repeated.
    default void remove(List<Item> items) {}

    /// The job has sent everything.
    default void onDone() {}
}
