package dev.stationmaster.engine.stationapi;

import dev.stationmaster.engine.meta.StationRef;
import dev.stationmaster.engine.station.StationPlan;
import dev.stationmaster.metadata.SettingsStore;
import dev.stationmaster.metadata.StationDefaults;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The settings that a new station gets where its creator names none. Stations can be created while the database is
/// unavailable, with the values that were read last. Thread-safe; called on virtual threads.
public final class DefaultStationSettings {
    private static final Logger log = LoggerFactory.getLogger(DefaultStationSettings.class);

    /// Well within the time that clients wait for a station.
    private static final long READ_MILLIS_MAX = 2_000;

    private final Supplier<StationDefaults> source;
    private final IntSupplier nodeCount;
    private volatile StationDefaults latest = StationDefaults.BUILT_IN;

    public DefaultStationSettings(SettingsStore store, IntSupplier nodeCount) {
        this(() -> StationDefaults.of(store), nodeCount);
    }

    private DefaultStationSettings(Supplier<StationDefaults> source, IntSupplier nodeCount) {
        this.source = source;
        this.nodeCount = nodeCount;
    }

    /// Always [StationDefaults#BUILT_IN], whatever the cluster's settings say.
    static DefaultStationSettings builtIn() {
        return new DefaultStationSettings(() -> StationDefaults.BUILT_IN, () -> 1);
    }

    StationRef.Settings current() {
        StationDefaults defaults = read();
        int nodes = nodeCount.getAsInt();
        int replicasMax = nodes >= 5 ? 5 : nodes >= 3 ? 3 : 1;
        return StationPlan.automatic(
                defaults.retentionType(), defaults.retentionValue(), Math.min(defaults.replicas(), replicasMax));
    }

    private StationDefaults read() {
        try {
            StationDefaults defaults = CompletableFuture.supplyAsync(source, Thread::startVirtualThread)
                    .orTimeout(READ_MILLIS_MAX, TimeUnit.MILLISECONDS)
                    .join();
            latest = defaults;
            return defaults;
        } catch (CompletionException e) {
            log.warn("Failed to read the station defaults; using {}: {}", latest, String.valueOf(e.getCause()));
            return latest;
        }
    }
}
