package dev.stationmaster.desktop.preview;

import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.DeadLettersView;
import dev.stationmaster.gateway.contract.LetterSelection;
import dev.stationmaster.gateway.contract.StationsView;
import dev.stationmaster.gateway.contract.SystemMapView;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// A cluster whose stations are named like `prod.billing.approved.eu-west.v1`. Each has a consumer group and dead
/// letters, and its figures change with each request.
public class ManyStations extends PreviewLink {
    private static final List<String> DOMAINS = List.of("billing", "checkout", "identity", "shipping", "warehouse");
    private static final List<String> EVENTS = List.of("approved", "canceled", "created", "requested", "updated");
    private static final List<String> REGIONS =
            List.of("ap-south", "eu-north", "eu-west", "sa-east", "us-east", "us-west");
    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    public final List<String> names;
    private final AtomicLong requests = new AtomicLong();

    public ManyStations(int count) {
        names = IntStream.range(0, count)
                .mapToObj(i -> "prod.%s.%s.%s.v%d"
                        .formatted(DOMAINS.get(i % 5), EVENTS.get(i / 5 % 5), REGIONS.get(i / 25 % 6), 1 + i / 150))
                .sorted()
                .toList();
        groups = forEachStation(groups, "groups", "invoice-generation-service");
    }

    /// Each domain has a service that publishes to its stations, and one service reads them all.
    public SystemMapView systemMap() {
        String reader = "invoice-generation-service";
        List<SystemMapView.Vertex> vertices = new ArrayList<>(List.of(PreviewMap.service(reader, "sdk", 3)));
        DOMAINS.forEach(domain -> vertices.add(PreviewMap.service(domain, "sdk", 2)));
        List<SystemMapView.Flow> flows = new ArrayList<>();
        for (String name : names) {
            vertices.add(PreviewMap.station(name, 17));
            flows.add(PreviewMap.publish(name.split("\\.", -1)[1], name, 643));
            flows.add(PreviewMap.consume(name, reader, 1264, 37_200));
        }
        return new SystemMapView(vertices, flows, List.of());
    }

    @Override
    public StationsView stations() {
        long messages = 1_250_000 + requests.incrementAndGet();
        List<StationsView.Row> rows = names.stream()
                .map(name -> new StationsView.Row(
                        name,
                        3,
                        3,
                        messages,
                        messages * 400,
                        643.0,
                        1264.0,
                        1,
                        37_200L,
                        "invoice-generation-service",
                        1,
                        17L,
                        "kept 7 d",
                        "order v4",
                        "always",
                        NOW,
                        name.contains(".eu-") ? List.of("eu", "gdpr") : List.of()))
                .toList();
        return new StationsView(rows, 300, List.of(), null);
    }

    @Override
    public ClusterView briefCluster() {
        return super.cluster().brief();
    }

    @Override
    public ClusterView cluster() {
        return forEachStation(super.cluster(), "partitions", "");
    }

    @Override
    public DeadLettersView deadLetters(LetterSelection which, String after, int limit) {
        return forEachStation(super.deadLetters(which, after, limit), "causes", "");
    }

    /// Replaces a list in a view with a copy of its first element for each station.
    @SuppressWarnings("unchecked")
    private <V> V forEachStation(V view, String list, String group) {
        ObjectNode tree = JSON.valueToTree(view);
        if (tree.get(list).isEmpty()) {
            return view;
        }
        ObjectNode first = (ObjectNode) tree.get(list).get(0);
        if (!group.isEmpty()) {
            first.put("group", group);
        }
        ArrayNode copies = tree.putArray(list);
        names.forEach(name -> copies.add(first.deepCopy().put("station", name)));
        return (V) JSON.treeToValue(tree, view.getClass());
    }
}
