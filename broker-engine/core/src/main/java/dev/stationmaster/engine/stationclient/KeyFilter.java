package dev.stationmaster.engine.stationclient;

import dev.stationmaster.engine.message.TopicKeys;
import dev.stationmaster.engine.meta.StreamRef;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Selects a station's messages by topic key.
///
/// @param pattern with MQTT's wildcards `+` and `#`; empty for the messages without a topic key
public record KeyFilter(Optional<String> pattern) {
    /// Every message, with or without a key.
    public static final KeyFilter ALL = of("#");

    public static final KeyFilter WITHOUT_KEY = new KeyFilter(Optional.empty());

    public static KeyFilter of(String pattern) {
        return new KeyFilter(Optional.of(pattern));
    }

    static List<String> subjects(Collection<KeyFilter> filters, StreamRef partition) {
        String base = StationMessage.baseSubject(partition);
        return filters.stream()
                .flatMap(filter ->
                        filter.pattern.map(keys -> TopicKeys.patterns(base, keys)).orElse(List.of(base)).stream())
                .distinct()
                .toList();
    }
}
