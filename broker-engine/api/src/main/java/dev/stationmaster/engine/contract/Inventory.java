package dev.stationmaster.engine.contract;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Everything in a cluster that has streams of its own, with its [StoredKind]. Immutable.
///
/// @param items the stations by name, followed by the plain streams
public record Inventory(List<Item> items) {
    /// Sends a JSON request to a node, and throws an unchecked exception if it gets no response.
    public interface Requester {
        <T> T request(String subject, Object body, Class<T> responseType);
    }

    public record Item(StoredKind kind, StationsReply.Station station) {
        /// Without the prefix of its kind.
        public String name() {
            return station.name().substring(kind.namePrefix().length());
        }

        /// Such as `bucket prices`.
        public String describe() {
            return kind.label() + " " + name();
        }
    }

    public Inventory {
        items = List.copyOf(items);
    }

    public static Inventory read(Requester node) {
        // Asked twice, because a temporary queue can come or go while the stations are listed.
        Set<String> temporary = new HashSet<>(temporaryStations(node));
        List<StationsReply.Station> all = new ArrayList<>();
        String after = null;
        do {
            StationsReply page = node.request(
                    StationsRequest.SUBJECT, new StationsRequest(null, after, null, true), StationsReply.class);
            all.addAll(page.stations());
            after = page.next();
        } while (after != null);
        if (all.stream().anyMatch(Inventory::mayBeTemporary)) {
            temporary.addAll(temporaryStations(node));
        }
        return new Inventory(all.stream()
                .map(station -> new Item(
                        mayBeTemporary(station) && temporary.contains(station.name())
                                ? StoredKind.TEMPORARY_QUEUE
                                : StoredKind.ofName(station.name()),
                        station))
                .toList());
    }

    private static boolean mayBeTemporary(StationsReply.Station station) {
        return station.storage().equals("memory") && station.retentionType().equals("ack_based");
    }

    /// Without a response, as from an earlier release, temporary queues count as stations, so that nothing is left out.
    private static List<String> temporaryStations(Requester node) {
        try {
            return node.request(AmqpRequests.TEMPORARY, Map.of(), AmqpRequests.Stations.class)
                    .stations();
        } catch (RuntimeException _) {
            return List.of();
        }
    }

    public List<Item> where(Predicate<StoredKind> condition) {
        return items.stream().filter(item -> condition.test(item.kind())).toList();
    }
}
