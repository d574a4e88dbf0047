package dev.stationmaster.gateway.topic;

import dev.stationmaster.gateway.Refusal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/// Selects topics by an MQTT filter, or by a part of their text. Immutable.
public final class TopicSelection {
    private static final int FILTER_CHARS_MAX = 1_024;

    private final Predicate<String> predicate;
    private final Optional<String> root;
    private final boolean isRetainedOnly;

    private TopicSelection(Predicate<String> predicate, Optional<String> root, boolean isRetainedOnly) {
        this.predicate = predicate;
        this.root = root;
        this.isRetainedOnly = isRetainedOnly;
    }

    /// @param text an MQTT filter if it has a wildcard; otherwise topics must contain it, ignoring case
    /// @throws Refusal if it is invalid
    public static TopicSelection search(String text, boolean isRetainedOnly) {
        if (hasWildcard(text)) {
            return filter(text, isRetainedOnly);
        }
        requireLength(text);
        String lower = text.toLowerCase(Locale.ROOT);
        return new TopicSelection(
                topic -> lower.isEmpty() || topic.toLowerCase(Locale.ROOT).contains(lower),
                Optional.empty(),
                isRetainedOnly);
    }

    /// @throws Refusal if it is not a topic or an MQTT filter
    static TopicSelection filter(String filter, boolean isRetainedOnly) {
        requireLength(filter);
        List<String> levels = List.of(filter.split("/", -1));
        for (int i = 0; i < levels.size(); i++) {
            String level = levels.get(i);
            if (hasWildcard(level) && !level.equals("+") && !(level.equals("#") && i == levels.size() - 1)) {
                throw Refusal.invalid("Invalid topic filter '" + filter
                        + "': + must be a whole level, and # the whole last one, as in home/+/temp or home/#");
            }
        }
        List<String> literal =
                levels.stream().takeWhile(level -> !hasWildcard(level)).toList();
        return new TopicSelection(
                topic -> !(literal.isEmpty() && topic.startsWith("$")) && matches(levels, topic),
                literal.isEmpty() ? Optional.empty() : Optional.of(String.join("/", literal)),
                isRetainedOnly);
    }

    private static void requireLength(String text) {
        if (text.length() > FILTER_CHARS_MAX) {
            throw Refusal.invalid(
                    "Topic filter of " + text.length() + " characters exceeds the limit of " + FILTER_CHARS_MAX);
        }
    }

    private static boolean matches(List<String> levels, String topic) {
        int at = 0;
        for (String level : levels) {
            if (level.equals("#")) {
                return true;
            }
            if (at > topic.length()) {
                return false;
            }
            int slash = topic.indexOf('/', at);
            int end = slash < 0 ? topic.length() : slash;
            if (!level.equals("+") && !(level.length() == end - at && topic.startsWith(level, at))) {
                return false;
            }
            at = end + 1;
        }
        return at > topic.length();
    }

    static boolean isTopic(String text) {
        return !text.isEmpty() && text.length() <= TopicRun.TOPIC_CHARS_MAX && !hasWildcard(text);
    }

    static boolean hasWildcard(String text) {
        return text.indexOf('+') >= 0 || text.indexOf('#') >= 0;
    }

    /// Whether the topic is the path, or below it.
    static boolean isWithin(String topic, String path) {
        return topic.startsWith(path) && (topic.length() == path.length() || topic.charAt(path.length()) == '/');
    }

    boolean matches(String topic) {
        return predicate.test(topic);
    }

    /// No match is before it in [TopicOrder].
    String first() {
        return root.orElse("");
    }

    /// Whether neither this topic, which is not before [#first], nor a later one can match.
    boolean endsAt(String topic) {
        return root.isPresent() && !isWithin(topic, root.get());
    }

    boolean isRetainedOnly() {
        return isRetainedOnly;
    }
}
