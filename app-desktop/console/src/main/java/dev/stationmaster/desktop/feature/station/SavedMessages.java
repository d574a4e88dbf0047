package dev.stationmaster.desktop.feature.station;

import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.desktop.shell.Session;
import dev.stationmaster.desktop.traffic.MessageDraft;
import dev.stationmaster.gateway.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// Messages that the user keeps to send them to a station again, and the one that was sent last.
final class SavedMessages {
    /// The preferences are a small file.
    private static final int LENGTH_MAX = 16 * 1024;

    private static final int COUNT_MAX = 20;
    private static final int FORMAT_VERSION = 1;
    private static final Logger LOG = LoggerFactory.getLogger(SavedMessages.class);

    private final Preferences preferences;
    private final String keptKey;
    private final String lastKey;
    /// Release 0.2.0 stored the payload of the last message under this key, as plain text.
    private final String lastPayloadKey;

    SavedMessages(Preferences preferences, Session session, String station) {
        this.preferences = preferences;
        keptKey = "messages.kept." + session.keptAs() + "." + station;
        lastKey = "messages.sent." + session.keptAs() + "." + station;
        lastPayloadKey = "messages.last." + session.keptAs() + "." + station;
    }

    static boolean canSave(MessageDraft message) {
        int attributes = message.attributes().mapToInt(String::length).sum();
        int names = message.headers().keySet().stream().mapToInt(String::length).sum();
        return message.text().length() + attributes + names <= LENGTH_MAX;
    }

    Optional<MessageDraft> last() {
        return read(lastKey).stream()
                .findFirst()
                .or(() -> Optional.of(preferences.get(lastPayloadKey, ""))
                        .filter(text -> !text.isEmpty())
                        .map(MessageDraft::of));
    }

    void sent(MessageDraft message) {
        if (canSave(message)) {
            write(lastKey, List.of(message));
        }
    }

    /// The newest first.
    List<MessageDraft> kept() {
        return read(keptKey);
    }

    /// The oldest goes when there are too many.
    void keep(MessageDraft message) {
        List<MessageDraft> next = new ArrayList<>(kept());
        next.remove(message);
        next.addFirst(message);
        write(keptKey, next.subList(0, Math.min(next.size(), COUNT_MAX)));
    }

    void forget(MessageDraft message) {
        List<MessageDraft> next = new ArrayList<>(kept());
        next.remove(message);
        write(keptKey, next);
    }

    private List<MessageDraft> read(String key) {
        try {
            JsonNode stored = Json.mapper().readTree(preferences.get(key, "[]"));
            if (isNewer(stored)) {
                return List.of();
            }
            // Before the format had a version, it was the bare array.
            return (stored.isArray() ? stored : stored.path("messages"))
                    .valueStream()
                    .filter(element -> !element.isNull())
                    .map(SavedMessages::message)
                    .toList();
        } catch (JacksonException damaged) {
            LOG.warn("Ignoring preference {}, which is not a JSON array of messages: {}", key, damaged.getMessage());
            return List.of();
        }
    }

    /// Release 0.2.0 saved a message as a string with its payload.
    private static MessageDraft message(JsonNode element) {
        return element.isString()
                ? MessageDraft.of(element.asString())
                : Json.mapper().treeToValue(element, MessageDraft.class);
    }

    private void write(String key, List<MessageDraft> messages) {
        if (holdsNewerFormat(key)) {
            LOG.warn("Not changing preference {}, which a newer release has written", key);
        } else {
            preferences.put(key, Json.mapper().writeValueAsString(new Stored(FORMAT_VERSION, messages)));
        }
    }

    private boolean holdsNewerFormat(String key) {
        try {
            return isNewer(Json.mapper().readTree(preferences.get(key, "[]")));
        } catch (JacksonException _) {
            return false;
        }
    }

    private static boolean isNewer(JsonNode stored) {
        return stored.path("formatVersion").asInt(0) > FORMAT_VERSION;
    }

    record Stored(int formatVersion, List<MessageDraft> messages) {}
}
