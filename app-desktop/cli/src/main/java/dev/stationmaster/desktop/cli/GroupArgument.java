package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.MqttSessionCalls;
import java.util.HashMap;
import java.util.Map;
import picocli.CommandLine.ITypeConverter;

/// As the `converter` of an option or parameter that names a consumer group, lets it have the label under which the
/// group of an MQTT session is listed.
final class GroupArgument implements ITypeConverter<String> {
    /// The cluster is not known until all arguments are parsed; see [QueueArgument#resolveAll].
    @Override
    public String convert(String value) {
        return value;
    }

    /// The group with this label, or else the text itself.
    static String group(String text, Remote remote) {
        if (!text.endsWith(")")) {
            return text;
        }
        try (ApiClient api = remote.lookups()) {
            return loadLabels(api).keySet().stream()
                    .filter(group -> GroupLabel.of(group).equals(text))
                    .findFirst()
                    .orElse(text);
        }
    }

    /// A group whose name contains the client ID is readable, and keeps its name.
    ///
    /// @return the client IDs by group
    static Map<String, String> loadLabels(ApiClient api) {
        Map<String, String> clientIds =
                new HashMap<>(new MqttSessionCalls(api).names("").clientIds());
        clientIds.entrySet().removeIf(session -> session.getKey().equals("mqtt-" + session.getValue()));
        GroupLabel.setSessions(clientIds);
        return clientIds;
    }
}
