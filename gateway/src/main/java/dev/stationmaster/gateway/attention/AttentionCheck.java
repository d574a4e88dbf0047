package dev.stationmaster.gateway.attention;

import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.watch.Picture;
import java.util.List;

/// Finds the problems of one source. Thread-safe; may block while the source responds.
public interface AttentionCheck {
    /// @param items within a kind, the worst first
    /// @param isComplete false if there may be problems that were not found
    record Result(List<AttentionView.Item> items, boolean isComplete) {
        static final Result NONE = new Result(List.of(), true);
        static final Result UNKNOWN = new Result(List.of(), false);
    }

    /// Its name in [AttentionView#unchecked].
    String name();

    /// The kinds of item that it finds, the worst first.
    default List<String> kinds() {
        return List.of();
    }

    /// Returns only what the caller may see.
    Result run(Picture picture, Rights rights);
}
