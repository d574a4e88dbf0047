package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.MqttSessionCalls;
import dev.stationmaster.gateway.api.GroupEndpoints;
import dev.stationmaster.gateway.contract.GroupReset;
import dev.stationmaster.gateway.contract.GroupsView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

    /// Finds the station of a group whose name is unique. The name of an AMQP queue stands for its consumers' group,
    /// unless another group has that name.
    ///
    /// @param station `""` if it was not given
    static GroupReset.Name locate(Remote remote, String group, String station) {
        if (!station.isEmpty() && !group.equals(StationName.queueLabel(station))) {
            return new GroupReset.Name(station, group);
        }
        try (ApiClient api = remote.connect()) {
            StationName.setQueues(api.queueNames("", "").queues());
            GroupsView view = api.send(GroupEndpoints.LIST
                    .call()
                    .query(GroupEndpoints.LIMIT, GROUPS_MAX)
                    .queryIfSet(GroupEndpoints.STATION, station));
            return locate(view, group, station);
        }
    }

    static GroupReset.Name locate(GroupsView view, String group, String station) {
        List<GroupsView.Row> found = Stream.<Predicate<GroupsView.Row>>of(
                        row -> row.group().equals(group),
                        row -> GroupOutput.name(row).equals(group),
                        row -> row.group().equalsIgnoreCase(group))
                .map(matches -> view.groups().stream().filter(matches).toList())
                .filter(rows -> !rows.isEmpty())
                .findFirst()
                .orElse(List.of());
        if (!station.isEmpty()) {
            return new GroupReset.Name(
                    station, found.size() == 1 ? found.getFirst().group() : group);
        }
        if (found.size() > 1) {
            throw ClusterException.wrongUsage("Several stations have a group " + GroupLabel.of(group)
                    + ". Add --station with one of: "
                    + found.stream()
                            .map(row -> StationName.queueLabel(row.station()))
                            .sorted()
                            .collect(Collectors.joining(", ")));
        }
        if (!view.missing().isEmpty() || view.total() > view.groups().size()) {
            throw ClusterException.wrongUsage("The list of groups is incomplete, so the station of group "
                    + GroupLabel.of(group) + " is unknown. Add --station");
        }
        if (found.isEmpty()) {
            List<String> names = view.groups().stream().map(GroupOutput::name).toList();
            throw ClusterException.failed(
                    "SM-GROUP-UNKNOWN",
                    "No station has a consumer group " + GroupLabel.of(group)
                            + Suggestions.didYouMean(Suggestions.similar(group, names)));
        }
        return new GroupReset.Name(found.getFirst().station(), found.getFirst().group());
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
