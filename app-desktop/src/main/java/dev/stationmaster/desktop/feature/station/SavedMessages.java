package dev.stationmaster.desktop.feature.station;

import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.desktop.shell.Session;
import dev.stationmaster.gateway.Json;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/// Messages that the user keeps to send them to a station again, and the one that was sent last.
final class SavedMessages {
    /// The preferences are a small file.
    static final int LENGTH_MAX = 16 * 1024;

    private static final int COUNT_MAX = 20;
    private static final Logger LOG = LoggerFactory.getLogger(SavedMessages.class);

    private final Preferences preferences;
    private final String keptKey;
    private final String lastKey;

    SavedMessages(Preferences preferences, Session session, String station) {
        this.preferences = preferences;
        keptKey = "messages.kept." + session.keptAs() + "." + station;
        lastKey = "messages.last." + session.keptAs() + "." + station;
    }

    Optional<String> last() {
        return Optional.of(preferences.get(lastKey, "")).filter(text -> !text.isEmpty());
    }

    void sent(String text) {
        if (text.length() <= LENGTH_MAX) {
            preferences.put(lastKey, text);
        }
    }

    /// The newest first.
    List<String> kept() {
        try {
            return Arrays.asList(Json.mapper().readValue(preferences.get(keptKey, "[]"), String[].class));
        } catch (JacksonException damaged) {
            LOG.warn("Ignoring preference {}, which is not a JSON array of strings: {}", keptKey, damaged.getMessage());
            return List.of();
        }
    }

    /// The oldest goes when there are too many.
    void keep(String text) {
        List<String> next = new ArrayList<>(kept());
        next.remove(text);
        next.addFirst(text);
        write(next.subList(0, Math.min(next.size(), COUNT_MAX)));
    }

    void forget(String text) {
        List<String> next = new ArrayList<>(kept());
        next.remove(text);
        write(next);
    }

    private void write(List<String> texts) {
        preferences.put(keptKey, Json.mapper().writeValueAsString(texts));
    }
}
