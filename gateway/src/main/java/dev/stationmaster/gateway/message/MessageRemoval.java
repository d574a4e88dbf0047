package dev.stationmaster.gateway.message;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.broker.JetStreamApi;
import dev.stationmaster.gateway.contract.DeleteMessages;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.station.StationAdmin;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Deletes single messages by JetStream's own call. Doing it twice harms nothing. Thread-safe.
public final class MessageRemoval {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    /// Deletions that a group gets together cost one flush.
    private static final int AT_ONCE = 32;

    private static final int NOT_FOUND = 10_043;
    private static final int NOT_DELETED = 10_057;
    private static final int SEALED = 10_109;

    private enum Outcome {
        DELETED,
        GONE,
        LEFT
    }

    private final BrokerLink link;
    private final StationAdmin stations;

    public MessageRemoval(BrokerLink link, StationAdmin stations) {
        this.link = link;
        this.stations = stations;
    }

    /// @throws Refusal `REFUSED` with the setting that forbids it, `UNAVAILABLE` when none could be deleted now
    public DeleteMessages.Done delete(String name, List<MessagePlace> messages) throws InterruptedException {
        return delete(stations.get(name), messages);
    }

    DeleteMessages.Done delete(StationsReply.Station station, List<MessagePlace> messages) throws InterruptedException {
        Map<Integer, String> streams = new TreeMap<>();
        station.partitions().forEach(partition -> streams.put(partition.partition(), partition.stream()));
        for (MessagePlace message : messages) {
            if (!streams.containsKey(message.partition())) {
                throw Refusal.invalid("Partition " + message.partition() + " does not exist; valid partitions are "
                        + streams.keySet());
            }
        }
        Map<MessagePlace, Outcome> outcomes = outcomes(station.name(), streams, messages);
        List<MessagePlace> deleted = with(Outcome.DELETED, outcomes);
        List<MessagePlace> left = with(Outcome.LEFT, outcomes);
        if (deleted.isEmpty() && !left.isEmpty()) {
            throw new Refusal(
                    Refusal.Kind.UNAVAILABLE,
                    "SM-PARTITION-UNAVAILABLE",
                    "Partition " + left.getFirst().partition() + " of station " + station.name()
                            + " has no reachable leader; try again shortly");
        }
        return new DeleteMessages.Done(deleted.size(), with(Outcome.GONE, outcomes), left);
    }

    private static List<MessagePlace> with(Outcome outcome, Map<MessagePlace, Outcome> outcomes) {
        return outcomes.entrySet().stream()
                .filter(one -> one.getValue() == outcome)
                .map(Map.Entry::getKey)
                .toList();
    }

    private Map<MessagePlace, Outcome> outcomes(
            String station, Map<Integer, String> streams, List<MessagePlace> messages) throws InterruptedException {
        Set<Integer> away = ConcurrentHashMap.newKeySet();
        Map<MessagePlace, Future<Outcome>> underWay = new LinkedHashMap<>();
        Map<MessagePlace, Outcome> outcomes = new LinkedHashMap<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(
                AT_ONCE, Thread.ofVirtual().name("delete-", 0).factory())) {
            for (MessagePlace message : messages) {
                String stream = streams.getOrDefault(message.partition(), "");
                underWay.computeIfAbsent(
                        message,
                        _ -> threads.submit(() -> {
                            // Who waits for one message of a partition without a leader need not wait for each.
                            Outcome outcome = away.contains(message.partition())
                                    ? Outcome.LEFT
                                    : delete(station, stream, message.sequence());
                            if (outcome == Outcome.LEFT) {
                                away.add(message.partition());
                            }
                            return outcome;
                        }));
            }
            for (Map.Entry<MessagePlace, Future<Outcome>> one : underWay.entrySet()) {
                outcomes.put(one.getKey(), outcome(one.getValue()));
            }
        }
        return outcomes;
    }

    private static Outcome outcome(Future<Outcome> deletion) throws InterruptedException {
        try {
            return deletion.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
        }
    }

    private Outcome delete(String station, String stream, long sequence) {
        JetStreamApi.Response response;
        try {
            response = new JetStreamApi(link, TIMEOUT).request("STREAM.MSG.DELETE." + stream, Map.of("seq", sequence));
        } catch (BrokerException _) {
            return Outcome.LEFT;
        }
        if (!response.isError()) {
            return Outcome.DELETED;
        }
        String text = response.description();
        return switch (response.errorCode()) {
            case NOT_FOUND -> Outcome.GONE;
            case SEALED -> throw forbidden(station, "is sealed; its messages cannot be deleted");
            case NOT_DELETED -> {
                if (text.contains("not permitted")) {
                    throw forbidden(station, "does not allow deleting individual messages (deny_delete)");
                }
                // Beyond the last one: there never was such a message.
                yield text.contains("EOF") ? Outcome.GONE : Outcome.LEFT;
            }
            default -> {
                if (response.status() == 503) {
                    yield Outcome.LEFT;
                }
                throw new Refusal(Refusal.Kind.REFUSED, "SM-BROKERS-REFUSED", text);
            }
        };
    }

    private static Refusal forbidden(String station, String why) {
        return new Refusal(Refusal.Kind.REFUSED, "SM-DELETE-FORBIDDEN", "Station " + station + " " + why);
    }
}
