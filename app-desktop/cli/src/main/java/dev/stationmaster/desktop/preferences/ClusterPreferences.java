package dev.stationmaster.desktop.preferences;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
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

    /// Release 0.1.0 stored one place, without a cluster's name.
    private String placeKey() {
        return cluster.equals(DEFAULT_CLUSTER) ? "place" : "place." + cluster;
    }
}
