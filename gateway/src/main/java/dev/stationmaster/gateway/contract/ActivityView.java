package dev.stationmaster.gateway.contract;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// `GET /api/console/activity`: who changed what, newest first.
///
/// @param next value of `before` for the next page, null on the last
public record ActivityView(List<Entry> entries, @Nullable Long next) {

    /// @param address that the call came from, `""` where that is not known
    /// @param action what was done, as a stable word
    /// @param target what it was done to, `""` for nothing that has a name
    /// @param message both in a sentence
    public record Entry(
            long id, long atMillis, String user, String address, String action, String target, String message) {}

    public ActivityView {
        entries = List.copyOf(entries);
    }
}
