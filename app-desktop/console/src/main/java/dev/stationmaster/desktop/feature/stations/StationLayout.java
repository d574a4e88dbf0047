package dev.stationmaster.desktop.feature.stations;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.feature.stations.StationLine.Heading;
import dev.stationmaster.desktop.feature.stations.StationLine.Station;
import dev.stationmaster.desktop.preferences.ClusterPreferences;
import dev.stationmaster.gateway.contract.StationsView.Row;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Arranges stations into the rows of the table: favorites first, then the sections. Saves the user's choices for
/// the cluster. Confined to the FX thread.
final class StationLayout {
    private static final String FAVORITES = "favorites";
    private static final String OTHERS = "others";

    private final ClusterPreferences preferences;
    private final Set<String> favorites;
    private final Set<String> collapsed;
    private StationGrouping grouping;

    StationLayout(ClusterPreferences preferences) {
        this.preferences = preferences;
        favorites = new HashSet<>(preferences.favorites());
        collapsed = new HashSet<>(preferences.collapsedSections());
        grouping = StationGrouping.of(preferences.stationGrouping());
    }

    StationGrouping grouping() {
        return grouping;
    }

    void groupBy(StationGrouping next) {
        grouping = next;
        preferences.setStationGrouping(next.name());
        expandAll();
    }

    boolean areFavorites(Collection<String> stations) {
        return !stations.isEmpty() && favorites.containsAll(stations);
    }

    /// Makes all of them favorites or, if they all are, none.
    void toggleFavorites(Collection<String> stations) {
        if (areFavorites(stations)) {
            stations.forEach(favorites::remove);
        } else {
            favorites.addAll(stations);
        }
        preferences.setFavorites(favorites);
    }

    void collapse(Collection<String> sections) {
        collapsed.addAll(sections);
        preferences.setCollapsedSections(collapsed);
    }

    void expand(String section) {
        collapsed.remove(section);
        preferences.setCollapsedSections(collapsed);
    }

    void expandAll() {
        collapsed.clear();
        preferences.setCollapsedSections(collapsed);
    }

    /// The rows in order, each with its figures; those of a heading are the totals of its stations.
    ///
    /// @param rows filtered and sorted
    /// @param order sorts the sections by their totals
    Map<StationLine, Row> arrange(List<Row> rows, Comparator<Row> order) {
        Map<StationLine, Row> lines = new LinkedHashMap<>();
        List<Row> starred =
                rows.stream().filter(row -> favorites.contains(row.name())).toList();
        if (grouping == StationGrouping.NONE) {
            addStations(lines, "", starred);
            // The favorites keep their place.
            addStations(lines, "", rows);
            return lines;
        }
        Map<String, List<Row>> sections = new HashMap<>();
        List<Row> others = new ArrayList<>();
        for (Row row : rows) {
            List<String> titles = grouping.sections(row);
            titles.forEach(title ->
                    sections.computeIfAbsent(title, _ -> new ArrayList<>()).add(row));
            if (titles.isEmpty()) {
                others.add(row);
            }
        }
        addSection(lines, FAVORITES, StationTotals.of(t("stations.section.favorites"), starred), starred);
        sections.entrySet().stream()
                .map(section -> StationTotals.of(section.getKey(), section.getValue()))
                .sorted(order)
                .forEach(totals -> addSection(
                        lines, "=" + totals.name(), totals, sections.getOrDefault(totals.name(), List.of())));
        String rest = t(grouping == StationGrouping.TAG ? "stations.section.untagged" : "stations.section.others");
        addSection(lines, OTHERS, StationTotals.of(rest, others), others);
        return lines;
    }

    private void addSection(Map<StationLine, Row> lines, String key, Row totals, List<Row> rows) {
        if (rows.isEmpty()) {
            return;
        }
        boolean isExpanded = !collapsed.contains(key);
        lines.put(new Heading(key, totals.name(), rows.size(), isExpanded), totals);
        if (isExpanded) {
            addStations(lines, key, rows);
        }
    }

    private void addStations(Map<StationLine, Row> lines, String section, List<Row> rows) {
        rows.forEach(row -> lines.putIfAbsent(new Station(section, row.name(), favorites.contains(row.name())), row));
    }
}
