package dev.stationmaster.desktop.i18n;

import static dev.stationmaster.desktop.i18n.Texts.t;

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

    private GroupLabel() {}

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

    /// An MQTT client that only publishes has no known client ID, and is shown without the hash of its name.
    public static String ofProducer(String name) {
        String label = of(name);
        Matcher client = HASHED_CLIENT.matcher(label);
        return client.matches() ? client.group(1) : label;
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
