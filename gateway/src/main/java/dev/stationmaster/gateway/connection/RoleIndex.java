package dev.stationmaster.gateway.connection;

import static java.util.Comparator.comparing;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.contract.ConnectionRoles;
import dev.stationmaster.gateway.contract.ConnectionRoles.Member;
import dev.stationmaster.gateway.contract.ConnectionRoles.Producer;
import dev.stationmaster.gateway.contract.ConnectionsView;
import dev.stationmaster.gateway.contract.ConnectionsView.Subscription;
import dev.stationmaster.gateway.watch.ActiveClients;
import dev.stationmaster.gateway.watch.GroupFigures;
import dev.stationmaster.gateway.watch.GroupStats;
import dev.stationmaster.gateway.watch.StationFigures;
import dev.stationmaster.metadata.Client;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds what a connection does on which stations. Immutable.
///
/// | client | producers | members |
/// | --- | --- | --- |
/// | SDK | the database | the database |
/// | MQTT, AMQP, gRPC | its node | the database |
/// | NATS | its node | the leaders of the partitions |
public final class RoleIndex {
    static final RoleIndex UNKNOWN = new RoleIndex(ActiveClients.UNKNOWN, List.of());

    private static final String MQTT_DEFAULT_STATION = "mqtt";
    private static final Pattern PARTITION_SUBJECT = Pattern.compile("([^.$]+)\\$\\d+\\..*");

    private final boolean isComplete;
    private final Set<String> stations = new HashSet<>();
    private final Map<String, List<Producer>> producersByConnection = new HashMap<>();
    private final Map<String, List<Member>> membersByConnection = new HashMap<>();
    private final Map<NatsClient, List<Group>> groupsByNatsClient = new HashMap<>();

    private record NatsClient(int node, long id) {}

    private record Group(String station, String name) {}

    public RoleIndex(ActiveClients rows, List<StationFigures> figures) {
        isComplete = rows.isComplete();
        rows.producers().forEach(producer -> {
            Client client = producer.client();
            add(producersByConnection, client.connectionId(), new Producer(client.station(), client.name()));
        });
        rows.members().forEach(member -> {
            Client client = member.client();
            add(
                    membersByConnection,
                    client.connectionId(),
                    new Member(client.station(), member.group(), client.name()));
        });
        for (StationFigures station : figures) {
            stations.add(station.name());
            station.partitions().stream()
                    .flatMap(partition -> Stream.ofNullable(partition.stream()))
                    .flatMap(stream -> stream.natsReaderList().stream())
                    .forEach(reader -> addReader(station, reader));
        }
    }

    private void addReader(StationFigures station, GroupStats.NatsReader reader) {
        for (GroupFigures group : station.groups()) {
            if (group.partitions().getFirst().consumer().name().equals(reader.consumer())) {
                add(
                        groupsByNatsClient,
                        new NatsClient(reader.node(), reader.client()),
                        new Group(station.name(), group.name()));
            }
        }
    }

    private static <K, V> void add(Map<K, List<V>> map, K key, V value) {
        map.computeIfAbsent(key, _ -> new ArrayList<>()).add(value);
    }

    ConnectionRoles roles(int node, Connz.Client client) {
        String name = Objects.requireNonNullElse(client.name(), "");
        String sdkId = ConnectionsView.sdkConnectionId(Objects.requireNonNullElse(client.type(), ""), name);
        String id = Objects.requireNonNullElse(client.connectionId(), sdkId);
        Stream<Producer> registered =
                id.isEmpty() ? Stream.of() : producersByConnection.getOrDefault(id, List.of()).stream();
        // The node also remembers the producers that an SDK has destroyed.
        Stream<Producer> counted = !sdkId.isEmpty() && isComplete
                ? Stream.of()
                : Objects.requireNonNullElse(client.producers(), List.<Producer>of()).stream();
        Stream<Member> members = id.isEmpty()
                ? groupsByNatsClient.getOrDefault(new NatsClient(node, client.cid()), List.of()).stream()
                        .map(group -> new Member(group.station(), group.name(), name))
                : membersByConnection.getOrDefault(id, List.of()).stream();
        return new ConnectionRoles(
                Stream.concat(registered, counted)
                        .filter(producer -> !StationsReply.isInternal(producer.station()))
                        .distinct()
                        .sorted(comparing(Producer::name).thenComparing(Producer::station))
                        .toList(),
                members.distinct()
                        .sorted(comparing(Member::name)
                                .thenComparing(Member::station)
                                .thenComparing(Member::group))
                        .toList(),
                (isComplete || id.isEmpty()) && (client.producers() != null || !sdkId.isEmpty()));
    }

    /// Those of stations first.
    List<Subscription> subscriptions(Connz.Client client) {
        return Objects.requireNonNullElse(client.subscriptionDetails(), List.<Connz.Subscribed>of()).stream()
                .map(each -> new Subscription(
                        each.subject(),
                        Objects.requireNonNullElse(each.qgroup(), ""),
                        stationOf(Objects.requireNonNullElse(client.type(), ""), each.subject())))
                .sorted(comparing((Subscription each) -> each.station().isEmpty())
                        .thenComparing(Subscription::subject))
                .limit(ConnectionsView.SUBSCRIPTIONS_MAX)
                .toList();
    }

    private String stationOf(String protocol, String subject) {
        String station = switch (protocol) {
            case "amqp", "grpc" -> subject;
            case "mqtt" -> {
                String level = subject.split("/", 2)[0];
                boolean isWildcard = level.equals("+") || level.equals("#");
                yield isWildcard || stations.contains(level) ? level : MQTT_DEFAULT_STATION;
            }
            default -> {
                Matcher partition = PARTITION_SUBJECT.matcher(subject);
                yield partition.matches() ? partition.group(1).replace('#', '.') : "";
            }
        };
        return stations.contains(station) ? station : "";
    }
}
