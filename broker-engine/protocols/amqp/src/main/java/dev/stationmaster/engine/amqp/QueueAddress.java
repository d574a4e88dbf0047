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
    private static final int STATION_CHARS_MAX = 128;

    /// @param queue qualified
    /// @param isPlainStation whether a station of that name exists, and was not created for a queue
    static QueueAddress of(String queue, Predicate<String> isPlainStation) {
        VirtualHost host = VirtualHost.of(queue);
        String local = VirtualHost.localName(queue);
        int slash = local.indexOf('/');
        if (host.isDefault()
                && slash > 0
                && isPlainStation.test(local.substring(0, slash))
                && StationAdministration.nameProblem("Group", local.substring(slash + 1))
                        .isEmpty()) {
            return new QueueAddress(local.substring(0, slash), local.substring(slash + 1), true);
        }
        String station = host.prefix() + local;
        boolean isReserved =
                host.isDefault() && local.startsWith(VirtualHost.RESERVED_PREFIX) && !isPlainStation.test(local);
        return !isReserved
                        && StationAdministration.nameProblem("Station", station).isEmpty()
                ? new QueueAddress(station, GROUP, false)
                : hashedOf(queue);
    }

    /// For a queue whose name cannot be that of its station.
    ///
    /// @param queue qualified
    static QueueAddress hashedOf(String queue) {
        VirtualHost host = VirtualHost.of(queue);
        String prefix = host.prefix();
        int readableMax = Math.min(READABLE_CHARS_MAX, STATION_CHARS_MAX - prefix.length() - 1 - HASH_CHARS);
        String name = hashed(VirtualHost.localName(queue), readableMax, "queue");
        return new QueueAddress(host.isDefault() ? VirtualHost.escaped(name) : prefix + name, GROUP, false);
    }

    /// The characters of a name that a station's name may have, and a hash of the whole.
    ///
    /// @param fallback stands for a name without such characters
    static String hashed(String name, int readableCharsMax, String fallback) {
        String readable = ILLEGAL.matcher(name.toLowerCase(Locale.ROOT)).replaceAll("-");
        readable = ILLEGAL_START.matcher(readable).replaceFirst("");
        readable = readable.isEmpty() ? fallback : readable.substring(0, Math.min(readable.length(), readableCharsMax));
        return readable + "-"
                + TopologyFormat.hash(name.getBytes(StandardCharsets.UTF_8)).substring(0, HASH_CHARS);
    }
}
