package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.StationAdministration;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;

/// Turns client IDs and share names into the names of consumer groups. A legal name stays as it is. Any other, and one
/// that looks like a hashed name, becomes a readable part, a dot and 128 bits of its SHA-256, so no two collide.
/// The results are stored.
final class MqttNames {
    private static final String SESSION_PREFIX = "mqtt-";

    /// What a station client keeps of a producer's name.
    private static final int NAME_CHARS_MAX = 100;

    private static final int READABLE_CHARS_MAX = 48;
    private static final int HASH_BYTES = 16;
    private static final Pattern HASHED = Pattern.compile(".*\\.[0-9a-f]{32}");
    private static final Pattern ILLEGAL = Pattern.compile("^[^a-z0-9]|[^a-z0-9_-]");

    private MqttNames() {}

    /// Names a client's groups, its records, and the client as producer and member.
    static String session(String clientId) {
        String name = SESSION_PREFIX + clientId;
        return name.length() <= NAME_CHARS_MAX && isPlain(name) ? name : hashed(name, name);
    }

    static boolean isSession(String group) {
        return group.startsWith(SESSION_PREFIX);
    }

    /// The group of a shared subscription to a whole station.
    static String wholeStationGroup(String shareName) {
        return isPlain(shareName) ? shareName : hashed(shareName, shareName);
    }

    /// The group of a shared subscription to some of a station's keys.
    static String filteredGroup(TopicFilter filter) {
        return hashed(filter.shareName(), filter.text());
    }

    private static boolean isPlain(String name) {
        return StationAdministration.nameProblem("Group", name).isEmpty()
                && !HASHED.matcher(name).matches();
    }

    private static String hashed(String readable, String identity) {
        String legal =
                ILLEGAL.matcher(readable.toLowerCase(Locale.ROOT)).replaceAll(match -> match.start() == 0 ? "x" : "-");
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(identity.getBytes(StandardCharsets.UTF_8));
            return legal.substring(0, Math.min(legal.length(), READABLE_CHARS_MAX)) + "."
                    + HexFormat.of().formatHex(hash, 0, HASH_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JVM has SHA-256", e);
        }
    }
}
