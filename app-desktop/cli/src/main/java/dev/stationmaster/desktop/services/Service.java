package dev.stationmaster.desktop.services;

import dev.stationmaster.gateway.contract.GroupsView;
import dev.stationmaster.gateway.contract.SystemMapView;
import dev.stationmaster.gateway.contract.SystemMapView.Flow;
import dev.stationmaster.gateway.contract.SystemMapView.Vertex;
import dev.stationmaster.gateway.watch.InstanceNames;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The clients that share a name, with what they consume and publish.
///
/// @param vertex null if it is not on the map, as when all its connections are refused
/// @param isMapComplete false if the map may lack some of its instances
public record Service(
        String name, @Nullable Vertex vertex, List<Link> inputs, List<Link> outputs, boolean isMapComplete) {

    /// A flow from or to the service.
    ///
    /// @param peer the station or exchange at its other end
    /// @param group null unless it is an input through a consumer group whose figures are known
    public record Link(Vertex peer, Flow flow, GroupsView.@Nullable Row group, boolean isMapComplete) {

        boolean isGroup(String station, String name) {
            return !name.isEmpty()
                    && peer.name().equals(station)
                    && flow.group().equals(name);
        }
    }

    static Service offMap(String name) {
        return new Service(name, null, List.of(), List.of(), false);
    }

    /// What [ServiceDirectory#find] finds it by. Clients without a name all have the same label.
    public String key() {
        return vertex != null && isUnnamed() ? vertex.id() : name;
    }

    /// Selects its connections, and possibly others.
    public String connectionFilter() {
        return vertex == null ? name : vertex.name();
    }

    /// The sum over its consumer groups; null if it has none, or one is unknown.
    public @Nullable Long lag() {
        List<Flow> groups = inputs.stream()
                .map(Link::flow)
                .filter(flow -> !flow.group().isEmpty())
                .toList();
        long sum = 0;
        for (Flow group : groups) {
            if (group.lag() == null) {
                return null;
            }
            sum += group.lag();
        }
        return groups.isEmpty() ? null : sum;
    }

    boolean isUnnamed() {
        return vertex != null && vertex.kind().equals(SystemMapView.UNNAMED);
    }

    boolean consumes(String station, String group) {
        return inputs.stream().anyMatch(input -> input.isGroup(station, group));
    }

    /// Whether a connection, producer or member with this name belongs to it. The map joins several names by commas.
    boolean hasInstance(String instance) {
        String stem = InstanceNames.serviceOf(instance);
        return !isUnnamed()
                && Stream.concat(Stream.of(name), Stream.of(name.split(", ")))
                        .anyMatch(part -> part.equalsIgnoreCase(stem) || part.equalsIgnoreCase(instance));
    }

    static String idOf(String name) {
        return SystemMapView.SERVICE + ":" + name.toLowerCase(Locale.ROOT);
    }
}
