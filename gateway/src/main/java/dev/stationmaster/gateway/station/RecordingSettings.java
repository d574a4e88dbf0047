package dev.stationmaster.gateway.station;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.OrderView.Recording;
import dev.stationmaster.gateway.contract.StationChange;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.SettingsStore;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/// The delivery recording mode of each station, stored in the metadata database. Thread-safe.
public final class RecordingSettings {
    private static final String MODE = "delivery_record.";

    /// The creation time of the station that the mode was set for, so that a new station of that name has the default.
    private static final String CREATED = "delivery_record_created.";

    private final SettingsStore store;
    private final AtomicLong changeCount = new AtomicLong();

    public RecordingSettings(SettingsStore store) {
        this.store = store;
    }

    /// The keys of the settings that belong to a station.
    public static List<String> keys(String station) {
        return List.of(MODE + station, CREATED + station);
    }

    /// @throws Refusal `INVALID` unless `mode` is one of [StationChange#RECORDING_MODES]
    static void validate(String mode) {
        if (!StationChange.RECORDING_MODES.contains(mode)) {
            throw Refusal.invalid("Invalid recording mode '" + mode + "' (expected: off, watched, or always)");
        }
    }

    /// Empty while the database is unavailable.
    public Optional<Recording> mode(StationsReply.Station station) {
        try {
            return Optional.of(mode(station, store::get));
        } catch (MetadataException _) {
            return Optional.empty();
        }
    }

    /// The modes of all stations, read with one query.
    public Function<StationsReply.Station, Recording> snapshot() {
        Map<String, String> all = store.all();
        return station -> mode(station, key -> Optional.ofNullable(all.get(key)));
    }

    private static Recording mode(StationsReply.Station station, Function<String, Optional<String>> settings) {
        return settings.apply(MODE + station.name())
                .filter(_ -> settings.apply(CREATED + station.name())
                        .map(station.createdAt()::equals)
                        .orElse(true))
                .map(mode -> Recording.valueOf(mode.toUpperCase(Locale.ROOT)))
                .orElse(Recording.ALWAYS);
    }

    /// Sets the mode until the station is deleted.
    void set(StationsReply.Station station, String mode) {
        validate(mode);
        store.put(MODE + station.name(), mode);
        store.put(CREATED + station.name(), station.createdAt());
        changeCount.incrementAndGet();
    }

    /// Sets the mode for any station of this name, including one that is created later.
    public void setByName(String station, String mode) {
        validate(mode);
        store.put(MODE + station, mode);
        store.remove(CREATED + station);
        changeCount.incrementAndGet();
    }

    /// Increases with each change made through this object.
    public long changeCount() {
        return changeCount.get();
    }
}
