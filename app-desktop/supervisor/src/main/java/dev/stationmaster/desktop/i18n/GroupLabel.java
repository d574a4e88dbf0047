package dev.stationmaster.desktop.i18n;

import static dev.stationmaster.desktop.i18n.Texts.t;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Names of consumer groups as people read them: that of an MQTT session is shown under its client ID.
public final class GroupLabel {
    /// Those of the one cluster that this process shows, by group. Replaced as a whole by the thread that reads them
    /// from the gateway; read by any.
    private static volatile Map<String, String> clientIds = Map.of();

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
        return clientIdOf(name).map(clientId -> t("sessions.label", clientId)).orElse(name);
    }

    public static String ofAll(List<String> names) {
        return names.stream().map(GroupLabel::of).collect(Collectors.joining(", "));
    }
}
