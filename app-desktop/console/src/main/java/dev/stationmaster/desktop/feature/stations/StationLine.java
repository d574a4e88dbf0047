package dev.stationmaster.desktop.feature.stations;

/// A row of the station table, without its figures, so that the table's items stay equal while the figures change.
sealed interface StationLine {
    /// The key of the section that it heads or is in; empty without grouping.
    String section();

    /// Identifies the row while its state changes.
    String key();

    /// The heading of the stations with one prefix or tag.
    record Heading(String section, String title, int stations, boolean isExpanded) implements StationLine {
        @Override
        public String key() {
            return section;
        }
    }

    /// A station can be in several sections.
    record Station(String section, String name, boolean isFavorite) implements StationLine {
        @Override
        public String key() {
            return section + "\n" + name;
        }
    }
}
