package dev.stationmaster.gateway.contract;

import dev.stationmaster.gateway.Refusal;
import java.util.List;

/// What restoring a backup into this cluster would do.
///
/// @param conflicts what exists already, such as `station orders`; a restore is refused unless there is none
/// @param notes sentences about what will differ from the backup
public record RestorePlan(
        int stations, int streams, int schemas, int users, List<String> conflicts, List<String> notes) {

    /// Starts the note that names the stations whose messages would expire on arrival.
    public static final String EXPIRY_WARNING =
            "The backup is older than the retention of these, so their messages expire immediately: ";

    private static final int NAMES_MAX = 20;

    public RestorePlan {
        conflicts = List.copyOf(conflicts);
        notes = List.copyOf(notes);
    }

    /// @throws Refusal `EXISTS`, naming the conflicts
    public void requireNoConflicts() {
        if (!conflicts.isEmpty()) {
            throw new Refusal(
                    Refusal.Kind.EXISTS,
                    "SM-RESTORE-CONFLICT",
                    "Cannot restore, because these already exist: " + abbreviate(conflicts)
                            + ". Nothing was changed. Select only the stations that are missing, restore one under"
                            + " a new name, or restore into an empty cluster");
        }
    }

    /// The first names of a list, and how many more there are.
    public static String abbreviate(List<String> names) {
        return names.size() <= NAMES_MAX
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, NAMES_MAX)) + " and " + (names.size() - NAMES_MAX) + " more";
    }
}
