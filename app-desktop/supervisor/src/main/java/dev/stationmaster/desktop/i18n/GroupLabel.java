package dev.stationmaster.desktop.i18n;

import static dev.stationmaster.desktop.i18n.Texts.t;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Names of consumer groups as people read them: that of an MQTT session is shown under its client ID.
public final class GroupLabel {
    /// Those of the one cluster that this process shows, by group. Replaced as a whole by the thread that reads them
    /// from the gateway; read by any.
    private static volatile Map<String, String> clientIds = Map.of();

    /// The group of a shared subscription: the share name, and a hash of its topic filter.
    private static final Pattern SHARE = Pattern.compile("(?!mqtt-)([a-z0-9_-]+)\\.([0-9a-f]{4})[0-9a-f]{28}");

    private static final Pattern HASHED_CLIENT = Pattern.compile("(mqtt-[a-z0-9_-]*)\\.[0-9a-f]{32}");

    /// The client IDs of the publishers of the station shown last, by producer name. Replaced as a whole.
    private static volatile Map<String, String> producers = Map.of();

    private static final String QUEUE_GROUP = "amqp";

    private static final Pattern QUEUE_GROUP_MENTION =
            Pattern.compile("\\b(?:[Cc]onsumer )?[Gg]roup amqp(?![\\w-]|\\.\\w)");

    private GroupLabel() {}

    public static void setProducers(Map<String, String> labels) {
        producers = Map.copyOf(labels);
    }

    /// Whether the broker derives this producer name from the MQTT client ID. It is a stored format; see `MqttNames`.
    public static boolean isOfClient(String producer, String clientId) {
        String plain = "mqtt-" + clientId;
        if (!HASHED_CLIENT.matcher(producer).matches()) {
            return producer.equals(plain);
        }
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(plain.getBytes(StandardCharsets.UTF_8));
            return producer.endsWith(HexFormat.of().formatHex(hash, 0, 16));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JVM has SHA-256", e);
        }
    }

    public static void setSessions(Map<String, String> clientIdsByGroup) {
        clientIds = Map.copyOf(clientIdsByGroup);
    }

    /// Empty unless the group is that of an MQTT session.
    public static Optional<String> clientIdOf(String group) {
        return Optional.ofNullable(clientIds.get(group));
    }

    /// @param name of a group, or of a member or producer, which a session names like its groups
    public static String of(String name) {
        return clientIdOf(name).map(clientId -> t("sessions.label", clientId)).orElseGet(() -> ofShare(name));
    }

    /// Whether it is the group that the consumers of an AMQP queue share, which no client has named.
    public static boolean isOfQueue(String station, String group) {
        return group.equals(QUEUE_GROUP) && StationName.isQueue(station);
    }

    /// The group of an AMQP queue has the name of the queue.
    public static String of(String station, String group) {
        return isOfQueue(station, group) ? StationName.of(station) : ofProducer(of(group));
    }

    /// For a screen of one station, where the group of an AMQP queue is named after who is in it.
    public static String ofConsumers(String group) {
        return group.equals(QUEUE_GROUP) ? t("group.amqp") : of(group);
    }

    public static String ofAllConsumers(List<String> groups) {
        return groups.stream().map(GroupLabel::ofConsumers).collect(Collectors.joining(", "));
    }

    /// A text of the gateway, without hashed names and without the stored name of a queue's group.
    public static String inText(String text) {
        return QUEUE_GROUP_MENTION
                .matcher(StationName.inText(text))
                .replaceAll(match ->
                        t(Character.isUpperCase(match.group().charAt(0)) ? "group.amqp.subject" : "group.amqp.object"));
    }

    /// For a producer or a member. An MQTT client whose ID is unknown is shown without the hash of its name.
    public static String ofProducer(String name) {
        Matcher client = HASHED_CLIENT.matcher(name);
        boolean isHashed = client.matches();
        return clientIdOf(name)
                .or(() -> Optional.ofNullable(isHashed ? producers.get(name) : null))
                .map(clientId -> t("sessions.label", clientId))
                .orElse(isHashed ? client.group(1) : name);
    }

    /// The start of the hash distinguishes the filters of one share name.
    private static String ofShare(String name) {
        Matcher share = SHARE.matcher(name);
        return share.matches() ? t("sessions.label.share", share.group(1), share.group(2)) : name;
    }

    public static String ofAll(List<String> names) {
        return names.stream().map(GroupLabel::of).collect(Collectors.joining(", "));
    }
}
