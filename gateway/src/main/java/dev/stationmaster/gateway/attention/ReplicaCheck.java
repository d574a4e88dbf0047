package dev.stationmaster.gateway.attention;

import dev.stationmaster.engine.contract.AmqpRequests;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.watch.ClusterReply;
import dev.stationmaster.gateway.watch.Phrases;
import dev.stationmaster.gateway.watch.Picture;
import dev.stationmaster.gateway.watch.QueueDirectory;
import dev.stationmaster.gateway.watch.StationFigures;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;

/// Sums up in one item what the failure of a single node would stop: the stations and streams with one replica.
///
/// A cluster of one node has no item, because it is not meant to survive that. Replicated stations that are at risk
/// because a node is already down are part of the cluster's health.
public final class ReplicaCheck implements AttentionCheck {
    private static final int NAMED_MAX = 3;
    private static final Duration TIMEOUT = Duration.ofMillis(1500);

    private final Cached<Set<String>> temporaryQueues;

    public ReplicaCheck(BrokerLink link) {
        this.temporaryQueues = new Cached<>(() -> readTemporaryQueues(link));
    }

    /// Without a response they count as stations, so that nothing is left out.
    private static Set<String> readTemporaryQueues(BrokerLink link) {
        try {
            byte[] reply = link.request(AmqpRequests.TEMPORARY, Json.bytes(Map.of()), TIMEOUT);
            return Set.copyOf(Json.read(reply, AmqpRequests.Stations.class).stations());
        } catch (BrokerException | JacksonException _) {
            return Set.of();
        }
    }

    @Override
    public String name() {
        return AttentionView.CHECK_REPLICAS;
    }

    @Override
    public List<String> kinds() {
        return List.of(AttentionView.SINGLE_REPLICA);
    }

    @Override
    public Result run(Picture picture, Rights rights) {
        if (!picture.isCurrent() || picture.sample().stations().isEmpty()) {
            return Result.UNKNOWN;
        }
        ClusterReply cluster = picture.lastCluster().orElseThrow();
        if (cluster.nodeList().size() == 1) {
            return Result.NONE;
        }
        List<StationsReply.Station> stations = picture.all().stream()
                .map(StationFigures::facts)
                .filter(station -> station.replicas() == 1 && rights.mayRead(station.name()) && !isTemporary(station))
                .toList();
        return stations.isEmpty()
                ? Result.NONE
                : new Result(List.of(item(stations, cluster, picture.queues(), rights)), true);
    }

    /// A temporary AMQP queue ends with its clients, and always has one replica.
    private boolean isTemporary(StationsReply.Station station) {
        return station.storage().equals("memory") && temporaryQueues.get().contains(station.name());
    }

    private static Item item(
            List<StationsReply.Station> stations, ClusterReply cluster, QueueDirectory queues, Rights rights) {
        List<String> names = stations.stream().map(StationsReply.Station::name).toList();
        String text =
                "The failure of one node can stop " + ItemText.count(names.size(), "station") + " with one replica: "
                        + Phrases.some(names.stream().map(queues::label).toList()) + ".";
        long newestMillis = stations.stream()
                .mapToLong(station -> station.createdInstant().toEpochMilli())
                .max()
                .orElseThrow();
        return Item.builder(AttentionView.SINGLE_REPLICA, AttentionView.INFO, text)
                .count(names.size())
                .stations(names.subList(0, Math.min(NAMED_MAX, names.size())))
                .nodes(nodes(stations, cluster))
                .latestMillis(newestMillis)
                .remedy("Give the stations three replicas.")
                .dismissible(rights.manages())
                .build();
    }

    private static List<Integer> nodes(List<StationsReply.Station> stations, ClusterReply cluster) {
        Set<String> raftGroups = stations.stream()
                .flatMap(station -> station.partitions().stream())
                .map(StationsReply.Partition::group)
                .collect(Collectors.toSet());
        return cluster.groupList().stream()
                .filter(group -> raftGroups.contains(group.id()))
                .flatMap(group -> group.memberList().stream())
                .map(ClusterReply.Member::node)
                .distinct()
                .sorted()
                .toList();
    }
}
