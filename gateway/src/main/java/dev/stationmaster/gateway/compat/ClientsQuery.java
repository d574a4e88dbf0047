package dev.stationmaster.gateway.compat;

import dev.stationmaster.gateway.compat.ClientListForms.ConsumerRow;
import dev.stationmaster.gateway.compat.ClientListForms.ProducerRow;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.metadata.Client;
import dev.stationmaster.metadata.MetadataStores;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Lists producers and consumers in the shapes of the Memphis.dev API. Thread-safe.
public final class ClientsQuery {
    private static final int ROWS_MAX = 5_000;

    /// Clients that share one node of the graph. `group` is empty for a producer.
    private record NodeKey(String name, String group, long stationId, String appId, String type) {}

    private final MetadataStores metadata;
    private final StationForms stations;

    public ClientsQuery(MetadataStores metadata, StationForms stations) {
        this.metadata = metadata;
        this.stations = stations;
    }

    public ProducerRow[] producers(Rights rights) {
        return metadata.producers().all(ROWS_MAX).stream()
                .filter(producer -> rights.mayRead(producer.client().station()))
                .map(ProducerRow::of)
                .toArray(ProducerRow[]::new);
    }

    public ProducerRow[] producersOf(String station) {
        return metadata.producers().ofStation(station, ROWS_MAX).stream()
                .map(ProducerRow::of)
                .toArray(ProducerRow[]::new);
    }

    public ConsumerRow[] consumers(Rights rights) {
        return metadata.consumers().all(ROWS_MAX).stream()
                .filter(member -> rights.mayRead(member.client().station()))
                .map(ConsumerRow::of)
                .toArray(ConsumerRow[]::new);
    }

    public ConsumerRow[] consumersOf(String station) {
        return metadata.consumers().ofStation(station, ROWS_MAX).stream()
                .map(ConsumerRow::of)
                .toArray(ConsumerRow[]::new);
    }

    public GraphForm graph(Rights rights) {
        List<GraphForm.StationNode> nodes = stations.withCounts(rights).stations().stream()
                .map(row -> new GraphForm.StationNode(
                        row.station().id(),
                        row.station().name(),
                        row.posionMessages(),
                        row.station().schemaName(),
                        row.totalMessages(),
                        row.tags()))
                .toList();
        Map<String, Long> ids =
                nodes.stream().collect(Collectors.toMap(GraphForm.StationNode::name, GraphForm.StationNode::id));
        Map<NodeKey, Integer> producers = new LinkedHashMap<>();
        metadata.producers().active(ROWS_MAX).forEach(producer -> count(producers, ids, producer.client(), ""));
        Map<NodeKey, Integer> consumers = new LinkedHashMap<>();
        metadata.consumers().active(ROWS_MAX).forEach(member -> count(consumers, ids, member.client(), member.group()));
        List<GraphForm.ProducerNode> producerNodes = new ArrayList<>();
        producers.forEach((key, count) -> producerNodes.add(
                new GraphForm.ProducerNode(key.name(), key.stationId(), key.appId(), key.type(), count)));
        List<GraphForm.ConsumerNode> consumerNodes = new ArrayList<>();
        consumers.forEach((key, count) -> consumerNodes.add(
                new GraphForm.ConsumerNode(key.name(), key.group(), key.stationId(), key.appId(), key.type(), count)));
        return new GraphForm(nodes, producerNodes, consumerNodes);
    }

    /// Ignores clients of stations that are not in the graph.
    private static void count(Map<NodeKey, Integer> counts, Map<String, Long> stationIds, Client client, String group) {
        Long stationId = stationIds.get(client.station());
        if (stationId != null) {
            counts.merge(
                    new NodeKey(client.name(), group, stationId, client.appId(), ClientListForms.typeOf(client)),
                    1,
                    Integer::sum);
        }
    }
}
