package dev.stationmaster.desktop.services;

import dev.stationmaster.desktop.services.Service.Link;
import dev.stationmaster.engine.contract.ClientInfo;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import dev.stationmaster.gateway.contract.GroupsView;
import dev.stationmaster.gateway.contract.SystemMapView;
import dev.stationmaster.gateway.contract.SystemMapView.Flow;
import dev.stationmaster.gateway.contract.SystemMapView.Vertex;
import dev.stationmaster.gateway.watch.InstanceNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The services of the system map, and the problems that concern each. Immutable.
public final class ServiceDirectory {
    public static final ServiceDirectory EMPTY =
            new ServiceDirectory(new SystemMapView(List.of(), List.of(), List.of()), List.of());

    /// @param problems the worst first
    public record Entry(Service service, List<Item> problems) {}

    private final Map<String, Service> byId = new HashMap<>();
    private final Map<String, List<Service>> consumersByStation = new HashMap<>();
    private final Map<String, Vertex> vertices = new HashMap<>();
    private final Map<List<String>, GroupsView.Row> rows = new HashMap<>();
    private final List<String> gaps;

    public ServiceDirectory(SystemMapView map, List<GroupsView.Row> groups) {
        gaps = map.gaps();
        map.vertices().forEach(vertex -> vertices.put(vertex.id(), vertex));
        groups.forEach(row -> rows.put(List.of(row.station(), row.group()), row));
        Map<String, List<Link>> inputs = new HashMap<>();
        Map<String, List<Link>> outputs = new HashMap<>();
        for (Flow flow : map.flows()) {
            Vertex from = vertices.get(flow.from());
            Vertex to = vertices.get(flow.to());
            if (from != null && flow.kind().equals(SystemMapView.CONSUME)) {
                inputs.computeIfAbsent(flow.to(), _ -> new ArrayList<>())
                        .add(new Link(
                                from,
                                flow,
                                rows.get(List.of(from.name(), flow.group())),
                                map.gaps().isEmpty()));
            } else if (to != null && flow.kind().equals(SystemMapView.PUBLISH)) {
                outputs.computeIfAbsent(flow.from(), _ -> new ArrayList<>())
                        .add(new Link(to, flow, null, map.gaps().isEmpty()));
            }
        }
        for (Vertex vertex : map.vertices()) {
            if (vertex.kind().equals(SystemMapView.SERVICE) || vertex.kind().equals(SystemMapView.UNNAMED)) {
                add(
                        vertex,
                        List.copyOf(inputs.getOrDefault(vertex.id(), List.of())),
                        List.copyOf(outputs.getOrDefault(vertex.id(), List.of())));
            }
        }
    }

    private void add(Vertex vertex, List<Link> inputs, List<Link> outputs) {
        // The label of a service with one instance is the name of that instance.
        String name = Service.idOf(vertex.label()).equals(vertex.id())
                ? vertex.label()
                : InstanceNames.serviceOf(vertex.label());
        Service service = new Service(name, vertex, inputs, outputs, gaps.isEmpty());
        byId.put(vertex.id(), service);
        inputs.stream()
                .map(input -> input.peer().name())
                .distinct()
                .forEach(station -> consumersByStation
                        .computeIfAbsent(station, _ -> new ArrayList<>())
                        .add(service));
    }

    /// Why services may be missing, in sentences.
    public List<String> gaps() {
        return gaps;
    }

    /// A service that is not on the map has only its name, and the groups that its problems name.
    ///
    /// @param name of the service on the map or in a problem, of one of its instances, or the ID of its vertex
    public Service find(String name, AttentionView problems) {
        Service found = onMap(name)
                .or(() -> problems.items().stream()
                        .filter(item -> item.details().service() != null
                                && item.details().service().name().equalsIgnoreCase(name))
                        .flatMap(item -> concerned(item).stream())
                        .findFirst())
                .orElseGet(() -> Service.offMap(name));
        // The map misses a consumer that crashes at once.
        Stream<Link> unseen = problems.items().stream()
                .filter(item -> !found.consumes(item.station(), item.group()) && concerns(item, found))
                .flatMap(item -> Stream.ofNullable(rows.get(List.of(item.station(), item.group()))))
                .distinct()
                .flatMap(group -> Stream.ofNullable(vertices.get(SystemMapView.stationId(group.station())))
                        .map(station -> input(station, found, group)));
        return new Service(
                found.name(),
                found.vertex(),
                Stream.concat(found.inputs().stream(), unseen).toList(),
                found.outputs(),
                found.isMapComplete());
    }

    private static Link input(Vertex station, Service service, GroupsView.Row group) {
        Long lag = group.hasLowerBounds() ? null : (Long) group.lag();
        Flow flow = new Flow(
                station.id(),
                Service.idOf(service.name()),
                SystemMapView.CONSUME,
                group.group(),
                group.group(),
                null,
                lag,
                0,
                List.of());
        return new Link(station, flow, group, service.isMapComplete());
    }

    private Optional<Service> onMap(String name) {
        return Stream.of(Service.idOf(name), name, Service.idOf(InstanceNames.serviceOf(name)))
                .flatMap(id -> Stream.ofNullable(byId.get(id)))
                .findFirst();
    }

    /// Those with problems first, in the order of the problem list, and then the others by name.
    public List<Entry> list(AttentionView problems) {
        Map<String, Entry> entries = new LinkedHashMap<>();
        for (Item item : problems.items()) {
            concerned(item)
                    .forEach(service -> entry(entries, service).problems().add(item));
        }
        byId.values().stream()
                .sorted(Comparator.comparing(Service::name, String.CASE_INSENSITIVE_ORDER)
                        .thenComparing(Service::key))
                .forEach(service -> entry(entries, service));
        return List.copyOf(entries.values());
    }

    private static Entry entry(Map<String, Entry> entries, Service service) {
        return entries.computeIfAbsent(Service.idOf(service.key()), _ -> new Entry(service, new ArrayList<>()));
    }

    public boolean concerns(Item item, Service service) {
        return concerned(item).stream().anyMatch(other -> other.key().equalsIgnoreCase(service.key()));
    }

    /// The service that a problem names. If it names none, the producer of the rejected messages, or the consumers
    /// of its group.
    public List<Service> concerned(Item item) {
        AttentionView.Service named = item.details().service();
        if (named != null) {
            return List.of(onMap(named.name())
                    .or(() -> underOtherName(named, item))
                    .orElseGet(() -> Service.offMap(named.name())));
        }
        if (item.kind().equals(AttentionView.SCHEMA_REJECTIONS)
                && !item.client().isEmpty()) {
            return onMap(item.client()).stream().toList();
        }
        return consumersByStation.getOrDefault(item.station(), List.of()).stream()
                .filter(service -> service.consumes(item.station(), item.group())
                        || service.inputs().stream()
                                .map(Link::group)
                                .anyMatch(group -> group != null && GroupProblems.concerns(item, group)))
                .toList();
    }

    /// The map names an SDK's consumer after its group and a problem after its member, and each describes a client
    /// without a name in its own way.
    private Optional<Service> underOtherName(AttentionView.Service named, Item item) {
        List<Service> candidates = consumers(item.station(), item.group()).stream()
                .filter(service -> service.vertex() != null
                        && service.vertex().protocols().contains(named.protocol())
                        && (named.protocol().equals(ClientInfo.SDK)
                                || (named.instances().isEmpty() && service.isUnnamed())))
                .toList();
        return candidates.size() == 1 ? Optional.of(candidates.getFirst()) : Optional.empty();
    }

    /// The services that are or recently were members of a group.
    public List<Service> consumers(String station, String group) {
        return consumersByStation.getOrDefault(station, List.of()).stream()
                .filter(service -> service.consumes(station, group))
                .toList();
    }
}
