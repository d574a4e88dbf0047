package dev.stationmaster.gateway.group;

import dev.stationmaster.engine.contract.ConsumerResult;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.broker.JetStreamApi;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/// One consumer group at the leaders of its partitions: the same request to each, at the same time. Thread-safe.
///
/// @param group external name
record GroupCalls(BrokerLink link, StationsReply.Station station, String group, Duration timeout) {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    GroupCalls(BrokerLink link, StationsReply.Station station, String group) {
        this(link, station, group, TIMEOUT);
    }

    /// @throws Refusal `UNKNOWN` if no consumer can have the name, which becomes a token of a subject
    static GroupCalls of(BrokerLink link, StationsReply.Station station, String group) {
        if (group.isEmpty() || group.chars().anyMatch(c -> c <= ' ' || c == '*' || c == '>')) {
            throw unknownGroup(station.name(), group);
        }
        return new GroupCalls(link, station, group);
    }

    /// A call of JetStream for the consumer of one partition.
    ///
    /// @throws Refusal `UNKNOWN`, `UNAVAILABLE` or `REFUSED`
    JsonNode call(String call, StationsReply.Partition partition, Map<String, ?> body) {
        return new JetStreamApi(link, timeout)
                .request(call + "." + partition.stream() + "." + consumer(), body)
                .orElseThrow(() -> unknownGroup(station.name(), group), "SM-GROUP-REFUSED");
    }

    /// What the consumer of each partition is called.
    String consumer() {
        return group.replace('.', '#');
    }

    /// @param partitions to ask
    /// @param result what a reply says of itself
    /// @return replies by number of the partition
    /// @throws Refusal where one is unknown, refuses, or does not answer
    <T> Map<Integer, T> ask(
            List<StationsReply.Partition> partitions,
            String subjects,
            Function<StationsReply.Partition, Object> request,
            Class<T> type,
            Function<T, ConsumerResult> result)
            throws InterruptedException {
        Map<Integer, T> replies = new TreeMap<>();
        for (Map.Entry<Integer, Future<T>> one :
                send(partitions, subjects, request, type, result).entrySet()) {
            replies.put(one.getKey(), get(one.getKey(), one.getValue()));
        }
        return replies;
    }

    /// Like [#ask], but leaves out the partitions that fail or do not respond.
    <T> Map<Integer, T> askAvailable(
            List<StationsReply.Partition> partitions,
            String subjects,
            Function<StationsReply.Partition, Object> request,
            Class<T> type,
            Function<T, ConsumerResult> result)
            throws InterruptedException {
        Map<Integer, T> replies = new TreeMap<>();
        for (Map.Entry<Integer, Future<T>> one :
                send(partitions, subjects, request, type, result).entrySet()) {
            try {
                replies.put(one.getKey(), get(one.getKey(), one.getValue()));
            } catch (Refusal | BrokerException _) {
                // The caller reports the partition as missing.
            }
        }
        return replies;
    }

    /// Returns when all requests have completed.
    private <T> Map<Integer, Future<T>> send(
            List<StationsReply.Partition> partitions,
            String subjects,
            Function<StationsReply.Partition, Object> request,
            Class<T> type,
            Function<T, ConsumerResult> result) {
        Map<Integer, Future<T>> asked = new TreeMap<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            partitions.forEach(partition -> asked.put(partition.partition(), threads.submit(() -> {
                byte[] body = Json.bytes(request.apply(partition));
                T reply = Json.read(link.request(subjects + partition.stream(), body, timeout), type);
                check(result.apply(reply), partition);
                return reply;
            })));
        }
        return asked;
    }

    private <T> T get(int partition, Future<T> reply) throws InterruptedException {
        try {
            return reply.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof BrokerException broken && broken.kind() == BrokerException.Kind.TIMEOUT) {
                throw unavailable(partition, "the leader did not respond");
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        }
    }

    private void check(ConsumerResult result, StationsReply.Partition partition) {
        switch (result) {
            case DONE -> {}
            case UNKNOWN_STREAM -> throw Refusal.unknownStation(station.name());
            case UNKNOWN_CONSUMER -> throw unknownGroup(station.name(), group);
            case FAILED -> throw unavailable(partition.partition(), "the leader could not complete the request");
            case INVALID ->
                throw new Refusal(
                        Refusal.Kind.REFUSED,
                        "SM-GROUP-REFUSED",
                        "This operation is not supported for consumer group " + group + " of station "
                                + station.name());
            case NOT_ALLOWED -> throw new IllegalStateException("The broker denied the gateway's request");
        }
    }

    static Refusal unknownGroup(String station, String group) {
        boolean hasUpperCase = !group.equals(group.toLowerCase(Locale.ROOT));
        String hint = hasUpperCase ? " (names are case-sensitive, and the SDKs create groups in lowercase)" : "";
        return new Refusal(
                Refusal.Kind.UNKNOWN,
                "SM-GROUP-UNKNOWN",
                "Station " + station + " has no consumer group " + group + hint);
    }

    private Refusal unavailable(int partition, String why) {
        return new Refusal(
                Refusal.Kind.UNAVAILABLE,
                "SM-PARTITION-UNAVAILABLE",
                "Partition " + partition + " of station " + station.name() + " is unavailable: " + why + "; try again");
    }
}
