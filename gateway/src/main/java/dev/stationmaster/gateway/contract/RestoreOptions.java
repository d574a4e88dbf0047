package dev.stationmaster.gateway.contract;

import dev.stationmaster.engine.contract.StoredKind;
import dev.stationmaster.gateway.Refusal;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// What to restore from a backup, and how.
///
/// @param stations empty for the whole backup
/// @param replicas 0 for each station's own
/// @param name a new name for the only station or stream; `""` to keep its own
/// @param retentionSeconds the least retention of the stations and streams that expire by age; 0 for their own
/// @param only kinds from the database, to restore beside the stations that exist; empty for everything
public record RestoreOptions(
        List<String> stations, int replicas, String name, long retentionSeconds, Set<StoredKind> only) {
    /// One hundred years.
    public static final long RETENTION_SECONDS_MAX = 100L * 365 * 24 * 3600;

    /// @throws Refusal `INVALID` for options that contradict each other
    public RestoreOptions {
        stations = List.copyOf(stations);
        only = Set.copyOf(only);
        if (!name.isEmpty() && stations.size() != 1) {
            throw Refusal.invalid("A new name requires exactly one selected station, but there are " + stations.size());
        }
        if (retentionSeconds < 0 || retentionSeconds > RETENTION_SECONDS_MAX) {
            throw Refusal.invalid(
                    "Retention must be at most " + RETENTION_SECONDS_MAX + " s, but is " + retentionSeconds + " s");
        }
        if (!only.isEmpty() && (replicas != 0 || !name.isEmpty() || retentionSeconds != 0)) {
            throw Refusal.invalid(
                    "A restore of only some kinds creates no station, so it takes no replicas, name or retention");
        }
    }

    public static RestoreOptions of(List<String> stations, int replicas) {
        return new RestoreOptions(stations, replicas, "", 0, Set.of());
    }

    /// Parses words such as `users` and `dead-letters`.
    ///
    /// @throws Refusal `INVALID` for a word that names no kind in the database
    public static Set<StoredKind> kinds(List<String> words) {
        Map<String, StoredKind> known = new TreeMap<>();
        Stream.of(StoredKind.values())
                .filter(kind -> kind.isBackedUp() && kind.location() == StoredKind.Location.DATABASE)
                .forEach(kind -> known.put(word(kind), kind));
        Set<StoredKind> kinds = EnumSet.noneOf(StoredKind.class);
        for (String word : words) {
            StoredKind kind = known.get(word);
            if (kind == null) {
                throw Refusal.invalid("Cannot restore only '" + word + "' (expected one of: "
                        + String.join(", ", known.keySet()) + ")");
            }
            kinds.add(kind);
        }
        return kinds;
    }

    /// The inverse of [#kinds].
    public static String word(StoredKind kind) {
        return kind.plural().replace(' ', '-');
    }

    public boolean includes(StoredKind kind) {
        return only.isEmpty() || only.contains(kind);
    }
}
