package dev.stationmaster.engine.stream;

import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.image.Fields;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.schedule.ScheduleHeaders;
import dev.stationmaster.engine.sequence.SequenceSet;
import dev.stationmaster.engine.storage.OldestMessages;
import dev.stationmaster.engine.stream.StreamConfig.Discard;
import dev.stationmaster.engine.stream.StreamConfig.Retention;
import dev.stationmaster.engine.stream.SubjectTable.Entry;
import dev.stationmaster.engine.time.TimeCorrection;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/// Pure state of one stream: which sequences it has, what they count for, and what an append, a limit, a purge or the
/// passing of group time does to them. Messages lie behind [StoredMessages], ids behind [MessageIds].
///
/// ```
///  sequences   1 … 41 | 42 | 43 | 44 | 45 | 46 | 47 |
///              gone     ^first   deleted       ^last     messages = last - first + 1 - deleted
/// ```
///
/// Every decision depends on this state, the arguments and the given group time alone, so all replicas decide alike.
/// The order of checks is that of JetStream (`processJetStreamMsg` in nats-server). Confined to the group loop.
public final class StreamState {
    /// Version 1 has no marks of origins. Version 3 adds the timers, and is written only if the stream uses them.
    /// Version 4 adds the corrected times, and is written only if there are some.
    private static final int VERSION = 4;

    private static final int VERSION_WITHOUT_CORRECTIONS = 3;

    private static final int VERSION_WITHOUT_TIMERS = 2;

    private static final int HEADERS_MAX = 65_535;

    /// Bytes of a subject that a record has room for.
    private static final int SUBJECT_MAX = 65_535;

    /// More of the oldest messages than this are removed segment by segment instead of one by one.
    private static final int SINGLE_REMOVALS_MAX = 64;

    private final StoredMessages store;
    private final ConsumerInterest interest;
    private final DedupeWindow dedupe;
    private final MessageIdHash hash = new MessageIdHash();
    private final SubjectTable subjects = new SubjectTable();
    private final SequenceSet deleted;
    private final OriginMarks marks = new OriginMarks();
    private final RemovalTrail removals = new RemovalTrail();
    private final MessageExpiry expiry;
    private final CorrectedTimes times = new CorrectedTimes();
    private final long hashKey0;
    private final long hashKey1;
    private StreamConfig config;
    private MessageTimers timers = new MessageTimers();
    private long first;
    private long last;
    private long lastTime;
    private long messages;
    private long bytes;
    private String lastMessageId = "";
    private long consumersGoneSince;

    /// Time of the first message, -1 when it must be looked up.
    private long firstTime = -1;

    /// The highest sequence that a message can have: one follows it, so that what comes after the last is a number too.
    public static final long SEQUENCE_MAX = Long.MAX_VALUE - 1;

    private StreamState(
            StreamConfig config,
            StoredMessages store,
            MessageIds ids,
            ConsumerInterest interest,
            long hashKey0,
            long hashKey1,
            SequenceSet deleted) {
        this.config = config;
        this.store = store;
        this.interest = interest;
        this.dedupe = new DedupeWindow(ids, DedupeWindow.IDS_MAX, times);
        this.hashKey0 = hashKey0;
        this.hashKey1 = hashKey1;
        this.deleted = deleted;
        this.expiry = new MessageExpiry(this, store);
    }

    /// A new stream.
    public static StreamState create(
            long streamId,
            StreamConfig config,
            long groupTimeNanos,
            StoredMessages store,
            MessageIds ids,
            ConsumerInterest interest) {
        StreamState state = new StreamState(config, store, ids, interest, streamId, groupTimeNanos, new SequenceSet());
        state.last = Math.max(0, config.firstSequence() - 1);
        state.first = state.last + 1;
        state.consumersGoneSince = groupTimeNanos;
        return state;
    }

    public StreamConfig config() {
        return config;
    }

    public MessageTimers timers() {
        return timers;
    }

    public MessageExpiry expiry() {
        return expiry;
    }

    private boolean usesTimers() {
        return timers.isStation()
                || config.features().messageTtl()
                || config.features().schedules();
    }

    public long firstSequence() {
        return first;
    }

    public long lastSequence() {
        return last;
    }

    public long lastTimeNanos() {
        return times.timeOf(last, lastTime);
    }

    /// The time of a message whose record has `storedNanos`.
    public long correctedTime(long sequence, long storedNanos) {
        return times.timeOf(sequence, storedNanos);
    }

    /// Removes nothing.
    public void correctTime(TimeCorrection correction) {
        times.pruneBelow(Math.min(Math.min(first, last), dedupe.firstSequence()));
        expiry.correctTime(correction, () -> times.add(correction, last, lastTimeNanos()));
        consumersGoneSince = correction.correct(consumersGoneSince);
        firstTime = -1;
    }

    public long messages() {
        return messages;
    }

    public long bytes() {
        return bytes;
    }

    public long deletedCount() {
        return messages == 0 ? 0 : deleted.count();
    }

    public List<Long> deleted() {
        return messages == 0 ? List.of() : deleted.toList();
    }

    public int subjectCount() {
        return subjects.size();
    }

    /// Whether the stream has a message with this sequence.
    public boolean has(long sequence) {
        return sequence >= first && sequence <= last && messages > 0 && !deleted.contains(sequence);
    }

    /// First message at or above `fromInclusive`, 0 for none.
    public long nextMessage(long fromInclusive) {
        if (messages == 0) {
            return 0;
        }
        long next = deleted.nextAbsent(Math.max(first, fromInclusive));
        return next > last ? 0 : next;
    }

    /// Last message at or below `fromInclusive`, 0 for none.
    public long previousMessage(long fromInclusive) {
        if (messages == 0 || fromInclusive < first) {
            return 0;
        }
        long previous = deleted.previousAbsent(Math.min(last, fromInclusive));
        return previous < first ? 0 : previous;
    }

    /// The newest message, 0 for none.
    public long lastMessage() {
        return previousMessage(last);
    }

    /// Messages in the range; both ends belong to it.
    public long countRange(long fromInclusive, long toInclusive) {
        long from = Math.max(first, fromInclusive);
        long to = Math.min(last, toInclusive);
        return messages == 0 || from > to ? 0 : to - from + 1 - deleted.countRange(from, to);
    }

    /// Group time of the first message, 0 when there is none.
    public long firstTimeNanos() {
        if (messages == 0) {
            return 0;
        }
        if (firstTime < 0) {
            firstTime = store.timeNanos(first);
        }
        return firstTime;
    }

    /// Passes each subject that the filter lets through with its number of messages, in no defined order.
    public void forEachSubject(SubjectFilter filter, ObjLongConsumer<String> action) {
        subjects.forEach(filter, entry -> action.accept(entry.subject, entry.count()));
    }

    public SubjectPage subjectPage(SubjectFilter filter, int offset, int limit) {
        return subjects.page(filter, offset, limit);
    }

    /// Whether the subject is new to a stream that has at least so many. From any thread.
    public boolean wouldGrowBeyond(int subjectCount, String subject) {
        return subjects.wouldGrowBeyond(subjectCount, subject);
    }

    /// Heap of the subjects, message ids, deleted sequences and timers.
    public long heapBytes() {
        return subjects.heapBytes() + dedupe.heapBytes() + deleted.heapBytes() + timers.heapBytes();
    }

    /// Messages with exactly this subject.
    long countOf(String subject) {
        Entry entry = subjects.find(subject);
        return entry == null ? 0 : entry.count();
    }

    /// Last sequence with exactly this subject, 0 for none.
    public long lastOf(String subject) {
        Entry entry = subjects.find(subject);
        return entry == null ? 0 : lastOf(entry);
    }

    /// Last sequence with a subject that the filter lets through, 0 for none.
    public long lastMatching(SubjectFilter filter) {
        if (filter.isAll()) {
            return lastMessage();
        }
        long[] newest = {0};
        subjects.forEach(filter, entry -> {
            // What an entry says is at least its last, so that most need no search.
            if (entry.last() > newest[0]) {
                newest[0] = Math.max(newest[0], lastOf(entry));
            }
        });
        return newest[0];
    }

    /// First sequence with exactly this subject, 0 for none.
    public long firstOf(String subject) {
        Entry entry = subjects.find(subject);
        return entry == null ? 0 : firstOf(entry);
    }

    /// What went lately.
    public RemovalTrail removals() {
        return removals;
    }

    /// Changes whenever a subject comes or goes.
    public long subjectsVersion() {
        return subjects.version();
    }

    /// Appends a message, or refuses it, and removes what the limits then no longer allow.
    public AppendResult append(String subject, byte[] headers, byte[] payload, HeaderRules rules, long timeNanos) {
        return append(subject, headers, payload, rules, timeNanos, true);
    }

    private AppendResult append(
            String subject, byte[] headers, byte[] payload, HeaderRules rules, long timeNanos, boolean checksRollup) {
        expire(timeNanos);
        PublishHeaders asked = headers.length == 0 ? PublishHeaders.NONE : PublishHeaders.parse(headers, rules);
        AppendResult refusal = refusal(subject, headers, payload, asked, timeNanos, checksRollup);
        if (refusal != null) {
            return refusal;
        }
        JetStreamError full = roomProblem(subject, headers, payload);
        if (full != null) {
            return new AppendResult.Refused(full);
        }
        if (rules == HeaderRules.TIMED_STATION) {
            timers.enableForStation();
        }
        return commit(subject, headers, payload, asked, timeNanos);
    }

    /// Why a message is not stored, apart from the stream's limits; null if it is.
    @Nullable
    AppendResult refusal(
            String subject,
            byte[] headers,
            byte[] payload,
            PublishHeaders asked,
            long timeNanos,
            boolean checksRollup) {
        if (config.sealed()) {
            return new AppendResult.Refused(JetStreamErrors.INVALID_OPERATION_ON_SEALED_STREAM);
        }
        if (last >= SEQUENCE_MAX) {
            return sequencesUsedUp();
        }
        if (headers.length > 0 && !asked.equals(PublishHeaders.NONE)) {
            AppendResult decided = checkHeaders(asked, subjects.find(subject), timeNanos, checksRollup);
            if (decided != null) {
                return decided;
            }
        }
        if (StoredSize.utf8Length(subject) > SUBJECT_MAX) {
            return new AppendResult.Refused(JetStreamErrors.BAD_REQUEST);
        }
        JetStreamError tooLarge = checkSize(headers, payload);
        if (tooLarge != null) {
            return new AppendResult.Refused(tooLarge);
        }
        if (asked.messageId() != null && config.duplicateWindowNanos() > 0 && dedupe.isFull()) {
            return new AppendResult.Refused(JetStreamErrors.INSUFFICIENT_RESOURCES);
        }
        long canceled = config.features().schedules() ? scheduleCanceledBy(headers) : 0;
        return canceled != 0 && timers.scheduleNanos(canceled) < 0
                ? new AppendResult.Refused(JetStreamErrors.SCHEDULER_INVALID.about("that subject holds no schedule"))
                : null;
    }

    /// Why a stream that discards new messages has no room for this one; null if it has.
    @Nullable
    JetStreamError roomProblem(String subject, byte[] headers, byte[] payload) {
        return config.discard() == Discard.NEW && isKept(subject, headers)
                ? checkRoom(subjects.find(subject), sizeOf(subject, expiry.withMinimumTtl(headers), payload))
                : null;
    }

    /// The last message on the subject that `Nats-Scheduler` names, 0 for none.
    private long scheduleCanceledBy(byte[] headers) {
        return ScheduleHeaders.PURGE.equals(ScheduleHeaders.value(headers, ScheduleHeaders.NEXT))
                ? lastOf(ScheduleHeaders.value(headers, ScheduleHeaders.SCHEDULER))
                : 0;
    }

    /// Stores a message that [#refusal] has just accepted, or one without a message ID that the stream itself makes.
    AppendResult commit(String subject, byte[] headers, byte[] payload, PublishHeaders asked, long timeNanos) {
        if (!isKept(subject, headers)) {
            pass(timeNanos);
            remember(asked, timeNanos);
            return new AppendResult.Passed(last);
        }
        if (usesTimers()) {
            storeTimed(subject, expiry.withMinimumTtl(headers), payload, timeNanos);
        } else {
            store(subject, headers, payload, timeNanos, sizeOf(subject, headers, payload));
        }
        long sequence = last;
        remember(asked, timeNanos);
        rollUp(asked, subject, sequence);
        enforceSubjectLimit(subject);
        enforceLimits();
        return new AppendResult.Stored(sequence);
    }

    private void storeTimed(String subject, byte[] headers, byte[] payload, long timeNanos) {
        if (config.features().schedules() && !timers.isSuspended()) {
            long canceled = scheduleCanceledBy(headers);
            if (canceled != 0) {
                remove(canceled);
            } else if (ScheduleHeaders.value(headers, ScheduleHeaders.SCHEDULER).isEmpty()) {
                // Only the last message of a subject holds a schedule.
                timers.stopSchedule(lastOf(subject));
            }
        }
        long size = sizeOf(subject, headers, payload);
        store(subject, headers, payload, timeNanos, size);
        timers.onStored(config.features(), last, timeNanos, subject, headers, size);
    }

    /// Stores an occurrence of a schedule. Only the limits that remove older messages apply.
    public AppendResult appendOccurrence(String subject, byte[] headers, byte[] payload, long timeNanos) {
        return last >= SEQUENCE_MAX
                ? sequencesUsedUp()
                : commit(subject, headers, payload, PublishHeaders.parse(headers, HeaderRules.PLAIN), timeNanos);
    }

    /// Why an atomic batch is refused, empty if [#appendOfBatch] can store each of its messages.
    public Optional<JetStreamError> batchProblem(List<Message> batch, long timeNanos) {
        return Optional.ofNullable(new AtomicBatchCheck(this, timeNanos).problem(batch));
    }

    /// Stores the next message of a batch that has no [#batchProblem].
    public AppendResult appendOfBatch(Message message, long timeNanos) {
        PublishHeaders asked = PublishHeaders.parse(message.headers(), HeaderRules.PLAIN);
        if (asked.messageId() != null) {
            hash.hash(hashKey0, hashKey1, asked.messageId().getBytes(StandardCharsets.UTF_8));
        }
        return commit(message.subject(), message.headers(), message.payload(), asked, timeNanos);
    }

    /// Whether the sequences and the duplicate window have room for so many more messages and IDs.
    boolean hasRoomFor(int messageCount, int idCount) {
        return messageCount <= SEQUENCE_MAX - last && dedupe.hasRoomFor(idCount);
    }

    long sizeOf(String subject, byte[] headers, byte[] payload) {
        return StoredSize.of(config.storage(), StoredSize.utf8Length(subject), headers.length, payload.length);
    }

    private boolean isKept(String subject, byte[] headers) {
        return config.retention() != Retention.INTEREST || isWanted(subject) || timers.retains(subject, headers);
    }

    /// Appends a message copied from another stream, as the next link of its source's chain. A mirror gives it the
    /// sequence and time that it has at its origin.
    public AppendResult appendCopy(
            OriginCopy copy, String subject, byte[] headers, byte[] payload, HeaderRules rules, long timeNanos) {
        return marks.take(
                copy,
                () -> copy.isMirror()
                        ? appendMirrored(copy, subject, headers, payload, rules, timeNanos)
                        : append(subject, headers, payload, rules, timeNanos, copy.early()));
    }

    private AppendResult appendMirrored(
            OriginCopy copy, String subject, byte[] headers, byte[] payload, HeaderRules rules, long timeNanos) {
        if (rules == HeaderRules.TIMED_STATION) {
            timers.enableForStation();
        }
        timers.setSuspended(copy.isRestored() && usesTimers());
        expire(timeNanos);
        if (config.sealed() && !copy.isRestored()) {
            return new AppendResult.Refused(JetStreamErrors.INVALID_OPERATION_ON_SEALED_STREAM);
        }
        if (copy.sequence() <= last) {
            return new AppendResult.Duplicate(last);
        }
        if (copy.sequence() > SEQUENCE_MAX) {
            return sequencesUsedUp();
        }
        // What an archive holds was allowed when it was stored.
        JetStreamError tooLarge = copy.isRestored() ? null : checkSize(headers, payload);
        int subjectBytes = StoredSize.utf8Length(subject);
        if (tooLarge != null || subjectBytes > SUBJECT_MAX) {
            return new AppendResult.Refused(tooLarge == null ? JetStreamErrors.BAD_REQUEST : tooLarge);
        }
        long size = StoredSize.of(config.storage(), subjectBytes, headers.length, payload.length);
        JetStreamError full = config.discard() == Discard.NEW ? checkRoom(subjects.find(subject), size) : null;
        if (full != null) {
            return new AppendResult.Refused(full);
        }
        skipTo(copy.sequence() - 1);
        if (!isKept(subject, headers)) {
            pass(copy.timeNanos());
            return new AppendResult.Passed(last);
        }
        if (usesTimers()) {
            storeTimed(subject, headers, payload, copy.timeNanos());
        } else {
            store(subject, headers, payload, copy.timeNanos(), size);
        }
        if (copy.source().equals(OriginCopy.ARCHIVE_WITH_IDS)) {
            rememberRestored(headers, rules, Math.min(copy.timeNanos(), timeNanos), timeNanos);
        }
        long sequence = last;
        PublishHeaders asked =
                headers.length == 0 ? PublishHeaders.NONE : PublishHeaders.parse(headers, HeaderRules.PLAIN);
        rollUp(asked, subject, sequence);
        enforceSubjectLimit(subject);
        enforceLimits();
        return new AppendResult.Stored(sequence);
    }

    /// Sequences up to here go by without messages.
    private void skipTo(long sequence) {
        if (sequence <= last) {
            return;
        }
        if (messages > 0) {
            deleted.addRange(last + 1, sequence);
        } else {
            first = sequence + 1;
        }
        last = sequence;
    }

    /// All messages of an archive are here: takes on the settings and what else the stream had.
    public void restored(
            StreamConfig settings, long firstSequence, long lastSequence, long time, Map<String, Long> originMarks) {
        skipTo(lastSequence);
        if (messages == 0) {
            first = Math.max(1, Math.clamp(firstSequence, 1, last + 1));
        }
        lastTime = Math.max(lastTime, time);
        config = settings;
        timers.setSuspended(false);
        marks.replace(originMarks);
    }

    /// Stores a message of a stream that is moving here. No limit applies: the source decides what is removed.
    public void importMessage(long sequence, long timeNanos, String subject, byte[] headers, byte[] payload) {
        if (messages == 0) {
            last = sequence - 1;
        }
        skipTo(sequence - 1);
        store(subject, headers, payload, timeNanos, sizeOf(subject, headers, payload));
    }

    /// Remembers a message ID of a stream that is moving here.
    public void importId(MessageIds.Entry id) {
        dedupe.add(id.hashHigh(), id.hashLow(), id.sequence(), id.timeNanos(), config.duplicateWindowNanos());
    }

    /// Removes the imported messages that the source has removed since, and continues with the source's state.
    public void completeImport(StreamState source) {
        removeThrough(source.messages == 0 ? last : source.first - 1);
        for (long at = nextMessage(0); at != 0; ) {
            long removed = source.deleted.next(at);
            if (has(removed)) {
                remove(removed);
            }
            at = removed == 0 ? 0 : nextMessage(removed + 1);
        }
        skipTo(source.last);
        last = source.last;
        if (messages == 0) {
            first = source.messages == 0 ? source.first : last + 1;
        }
        lastTime = source.lastTime;
        times.copyFrom(source.times);
        firstTime = -1;
        timers = source.timers;
        lastMessageId = source.lastMessageId;
        consumersGoneSince = source.consumersGoneSince;
        marks.replace(source.marks.toMap());
        config = source.config.withReplicas(config.replicas());
    }

    /// How far each origin was copied, by source.
    public Map<String, Long> originMarks() {
        return marks.toMap();
    }

    /// Sequence at the origin of the last message taken from this source, 0 for none.
    public long originMark(String source) {
        return marks.of(source);
    }

    /// Identity of the stream that was copied last from this source, `""` when it is not known.
    public String originIdentity(String source) {
        return marks.identityOf(source);
    }

    private @Nullable AppendResult checkHeaders(
            PublishHeaders asked, @Nullable Entry entry, long timeNanos, boolean checksRollup) {
        if (asked.expectedStream() != null && !asked.expectedStream().equals(config.name())) {
            return new AppendResult.Refused(JetStreamErrors.EXPECTED_STREAM_DOES_NOT_MATCH);
        }
        if (asked.messageId() != null && config.duplicateWindowNanos() > 0) {
            hash.hash(hashKey0, hashKey1, asked.messageId().getBytes(StandardCharsets.UTF_8));
            long original = dedupe.find(hash.high(), hash.low(), timeNanos, config.duplicateWindowNanos());
            if (original != 0) {
                return new AppendResult.Duplicate(original);
            }
        }
        if (asked.expectedLastSubjectSequence() != null) {
            long lastOfSubject = asked.expectedSubject() != null
                    ? lastMatching(SubjectFilter.of(List.of(asked.expectedSubject())))
                    : entry == null ? 0 : lastOf(entry);
            if (!isNumber(asked.expectedLastSubjectSequence(), lastOfSubject)) {
                return wrongLast(lastOfSubject);
            }
        }
        if (asked.expectedLastSequence() != null && !isNumber(asked.expectedLastSequence(), last)) {
            return wrongLast(last);
        }
        if (asked.expectedLastMessageId() != null
                && !asked.expectedLastMessageId().equals(lastMessageId)) {
            return new AppendResult.Refused(JetStreamErrors.WRONG_LAST_MSG_ID.with("id", lastMessageId));
        }
        if (asked.rollup() != null && checksRollup) {
            return checkRollup(asked.rollup());
        }
        return null;
    }

    private @Nullable AppendResult checkRollup(String rollup) {
        if (!config.allowRollup() || config.denyPurge()) {
            return new AppendResult.Refused(JetStreamErrors.GENERIC_10111.with("err", "rollup not permitted"));
        }
        if (!rollup.equals("sub") && !rollup.equals("all")) {
            return new AppendResult.Refused(
                    JetStreamErrors.GENERIC_10111.with("err", "rollup value invalid: \"" + rollup + "\""));
        }
        return null;
    }

    private @Nullable JetStreamError checkSize(byte[] headers, byte[] payload) {
        if (config.maxMessageSize() >= 0 && (long) headers.length + payload.length > config.maxMessageSize()) {
            return JetStreamErrors.MESSAGE_SIZE_EXCEEDS_MAXIMUM_ALLOWED;
        }
        return headers.length > HEADERS_MAX
                ? JetStreamErrors.HEADER_SIZE_EXCEEDS_MAXIMUM_ALLOWED_OF_64K.about("got " + headers.length + " bytes")
                : null;
    }

    private boolean isWanted(String subject) {
        return interest.hasConsumers() ? interest.wants(subject) : config.holdWithoutConsumersNanos() > 0;
    }

    /// Discard new: refuses what does not fit, unless it replaces the oldest message of its subject.
    private @Nullable JetStreamError checkRoom(@Nullable Entry entry, long size) {
        boolean replaces =
                entry != null && config.maxMessagesPerSubject() > 0 && entry.count() >= config.maxMessagesPerSubject();
        if (replaces && config.discardNewPerSubject()) {
            return JetStreamErrors.GENERIC_10077.with("err", "maximum messages per subject exceeded");
        }
        if (config.maxMessages() > 0 && messages >= config.maxMessages() && !replaces) {
            return JetStreamErrors.GENERIC_10077.with("err", "maximum messages exceeded");
        }
        if (config.maxBytes() > 0 && bytes + size > config.maxBytes()) {
            boolean roomAfter = entry != null && replaces && bytes + size - sizeOf(firstOf(entry)) <= config.maxBytes();
            if (!roomAfter) {
                return JetStreamErrors.GENERIC_10077.with("err", "maximum bytes exceeded");
            }
        }
        return null;
    }

    /// The sequence goes by without a message.
    private void pass(long timeNanos) {
        last++;
        lastTime = timeNanos;
        if (messages == 0) {
            first = last + 1;
        } else {
            deleted.add(last);
        }
    }

    private void store(String subject, byte[] headers, byte[] payload, long timeNanos, long size) {
        store.append(last + 1, timeNanos, subject, headers, payload, size);
        last++;
        lastTime = timeNanos;
        if (messages == 0) {
            first = last;
            firstTime = timeNanos;
        }
        messages++;
        bytes += size;
        subjects.onStored(subject, 1, last, last);
    }

    private void remember(PublishHeaders asked, long timeNanos) {
        String id = asked.messageId();
        lastMessageId = id == null ? "" : id;
        if (id != null && config.duplicateWindowNanos() > 0) {
            dedupe.add(hash.high(), hash.low(), last, timeNanos, config.duplicateWindowNanos());
        }
    }

    private void rememberRestored(byte[] headers, HeaderRules rules, long storedNanos, long timeNanos) {
        if (headers.length == 0 || timeNanos - storedNanos >= config.duplicateWindowNanos() || dedupe.isFull()) {
            return;
        }
        PublishHeaders asked = PublishHeaders.parse(headers, rules);
        if (asked.messageId() != null) {
            hash.hash(hashKey0, hashKey1, asked.messageId().getBytes(StandardCharsets.UTF_8));
        }
        remember(asked, storedNanos);
    }

    /// A copy may ask for what this stream does not allow: it is stored as any other.
    private void rollUp(PublishHeaders asked, String subject, long sequence) {
        if (asked.rollup() == null || !config.allowRollup() || config.denyPurge()) {
            return;
        }
        if (asked.rollup().equals("all")) {
            removeBelow(sequence);
        } else if (asked.rollup().equals("sub")) {
            trimSubject(subjects.find(subject), 1);
        }
    }

    private void enforceSubjectLimit(String subject) {
        if (config.maxMessagesPerSubject() > 0) {
            trimSubject(subjects.find(subject), config.maxMessagesPerSubject());
        }
    }

    /// Removes all but the subject's newest `keep` messages, at least one.
    private void trimSubject(@Nullable Entry entry, long keep) {
        if (subjects.size() == 1) {
            trimTo(keep);
        }
        while (entry != null && entry.count() > keep) {
            remove(firstOf(entry));
        }
    }

    private void enforceLimits() {
        if (!timers.retained().sequences().isEmpty()) {
            enforceLimitsAroundRetained();
            return;
        }
        if (config.maxMessages() > 0) {
            trimTo(config.maxMessages());
        }
        for (int removed = 0; config.maxBytes() > 0 && bytes > config.maxBytes() && messages > 0; removed++) {
            if (removed < SINGLE_REMOVALS_MAX) {
                remove(first);
            } else {
                removeFromFirstSegment(last, bytes - config.maxBytes());
            }
        }
    }

    private void enforceLimitsAroundRetained() {
        long retained = timers.retained().sequences().count();
        while ((config.maxMessages() > 0 && messages - retained > config.maxMessages())
                || (config.maxBytes() > 0 && bytes - timers.retainedBytes() > config.maxBytes())) {
            remove(timers.retained().oldestOther(this::nextMessage));
        }
    }

    /// Removes all but the newest `keep` messages, at least one.
    private void trimTo(long keep) {
        if (messages - keep > SINGLE_REMOVALS_MAX) {
            removeThrough(firstOfNewest(keep) - 1);
        }
        while (messages > keep) {
            remove(first);
        }
    }

    /// The oldest of the newest `count` messages.
    private long firstOfNewest(long count) {
        long low = first;
        for (long high = last; low < high; ) {
            long middle = (low + high + 1) >>> 1;
            if (countRange(middle, last) >= count) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /// Removes what has grown too old at this group time, and ids that have left the window.
    public void expire(long timeNanos) {
        long age = config.maxAgeNanos();
        if (age > 0) {
            removeOlder(age, timeNanos);
        }
        long hold = holdNanos();
        if (hold > 0 && consumersGoneSince + hold <= timeNanos) {
            removeOlder(hold, timeNanos);
        }
        expiry.removeExpired(timeNanos);
        dedupe.expire(timeNanos, config.duplicateWindowNanos());
    }

    private void removeOlder(long ageNanos, long timeNanos) {
        if (timeNanos < times.earliestExpiryNanos(ageNanos)) {
            return;
        }
        if (expiry.isSelective()) {
            expiry.removeNotAfter(timeNanos - ageNanos, timeNanos);
        } else {
            removeNotAfter(timeNanos - ageNanos);
        }
    }

    /// Group time at which something is due, [Long#MAX_VALUE] for never.
    public long nextDueNanos() {
        long due = Math.min(dedupe.nextDueNanos(config.duplicateWindowNanos()), expiry.nextTtlNanos());
        if (messages == 0 || (config.maxAgeNanos() <= 0 && holdNanos() <= 0)) {
            return due;
        }
        long oldest = expiry.isSelective() ? expiry.oldestTimeNanos() : firstTimeNanos();
        if (oldest != Long.MAX_VALUE && config.maxAgeNanos() > 0) {
            due = Math.min(due, times.expiryNanos(oldest, config.maxAgeNanos()));
        }
        if (oldest != Long.MAX_VALUE && holdNanos() > 0) {
            due = Math.min(due, times.expiryNanos(Math.max(oldest, consumersGoneSince), holdNanos()));
        }
        return due;
    }

    private long holdNanos() {
        return config.retention() == Retention.INTEREST && !interest.hasConsumers()
                ? config.holdWithoutConsumersNanos()
                : 0;
    }

    /// The last consumer went at this group time.
    public void onConsumersGone(long timeNanos) {
        consumersGoneSince = timeNanos;
    }

    /// Takes on a whole new configuration and trims to its limits.
    ///
    /// @return why it is refused, empty when it is in effect
    public Optional<JetStreamError> update(StreamConfig next, long timeNanos) {
        Optional<JetStreamError> problem = StreamUpdate.problem(config, next);
        if (problem.isPresent()) {
            return problem;
        }
        config = StreamUpdate.effective(config, next);
        if (config.maxMessagesPerSubject() > 0) {
            long keep = config.maxMessagesPerSubject();
            subjects.forEachAbove(keep, entry -> trimSubject(entry, keep));
        }
        enforceLimits();
        expire(timeNanos);
        return Optional.empty();
    }

    /// Why a purge is refused, empty when it is allowed.
    public Optional<JetStreamError> purgeProblem(long beforeSequence, long keep) {
        if (config.sealed()) {
            return Optional.of(JetStreamErrors.INVALID_OPERATION_ON_SEALED_STREAM);
        }
        if (config.denyPurge()) {
            return Optional.of(JetStreamErrors.GENERIC_10110.with("err", "stream purge not permitted"));
        }
        return beforeSequence > 0 && keep > 0 ? Optional.of(JetStreamErrors.BAD_REQUEST) : Optional.empty();
    }

    /// Removes every message below the sequence.
    ///
    /// @return how many
    public long removeBelow(long sequence) {
        long before = messages;
        if (sequence > last) {
            removeAll();
        }
        removeThrough(sequence - 1);
        return before - messages;
    }

    /// Removes every message up to the sequence. Unlike a purge it moves no consumer past them.
    public void removeThrough(long sequence) {
        SequenceSet retained = timers.retained().sequences();
        while (!retained.isEmpty() && retained.first() <= sequence) {
            remove(retained.first());
        }
        while (messages > 0 && first <= sequence) {
            if (Math.min(messages, sequence - first + 1) <= SINGLE_REMOVALS_MAX) {
                remove(first);
            } else {
                removeFromFirstSegment(sequence, Long.MAX_VALUE);
            }
        }
    }

    /// As [#removeThrough], but keeps a station's pending schedules.
    public void releaseThrough(long sequence) {
        if (timers.retained().sequences().isEmpty()) {
            removeThrough(sequence);
            return;
        }
        for (long at = timers.retained().oldestOther(this::nextMessage);
                at != 0 && at <= sequence;
                at = timers.retained().oldestOther(this::nextMessage)) {
            remove(at);
        }
    }

    /// Removes the oldest messages while they are not younger than the time.
    private void removeNotAfter(long timeNanos) {
        for (long removed = 0; messages > 0 && firstTimeNanos() <= timeNanos; removed++) {
            long through = first;
            if (!marks.isEmpty()) {
                // Copies and restored messages keep the times of another clock, which rules out a binary search.
                through = store.endOfSegmentNotAfter(first, timeNanos);
            } else if (removed >= SINGLE_REMOVALS_MAX) {
                through = store.lastNotAfter(timeNanos);
            }
            removeThrough(Math.max(first, through));
        }
    }

    /// Removes messages of the segment that has the first one, up to the sequence or until so many bytes are gone.
    private void removeFromFirstSegment(long toInclusive, long bytesWanted) {
        OldestMessages.Removed removed = store.removeOldest(new Oldest(this, toInclusive, bytesWanted));
        if (removed.messages() == 0) {
            throw new IllegalStateException("stream " + config.name() + " has no segment for message " + first);
        }
        removals.addMany(removed.lastSequence());
        messages -= removed.messages();
        bytes -= removed.bytes();
        firstTime = -1;
        first = messages == 0 ? last + 1 : deleted.nextAbsent(removed.lastSequence() + 1);
        deleted.removeBelow(first);
        timers.onRemovedBelow(first);
        store.onRemovedBelow(first);
    }

    private record Oldest(StreamState stream, long toInclusive, long bytesWanted) implements OldestMessages {
        @Override
        public long nextMessage(long fromInclusive) {
            return stream.nextMessage(fromInclusive);
        }

        @Override
        public boolean countsAllBytes(long from, long to) {
            return stream.config.storage() == StreamConfig.Storage.FILE && stream.countRange(from, to) == to - from + 1;
        }

        @Override
        public long accounted(int recordBytes, boolean hasHeaders) {
            return StoredSize.ofRecord(stream.config.storage(), recordBytes, hasHeaders);
        }

        @Override
        public void onSubject(String subject, long messages, long lastSequence) {
            Entry entry = stream.subjects.find(subject);
            if (entry == null || entry.count() < messages) {
                throw new IllegalStateException(
                        "stream " + stream.config.name() + " has no subject for messages up to " + lastSequence);
            }
            stream.subjects.onOldestRemoved(entry, messages, lastSequence);
        }
    }

    /// Removes all but the newest `keep` messages.
    public long keepNewest(long keep) {
        long before = messages;
        if (keep == 0) {
            removeAll();
        } else {
            trimTo(keep);
        }
        return before - messages;
    }

    private void removeAll() {
        messages = 0;
        bytes = 0;
        first = last + 1;
        firstTime = -1;
        deleted.clear();
        subjects.clear();
        removals.addMany(last);
        timers.onRemovedBelow(first);
        store.onAllRemoved(first);
    }

    /// Why a message may not be deleted, empty when it may.
    public Optional<JetStreamError> deleteProblem(long sequence) {
        if (config.sealed()) {
            return Optional.of(JetStreamErrors.INVALID_OPERATION_ON_SEALED_STREAM);
        }
        if (config.denyDelete()) {
            return Optional.of(JetStreamErrors.GENERIC_10057.with("err", "message delete not permitted"));
        }
        if (sequence <= 0 || sequence > last) {
            return Optional.of(JetStreamErrors.GENERIC_10057.with("err", "stream store EOF"));
        }
        return has(sequence) ? Optional.empty() : Optional.of(JetStreamErrors.SEQUENCE_NOT_FOUND.with("seq", sequence));
    }

    /// Removes a message that the stream has.
    public void remove(long sequence) {
        if (!has(sequence)) {
            throw new IllegalStateException(
                    "stream " + config.name() + " has no message " + sequence + " in " + first + ".." + last);
        }
        Entry entry = subjects.find(store.subject(sequence));
        if (entry == null) {
            throw new IllegalStateException("stream " + config.name() + " has no subject for message " + sequence);
        }
        long size = sizeOf(sequence);
        messages--;
        bytes -= size;
        subjects.onRemoved(entry, sequence);
        removals.add(sequence, entry.subject);
        if (sequence == first) {
            firstTime = -1;
            first = messages == 0 ? last + 1 : deleted.nextAbsent(sequence + 1);
            deleted.removeBelow(first);
        } else {
            deleted.add(sequence);
        }
        timers.onRemoved(sequence, size);
        store.onRemoved(sequence, size);
    }

    /// Bytes that the stream counts for a message that it has.
    public long sizeOf(long sequence) {
        return StoredSize.ofRecord(config.storage(), store.fileBytes(sequence), store.hasHeaders(sequence));
    }

    private long firstOf(Entry entry) {
        if (entry.isFirstStale()) {
            long found = store.next(entry.subject, Math.max(first, entry.first()), last);
            while (found != 0 && !has(found)) {
                found = store.next(entry.subject, found + 1, last);
            }
            entry.setFirst(found);
        }
        return entry.first();
    }

    private long lastOf(Entry entry) {
        if (entry.isLastStale()) {
            long found = store.previous(entry.subject, entry.last(), first);
            while (found != 0 && !has(found)) {
                found = store.previous(entry.subject, found - 1, first);
            }
            entry.setLast(found);
        }
        return entry.last();
    }

    private static boolean isNumber(String text, long expected) {
        try {
            return Long.parseUnsignedLong(text) == expected;
        } catch (NumberFormatException e) {
            return false; // as the real server: what is no number equals no sequence
        }
    }

    private static AppendResult sequencesUsedUp() {
        return new AppendResult.Refused(
                JetStreamErrors.GENERIC_10077.with("err", "the sequence would exceed the limit of " + SEQUENCE_MAX));
    }

    private static AppendResult wrongLast(long actual) {
        return new AppendResult.Refused(JetStreamErrors.WRONG_LAST_SEQUENCE.with("seq", actual));
    }

    public void write(DataOutput out) throws IOException {
        int version = !times.isEmpty() ? VERSION : usesTimers() ? VERSION_WITHOUT_CORRECTIONS : VERSION_WITHOUT_TIMERS;
        out.writeByte(version);
        StreamConfigCodec.write(out, config);
        out.writeLong(hashKey0);
        out.writeLong(hashKey1);
        Fields.writeCount(out, first);
        Fields.writeCount(out, last);
        out.writeLong(lastTime);
        Fields.writeCount(out, messages);
        Fields.writeCount(out, bytes);
        Fields.writeText(out, lastMessageId);
        out.writeLong(consumersGoneSince);
        deleted.write(out);
        marks.write(out);
        if (version > VERSION_WITHOUT_TIMERS) {
            timers.write(out);
        }
        if (version > VERSION_WITHOUT_CORRECTIONS) {
            times.write(out);
        }
    }

    /// The state as an image holds it; subjects and ids are then taken up with [#restoreSubject] and [#restoreId].
    public static StreamState read(DataInput in, StoredMessages store, MessageIds ids, ConsumerInterest interest)
            throws IOException {
        int version = Fields.readVersion(in, VERSION, "a stream's state");
        StreamConfig config = StreamConfigCodec.read(in);
        long key0 = in.readLong();
        long key1 = in.readLong();
        long first = Fields.readCount(in);
        long last = Fields.readCount(in);
        long lastTime = in.readLong();
        long messages = Fields.readCount(in);
        long bytes = Fields.readCount(in);
        String lastMessageId = Fields.readText(in);
        long consumersGoneSince = in.readLong();
        StreamState state = new StreamState(config, store, ids, interest, key0, key1, SequenceSet.read(in));
        state.first = first;
        state.last = last;
        state.lastTime = lastTime;
        state.messages = messages;
        state.bytes = bytes;
        state.lastMessageId = lastMessageId;
        state.consumersGoneSince = consumersGoneSince;
        if (version > 1) {
            state.marks.read(in);
        }
        if (version > VERSION_WITHOUT_TIMERS) {
            state.timers = MessageTimers.read(in);
        }
        if (version > VERSION_WITHOUT_CORRECTIONS) {
            state.times.read(in);
        }
        return state;
    }

    /// Takes up messages of one subject, stretch by stretch in ascending order, when the index is built anew.
    public void restoreSubject(String subject, long count, long firstSequence, long lastSequence) {
        subjects.onStored(subject, count, firstSequence, lastSequence);
    }

    /// Takes up an id that a file holds, in the order in which they were appended.
    public void restoreId(long file, MessageIds.Entry entry) {
        dedupe.restore(file, entry);
    }
}
