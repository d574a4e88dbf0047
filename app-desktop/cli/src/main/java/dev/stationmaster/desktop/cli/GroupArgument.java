package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.MqttSessionCalls;
import dev.stationmaster.gateway.api.GroupEndpoints;
import dev.stationmaster.gateway.contract.GroupsView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.ITypeConverter;

/// As the `converter` of an option or parameter that names a consumer group, lets it have the label under which the
/// group of an MQTT session or shared subscription is listed.
final class GroupArgument implements ITypeConverter<String> {
    private static final int GROUPS_MAX = 10_000;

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
                    .orElseGet(() -> share(text, api));
        }
    }

    private static String share(String label, ApiClient api) {
        List<String> groups =
                api.send(GroupEndpoints.LIST.call().query(GroupEndpoints.LIMIT, GROUPS_MAX)).groups().stream()
                        .map(GroupsView.Row::group)
                        .filter(group -> GroupLabel.of(group).equals(label))
                        .distinct()
                        .toList();
        if (groups.size() > 1) {
            throw ClusterException.wrongUsage(
                    "The name '" + label + "' is ambiguous. Use " + String.join(" or ", groups));
        }
        return groups.isEmpty() ? label : groups.getFirst();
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
