package dev.stationmaster.gateway.rest;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.MessageTiming;
import dev.stationmaster.gateway.http.Request;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the timing of a message from the query of a produce request.
///
/// Unknown parameters are ignored, because webhooks add their own. They are refused beside a timing, and if they look
/// like one: the message would otherwise be published at another time than the caller meant.
final class TimingQuery {
    private static final List<String> NAMES = List.of("delay", "at", "every", "cron", "time_zone", "ttl");
    private static final Set<String> OTHER_NAMES =
            Set.of("partition_key", "partition_number", "outcomes", "authorization");
    private static final Set<String> LETTERS_OF_NAMES =
            NAMES.stream().map(TimingQuery::sortedLetters).collect(Collectors.toUnmodifiableSet());

    private TimingQuery() {}

    /// @throws Refusal `INVALID` naming the parameter
    static MessageTiming read(Request request) {
        Map<String, List<String>> query = request.head().target().query();
        if (query.isEmpty()) {
            return MessageTiming.NONE;
        }
        MessageTiming timing = new MessageTiming(
                value(query, "delay"),
                value(query, "at"),
                value(query, "every"),
                value(query, "cron"),
                value(query, "time_zone"),
                value(query, "ttl"));
        for (String name : query.keySet()) {
            if (!NAMES.contains(name)
                    && !OTHER_NAMES.contains(name)
                    && (!timing.equals(MessageTiming.NONE) || LETTERS_OF_NAMES.contains(sortedLetters(name)))) {
                throw Refusal.invalid("Unknown query parameter '" + name + "'; the timing parameters are "
                        + String.join(", ", NAMES));
            }
        }
        if (query.containsKey("time_zone")
                && timing.timeZone() == null
                && (timing.at() != null || timing.cron() != null)) {
            throw Refusal.invalid("time_zone is empty; expected a name such as Europe/Berlin or UTC");
        }
        return timing;
    }

    /// Null if it is absent or empty.
    private static @Nullable String value(Map<String, List<String>> query, String name) {
        List<String> values = Stream.ofNullable(query.get(name))
                .flatMap(List::stream)
                .filter(value -> !value.isEmpty())
                .distinct()
                .toList();
        if (values.size() > 1) {
            throw Refusal.invalid(name + " has " + values.size() + " different values, but only one is allowed");
        }
        return values.isEmpty() ? null : values.getFirst();
    }

    /// Equal for names that differ only in case, punctuation or the order of their letters.
    private static String sortedLetters(String name) {
        return name.toLowerCase(Locale.ROOT)
                .chars()
                .filter(Character::isLetterOrDigit)
                .sorted()
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
    }
}
