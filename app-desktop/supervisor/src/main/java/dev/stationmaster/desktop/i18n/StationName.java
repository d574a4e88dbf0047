package dev.stationmaster.desktop.i18n;

import dev.stationmaster.gateway.contract.StationsView;

/// Names of stations, and of the streams that stand beside them, as people read them.
public final class StationName {
    private StationName() {}

    /// Whether a NATS client made it as a stream. Such a one is read, emptied and removed here, and written to
    /// there.
    public static boolean isStream(String name) {
        return StationsView.isStream(name);
    }

    /// Without the mark that tells streams from stations.
    public static String of(String name) {
        return isStream(name) ? name.substring(name.indexOf(':') + 1) : name;
    }
}
