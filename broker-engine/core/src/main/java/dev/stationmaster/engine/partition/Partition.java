package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.consumer.ConsumerConfig;
import dev.stationmaster.engine.consumer.ConsumerPosition;
import dev.stationmaster.engine.consumer.ConsumerProgress;
import dev.stationmaster.engine.consumer.ConsumerStart;
import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.image.Fields;
import dev.stationmaster.engine.message.InternalRecords;
import dev.stationmaster.engine.message.RemovalCause;
import dev.stationmaster.engine.message.ReplayTicket;
import dev.stationmaster.engine.message.ResentCopies;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.sequence.SequenceSet;
import dev.stationmaster.engine.storage.DamagedRecordException;
import dev.stationmaster.engine.storage.FlushTarget;
import dev.stationmaster.engine.storage.RecordHead;
import dev.stationmaster.engine.storage.SegmentCompaction;
import dev.stationmaster.engine.storage.SegmentLog;
import dev.stationmaster.engine.storage.StorageException;
import dev.stationmaster.engine.stream.AppendResult;
import dev.stationmaster.engine.stream.HeaderRules;
import dev.stationmaster.engine.stream.MessageTimers;
import dev.stationmaster.engine.stream.OriginCopy;
import dev.stationmaster.engine.stream.RemovalTrail;
import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.engine.stream.StreamState;
import dev.stationmaster.engine.stream.SubjectFilter;
import dev.stationmaster.engine.stream.SubjectLookup;
import dev.stationmaster.engine.stream.SubjectPage;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One stream with its consumers and files, as replicated state: what apply changes and the leader reads.
///
/// Every change depends on the state, the command and the group time alone; the same commands on the same image give
/// the same image. A user's mistake is a [Outcome.Refused]. A broken invariant *halts* the partition: it keeps its
/// files and answers an error from then on, alike on every replica. A [StorageException] is local and passes through:
/// the replica must not go beyond that entry.
///
/// After the commands of an entry comes [#flushWrites], then the outcomes are answered. For a checkpoint:
/// [#writeImage] on the loop, then the [#dirtyFiles] are flushed, then the checkpoint is made durable, then
/// [#onCheckpointDurable] on the loop.
///
/// Confined to the group loop.
public final class Partition implements PartitionView {
    private static final Logger LOG = LoggerFactory.getLogger(Partition.class);
    private static final int VERSION = 1;

    private final long streamId;
    private final long createdNanos;
    private final StreamFiles files;
    private final ConsumerTable consumers;
    private final StreamState stream;
    private final StreamReads reads;
    private final Backlogs backlogs;
    private final StreamLedgers ledgers;
    private final ConsumerCommands consumerCommands;
    private final ResendCommands resends;
    private final StreamPurges purges;
    private String halted = "";
    private @Nullable StreamTap tap;

    /// A message past its last delivery for one consumer, with its own copy.
    ///
    /// @param reason what the consumer said, `""` for too many deliveries
    public record ExhaustedMessage(String consumer, int deliveries, String reason, StoredMessage message) {}

    private Partition(
            long streamId, long createdNanos, StreamFiles files, ConsumerTable consumers, StreamState stream) {
        this.streamId = streamId;
        this.createdNanos = createdNanos;
        this.files = files;
        this.consumers = consumers;
        this.stream = stream;
        this.reads = new StreamReads(stream, files);
        this.backlogs = new Backlogs(stream, reads, files);
        this.ledgers = new StreamLedgers(stream, consumers, backlogs);
        this.resends = new ResendCommands(stream, files, consumers, backlogs);
        this.consumerCommands = new ConsumerCommands(this, reads, backlogs, resends);
        this.purges = new StreamPurges(stream, reads, consumers);
        stream.observeRemovals(ledgers);
        files.limitTo(stream.config().maxBytes());
    }

    /// A new stream without messages. The directory is its own and is made; old files in it are removed.
    public static Partition create(long streamId, StreamConfig config, long groupTimeNanos, Path directory) {
        return create(streamId, config, groupTimeNanos, directory, SegmentLog.SEGMENT_BYTES_MAX);
    }

    static Partition create(
            long streamId, StreamConfig config, long groupTimeNanos, Path directory, int segmentBytesMax) {
        ConsumerTable consumers = new ConsumerTable();
        StreamFiles files = StreamFiles.create(directory, streamId, consumers, segmentBytesMax);
        StreamState stream = StreamState.create(streamId, config, groupTimeNanos, files, files, consumers);
        return new Partition(streamId, groupTimeNanos, files, consumers, stream);
    }

    /// The stream as an image holds it: files are cut back to the lengths named there, others are removed.
    ///
    /// @throws StorageException when a file lacks what the image names
    /// @throws IOException when the image itself cannot be read
    public static Partition restore(DataInput image, Path directory) throws IOException {
        return restore(image, directory, SegmentLog.SEGMENT_BYTES_MAX);
    }

    static Partition restore(DataInput image, Path directory, int segmentBytesMax) throws IOException {
        Fields.requireVersion(image, VERSION, "a partition's checkpoint");
        long streamId = image.readLong();
        long createdNanos = image.readLong();
        String halted = Fields.readText(image);
        ConsumerTable consumers = new ConsumerTable();
        StreamFiles files = StreamFiles.restore(image, directory, streamId, consumers, segmentBytesMax);
        StreamState stream = StreamState.read(image, files, files, consumers);
        consumers.read(image);
        restoreSubjects(stream, files.log(), directory);
        for (long file : files.ids().files()) {
            files.ids().visit(file, entry -> stream.restoreId(file, StreamFiles.entry(entry)));
        }
        Partition partition = new Partition(streamId, createdNanos, files, consumers, stream);
        partition.halted = halted;
        return partition;
    }

    private static void restoreSubjects(StreamState stream, SegmentLog log, Path directory) {
        long[] found = {0};
        log.forEachStretch(stretch -> {
            if (stretch.live() == stretch.records()) {
                stretch.subjects().forEach(count -> {
                    stream.restoreSubject(count.subject(), count.records(), count.first(), count.last());
                    found[0] += count.records();
                });
            } else if (stretch.live() > 0) {
                log.visit(stretch.first(), stretch.last(), SubjectFilter.ALL, sequence -> {
                    if (stream.has(sequence)) {
                        stream.restoreSubject(log.subjectOf(sequence), 1, sequence, sequence);
                        found[0]++;
                    }
                    return true;
                });
            }
        });
        if (found[0] != stream.messages()) {
            throw new StorageException(
                    "the files have " + found[0] + " messages, but the checkpoint expects " + stream.messages(),
                    directory,
                    0,
                    null);
        }
    }

    /// Captures everything small and hands written bytes to the system.
    ///
    /// @return token of this image for [#onCheckpointDurable]
    public long writeImage(DataOutput out) throws IOException {
        out.writeByte(VERSION);
        out.writeLong(streamId);
        out.writeLong(createdNanos);
        Fields.writeText(out, halted);
        long image = files.writeImage(out);
        stream.write(out);
        consumers.write(out);
        return image;
    }

    /// What must be flushed before a checkpoint with the image captured last may be made durable.
    public List<FlushTarget> dirtyFiles() {
        return files.dirtyFiles();
    }

    Optional<FlushTarget> takeGrownFile() {
        return files.segments().takeGrownFile();
    }

    /// A checkpoint with this image is durable: files that it does not name are unlinked. Tokens of images that never
    /// became durable may be left out.
    public void onCheckpointDurable(long image) {
        files.onCheckpointDurable(image);
    }

    /// Hands all messages appended so far to the system, with a call or two. Due at the end of each entry.
    public void flushWrites() {
        files.flushWrites();
    }

    long bytes() {
        return stream.bytes();
    }

    SegmentCompaction compaction() {
        return files.compaction();
    }

    boolean tryStartCompaction(long spareDiskBytes) {
        return files.tryStartCompaction(spareDiskBytes);
    }

    /// One step of a running compaction, between two entries.
    SegmentCompaction.Progress compact(int budgetBytes) {
        return files.compact(stream, budgetBytes);
    }

    /// Closes files; nothing is removed.
    public void close() {
        files.close();
    }

    public Outcome append(PartitionCommand.Append command, long groupTimeNanos) {
        return append(command.subject(), command.headers(), command.payload(), command.rules(), groupTimeNanos);
    }

    /// Appends one message of a station. The arrays are only read.
    public Outcome append(String subject, byte[] headers, byte[] payload, long groupTimeNanos) {
        return append(subject, headers, payload, HeaderRules.STATION, groupTimeNanos);
    }

    /// Appends one message. The arrays are only read.
    public Outcome append(String subject, byte[] headers, byte[] payload, HeaderRules rules, long groupTimeNanos) {
        if (isHalted()) {
            return refuseHalted();
        }
        try {
            return outcome(stream.append(subject, headers, payload, rules, groupTimeNanos));
        } catch (StorageException e) {
            throw e;
        } catch (RuntimeException e) {
            return halt(e);
        }
    }

    /// Appends a message by [HeaderRules#REPLAY].
    Outcome appendReplayed(ReplayTicket ticket, String subject, byte[] headers, byte[] payload, long groupTimeNanos) {
        return change(() -> outcome(resends.append(ticket, subject, headers, payload, groupTimeNanos)));
    }

    /// Appends a message copied from another stream.
    public Outcome appendCopy(
            OriginCopy copy, String subject, byte[] headers, byte[] payload, HeaderRules rules, long groupTimeNanos) {
        return change(() -> outcome(stream.appendCopy(copy, subject, headers, payload, rules, groupTimeNanos)));
    }

    /// Puts a consumer as an archive has it.
    public Outcome restoreConsumer(byte[] image) {
        return change(() -> consumerCommands.restore(image));
    }

    /// All messages of an archive are here.
    public Outcome restored(PartitionCommand.RestoreDone done) {
        return change(() -> {
            stream.restored(
                    done.config(), done.firstSequence(), done.lastSequence(), done.lastTimeNanos(), done.marks());
            files.limitTo(stream.config().maxBytes());
            return Outcome.Done.EMPTY;
        });
    }

    @Override
    public StreamArchive.Head archiveHead(boolean withConsumers) {
        return new StreamArchive.Head(
                config(),
                stream.firstSequence(),
                stream.lastSequence(),
                stream.lastTimeNanos(),
                marksOfArchive(),
                withConsumers ? consumers.images() : List.of());
    }

    private Map<String, Long> marksOfArchive() {
        Map<String, Long> marks = stream.originMarks();
        marks.putIfAbsent(OriginCopy.CREATED, createdNanos);
        return marks;
    }

    @Override
    public String identity() {
        long archived = stream.originMark(OriginCopy.CREATED);
        return Long.toString(archived == 0 ? createdNanos : archived, Character.MAX_RADIX);
    }

    static Outcome outcome(AppendResult result) {
        return switch (result) {
            case AppendResult.Stored(long sequence) -> new Outcome.Stored(sequence);
            case AppendResult.Passed(long sequence) -> new Outcome.Stored(sequence);
            case AppendResult.Duplicate(long original) -> new Outcome.Duplicate(original);
            case AppendResult.Refused(JetStreamError error) -> new Outcome.Refused(error);
        };
    }

    /// Last sequence with exactly this subject, 0 for none.
    long lastSequenceOf(String subject) {
        return stream.lastOf(subject);
    }

    @Override
    public boolean has(long sequence) {
        return stream.has(sequence);
    }

    /// Takes on a whole new configuration and trims to its limits.
    public Outcome update(StreamConfig config, long groupTimeNanos) {
        return change(() -> {
            Optional<JetStreamError> problem = stream.update(config, groupTimeNanos);
            if (problem.isPresent()) {
                return new Outcome.Refused(problem.get());
            }
            files.limitTo(stream.config().maxBytes());
            consumerCommands.dropUnneeded();
            return Outcome.Done.EMPTY;
        });
    }

    public Outcome purge(PartitionCommand.PurgeStream command) {
        Outcome outcome = change(() -> purges.apply(command));
        if (tap != null && outcome instanceof Outcome.Done) {
            // The stream reports no removal for the acknowledged messages, which only the tap still has.
            tap.onDiscarded(0, command.beforeSequence() > 0 ? command.beforeSequence() - 1 : Long.MAX_VALUE);
        }
        return outcome;
    }

    public Outcome deleteMessage(long sequence) {
        return change(() -> {
            Optional<JetStreamError> problem = stream.deleteProblem(sequence);
            if (problem.isPresent()) {
                return new Outcome.Refused(problem.get());
            }
            stream.remove(sequence, RemovalCause.DELETE);
            return Outcome.Done.EMPTY;
        });
    }

    public Outcome putConsumer(PartitionCommand.PutConsumer command, long groupTimeNanos) {
        return change(() -> consumerCommands.put(command, groupTimeNanos));
    }

    /// Whether the consumer has this mark; also when there is none of the name, which has nothing to lose.
    boolean isMarked(String name, String mark) {
        ConsumerEntry entry = consumers.find(name);
        return entry == null || entry.config().mark().equals(mark);
    }

    public Outcome deleteConsumer(String name, long groupTimeNanos) {
        return change(() -> consumerCommands.delete(name, groupTimeNanos));
    }

    /// Puts a consumer elsewhere; the reply says where it was.
    public Outcome moveConsumer(String name, ConsumerPosition to) {
        return change(() -> consumerCommands.move(name, to));
    }

    /// Replaces a consumer's state with that of a new one that starts at this sequence.
    public Outcome resetConsumer(String name, long sequence) {
        return change(() -> consumerCommands.reset(name, sequence));
    }

    /// See [PartitionCommand.SkipLost]. Does nothing if the message is not in the consumer's backlog.
    Outcome skipLost(String name, long sequence) {
        return change(() -> consumerCommands.skipLost(name, sequence));
    }

    /// Ignores the messages that are not in the consumer's backlog.
    Outcome skipMessages(PartitionCommand.SkipMessages command) {
        return change(() -> consumerCommands.skip(command.consumer(), command.cause(), command.ranges()));
    }

    Outcome resolveDeadLetters(PartitionCommand.ResolveDeadLetters command) {
        return change(() -> consumerCommands.resolveDeadLetters(command));
    }

    /// Takes in what a consumer's leader did. Twice, or after a later record, it changes nothing. A consumer that is
    /// gone meanwhile is passed over.
    ///
    /// @param letters takes messages that become dead letters by this record; one that it refuses stays pending
    public void applyProgress(String consumer, ConsumerProgress progress, Predicate<ExhaustedMessage> letters) {
        ConsumerEntry entry = consumers.find(consumer);
        if (entry == null || isHalted()) {
            return;
        }
        change(() -> {
            consumerCommands.applyProgress(entry, progress, letters);
            return Outcome.Done.EMPTY;
        });
    }

    /// Whether records of this consumer change anything.
    boolean takesProgressOf(String consumer) {
        return !isHalted() && consumers.find(consumer) != null;
    }

    /// Group time at which [#expire] has something to do, [Long#MAX_VALUE] for never.
    public long nextDueNanos() {
        return isHalted() ? Long.MAX_VALUE : stream.nextDueNanos();
    }

    /// Lets everything happen that is due at this group time. [#append] does so by itself.
    public void expire(long groupTimeNanos) {
        change(() -> {
            stream.expire(groupTimeNanos);
            return Outcome.Done.EMPTY;
        });
    }

    /// An estimate of the heap that this stream holds for as long as its state is the same.
    long heapBytes() {
        return stream.heapBytes() + files.heapBytes() + consumers.heapBytes();
    }

    /// Whether the subject is new to a stream that has at least so many. From any thread.
    boolean wouldGrowBeyond(int subjects, String subject) {
        return stream.wouldGrowBeyond(subjects, subject);
    }

    /// Whether an invariant broke: the partition only answers an error.
    public boolean isHalted() {
        return !halted.isEmpty();
    }

    /// Runs a change, and halts the partition if it violates an invariant.
    Outcome change(Supplier<Outcome> change) {
        if (isHalted()) {
            return refuseHalted();
        }
        try {
            return change.get();
        } catch (StorageException e) {
            throw e;
        } catch (RuntimeException e) {
            return halt(e);
        }
    }

    private Outcome halt(RuntimeException cause) {
        halted = String.valueOf(cause.getMessage());
        LOG.error(
                "[stream {}] Invariant violated; the stream is halted and its files are preserved",
                config().name(),
                cause);
        return refuseHalted();
    }

    private Outcome refuseHalted() {
        return new Outcome.Refused(JetStreamErrors.STREAM_GENERAL_ERROR.with(
                "err", "stream " + config().name() + " is halted (its messages are preserved): " + halted));
    }

    @Override
    public long streamId() {
        return streamId;
    }

    @Override
    public StreamConfig config() {
        return stream.config();
    }

    @Override
    public long createdNanos() {
        return createdNanos;
    }

    @Override
    public Stats stats() {
        return new Stats(
                stream.messages(),
                stream.bytes(),
                stream.firstSequence(),
                firstTimeNanos(),
                stream.lastSequence(),
                stream.lastTimeNanos(),
                stream.deletedCount(),
                stream.subjectCount());
    }

    private long firstTimeNanos() {
        try {
            return stream.firstTimeNanos();
        } catch (DamagedRecordException _) {
            return files.segments().estimatedTimeOf(stream.firstSequence());
        }
    }

    StreamState state() {
        return stream;
    }

    ConsumerTable consumerTable() {
        return consumers;
    }

    /// Whether the current entry shows [dev.stationmaster.engine.message.Feature#RESEND_ATTEMPTS].
    void setRecordsAttempts(boolean records) {
        stream.exemptCopies(records);
        ledgers.setRecordsAttempts(records);
    }

    StreamLedgers ledgers() {
        return ledgers;
    }

    @Override
    public int provenFeatureLevel() {
        return ledgers.provenFeatureLevel();
    }

    @Override
    public long backlogThrough(String consumer, long sequence) {
        ConsumerEntry entry = consumers.find(consumer);
        return entry == null ? 0 : backlogs.countThrough(entry, sequence);
    }

    @Override
    public Optional<RemovalCause> removalCause(long sequence) {
        return stream.removalCause(sequence);
    }

    @Override
    public long removedThrough() {
        return stream.removedThrough();
    }

    @Override
    public void setTap(@Nullable StreamTap next) {
        tap = next;
        stream.observeRemovals(next == null ? ledgers : new TappedRemovals(stream, ledgers, next));
    }

    @Override
    public @Nullable StreamTap tap() {
        return tap;
    }

    StreamFiles files() {
        return files;
    }

    @Override
    public long lastSequence() {
        return stream.lastSequence();
    }

    @Override
    public @Nullable StoredMessage load(long sequence) {
        return reads.load(sequence);
    }

    @Override
    public @Nullable MessageHead loadHead(long sequence, int payloadBytesMax) {
        return reads.loadHead(sequence, payloadBytesMax);
    }

    @Override
    public boolean isCold(long sequence) {
        return files.segments().isCold(sequence) && stream.has(sequence);
    }

    @Override
    public Supplier<List<RecordHead>> planRead(ReadRange range) {
        return reads.planRead(range);
    }

    @Override
    public long correctedTime(long sequence, long storedNanos) {
        return stream.correctedTime(sequence, storedNanos);
    }

    @Override
    public long nextMessage(long fromInclusive) {
        return stream.nextMessage(fromInclusive);
    }

    @Override
    public long previousMessage(long fromInclusive) {
        return stream.previousMessage(fromInclusive);
    }

    @Override
    public @Nullable StoredMessage loadLast(String pattern) {
        return reads.loadLast(pattern);
    }

    @Override
    public @Nullable StoredMessage loadNext(long fromInclusive, List<String> filters) {
        return reads.loadNext(fromInclusive, filters);
    }

    @Override
    public long next(long fromInclusive, List<String> filters) {
        return reads.next(fromInclusive, filters);
    }

    @Override
    public long timeOfNext(long fromInclusive, List<String> filters) {
        return reads.timeOfNext(fromInclusive, filters);
    }

    @Override
    public long timeOf(long sequence, List<String> filters) {
        return reads.timeOf(sequence, filters);
    }

    @Override
    public long count(long fromInclusive, List<String> filters) {
        return reads.count(fromInclusive, filters);
    }

    @Override
    public MessageTimers timers() {
        return stream.timers();
    }

    @Override
    public RemovalTrail removals() {
        return stream.removals();
    }

    @Override
    public long sequenceAt(long timeNanos) {
        return reads.sequenceAt(timeNanos);
    }

    @Override
    public SequenceSet lastPerSubject(List<String> filters, long throughInclusive, int limit) {
        return reads.lastPerSubject(filters, throughInclusive, limit);
    }

    @Override
    public SubjectPage subjects(String pattern, int offset, int limit) {
        return reads.subjects(pattern, offset, limit);
    }

    @Override
    public SubjectLookup subjectLookup() {
        return stream.subjectLookup();
    }

    @Override
    public long originMark(String source) {
        return stream.originMark(source);
    }

    @Override
    public String originIdentity(String source) {
        return stream.originIdentity(source);
    }

    @Override
    public List<Long> deleted() {
        return stream.deleted();
    }

    @Override
    public ConsumerStart start(ConsumerConfig config) {
        long first = stream.firstSequence();
        long next = stream.lastSequence() + 1;
        return switch (config.deliverPolicy()) {
            case ALL -> ConsumerStart.at(first);
            case LAST -> ConsumerStart.at(startAtLast(config, next));
            case NEW -> ConsumerStart.at(next);
            case BY_START_SEQUENCE -> ConsumerStart.at(Math.clamp(config.startSequence(), first, next));
            case BY_START_TIME -> ConsumerStart.at(reads.sequenceAt(config.startTimeNanos()));
            case LAST_PER_SUBJECT -> {
                SequenceSet chosen = reads.lastPerSubject(withoutCopies(config));
                yield new ConsumerStart(chosen.isEmpty() ? next : chosen.first(), chosen, next - 1);
            }
        };
    }

    private long startAtLast(ConsumerConfig config, long next) {
        long last = stream.lastMatching(SubjectFilter.of(withoutCopies(config)));
        return last == 0 ? next : last;
    }

    private List<String> withoutCopies(ConsumerConfig config) {
        // Below that feature level, the other replicas can start at a schedule.
        return reads.simplified(
                stream.exemptsCopies()
                        ? InternalRecords.selection(config.filters(), "")
                        : ResentCopies.selection(config.filters(), ""));
    }

    @Override
    public boolean hasCopies() {
        return stream.hasCopies();
    }

    @Override
    public boolean hasInternalRecords() {
        return stream.hasInternalRecords();
    }

    @Override
    public @Nullable String subjectOf(long sequence) {
        return has(sequence) ? files.subject(sequence) : null;
    }

    @Override
    public Collection<ConsumerEntry> consumers() {
        return Collections.unmodifiableCollection(consumers.all());
    }

    @Override
    public @Nullable ConsumerView consumer(String name) {
        return consumers.find(name);
    }
}
