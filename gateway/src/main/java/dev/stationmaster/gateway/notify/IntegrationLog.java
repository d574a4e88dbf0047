package dev.stationmaster.gateway.notify;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.metadata.SettingsStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/// The newest status messages of an integration, stored as one setting. Thread-safe.
public final class IntegrationLog {
    private static final int ENTRIES_MAX = 200;
    private static final long AGE_MILLIS_MAX = Duration.ofDays(7).toMillis();

    /// @param message starts with `[INF]`, `[WRN]` or `[ERR]`
    public record Entry(long id, String message, long atMillis) {}

    private final SettingsStore settings;
    private final String key;
    private final LongSupplier clock;

    IntegrationLog(SettingsStore settings, String integration, LongSupplier clock) {
        this.settings = settings;
        this.key = "integration-log." + integration;
        this.clock = clock;
    }

    /// Oldest first.
    public List<Entry> entries() {
        long oldest = clock.getAsLong() - AGE_MILLIS_MAX;
        return settings.get(key).stream()
                .flatMap(json -> Stream.of(Json.mapper().readValue(json, Entry[].class)))
                .filter(entry -> entry.atMillis() >= oldest)
                .toList();
    }

    synchronized void append(String message) {
        List<Entry> entries = new ArrayList<>(entries());
        entries.add(new Entry(entries.isEmpty() ? 1 : entries.getLast().id() + 1, message, clock.getAsLong()));
        settings.put(
                key,
                Json.mapper()
                        .writeValueAsString(
                                entries.subList(Math.max(0, entries.size() - ENTRIES_MAX), entries.size())));
    }
}
