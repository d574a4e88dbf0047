package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.stationclient.StationAdministration;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// The station and the consumer group behind a queue's name.
///
/// @param isGroupOnly whether the name was `station/group`, to which nothing can be published
record QueueAddress(String station, String group, boolean isGroupOnly) {
    static final String GROUP = "amqp";

    private static final Pattern ILLEGAL = Pattern.compile("[^a-z0-9_.-]+");
    private static final Pattern ILLEGAL_START = Pattern.compile("^[_.-]+");
    private static final int READABLE_CHARS_MAX = 100;
    private static final int HASH_CHARS = 16;

    static QueueAddress of(String queue, Predicate<String> stationExists) {
        if (StationAdministration.nameProblem("Station", queue).isEmpty()) {
            return new QueueAddress(queue, GROUP, false);
        }
        int slash = queue.indexOf('/');
        if (slash > 0
                && stationExists.test(queue.substring(0, slash))
                && StationAdministration.nameProblem("Group", queue.substring(slash + 1))
                        .isEmpty()) {
            return new QueueAddress(queue.substring(0, slash), queue.substring(slash + 1), true);
        }
        String readable = ILLEGAL.matcher(queue.toLowerCase(Locale.ROOT)).replaceAll("-");
        readable = ILLEGAL_START.matcher(readable).replaceFirst("");
        readable =
                readable.isEmpty() ? "queue" : readable.substring(0, Math.min(readable.length(), READABLE_CHARS_MAX));
        String hash =
                TopologyFormat.hash(queue.getBytes(StandardCharsets.UTF_8)).substring(0, HASH_CHARS);
        return new QueueAddress(readable + "-" + hash, GROUP, false);
    }
}
