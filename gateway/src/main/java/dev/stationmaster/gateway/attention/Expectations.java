package dev.stationmaster.gateway.attention;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.AttentionView.Expected;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.SettingsStore;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// The problems that are marked as expected, as one setting that all users and gateways share. Thread-safe.
public final class Expectations {
    public static final String SETTING = "attention_expected";

    private static final int MARKS_MAX = 1_000;

    private final SettingsStore store;
    private volatile List<Expected> lastRead = List.of();

    Expectations(SettingsStore store) {
        this.store = store;
    }

    /// While the database is unavailable, the marks that were read last.
    List<Expected> read() {
        try {
            lastRead = parse(store.get(SETTING));
        } catch (MetadataException _) {
            // The database has an item of its own.
        }
        return lastRead;
    }

    /// Applies the edit to the stored marks, again if another gateway has changed them meanwhile.
    void update(Consumer<Set<Expected>> edit) {
        while (true) {
            Optional<String> stored = store.get(SETTING);
            Set<Expected> marks = new LinkedHashSet<>(parse(stored));
            edit.accept(marks);
            if (marks.size() > MARKS_MAX) {
                throw Refusal.invalid(
                        marks.size() + " expected problems exceed the limit of " + MARKS_MAX + "; remove a mark first");
            }
            if (store.compareAndSet(SETTING, stored, Json.mapper().writeValueAsString(marks))) {
                lastRead = List.copyOf(marks);
                return;
            }
        }
    }

    private static List<Expected> parse(Optional<String> json) {
        return json.map(text -> List.of(Json.read(text.getBytes(StandardCharsets.UTF_8), Expected[].class)))
                .orElse(List.of());
    }
}
