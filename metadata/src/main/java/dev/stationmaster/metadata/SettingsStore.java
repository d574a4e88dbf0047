package dev.stationmaster.metadata;

import java.util.Map;
import java.util.Optional;

/// Settings of the cluster that can be changed while it runs, as texts by key.
public interface SettingsStore {
    Optional<String> get(String key);

    void put(String key, String value);

    /// Sets the value if the current one is `expected`, in one atomic step.
    ///
    /// @param expected empty if the key must not exist
    /// @return whether it was set
    boolean compareAndSet(String key, Optional<String> expected, String value);

    boolean remove(String key);

    Map<String, String> all();
}
