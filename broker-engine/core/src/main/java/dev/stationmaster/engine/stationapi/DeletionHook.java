package dev.stationmaster.engine.stationapi;

import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;

/// Lets a protocol save what its clients still need of a station before the station is deleted. Thread-safe.
public final class DeletionHook {
    /// Set before clients connect.
    private volatile BiFunction<String, BooleanSupplier, String> handler = (_, delete) -> {
        boolean _ = delete.getAsBoolean();
        return "";
    };

    /// @param replacement gets the station's name and its deletion, which it must run once and which returns whether
    ///     it succeeded. It may block, and returns what it could not save, for the audit log, or `""`
    public void set(BiFunction<String, BooleanSupplier, String> replacement) {
        handler = replacement;
    }

    String run(String station, BooleanSupplier delete) {
        return handler.apply(station, delete);
    }
}
