package dev.stationmaster.gateway.backup;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.contract.BackupManifest;
import dev.stationmaster.metadata.SettingsStore;

/// Records what an unfinished restore of one backup has created, so that a repetition continues it instead of
/// reporting conflicts. Stored among the cluster's settings.
final class RestoreJournal {

    /// The creation was requested, and its outcome is not recorded.
    private static final String REQUESTED = "";

    private final SettingsStore settings;
    private final String prefix;

    RestoreJournal(SettingsStore settings, BackupManifest manifest) {
        this.settings = settings;
        this.prefix = "restore." + manifest.id() + ".";
    }

    /// Differs between stations that had the same name in one cluster.
    static String identity(StationsReply.Station station) {
        return station.partitions().getFirst().streamId();
    }

    void onCreating(String station) {
        settings.put(key(station), REQUESTED);
    }

    void onCreated(StationsReply.Station station) {
        settings.put(key(station.name()), identity(station));
    }

    boolean wasCreating(StationsReply.Station existing) {
        return settings.get(key(existing.name())).filter(REQUESTED::equals).isPresent();
    }

    boolean hasCreated(StationsReply.Station existing) {
        return settings.get(key(existing.name()))
                .filter(identity(existing)::equals)
                .isPresent();
    }

    void onCreatingUsers() {
        settings.put(prefix + "users", REQUESTED);
    }

    boolean wasCreatingUsers() {
        return settings.get(prefix + "users").isPresent();
    }

    void onRestoringDeadLetters(String station) {
        settings.put(deadLettersKey(station), REQUESTED);
    }

    boolean wasRestoringDeadLetters(String station) {
        return settings.get(deadLettersKey(station)).isPresent();
    }

    void onDeadLettersRestored(String station) {
        settings.remove(deadLettersKey(station));
    }

    private String deadLettersKey(String station) {
        return prefix + "dead-letters." + station;
    }

    void onFinished(BackupManifest restored) {
        restored.stations().forEach(station -> settings.remove(key(station.name())));
        if (restored.wholeCluster()) {
            settings.remove(prefix + "users");
        }
    }

    private String key(String station) {
        return prefix + "station." + station;
    }
}
