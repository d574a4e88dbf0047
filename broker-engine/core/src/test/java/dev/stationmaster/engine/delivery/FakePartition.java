package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.consumer.ConsumerConfig;
import dev.stationmaster.engine.consumer.ConsumerLedger;
import dev.stationmaster.engine.consumer.ConsumerPosition;
import dev.stationmaster.engine.consumer.ConsumerProgress;
import dev.stationmaster.engine.consumer.ConsumerStart;
import dev.stationmaster.engine.message.DeliveryPolicy;
import dev.stationmaster.engine.message.RemovalCause;
import dev.stationmaster.engine.partition.MessageHead;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.partition.StreamTap;
import dev.stationmaster.engine.sequence.SequenceSet;
import dev.stationmaster.engine.storage.LostRecords;
import dev.stationmaster.engine.stream.RemovalTrail;
import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.engine.stream.SubjectPage;
import dev.stationmaster.engine.subject.SubjectPattern;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/// A stream as a map of messages, and its consumers as maps of pending ones.
public final class FakePartition implements PartitionView {
    private StreamTap tap;
    private final long id;
    private final StreamConfig config;
    private final long created;
    public final TreeMap<Long, StoredMessage> messages = new TreeMap<>();
    public final TreeMap<String, FakeConsumer> consumers = new TreeMap<>();
    private final RemovalTrail removals = new RemovalTrail();

    /// The messages of which no replica has an intact copy.
    final Set<Long> lost = new HashSet<>();

    /// How many messages were read whole.
    int loads;

    int provenFeatureLevel = 1;

    private long lastSequence;
    private long lastTime;

    FakePartition(long id, StreamConfig config, long created) {
        this.id = id;
        this.config = config;
        this.created = created;
    }

    @Override
    public void setTap(StreamTap next) {
        tap = next;
    }

    @Override
    public StreamTap tap() {
        return tap;
    }

    @Override
    public int provenFeatureLevel() {
        return provenFeatureLevel;
    }

    long append(long time, String subject, byte[] headers, byte[] payload) {
        messages.put(++lastSequence, new StoredMessage(lastSequence, time, subject, headers, payload));
        lastTime = time;
        return lastSequence;
    }

    void put(ConsumerConfig consumer, long time) {
        FakeConsumer known = consumers.get(consumer.name());
        if (known != null) {
            known.config = consumer;
        } else {
            consumers.put(consumer.name(), new FakeConsumer(consumer, time, start(consumer)));
        }
    }

    void apply(String consumer, ConsumerProgress progress, Predicate<ConsumerProgress.Exhausted> exhausted) {
        FakeConsumer state = consumers.get(consumer);
        if (state == null) {
            return;
        }
        boolean acks = state.config.ackPolicy() != ConsumerConfig.AckPolicy.NONE;
        if (acks) {
            for (StoredMessage message : messages.tailMap(state.delivered + 1).values()) {
                if (message.sequence() <= progress.deliveredStreamSequence()
                        && matches(message.subject(), state.config.filters())
                        && !state.ahead.contains(message.sequence())) {
                    state.pending.put(message.sequence(), new Pending(1, 0));
                }
            }
        }
        state.delivered = Math.max(state.delivered, progress.deliveredStreamSequence());
        state.deliveredConsumer = Math.max(state.deliveredConsumer, progress.deliveredConsumerSequence());
        progress.counts().forEach(count -> state.pending.put(count.sequence(), new Pending(count.deliveries(), 0)));
        progress.delayed()
                .forEach(delay -> state.pending.computeIfPresent(
                        delay.sequence(), (k, old) -> new Pending(old.deliveries(), delay.dueGroupTimeNanos())));
        progress.settled().forEach(range -> {
            state.pending.subMap(range.first(), range.last() + 1).clear();
            state.heldKeys.subMap(range.first(), range.last() + 1).clear();
            for (long at = Math.max(range.first(), state.delivered + 1); at <= range.last(); at++) {
                state.ahead.add(at);
            }
        });
        for (ConsumerProgress.Exhausted item : progress.exhausted()) {
            if (state.pending.containsKey(item.sequence()) && exhausted.test(item)) {
                state.pending.remove(item.sequence());
                StoredMessage message = messages.get(item.sequence());
                DeliveryPolicy policy = state.config.deliveryPolicy();
                if (message != null && policy.holdsKeys()) {
                    state.heldKeys.put(
                            item.sequence(),
                            policy.orderBy().orElseThrow().of(message.subject(), message.headers(), message.payload()));
                }
            }
        }
    }

    void skip(String consumer, List<ConsumerProgress.Range> ranges) {
        apply(consumer, new ConsumerProgress(0, 0, ranges, List.of(), List.of(), List.of()), _ -> true);
    }

    long purge(String filter, long before, long keep) {
        List<Long> gone = new ArrayList<>();
        for (StoredMessage message : messages.values()) {
            if ((filter.isEmpty() || SubjectPattern.matches(filter, message.subject()))
                    && (before == 0 || message.sequence() < before)) {
                gone.add(message.sequence());
            }
        }
        List<Long> removed = gone.subList(0, (int) Math.max(0, gone.size() - keep));
        removed.forEach(this::remove);
        return removed.size();
    }

    void remove(long sequence) {
        StoredMessage removed = messages.remove(sequence);
        if (removed != null) {
            removals.add(sequence, removed.subject());
        }
    }

    private static boolean matches(String subject, List<String> filters) {
        return filters.isEmpty() || filters.stream().anyMatch(filter -> SubjectPattern.matches(filter, subject));
    }

    @Override
    public long backlogThrough(String consumer, long sequence) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<RemovalCause> removalCause(long sequence) {
        return Optional.empty();
    }

    @Override
    public long streamId() {
        return id;
    }

    @Override
    public StreamConfig config() {
        return config;
    }

    @Override
    public long createdNanos() {
        return created;
    }

    @Override
    public Stats stats() {
        long first = messages.isEmpty() ? lastSequence + 1 : messages.firstKey();
        return new Stats(
                messages.size(),
                messages.values().stream().mapToLong(m -> m.payload().length).sum(),
                first,
                messages.isEmpty() ? 0 : messages.firstEntry().getValue().timeNanos(),
                lastSequence,
                lastTime,
                messages.isEmpty() ? 0 : lastSequence - first + 1 - messages.size(),
                subjects(">", 0, 0).total());
    }

    @Override
    public long lastSequence() {
        return lastSequence;
    }

    @Override
    public boolean has(long sequence) {
        return messages.containsKey(sequence);
    }

    @Override
    public StoredMessage load(long sequence) {
        loads++;
        if (lost.contains(sequence)) {
            throw LostRecords.failure(sequence);
        }
        return messages.get(sequence);
    }

    @Override
    public MessageHead loadHead(long sequence, int payloadBytesMax) {
        StoredMessage message = messages.get(sequence);
        return message == null ? null : new MessageHead(message, message.payload().length);
    }

    @Override
    public long nextMessage(long from) {
        Long next = messages.ceilingKey(from);
        return next == null ? 0 : next;
    }

    @Override
    public long previousMessage(long from) {
        Long previous = messages.floorKey(from);
        return previous == null ? 0 : previous;
    }

    @Override
    public StoredMessage loadLast(String pattern) {
        return messages.descendingMap().values().stream()
                .filter(message -> SubjectPattern.matches(pattern, message.subject()))
                .findFirst()
                .orElse(null);
    }

    @Override
    public SequenceSet lastPerSubject(List<String> filters, long through, int limit) {
        TreeMap<String, Long> last = new TreeMap<>();
        messages.headMap(through, true).values().stream()
                .filter(message -> matches(message.subject(), filters))
                .forEach(message -> last.put(message.subject(), message.sequence()));
        SequenceSet found = new SequenceSet();
        last.values().stream().limit(limit).forEach(found::add);
        return found;
    }

    @Override
    public StoredMessage loadNext(long from, List<String> filters) {
        loads++;
        return messages.tailMap(from).values().stream()
                .filter(message -> matches(message.subject(), filters))
                .findFirst()
                .orElse(null);
    }

    @Override
    public long next(long from, List<String> filters) {
        return messages.tailMap(from).values().stream()
                .filter(message -> matches(message.subject(), filters))
                .mapToLong(StoredMessage::sequence)
                .findFirst()
                .orElse(0);
    }

    @Override
    public long timeOfNext(long from, List<String> filters) {
        StoredMessage next = loadNext(from, filters);
        return next == null ? 0 : next.timeNanos();
    }

    @Override
    public long timeOf(long sequence, List<String> filters) {
        StoredMessage message = messages.get(sequence);
        return message != null && matches(message.subject(), filters) ? message.timeNanos() : 0;
    }

    @Override
    public long count(long from, List<String> filters) {
        return messages.tailMap(from).values().stream()
                .filter(message -> matches(message.subject(), filters))
                .count();
    }

    @Override
    public RemovalTrail removals() {
        return removals;
    }

    @Override
    public long sequenceAt(long timeNanos) {
        return messages.values().stream()
                .filter(message -> message.timeNanos() >= timeNanos)
                .map(StoredMessage::sequence)
                .findFirst()
                .orElse(lastSequence + 1);
    }

    @Override
    public SubjectPage subjects(String pattern, int offset, int limit) {
        TreeMap<String, Long> counts = new TreeMap<>();
        for (StoredMessage message : messages.values()) {
            if (SubjectPattern.matches(pattern, message.subject())) {
                counts.merge(message.subject(), 1L, Long::sum);
            }
        }
        TreeMap<String, Long> page = new TreeMap<>();
        counts.keySet().stream().skip(offset).limit(limit).forEach(subject -> page.put(subject, counts.get(subject)));
        return new SubjectPage(counts.size(), page);
    }

    private List<Long> lastPerSubject(List<String> filters) {
        TreeMap<String, Long> last = new TreeMap<>();
        for (StoredMessage message : messages.values()) {
            if (matches(message.subject(), filters)) {
                last.put(message.subject(), message.sequence());
            }
        }
        return last.values().stream().sorted().toList();
    }

    @Override
    public List<Long> deleted() {
        List<Long> gaps = new ArrayList<>();
        for (long sequence = stats().firstSequence(); sequence < lastSequence; sequence++) {
            if (!messages.containsKey(sequence)) {
                gaps.add(sequence);
            }
        }
        return gaps;
    }

    @Override
    public ConsumerStart start(ConsumerConfig config) {
        Stats stats = stats();
        long next = stats.lastSequence() + 1;
        long oldest = Math.max(1, stats.firstSequence());
        return switch (config.deliverPolicy()) {
            case LAST_PER_SUBJECT -> {
                SequenceSet chosen = new SequenceSet();
                lastPerSubject(config.filters()).forEach(chosen::add);
                yield new ConsumerStart(chosen.first() == 0 ? next : chosen.first(), chosen, next - 1);
            }
            case ALL -> ConsumerStart.at(oldest);
            case NEW -> ConsumerStart.at(next);
            case LAST -> {
                StoredMessage last = loadLast(
                        config.filters().isEmpty() ? ">" : config.filters().getFirst());
                yield ConsumerStart.at(last == null ? next : last.sequence());
            }
            case BY_START_SEQUENCE ->
                ConsumerStart.at(Math.clamp(config.startSequence(), oldest, Math.max(oldest, next)));
            case BY_START_TIME -> ConsumerStart.at(Math.max(1, sequenceAt(config.startTimeNanos())));
        };
    }

    @Override
    public Collection<ConsumerView> consumers() {
        return new ArrayList<>(consumers.values());
    }

    @Override
    public ConsumerView consumer(String name) {
        return consumers.get(name);
    }

    public static final class FakeConsumer implements ConsumerView {
        ConsumerConfig config;
        private final long created;
        private final ConsumerStart start;
        public long delivered;
        public long deliveredConsumer;
        public final TreeMap<Long, Pending> pending = new TreeMap<>();
        private final SequenceSet ahead = new SequenceSet();
        private final TreeMap<Long, String> heldKeys = new TreeMap<>();

        FakeConsumer(ConsumerConfig config, long created, ConsumerStart start) {
            this.config = config;
            this.created = created;
            this.start = start;
            this.delivered = start.sequence() - 1;
        }

        byte[] moveTo(ConsumerPosition to) {
            SequenceSet before = new SequenceSet();
            pending.keySet().forEach(before::add);
            ConsumerPosition place = new ConsumerPosition(delivered, before, to.delivered());
            pending.clear();
            to.unsettled().forEach(sequence -> pending.put(sequence, new Pending(1, 0)));
            delivered = to.delivered();
            return place.toBytes();
        }

        @Override
        public String name() {
            return config.name();
        }

        @Override
        public ConsumerConfig config() {
            return config;
        }

        @Override
        public long createdNanos() {
            return created;
        }

        @Override
        public long startSequence() {
            return start.sequence();
        }

        @Override
        public SequenceSet initial() {
            return start.initial();
        }

        @Override
        public long initialThrough() {
            return start.initialThrough();
        }

        @Override
        public long deliveredStreamSequence() {
            return delivered;
        }

        @Override
        public long deliveredConsumerSequence() {
            return deliveredConsumer;
        }

        @Override
        public SequenceSet settledAhead() {
            SequenceSet copy = new SequenceSet();
            ahead.forEach(sequence -> {
                if (sequence > delivered) {
                    copy.add(sequence);
                }
            });
            return copy;
        }

        @Override
        public long ackFloorStreamSequence() {
            return pending.isEmpty() ? delivered : pending.firstKey() - 1;
        }

        @Override
        public long ackFloorConsumerSequence() {
            return deliveredConsumer - pending.size();
        }

        @Override
        public NavigableMap<Long, Pending> pending() {
            return new TreeMap<>(pending);
        }

        @Override
        public boolean needs(long sequence) {
            return sequence > delivered ? !ahead.contains(sequence) : pending.containsKey(sequence);
        }

        @Override
        public SortedMap<Long, String> heldKeys() {
            return heldKeys;
        }

        @Override
        public ConsumerLedger ledger() {
            return null;
        }
    }
}
