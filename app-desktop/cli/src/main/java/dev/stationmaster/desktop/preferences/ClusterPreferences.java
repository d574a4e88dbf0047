package dev.stationmaster.desktop.preferences;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The console's settings for one cluster.
///
/// @param cluster the cluster's name in preference keys
public record ClusterPreferences(Preferences preferences, String cluster) {
    /// The name of the default local cluster.
    public static final String DEFAULT_CLUSTER = "local";

    /// What closing the window does to a running local cluster.
    public enum OnClose {
        ASK,
        KEEP_RUNNING,
        STOP
    }

    /// The address of the last screen.
    public String place() {
        return preferences.get(placeKey(), "");
    }

    public void setPlace(String address) {
        preferences.put(placeKey(), address);
    }

    /// Empty for the system's time zone.
    public Optional<ZoneId> zone() {
        try {
            return Optional.of(preferences.get("zone." + cluster, ""))
                    .filter(id -> !id.isEmpty())
                    .map(ZoneId::of);
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    public void setZone(Optional<ZoneId> zone) {
        preferences.put("zone." + cluster, zone.map(ZoneId::getId).orElse(""));
    }

    public List<String> maskedFields() {
        return preferences.get("masked." + cluster, "").lines().toList();
    }

    public void setMaskedFields(List<String> names) {
        preferences.put("masked." + cluster, String.join("\n", names));
    }

    public OnClose onClose() {
        String stored = preferences.get("on-close." + cluster, "");
        return Stream.of(OnClose.values())
                .filter(choice -> choice.name().equals(stored))
                .findFirst()
                .orElse(OnClose.ASK);
    }

    public void setOnClose(OnClose choice) {
        preferences.put("on-close." + cluster, choice.name());
    }

    /// The names of the favorite stations.
    public Set<String> favorites() {
        return lines("favorites");
    }

    public void setFavorites(Set<String> stations) {
        putLines("favorites", stations.stream());
    }

    /// How the station list is grouped; empty if the user has not chosen.
    public String stationGrouping() {
        return preferences.get("station-grouping." + cluster, "");
    }

    public void setStationGrouping(String grouping) {
        preferences.put("station-grouping." + cluster, grouping);
    }

    /// The keys of the collapsed sections of the station list.
    public Set<String> collapsedSections() {
        return lines("collapsed-sections");
    }

    public void setCollapsedSections(Set<String> keys) {
        putLines("collapsed-sections", keys.stream());
    }

    /// The columns of a table that the user has shown (true) or hidden (false).
    public Map<String, Boolean> tableColumns(String table) {
        return lines("table-columns." + table).stream()
                .filter(line -> line.startsWith("+") || line.startsWith("-"))
                .collect(Collectors.toMap(line -> line.substring(1), line -> line.startsWith("+"), Boolean::logicalOr));
    }

    public void setTableColumns(String table, Map<String, Boolean> columns) {
        putLines(
                "table-columns." + table,
                columns.entrySet().stream().map(column -> (column.getValue() ? "+" : "-") + column.getKey()));
    }

    private Set<String> lines(String key) {
        return preferences.get(key + "." + cluster, "").lines().collect(Collectors.toSet());
    }

    private void putLines(String key, Stream<String> lines) {
        preferences.put(key + "." + cluster, lines.sorted().collect(Collectors.joining("\n")));
    }

    /// Releases up to 0.2.0 stored one place, without a cluster's name.
    private String placeKey() {
        return cluster.equals(DEFAULT_CLUSTER) ? "place" : "place." + cluster;
    }
}
