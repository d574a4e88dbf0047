package dev.stationmaster.desktop.feature.station;

import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.desktop.shell.Session;
import java.util.ArrayList;
import java.util.List;

/// The filters that the user keeps for a cluster, as he typed them, the last one first.
final class SavedFilters {
    private final Preferences preferences;
    private final String key;

    SavedFilters(Preferences preferences, Session session) {
        this.preferences = preferences;
        this.key = "filters." + session.keptAs();
    }

    List<String> all() {
        return preferences.get(key, "").lines().toList();
    }

    void save(String filter) {
        List<String> all = new ArrayList<>(all());
        all.remove(filter);
        all.addFirst(filter);
        preferences.put(key, String.join("\n", all));
    }

    void forget(String filter) {
        preferences.put(
                key,
                String.join(
                        "\n", all().stream().filter(one -> !one.equals(filter)).toList()));
    }
}
