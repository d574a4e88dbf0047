package dev.stationmaster.engine.message;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/// The MQTT topics of stored messages, and those to which clients of other protocols may publish.
public final class MessageTopics {
    /// Stores the topics whose first level is not a station.
    public static final String DEFAULT_STATION = "mqtt";

    /// The retention with which [#DEFAULT_STATION] is created.
    public static final long DEFAULT_STATION_BYTES = 1L << 30;

    public static final int BYTES_MAX = 1024;
    private static final String BEFORE_KEY = ".final.";
    private static final int QUOTED_CHARS_MAX = 100;
    private static final Pattern RESERVED = Pattern.compile("\\$(SYS|share)(/.*)?", Pattern.DOTALL);

    private MessageTopics() {}

    /// The whole topic of a station's topic key.
    public static String ofKey(String station, String key) {
        return station.equals(DEFAULT_STATION) ? key : station + "/" + key;
    }

    /// Empty if the subject has no topic key.
    public static Optional<String> ofSubject(String station, String subject) {
        int dot = subject.indexOf('.');
        return subject.startsWith(BEFORE_KEY, dot)
                ? Optional.of(ofKey(station, TopicKeys.fromTokens(subject.substring(dot + BEFORE_KEY.length()))))
                : Optional.empty();
    }

    /// The same for the station whose partition the subject names.
    public static Optional<String> ofSubject(String subject) {
        int dollar = subject.indexOf('$');
        return dollar < 0
                ? Optional.empty()
                : ofSubject(subject.substring(0, dollar).replace('#', '.'), subject);
    }

    /// Why nothing can be published to the topic; `""` if something can.
    public static String publishProblem(String topic) {
        int bytes = topic.getBytes(StandardCharsets.UTF_8).length;
        if (bytes == 0 || bytes > BYTES_MAX) {
            return "the topic has " + bytes + " bytes, but must have 1 to " + BYTES_MAX;
        }
        if (topic.codePoints().anyMatch(c -> c == 0 || c == 0xfffd || Character.getType(c) == Character.SURROGATE)) {
            return "the topic is not valid Unicode, or contains U+0000 or U+FFFD";
        }
        String quoted = "topic '"
                + (topic.length() > QUOTED_CHARS_MAX ? topic.substring(0, QUOTED_CHARS_MAX) + "…" : topic) + "'";
        if (topic.contains("+") || topic.contains("#")) {
            return quoted + " contains a wildcard; + and # are only for subscriptions";
        }
        return RESERVED.matcher(topic).matches() ? quoted + " is reserved for the broker" : "";
    }
}
