package dev.stationmaster.gateway.sdk;

import dev.stationmaster.engine.message.MessageTopics;
import dev.stationmaster.engine.message.TopicKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The subject and headers with which a message reaches the MQTT subscribers of its key, as if a broker's own protocol
/// servers had stored it.
public record TopicPlacement(String subject, List<Map.Entry<String, String>> headers) {
    public static final String KEY = "sm-key";

    /// Marks a topic key that the subject does not hold.
    public static final String TOPIC = "sm-topic";

    /// Leaves room in the protocol line of a publish, which has 4 KiB.
    private static final int TOKENS_LENGTH_MAX = 3072;

    /// @param subject of the partition
    /// @param key `""` to use the one in the headers, which a stored message may have
    /// @param retentionType of the station
    public static TopicPlacement of(
            String subject, List<Map.Entry<String, String>> headers, String key, String retentionType) {
        Optional<String> chosen = key.isEmpty() ? storedKey(headers) : Optional.of(key);
        if (chosen.isEmpty() || chosen.get().chars().anyMatch(c -> c == '+' || c == '#' || c == 0)) {
            return new TopicPlacement(subject, headers);
        }
        List<Map.Entry<String, String>> keyed = new ArrayList<>(headers);
        keyed.removeIf(header -> header.getKey().equals(KEY) || header.getKey().equals(TOPIC));
        keyed.add(Map.entry(KEY, TopicKeys.toHeader(chosen.get())));
        String tokens = TopicKeys.toTokens(chosen.get());
        // An ack-based station drops what its groups' plain filter does not match.
        if (retentionType.equals("ack_based") || tokens.length() > TOKENS_LENGTH_MAX) {
            keyed.add(Map.entry(TOPIC, "true"));
            return new TopicPlacement(subject, keyed);
        }
        return new TopicPlacement(subject + "." + tokens, keyed);
    }

    /// The key under which a message keeps its topic when it moves to the station that takes this topic, or to the
    /// default station; `""` if its key stays.
    public static String keyAfterMove(List<Map.Entry<String, String>> headers, String from, String to) {
        String topic =
                storedKey(headers).map(key -> MessageTopics.ofKey(from, key)).orElse("");
        if (to.equals(MessageTopics.DEFAULT_STATION)) {
            return topic;
        }
        return topic.startsWith(to + "/") ? topic.substring(to.length() + 1) : "";
    }

    /// Whether [#of] needs the station's retention type.
    public static boolean hasKey(List<Map.Entry<String, String>> headers, String key) {
        return !key.isEmpty() || storedKey(headers).isPresent();
    }

    private static Optional<String> storedKey(List<Map.Entry<String, String>> headers) {
        return headers.stream()
                .filter(header -> header.getKey().equals(KEY))
                .findFirst()
                .map(header -> TopicKeys.unescape(header.getValue()));
    }
}
