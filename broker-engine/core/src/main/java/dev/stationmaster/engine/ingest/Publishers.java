package dev.stationmaster.engine.ingest;

import dev.stationmaster.engine.contract.ProducersReply.Producer;
import dev.stationmaster.engine.contract.RejectionsReply;
import dev.stationmaster.engine.deadletter.RejectionCounter;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.meta.PartitionNames;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.time.Ticker;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Who publishes to which stream through this node, and how fast. A producer is what the SDKs of Memphis name in
/// each message, for others the client's own name. Thread-safe.
public final class Publishers implements RejectionCounter {
    /// How long a client counts as one that publishes.
    private static final long LATELY_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final int COUNT_MAX = 10_000;
    private static final String PRODUCER = "$memphis_producedBy";

    private final Ticker ticker;
    private final Map<Key, Pace> paces = new ConcurrentHashMap<>();
    private final Map<String, LongAdder> rejectedTotals = new ConcurrentHashMap<>();
    private final RecentRejections recentRejections;

    private record Key(long streamId, ClientIdentity client, String producer, boolean isRejected) {}

    public Publishers(Ticker ticker) {
        this.ticker = ticker;
        this.recentRejections = new RecentRejections(ticker);
    }

    /// What counts the messages of a publisher, null where there are too many to count.
    @Nullable
    Pace of(long streamId, Message message, ClientIdentity from) {
        return pace(new Key(streamId, from, producer(message, from), false));
    }

    private @Nullable Pace pace(Key key) {
        Pace known = paces.get(key);
        if (known != null) {
            return known;
        }
        if (paces.size() >= COUNT_MAX) {
            long now = ticker.nanos();
            paces.values().removeIf(pace -> now - pace.last() > LATELY_NANOS);
        }
        return paces.size() >= COUNT_MAX ? null : paces.computeIfAbsent(key, _ -> new Pace(ticker.nanos()));
    }

    /// Counts a message that its stream has, now or from before.
    void count(Pace pace, Outcome outcome) {
        if (outcome instanceof Outcome.Stored || outcome instanceof Outcome.Duplicate) {
            pace.count(ticker.nanos());
        }
    }

    @Override
    public void countRejected(StreamRef partition, String producer, ClientIdentity from) {
        Pace pace = pace(new Key(partition.id(), from, producer, true));
        if (pace != null) {
            pace.count(ticker.nanos());
        }
        recentRejections.count(PartitionNames.external(partition.station()), producer);
        if (rejectedTotals.size() >= COUNT_MAX && !rejectedTotals.containsKey(partition.station())) {
            // Bounds the entries of deleted stations. To a scraper this is a counter reset.
            rejectedTotals.clear();
        }
        rejectedTotals
                .computeIfAbsent(partition.station(), _ -> new LongAdder())
                .increment();
    }

    /// The stations for which this node rejected a message in the last few minutes.
    public List<RejectionsReply.Station> recentRejections() {
        return recentRejections.list();
    }

    /// Messages that schemas rejected since this node started, by station name. Includes deleted stations.
    public Map<String, Long> rejectedByStation() {
        Map<String, Long> totals = new HashMap<>();
        rejectedTotals.forEach((station, total) -> totals.put(PartitionNames.external(station), total.sum()));
        return totals;
    }

    static String producer(Message message, ClientIdentity from) {
        String named = message.headers().length == 0 ? null : HeaderBlock.value(message.headers(), PRODUCER);
        return named == null ? from.name() : named;
    }

    /// A client that has published to a stream under a producer's name.
    public record Source(long clientId, long streamId, String producer) {}

    /// The sources among the clients of one node.
    public List<Source> sources(int node) {
        return paces.keySet().stream()
                .filter(key -> key.client.node() == node)
                .map(key -> new Source(key.client.clientId(), key.streamId, key.producer))
                .toList();
    }

    /// Who publishes to a station.
    ///
    /// @param partitions their numbers, by the id of their stream
    public List<Producer> of(Map<Long, Integer> partitions) {
        Map<String, List<Map.Entry<Key, Pace>>> byName = paces.entrySet().stream()
                .filter(entry -> partitions.containsKey(entry.getKey().streamId))
                .collect(Collectors.groupingBy(entry -> entry.getKey().producer));
        long now = ticker.nanos();
        return byName.entrySet().stream()
                .map(entry -> producer(entry.getKey(), entry.getValue(), partitions, now))
                .toList();
    }

    private static Producer producer(
            String name, List<Map.Entry<Key, Pace>> places, Map<Long, Integer> partitions, long now) {
        Set<ClientIdentity> lately = new HashSet<>();
        Map<Integer, Double> rates = new HashMap<>();
        long sinceLast = Long.MAX_VALUE;
        long sinceRejected = Long.MAX_VALUE;
        double rejectedPerSecond = 0;
        for (Map.Entry<Key, Pace> place : places) {
            long since = now - place.getValue().last();
            if (since < LATELY_NANOS) {
                lately.add(place.getKey().client);
            }
            sinceLast = Math.min(sinceLast, since);
            double rate = place.getValue().perSecond(now);
            if (place.getKey().isRejected) {
                sinceRejected = Math.min(sinceRejected, since);
                rejectedPerSecond += rate;
            } else {
                rates.merge(partitions.get(place.getKey().streamId), rate, Double::sum);
            }
        }
        return new Producer(
                name,
                places.getFirst().getKey().client.lang(),
                lately.size(),
                rates,
                epochMillis(sinceLast),
                rejectedPerSecond,
                sinceRejected == Long.MAX_VALUE ? null : (Long) epochMillis(sinceRejected));
    }

    private static long epochMillis(long nanosAgo) {
        return System.currentTimeMillis() - TimeUnit.NANOSECONDS.toMillis(nanosAgo);
    }
}
