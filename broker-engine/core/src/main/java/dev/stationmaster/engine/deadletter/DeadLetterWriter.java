package dev.stationmaster.engine.deadletter;

import dev.stationmaster.engine.consumer.ConsumerProgress;
import dev.stationmaster.engine.contract.RejectionHeaders;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.delivery.DeadLetterSink;
import dev.stationmaster.engine.delivery.FailedDelivery;
import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.message.Disposition;
import dev.stationmaster.engine.message.Feature;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.HeaderBlock.Header;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.message.ResentCopies;
import dev.stationmaster.engine.meta.Directory;
import dev.stationmaster.engine.meta.PartitionNames;
import dev.stationmaster.engine.meta.StationRef;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.partition.LeaderSide.DeadLetter;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.router.Router;
import dev.stationmaster.engine.storage.DamagedRecordException;
import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.engine.stream.StreamConfig.Retention;
import dev.stationmaster.engine.worker.Worker;
import dev.stationmaster.metadata.DatabaseFault;
import dev.stationmaster.metadata.DeadLetter.Delivery;
import dev.stationmaster.metadata.DeadLetterStore;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.NewDeadLetter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes dead letters to the metadata, each once, and copies them to dead-letter stations. Thread-safe.
///
/// ```
/// outbox ──▶ unwritten ──row written──▶ uncopied ──copy stored──▶ the outbox forgets it
///               ▲   │ database away        ▲  │ no answer, no leader
///               └───┘                      └──┘
/// ```
/// A letter stays in its group's outbox until all of it is done, and so the outboxes bound the bytes that wait here.
/// Consumers pause to bound the number. Letters without an outbox (schema failures, reasons that came late) are bounded
/// in bytes.
public final class DeadLetterWriter implements DeadLetterSink, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DeadLetterWriter.class);
    private static final int BATCH_MAX = 100;
    private static final int GONE_BATCH_MAX = 1_000;
    private static final long LOOSE_BYTES_MAX = 64L << 20;

    /// The heap that a waiting letter takes besides its headers and payload.
    private static final long LETTER_OVERHEAD_BYTES = 1_000;

    /// While more letters wait than this, new ones go without their trails, which take more memory than small messages.
    private static final int TRAILS_MAX = 50_000;

    private static final long RETELL_NANOS = 1_000_000_000L;
    private static final String PRODUCED_BY = "$memphis_producedBy";
    private static final String RESENT = "$memphis_dls";
    private static final String MESSAGE_ID = "msg-id";

    private final Directory directory;
    private final Optional<DeadLetterStore> store;
    private final StoredCopies copies;
    private final RetryQueue<Letter> unwritten =
            new RetryQueue<>("dead-letters", BATCH_MAX, Letter::bytes, this::writeNew);
    /// Letters that the database refused one by one. They wait apart, so that their backoff delays no others.
    private final RetryQueue<Letter> refused =
            new RetryQueue<>("refused-dead-letters", BATCH_MAX, Letter::bytes, this::writeRefused);
    private final RetryQueue<Letter> uncopied =
            new RetryQueue<>("dead-letter-copies", BATCH_MAX, Letter::bytes, this::copy);
    private final RetryQueue<Long> goneStreams =
            new RetryQueue<>("dead-letters-of-gone-streams", GONE_BATCH_MAX, stream -> 1, this::removeStreams);

    /// Inserts share it. The removal of a deleted stream's rows waits for them, so that it misses none.
    private final ReadWriteLock rowsLock = new ReentrantReadWriteLock();

    private final AtomicLong looseBytes = new AtomicLong();
    private final AtomicInteger expected = new AtomicInteger();
    private final LongAdder written = new LongAdder();
    /// Why a letter was last refused. Written by the two threads that write rows.
    private volatile @Nullable DatabaseFault refusal;

    /// Letters of outboxes on their way: an outbox brings all of its own again each time that this node takes its group
    /// over.
    private final Map<Key, NewDeadLetter> taken = new ConcurrentHashMap<>();

    private record Key(GroupScope outbox, long outboxId) {}

    /// One letter on its way.
    ///
    /// @param headers of the message, as they came
    /// @param copyId what its copy is known by, however often it is sent; `""` if it gets no copy
    /// @param outbox the group that keeps it, null when none does
    private record Letter(
            NewDeadLetter row,
            byte[] headers,
            String copyId,
            @Nullable GroupScope outbox,
            long outboxId,
            Runnable onDone) {
        long bytes() {
            return LETTER_OVERHEAD_BYTES + headers.length + row.payload().length;
        }
    }

    /// @param store empty on a bare broker, which has no stations
    public DeadLetterWriter(Directory directory, Router router, Optional<DeadLetterStore> store, int node) {
        this.directory = directory;
        this.store = store;
        this.copies = new StoredCopies(router, node);
    }

    public void start() {
        if (store.isPresent()) {
            copies.start();
            unwritten.start();
            refused.start();
            uncopied.start();
            goneStreams.start();
        }
    }

    @Override
    public boolean take(GroupScope context, PartitionView partition, DeadLetter letter, List<FailedDelivery> trail) {
        if (store.isPresent() && !isNamed(partition.streamId())) {
            return false;
        }
        NewDeadLetter row = row(
                partition,
                letter.consumer(),
                letter.deliveries(),
                letter.reason(),
                letter.message(),
                instant(letter.groupTimeNanos()));
        if (row == null) {
            discard(context, partition.streamId(), letter);
        } else if (taken.putIfAbsent(new Key(context, letter.outboxId()), row) == null) {
            NewDeadLetter whole = unwritten.size() < TRAILS_MAX
                    ? row.withTrail(deliveries(trail, row.group(), context.leaderTimeNanos() - context.ticker()))
                    : row;
            unwritten.add(letter(whole, letter.message(), letter.consumer(), context, letter.outboxId()));
        }
        return true;
    }

    /// The letter stays in the outbox until the discard is recorded, so that the next leader can repeat it.
    /// A stream that is sealed for a move rejects it. That is final: the move waits for the outbox.
    private static void discard(GroupScope context, long streamId, DeadLetter letter) {
        long[] outboxIds = {letter.outboxId()};
        if (!context.features().allows(Feature.DISPOSITIONS)) {
            tellDone(context, outboxIds);
            return;
        }
        long sequence = letter.message().sequence();
        PartitionCommand resolve = new PartitionCommand.ResolveDeadLetters(
                streamId,
                letter.consumer(),
                Disposition.DISCARDED,
                List.of(new ConsumerProgress.Range(sequence, sequence)));
        context.proposeUnflushed(resolve, outcome -> {
            if (!(outcome instanceof Outcome.Unknown)) {
                tellDone(context, outboxIds);
            } else if (context.isLeader()) {
                context.schedule(RETELL_NANOS, () -> discard(context, streamId, letter));
            }
        });
    }

    @Override
    public CompletableFuture<Set<Long>> findUnresolved(PartitionView partition, String consumer, List<Long> sequences) {
        long streamId = partition.streamId();
        // A move ends only when the outbox of its source is empty.
        if (directory.isMoving(streamId) || (store.isPresent() && !isNamed(streamId))) {
            return CompletableFuture.failedFuture(
                    new IllegalStateException("dead letters of stream " + streamId + " may be in an outbox"));
        }
        String group = groupOf(consumer);
        return CompletableFuture.supplyAsync(
                () -> {
                    // Before the query, so that a letter that is written meanwhile is in one of the two.
                    Set<Long> unresolved = taken.values().stream()
                            .filter(row ->
                                    row.streamId() == streamId && row.group().equals(group))
                            .map(NewDeadLetter::sequence)
                            .collect(Collectors.toCollection(HashSet::new));
                    store.ifPresent(rows -> unresolved.addAll(rows.sequencesOfGroup(streamId, group, sequences)));
                    return unresolved;
                },
                Thread::startVirtualThread);
    }

    @Override
    public CompletableFuture<Void> removeResent(PartitionView partition, String consumer, List<Long> sequences) {
        long streamId = partition.streamId();
        return CompletableFuture.runAsync(
                () -> store.ifPresent(
                        rows -> rows.removeGroups(rows.marksOfGroup(streamId, groupOf(consumer), sequences))),
                Thread::startVirtualThread);
    }

    /// A node that has just started may lead a group before it has read again what the group's streams are for.
    private boolean isNamed(long streamId) {
        StreamRef stream = directory.stream(streamId);
        return stream != null && (stream.station().isEmpty() || directory.station(stream.station()) != null);
    }

    @Override
    public boolean keepsGivenUp(PartitionView partition) {
        if (owner(partition) == null && store.isPresent() && !isNamed(partition.streamId())) {
            // It is decided when the letter is taken, unless the message would stay in its stream for that.
            StreamConfig config = partition.config();
            return config.retention() == Retention.LIMITS || config.exhaustedCountsAsAcked();
        }
        return owner(partition) != null;
    }

    /// The name that dead letters of this stream stand under, that of its station or its own; null when there are to
    /// be none.
    private @Nullable String owner(PartitionView partition) {
        if (store.isEmpty()) {
            return null;
        }
        if (partition.config().keepsDeadLetters()) {
            return StationsReply.STREAM + partition.config().name();
        }
        StreamRef stream = directory.stream(partition.streamId());
        StationRef station = stream == null || stream.station().isEmpty() ? null : directory.station(stream.station());
        return station != null && station.settings().dlsPoison() ? station.name() : null;
    }

    @Override
    public void onStreamDeleted(long streamId) {
        if (store.isPresent()) {
            goneStreams.add(streamId);
        }
    }

    private List<Long> removeStreams(List<Long> ids) {
        rowsLock.writeLock().lock();
        try {
            store.orElseThrow().removeStreams(ids);
            return List.of();
        } catch (MetadataException e) {
            LOG.warn(
                    "Failed to delete the dead letters of {} deleted streams; will retry: {}",
                    ids.size(),
                    e.getMessage());
            return ids;
        } finally {
            rowsLock.writeLock().unlock();
        }
    }

    @Override
    public boolean takeSettled(PartitionView partition, String consumer, long sequence, String reason) {
        StoredMessage message;
        try {
            message = partition.loadUnlessLost(sequence);
        } catch (DamagedRecordException _) {
            return false;
        }
        String stated = reason.isEmpty() ? NewDeadLetter.NO_REASON : reason;
        NewDeadLetter row = message == null ? null : row(partition, consumer, 1, stated, message, Instant.now());
        return message == null || row == null || offer(letter(row, message, consumer, null, 0));
    }

    /// Takes a message that a schema refused in the client.
    ///
    /// @param isPartitionKnown whether the message was sent to the row's partition
    /// @param clientLang `""` if unknown
    /// @return false when too much waits for the metadata
    boolean takeSchemaFailure(NewDeadLetter row, boolean isPartitionKnown, String clientLang) {
        return takeSchemaFailure(row, isPartitionKnown, clientLang, () -> {});
    }

    private boolean takeSchemaFailure(NewDeadLetter row, boolean isPartitionKnown, String clientLang, Runnable onDone) {
        Map<String, List<String>> headers = new LinkedHashMap<>(row.headers());
        headers.keySet().removeIf(RejectionHeaders::contains);
        byte[] sendersHeaders = HeaderBlock.of(headerList(headers));
        if (isPartitionKnown) {
            headers.put(RejectionHeaders.PARTITION_KNOWN, List.of("true"));
        }
        if (!clientLang.isEmpty()) {
            headers.put(RejectionHeaders.CLIENT_LANG, List.of(clientLang));
        }
        String id = RESENT + "_" + UUID.randomUUID();
        return store.isEmpty() || offer(new Letter(row.withHeaders(headers), sendersHeaders, id, null, 0, onDone));
    }

    /// Takes a message that a schema refused in the broker.
    ///
    /// @return false when too much waits for the metadata
    public boolean takeRefused(String station, int partition, Message message, String reason) {
        return takeRefused(station, partition, message, reason, () -> {});
    }

    /// @param onDone runs on the writer's thread once the dead letter is stored; must not block
    public boolean takeRefused(String station, int partition, Message message, String reason, Runnable onDone) {
        String producer = HeaderBlock.value(message.headers(), PRODUCED_BY);
        Instant now = Instant.now();
        return takeSchemaFailure(
                new NewDeadLetter(
                        station,
                        partition,
                        0,
                        0,
                        dev.stationmaster.metadata.DeadLetter.Kind.SCHEMA,
                        "",
                        reason,
                        0,
                        producer == null ? "unknown" : producer,
                        headerMap(message.headers()),
                        message.payload(),
                        now,
                        now),
                true,
                "",
                onDone);
    }

    private boolean offer(Letter letter) {
        if (looseBytes.addAndGet(letter.bytes()) > LOOSE_BYTES_MAX) {
            looseBytes.addAndGet(-letter.bytes());
            return false;
        }
        unwritten.add(letter);
        return true;
    }

    private static Letter letter(
            NewDeadLetter row, StoredMessage message, String consumer, @Nullable GroupScope outbox, long outboxId) {
        String copyId = isAttempt(message) ? "" : RESENT + "_" + row.streamId() + "_" + row.sequence() + "_" + consumer;
        return new Letter(row, message.headers(), copyId, outbox, outboxId, () -> {});
    }

    /// Whether a resent copy has failed. It is recorded in the dead letter that it was resent from.
    private static boolean isAttempt(StoredMessage message) {
        return ResentCopies.isCopy(message.subject());
    }

    /// @return null when nothing is to be written: nobody wants it, or it was a resent one
    private @Nullable NewDeadLetter row(
            PartitionView partition,
            String consumer,
            int deliveries,
            String reason,
            StoredMessage message,
            Instant at) {
        String owner = owner(partition);
        StreamRef stream = directory.stream(partition.streamId());
        String producer = HeaderBlock.value(message.headers(), PRODUCED_BY);
        if (owner == null || stream == null || RESENT.equals(producer)) {
            return null;
        }
        Map<String, List<String>> headers = headerMap(message.headers());
        headers.keySet().removeIf(ResentCopies::isOwnHeader);
        String subject = ResentCopies.deliveredSubject(message.subject(), message.headers());
        String origin = isAttempt(message) ? HeaderBlock.value(message.headers(), ResentCopies.ORIGIN_HEADER) : null;
        if (stream.station().isEmpty()
                || !subject.equals(stream.name() + ".final")
                || headers.containsKey(ResendCopier.KEY_HEADER)) {
            // For a resend, which can outlast the message.
            headers.put(ResentCopies.SUBJECT_HEADER, List.of(subject));
        }
        return new NewDeadLetter(
                owner,
                Math.max(1, stream.partition()),
                partition.streamId(),
                origin == null ? message.sequence() : Long.parseLong(origin),
                dev.stationmaster.metadata.DeadLetter.Kind.POISON,
                groupOf(consumer),
                reason,
                deliveries,
                producer == null ? "unknown" : producer,
                headers,
                message.payload(),
                instant(message.timeNanos()),
                at);
    }

    private static String groupOf(String consumer) {
        return consumer.replace('#', '.');
    }

    /// @param offsetNanos what makes ticks a time since 1970
    private static List<Delivery> deliveries(List<FailedDelivery> trail, String group, long offsetNanos) {
        return trail.stream()
                .map(delivery -> new Delivery(
                        group,
                        instant(delivery.ticks() + offsetNanos),
                        delivery.reader() == null
                                ? ""
                                : delivery.reader().client().name(),
                        delivery.outcome()))
                .toList();
    }

    private List<Letter> writeNew(List<Letter> all) {
        return writeLocked(all, refused::add);
    }

    private List<Letter> writeRefused(List<Letter> all) {
        List<Letter> left = new ArrayList<>();
        left.addAll(writeLocked(all, left::add));
        return left;
    }

    private List<Letter> writeLocked(List<Letter> all, Consumer<Letter> onRefused) {
        rowsLock.readLock().lock();
        try {
            return write(all, onRefused);
        } finally {
            rowsLock.readLock().unlock();
        }
    }

    /// Writes rows: together, or one by one when one of them is refused, so that it does not keep the others out.
    ///
    /// @param onRefused takes each letter that is refused for its own contents
    /// @return the letters that wait for the database
    private List<Letter> write(List<Letter> all, Consumer<Letter> onRefused) {
        // With its stream a station's rows have gone too.
        Map<Boolean, List<Letter>> wanted = all.stream().collect(Collectors.partitioningBy(this::isWanted));
        settle(wanted.getOrDefault(false, List.of()));
        List<Letter> batch = wanted.getOrDefault(true, List.of());
        DeadLetterStore rows = store.orElseThrow();
        List<Letter> left = new ArrayList<>();
        List<Letter> waiting = new ArrayList<>();
        try {
            rows.addAll(batch.stream().map(Letter::row).toList());
        } catch (MetadataException together) {
            MetadataException problem = together;
            for (Letter letter : batch) {
                if (problem.isTemporary()) {
                    left.add(letter);
                    waiting.add(letter);
                    continue;
                }
                try {
                    rows.add(letter.row());
                } catch (MetadataException alone) {
                    problem = alone;
                    left.add(letter);
                    if (alone.isTemporary()) {
                        waiting.add(letter);
                    } else {
                        refusal = refusal(alone);
                        onRefused.accept(letter);
                    }
                }
            }
            if (!left.isEmpty()) {
                LOG.warn(
                        "Failed to write dead letters to the database ({} queued, the oldest from station {}); will retry: {}",
                        left.size() + unwritten.size(),
                        left.getFirst().row().station(),
                        problem.getMessage());
            }
        }
        written.add(batch.size() - left.size());
        List<Letter> done = new ArrayList<>();
        for (Letter letter : batch) {
            if (left.contains(letter)) {
                continue;
            }
            if (copy(letter) == null) {
                done.add(letter);
            } else {
                uncopied.add(letter);
            }
        }
        settle(done);
        return waiting;
    }

    private static DatabaseFault refusal(MetadataException cause) {
        String reason = cause.fault().map(DatabaseFault::text).orElse("See the node's log.");
        return new DatabaseFault(
                DatabaseFault.Cause.REJECTED,
                "A dead letter cannot be stored. " + reason,
                "See PostgreSQL's log, and undo any change to Stationmaster's tables. The node keeps trying.");
    }

    private boolean isWanted(Letter letter) {
        long stream = letter.row().streamId();
        return stream == 0 || directory.stream(stream) != null;
    }

    private List<Letter> copy(List<Letter> batch) {
        List<CompletableFuture<Boolean>> sent = new ArrayList<>();
        for (Letter letter : batch) {
            Message copy = copy(letter);
            sent.add(copy == null ? CompletableFuture.completedFuture(true) : copies.store(copy));
        }
        List<Letter> left = new ArrayList<>();
        List<Letter> done = new ArrayList<>();
        for (int i = 0; i < batch.size(); i++) {
            (sent.get(i).join() ? done : left).add(batch.get(i));
        }
        settle(done);
        return left;
    }

    /// The copy for the station's dead-letter station, null when there is none. The same letter has the same id and
    /// partition each time, so that one sent twice is stored once.
    private @Nullable Message copy(Letter letter) {
        StationRef source = directory.station(letter.row().station());
        String name = source == null ? "" : source.settings().dlsStation();
        StationRef target =
                source == null || name.isEmpty() || name.equals(source.name()) ? null : directory.station(name);
        if (source == null || target == null || letter.copyId().isEmpty() || isCopy(letter.headers())) {
            return null;
        }
        boolean schema = letter.row().kind() == dev.stationmaster.metadata.DeadLetter.Kind.SCHEMA;
        List<Header> headers = headersOfCopy(letter.headers());
        headers.replaceAll(header -> List.of("station", "type").contains(header.name())
                ? new Header("original-" + header.name(), header.value())
                : header);
        headers.add(new Header("station", source.name()));
        headers.add(new Header("type", schema ? "failed_schema" : "unacked"));
        headers.add(new Header(MESSAGE_ID, letter.copyId()));
        int partition = 1
                + Math.floorMod(letter.copyId().hashCode(), target.partitions().size());
        String subject = PartitionNames.subject(target.internalName(), partition);
        return new Message(subject, "", HeaderBlock.of(headers), letter.row().payload());
    }

    /// The message's own headers without those that are orders to the stream it was sent to, a roll-up for one. Its id
    /// stays readable under another name.
    private static List<Header> headersOfCopy(byte[] block) {
        List<Header> headers = new ArrayList<>();
        for (Header header : HeaderBlock.exactHeaders(block)) {
            String name = header.name().toLowerCase(Locale.ROOT);
            if (name.equals(MESSAGE_ID) || name.equals("nats-" + MESSAGE_ID)) {
                headers.add(new Header("original-" + MESSAGE_ID, header.value()));
            } else if (!name.startsWith("nats-")) {
                headers.add(header);
            }
        }
        return headers;
    }

    /// A copy that failed again goes no further, so that two stations can not send each other copies for ever. Its
    /// message ID marks it, because an application may use the names of the other headers.
    private static boolean isCopy(byte[] headers) {
        String id = headers.length == 0 ? null : HeaderBlock.value(headers, MESSAGE_ID);
        return id != null && id.startsWith(RESENT + "_");
    }

    private void settle(List<Letter> letters) {
        Map<GroupScope, List<Long>> outboxes = new HashMap<>();
        for (Letter letter : letters) {
            GroupScope outbox = letter.outbox();
            if (outbox == null) {
                looseBytes.addAndGet(-letter.bytes());
                letter.onDone().run();
            } else {
                outboxes.computeIfAbsent(outbox, ignored -> new ArrayList<>()).add(letter.outboxId());
            }
        }
        outboxes.forEach((outbox, ids) -> {
            long[] done = ids.stream().mapToLong(Long::longValue).toArray();
            outbox.execute(() -> {
                ids.forEach(id -> taken.remove(new Key(outbox, id)));
                tellDone(outbox, done);
            });
        });
    }

    /// Lets the outbox forget letters. Who leads after us finds them there again when our word is lost.
    private static void tellDone(GroupScope context, long[] outboxIds) {
        context.propose(new PartitionCommand.OutboxDone(outboxIds), outcome -> {
            if (outcome instanceof Outcome.Unknown && context.isLeader()) {
                context.schedule(RETELL_NANOS, () -> tellDone(context, outboxIds));
            }
        });
    }

    private static Instant instant(long nanos) {
        return Instant.ofEpochSecond(Math.floorDiv(nanos, 1_000_000_000L), Math.floorMod(nanos, 1_000_000_000L));
    }

    private static Map<String, List<String>> headerMap(byte[] block) {
        Map<String, List<String>> headers = new LinkedHashMap<>();
        if (block.length > 0) {
            for (Header header : HeaderBlock.exactHeaders(block)) {
                headers.computeIfAbsent(header.name(), ignored -> new ArrayList<>())
                        .add(header.value());
            }
        }
        return headers;
    }

    static List<Header> headerList(Map<String, List<String>> headers) {
        List<Header> list = new ArrayList<>();
        headers.forEach((name, values) -> values.forEach(value -> list.add(new Header(name, value))));
        return list;
    }

    /// Dead letters recorded since the start, one for each group that failed a message.
    public long written() {
        return written.sum();
    }

    @Override
    public void addExpected(int count) {
        expected.addAndGet(count);
    }

    @Override
    public int backlog() {
        return expected.get() + waiting();
    }

    /// Dead letters that this node has not yet stored or copied, including those that are being written.
    public int waiting() {
        return unwritten.unfinished() + refused.unfinished() + uncopied.unfinished();
    }

    /// Why the database refuses some dead letters, while any of them waits.
    public Optional<DatabaseFault> fault() {
        return refused.unfinished() == 0 ? Optional.empty() : Optional.ofNullable(refusal);
    }

    /// The threads that write, for who looks whether they get on.
    public Stream<Worker> workers() {
        return Stream.of(unwritten.worker(), refused.worker(), uncopied.worker(), goneStreams.worker());
    }

    /// What is left waits in its outbox for whoever leads next.
    @Override
    public void close() {
        unwritten.close();
        refused.close();
        uncopied.close();
        goneStreams.close();
    }
}
