package dev.stationmaster.gateway.cluster;

import dev.stationmaster.gateway.SupervisorClient;
import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.SupervisorStatus;
import dev.stationmaster.gateway.deadletter.DeadLetterAdmin;
import dev.stationmaster.gateway.events.Events;
import dev.stationmaster.gateway.station.Words;
import dev.stationmaster.gateway.watch.ClusterReply;
import dev.stationmaster.gateway.watch.GroupStats;
import dev.stationmaster.gateway.watch.Picture;
import dev.stationmaster.gateway.watch.StationFigures;
import dev.stationmaster.gateway.watch.Watch;
import dev.stationmaster.metadata.DatabaseHealth;
import dev.stationmaster.metadata.MetadataStatus;
import dev.stationmaster.metadata.MetadataStores;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// `GET /api/console/cluster`.
public final class ClusterQuery {
    private static final int EVENTS_MAX = 200;

    /// @param restPort and the other two: where this gateway listens
    public record Gateway(String version, int restPort, int apiPort, int exporterPort) {}

    private final Watch watch;
    private final SupervisorClient supervisor;
    private final MetadataStores metadata;
    private final DeadLetterAdmin deadLetters;
    private final Events events;
    private final Supplier<Gateway> gateway;
    private final Supplier<Optional<String>> gatewayProblem;

    public ClusterQuery(
            Watch watch,
            SupervisorClient supervisor,
            MetadataStores metadata,
            DeadLetterAdmin deadLetters,
            Events events,
            Supplier<Gateway> gateway) {
        this(watch, supervisor, metadata, deadLetters, events, gateway, Optional::empty);
    }

    /// @param gatewayProblem a clause about this gateway, such as "its certificate expires at …"
    public ClusterQuery(
            Watch watch,
            SupervisorClient supervisor,
            MetadataStores metadata,
            DeadLetterAdmin deadLetters,
            Events events,
            Supplier<Gateway> gateway,
            Supplier<Optional<String>> gatewayProblem) {
        this.gatewayProblem = gatewayProblem;
        this.watch = watch;
        this.supervisor = supervisor;
        this.metadata = metadata;
        this.deadLetters = deadLetters;
        this.events = events;
        this.gateway = gateway;
    }

    public ClusterView view(Rights rights) {
        Picture picture = watch.look();
        Optional<SupervisorStatus> supervised = supervisor.recentStatus();
        Optional<ClusterReply> cluster = picture.cluster();
        boolean fresh = picture.isCurrent();
        List<ClusterReply.Group> groups = cluster.map(ClusterReply::groupList).orElse(List.of());
        List<ClusterView.Node> nodes = new Nodes(picture, supervised, fresh).list(cluster);
        DatabaseHealth database = metadata.health();
        Optional<DatabaseRefusal> refusal = DatabaseRefusal.of(database, picture);
        Health ofNodes =
                Health.of(nodes, groups, picture.allWithInternal(), fresh).visibleTo(rights);
        Health health = refusal.map(DatabaseRefusal::text)
                .or(() -> describe(database.status()))
                .map(ofNodes::degradedBy)
                .orElse(ofNodes);
        Optional<String> problem = gatewayProblem.get();
        return new ClusterView(
                cluster.map(ClusterReply::clusterName).orElse(""),
                gateway.get().version,
                cluster.map(ClusterReply::syncName).orElse(""),
                uptime(supervised, nodes),
                health.state(),
                health.sentence()
                        + problem.map(text -> " This gateway is degraded: " + text + ".")
                                .orElse(""),
                health.trouble(),
                nodes,
                services(
                        problem.isEmpty() ? "healthy" : "degraded",
                        refusal.isPresent() ? "degraded" : state(database.status())),
                groups.stream().map(ClusterQuery::group).toList(),
                placements(picture, groups, rights),
                totals(picture, fresh),
                events.newest(EVENTS_MAX, event -> event.about().station() == null && rights.maySee(event))
                        .reversed(),
                picture.ageMillis(),
                cluster.map(ClusterReply::missingList).orElse(List.of()),
                supervised.map(SupervisorStatus::standardPorts).orElse(null));
    }

    public List<ClusterView.Node> nodes(Picture picture) {
        return new Nodes(picture, supervisor.recentStatus(), picture.isCurrent()).list(picture.cluster());
    }

    /// The problem of the database and its effect; empty if there is none.
    public static Optional<String> describe(MetadataStatus status) {
        return switch (status) {
            case MetadataStatus.Ready _ -> Optional.empty();
            case MetadataStatus.Unavailable _ ->
                Optional.of(
                        "The database is unavailable, so users, schemas and dead letters cannot be read or changed.");
            case MetadataStatus.WrongSchema(int found, int needed) ->
                Optional.of("The database has schema version " + found + ", but this release uses " + needed + ".");
        };
    }

    private static long uptime(Optional<SupervisorStatus> supervised, List<ClusterView.Node> nodes) {
        return supervised
                .map(SupervisorStatus::uptimeMs)
                .orElseGet(() -> nodes.stream()
                        .map(ClusterView.Node::uptimeMillis)
                        .filter(Objects::nonNull)
                        .mapToLong(Long::longValue)
                        .max()
                        .orElse(0));
    }

    private static String state(MetadataStatus status) {
        return switch (status) {
            case MetadataStatus.Ready _ -> "healthy";
            case MetadataStatus.WrongSchema _ -> "degraded";
            case MetadataStatus.Unavailable _ -> "down";
        };
    }

    private List<ClusterView.Service> services(String gatewayState, String database) {
        int port = supervisor
                .recentStatus()
                .map(supervised -> supervised.postgres().port())
                .orElse(0);
        Gateway own = gateway.get();
        return List.of(
                new ClusterView.Service("gateway", gatewayState, List.of(own.restPort, own.apiPort, own.exporterPort)),
                new ClusterView.Service("database", database, port == 0 ? List.of() : List.of(port)));
    }

    private static ClusterView.Group group(ClusterReply.Group group) {
        return new ClusterView.Group(group.id(), group.leader(), group.term(), group.commitIndex(), members(group));
    }

    private static List<ClusterView.Member> members(ClusterReply.Group group) {
        return group.memberList().stream()
                .map(member -> new ClusterView.Member(
                        member.node(),
                        Words.orEmpty(member.state()),
                        member.lag(),
                        member.isInSync(),
                        member.replicaState()))
                .toList();
    }

    private static List<ClusterView.Placement> placements(
            Picture picture, List<ClusterReply.Group> groups, Rights rights) {
        Map<String, ClusterReply.Group> byId = new HashMap<>();
        groups.forEach(group -> byId.put(group.id(), group));
        List<ClusterView.Placement> placements = new ArrayList<>();
        for (StationFigures station : picture.all()) {
            if (!rights.mayRead(station.name())) {
                continue;
            }
            for (StationFigures.OnPartition on : station.partitions()) {
                ClusterReply.Group group = byId.get(on.partition().group());
                placements.add(new ClusterView.Placement(
                        station.name(),
                        on.partition().partition(),
                        on.partition().group(),
                        group == null ? on.leader() : group.leader(),
                        group == null || group.leader() == 0 ? null : on.inPerSecond(),
                        group == null ? List.of() : copies(group, on.stream())));
            }
        }
        return placements;
    }

    /// A copy lags when it lacks messages of this partition: what else the group does is not its matter.
    private static List<ClusterView.Member> copies(ClusterReply.Group group, GroupStats.@Nullable Stream stream) {
        return members(group).stream()
                .map(member -> stream == null || !stream.isWholeAt(group.commitIndex() - member.lag())
                        ? member
                        : new ClusterView.Member(member.node(), member.state(), 0, member.inSync(), member.replica()))
                .toList();
    }

    private ClusterView.Totals totals(Picture picture, boolean fresh) {
        return new ClusterView.Totals(
                fresh ? picture.sum(StationFigures::inPerSecond) : null,
                fresh ? picture.sum(StationFigures::outPerSecond) : null,
                fresh ? picture.lag() : null,
                deadLetters
                        .counts()
                        .map(counts -> counts.values().stream()
                                .mapToLong(Long::longValue)
                                .sum())
                        .flatMap(stored -> picture.queuedLetters().total().map(queued -> stored + queued))
                        .orElse(null));
    }
}
