package dev.stationmaster.desktop.feature.stations;

import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.gateway.contract.StationsView.Row;
import java.util.List;
import java.util.stream.Stream;

/// How the station table is divided into sections. The names are stored in the preferences.
enum StationGrouping {
    NONE,
    PREFIX_1,
    PREFIX_2,
    PREFIX_3,
    TAG;

    /// [#NONE] for a name that this release does not know.
    static StationGrouping of(String stored) {
        return Stream.of(values())
                .filter(grouping -> grouping.name().equals(stored))
                .findFirst()
                .orElse(NONE);
    }

    /// The titles of the sections that a station belongs to; empty if it has no prefix or tag.
    List<String> sections(Row row) {
        return switch (this) {
            case NONE -> List.of();
            case PREFIX_1 -> prefix(row, 1);
            case PREFIX_2 -> prefix(row, 2);
            case PREFIX_3 -> prefix(row, 3);
            case TAG -> row.tags();
        };
    }

    /// Dots separate the parts of a name; in a name without dots, dashes and underscores do. The last part is never
    /// in the prefix.
    private static List<String> prefix(Row row, int parts) {
        String name = StationName.of(row);
        String separators = name.contains(".") ? "." : "-_";
        int end = 0;
        int found = 0;
        for (int i = 1; i < name.length() && found < parts; i++) {
            if (separators.indexOf(name.charAt(i)) >= 0) {
                end = i;
                found++;
            }
        }
        return end == 0 ? List.of() : List.of(name.substring(0, end));
    }
}
