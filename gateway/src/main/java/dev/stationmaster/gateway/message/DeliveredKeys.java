package dev.stationmaster.gateway.message;

import dev.stationmaster.engine.contract.BrowsePage;
import dev.stationmaster.engine.contract.BrowseRequest;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.OrderKey;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.PayloadFields;
import dev.stationmaster.gateway.station.StationAdmin;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Reads the keys of stored messages as a leader does, and caches the latest ones. Thread-safe.
public final class DeliveredKeys {
    private static final int CACHED_MAX = 40_000;
    private static final int PAGE_BYTES = 1024 * 1024;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /// After this time a call begins no further page; the next call continues.
    private static final Duration READ_TIME = Duration.ofMillis(500);

    /// @param isDecoded whether it comes from a Protobuf or Avro field, which leaders do not read
    /// @param text `""` for a message without a key
    public record Key(String text, boolean isDecoded) {
        /// The key by which a leader orders the message.
        public String ordered() {
            return isDecoded ? "" : text;
        }
    }

    private record CacheKey(StationsReply.Partition partition, OrderKey source, long sequence) {}

    private final BrokerLink link;
    private final StationAdmin stations;
    private final MessageSchemas schemas;

    /// Empty for a deleted message. Guarded by itself.
    private final Map<CacheKey, Optional<Key>> cache = new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<CacheKey, Optional<Key>> eldest) {
            return size() > CACHED_MAX;
        }
    };

    DeliveredKeys(BrokerLink link, StationAdmin stations, MessageSchemas schemas) {
        this.link = link;
        this.stations = stations;
        this.schemas = schemas;
    }

    /// Leaves out the messages that are deleted or could not be read in time. The newest are read first.
    public Map<MessagePlace, Key> read(
            StationsReply.Station station, OrderKey source, Collection<MessagePlace> places) {
        Map<MessagePlace, Key> found = new HashMap<>();
        Map<StationsReply.Partition, TreeSet<Long>> missing = new LinkedHashMap<>();
        Map<Integer, List<MessagePlace>> byPartition =
                places.stream().collect(Collectors.groupingBy(MessagePlace::partition));
        for (StationsReply.Partition partition : station.partitions()) {
            for (MessagePlace place : byPartition.getOrDefault(partition.partition(), List.of())) {
                CacheKey entry = new CacheKey(partition, source, place.sequence());
                synchronized (cache) {
                    if (cache.containsKey(entry)) {
                        cache.get(entry).ifPresent(key -> found.put(place, key));
                    } else {
                        missing.computeIfAbsent(partition, _ -> new TreeSet<>()).add(place.sequence());
                    }
                }
            }
        }
        if (!missing.isEmpty()) {
            readMissing(station, source, missing, found);
        }
        return found;
    }

    /// The partitions take turns.
    private void readMissing(
            StationsReply.Station station,
            OrderKey source,
            Map<StationsReply.Partition, TreeSet<Long>> missing,
            Map<MessagePlace, Key> found) {
        // Only the reply for a single station has the terms of its schemas.
        boolean mayDecode =
                source.source() == OrderKey.Source.FIELD && !station.schema().isEmpty();
        FieldReader fields = new FieldReader(schemas, mayDecode ? stations.get(station.name()) : station);
        long endNanos = System.nanoTime() + READ_TIME.toNanos();
        Deque<StationsReply.Partition> turns = new ArrayDeque<>(missing.keySet());
        do {
            StationsReply.Partition partition = turns.removeFirst();
            TreeSet<Long> sequences = Objects.requireNonNull(missing.get(partition));
            try {
                readPage(new PartitionReader(link, station, partition, TIMEOUT), source, fields, sequences, found);
                if (!sequences.isEmpty()) {
                    turns.addLast(partition);
                }
            } catch (Refusal | BrokerException _) {
                // The keys of this partition stay unknown, and count as unchecked.
            }
        } while (!turns.isEmpty() && System.nanoTime() - endNanos < 0);
    }

    /// Removes at least the last of the sequences.
    private void readPage(
            PartitionReader reader,
            OrderKey source,
            FieldReader fields,
            TreeSet<Long> sequences,
            Map<MessagePlace, Key> found) {
        long last = sequences.last();
        int count = (int) (last
                - sequences.tailSet(last - BrowseRequest.MESSAGES_MAX, false).first()
                + 1);
        int payloadBytes = source.source() == OrderKey.Source.FIELD ? Integer.MAX_VALUE : 0;
        List<BrowsePage.Message> page = reader.read(new BrowseRequest(
                        BrowseRequest.Direction.DOWN,
                        BrowseRequest.Start.SEQUENCE,
                        last,
                        count,
                        PAGE_BYTES,
                        payloadBytes))
                .messages();
        Map<Long, BrowsePage.Message> stored = new HashMap<>();
        page.forEach(message -> stored.put(message.sequence(), message));
        Set<Long> covered =
                page.isEmpty() ? sequences : sequences.tailSet(page.getLast().sequence(), true);
        for (long sequence : covered) {
            Optional<Key> key = Optional.ofNullable(stored.get(sequence))
                    .map(message -> keyOf(source, new StoredMessage(reader.number(), message), fields));
            key.ifPresent(known -> found.put(new MessagePlace(reader.number(), sequence), known));
            synchronized (cache) {
                cache.put(new CacheKey(reader.partition(), source, sequence), key);
            }
        }
        covered.clear();
    }

    private static Key keyOf(OrderKey source, StoredMessage message, FieldReader fields) {
        String subject = message.stored().subject();
        byte[] headers = HeaderBlock.of(message.stored().headers().stream()
                .map(header -> new HeaderBlock.Header(header.name(), header.value()))
                .toList());
        String key = source.of(subject, headers, message.payload());
        if (!key.isEmpty() || source.source() != OrderKey.Source.FIELD) {
            return new Key(key, false);
        }
        String decoded = fields.of(message)
                .map(PayloadFields::json)
                .map(json -> source.of(subject, headers, json.getBytes(StandardCharsets.UTF_8)))
                .orElse("");
        return new Key(decoded, !decoded.isEmpty());
    }
}
