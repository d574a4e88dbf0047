package dev.stationmaster.engine.storage;

import dev.stationmaster.engine.image.Fields;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongBinaryOperator;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The messages of one stream, in segment files of a directory. Knows records and whether a segment still holds any
/// that belong to the stream; which ones do, the stream's state knows.
///
/// ```
///  000000000001.seg   sealed    sequences 1 … 61,680
///  000000000002.seg   sealed    61,681 … 123,360
///  000000000003.seg   growing   123,361 …
/// ```
///
/// Files only grow or are repaired in place. Appending gathers bytes; [#flushWrites] hands them to the system with one
/// call. Nothing is flushed to disk here: [#dirtyFiles] says what a checkpoint must flush, [#onCheckpointDurable]
/// unlinks what no checkpoint names any more. Opening it again with the image of a checkpoint cuts every file back to
/// the length named there.
/// [SegmentCompaction] replaces segments by new files, so a removed message may have no record.
///
/// Confined to the group loop. A [StorageException] names file and offset; the log can be asked again afterwards.
public final class SegmentLog {
    /// A segment is sealed before it passes this.
    public static final int SEGMENT_BYTES_MAX = 64 * 1024 * 1024;

    /// Less is left to the next checkpoint, so that traffic on many streams causes no additional fsyncs.
    static final int EARLY_FLUSH_BYTES = 1024 * 1024;

    private static final int VERSION = 1;
    private static final int SLOTS_MAX = 1 << 22;

    /// A longer run of sequences without messages begins a new segment.
    private static final int GAP_MAX = 1 << 16;

    /// Sealed segments that keep their channel and pages open for reading.
    private static final int OPENED_MAX = 8;

    /// Heap of a sealed segment that is not being read.
    private static final int SEGMENT_HEAP_BYTES = 1024;

    /// An emptied segment that grew beyond this is dropped rather than grown further.
    private static final int EMPTIED_BYTES_MAX = 1024 * 1024;

    private final Path directory;
    private final long streamId;
    private final StaleFiles stale = new StaleFiles();
    private LongBinaryOperator correctedTime = (_, storedNanos) -> storedNanos;
    private final RecordFormat format = new RecordFormat();
    private final ReadWindow records = new ReadWindow();
    private final ReadWindow heads = new ReadWindow();
    private final HeadReader beginnings = new HeadReader(records, format);
    private final List<Segment> segments = new ArrayList<>();
    private final List<Long> born = new ArrayList<>();
    private final SegmentCompaction compaction = new SegmentCompaction(this, segments);
    private long nextNumber = 1;
    private final Deque<Segment> opened = new ArrayDeque<>();
    private int lastUsed;
    private final RecordDamage damage;

    private SegmentLog(Path directory, long streamId) {
        this.directory = directory;
        this.streamId = streamId;
        this.damage = new RecordDamage(streamId);
    }

    /// An empty log; its directory is made with the first file, files of an older life there are removed.
    public static SegmentLog create(Path directory, long streamId) {
        FileCut.removeOthers(directory, ".seg", Set.of());
        return new SegmentLog(directory, streamId);
    }

    /// The log as an image names it.
    ///
    /// @throws StorageException when a file is missing, shorter than named, or damaged beyond passing over
    public static SegmentLog restore(DataInput image, Path directory, long streamId) throws IOException {
        Fields.requireVersion(image, VERSION, "a list of segments");
        SegmentLog log = new SegmentLog(directory, streamId);
        log.nextNumber = Fields.readCount(image);
        Set<Path> named = new HashSet<>();
        for (int left = Fields.readSize(image, 1 << 24); left > 0; left--) {
            Segment segment = Segment.restore(image, directory, streamId, log.damage);
            log.segments.add(segment);
            log.born.add(-1L);
            log.compaction.onRestored(segment);
            named.add(segment.file().path());
        }
        FileCut.removeOthers(directory, ".seg", named);
        return log;
    }

    /// Captures which files the log consists of, after handing everything over.
    ///
    /// @return number of the image, for [#onCheckpointDurable]
    public long writeImage(DataOutput out) throws IOException {
        flushWrites();
        long image = stale.nextImage();
        compaction.onImage();
        out.writeByte(VERSION);
        Fields.writeCount(out, nextNumber);
        Fields.writeCount(out, segments.size());
        for (Segment segment : segments) {
            segment.write(out);
            stale.onNamed(segment.file());
        }
        return image;
    }

    /// Files and directories with bytes that no durable checkpoint names yet.
    public List<FlushTarget> dirtyFiles() {
        return FlushTarget.ofDirty(segments.stream().map(Segment::file).toList(), directory);
    }

    /// The newest segment, each time it has grown by [#EARLY_FLUSH_BYTES]. It stays one of the [#dirtyFiles].
    public Optional<FlushTarget> takeGrownFile() {
        if (segments.isEmpty()) {
            return Optional.empty();
        }
        AppendFile file = segments.getLast().file();
        return file.tryStartEarlyFlush(EARLY_FLUSH_BYTES)
                ? Optional.of(new FlushTarget(file.path()))
                : Optional.empty();
    }

    /// The image with this number is in a durable checkpoint.
    public void onCheckpointDurable(long image) {
        stale.onDurable(image);
    }

    /// Appends one message, sealing the growing segment first when it is full. All arguments are only read.
    ///
    /// @param sequence above every one before
    /// @param accounted bytes that the stream counts for it
    /// @param segmentBytes at which size to seal, at most [#SEGMENT_BYTES_MAX]
    public void append(
            long sequence,
            long timeNanos,
            String subject,
            byte[] headers,
            byte[] payload,
            long accounted,
            int segmentBytes) {
        Segment growing = growing(sequence, headers.length + payload.length, segmentBytes);
        growing.append(format, sequence, timeNanos, subject, headers, payload, accounted);
    }

    private Segment growing(long sequence, int size, int segmentBytes) {
        Segment last = segments.isEmpty() ? null : segments.getLast();
        if (last != null && !last.isSealed()) {
            if (sequence <= last.lastSequence()) {
                throw new IllegalStateException("sequence " + sequence + " follows " + last.lastSequence());
            }
            boolean fits = last.recordsEnd() + size + RecordFormat.OVERHEAD <= segmentBytes
                    && sequence - last.firstSequence() < SLOTS_MAX
                    && sequence - last.lastSequence() <= GAP_MAX
                    && !last.hasSubjectsMax();
            if (fits || last.recordsEnd() == FileHeader.SIZE) {
                return last;
            }
            last.seal();
            if (last.live() == 0) {
                drop(segments.size() - 1);
            }
        }
        Segment next = newSegment(nextNumber++, sequence);
        segments.add(next);
        born.add(stale.images());
        return next;
    }

    Segment newSegment(long number, long firstSequence) {
        return Segment.create(directory, streamId, number, firstSequence, damage);
    }

    public SegmentCompaction compaction() {
        return compaction;
    }

    /// Puts sealed segments with the same live messages in place of adjacent ones, which are dropped.
    void replace(List<Segment> old, List<Segment> rewritten) {
        int at = segments.indexOf(old.getFirst());
        List<Long> oldBorn = List.copyOf(born.subList(at, at + old.size()));
        segments.subList(at, at + old.size()).clear();
        born.subList(at, at + old.size()).clear();
        segments.addAll(at, rewritten);
        born.addAll(at, Collections.nCopies(rewritten.size(), stale.images()));
        old.forEach(compaction::onDropped);
        for (int i = 0; i < old.size(); i++) {
            discard(old.get(i), oldBorn.get(i));
        }
    }

    /// Hands all appended bytes to the system; afterwards a killed process loses none of them.
    public void flushWrites() {
        if (!segments.isEmpty()) {
            segments.getLast().file().flushWrites();
        }
    }

    /// The message, or null when no segment has a record for the sequence.
    ///
    /// @throws DamagedRecordException when the record is damaged; that starts its repair
    public @Nullable SegmentRecord read(long sequence) {
        Segment segment = segmentOf(sequence);
        if (segment == null) {
            return null;
        }
        int slot = segment.slot(sequence);
        int entry = segment.entry(slot);
        if (SegmentIndex.isAbsent(entry)) {
            return null;
        }
        long offset = SegmentIndex.offset(entry);
        int length = segment.recordLength(slot);
        int at = records.at(segment.file(), offset, length, offset + length, segment.recordsEnd());
        try {
            return format.get(
                    records.bytes(), at, length, sequence, segment.file().path(), offset);
        } catch (DamagedRecordException e) {
            throw damage.report(e, false);
        }
    }

    /// As [#read], with no more than so many bytes of the payload. Where that leaves much out, the rest is neither read
    /// nor looked at for damage.
    public @Nullable RecordHead readHead(long sequence, int payloadBytesMax) {
        Segment segment = segmentOf(sequence);
        if (segment == null || SegmentIndex.isAbsent(segment.entry(segment.slot(sequence)))) {
            return null;
        }
        try {
            int slot = segment.slot(sequence);
            HeadReader.Place place = new HeadReader.Place(
                    segment.file(), segment.offset(slot), segment.recordLength(slot), segment.recordsEnd());
            RecordHead head = beginnings.read(place, sequence, payloadBytesMax);
            if (head != null) {
                return head;
            }
        } catch (DamagedRecordException e) {
            throw damage.report(e, false);
        }
        SegmentRecord whole = read(sequence);
        return whole == null ? null : RecordHead.of(whole, payloadBytesMax);
    }

    /// Whether reading this record may have to wait for the disk. Reads nothing.
    public boolean isCold(long sequence) {
        Segment segment = segmentAtOrAfter(sequence);
        return segment != null && segment.holds(sequence) && segment.isCold(sequence);
    }

    /// Prepares a read of these records, as far as they are in the segment of the first one. Reads nothing.
    ///
    /// @param sequences ascending or descending
    /// @param bytesMax the read ends with the record that reaches this size
    /// @return see [DetachedRead#get]
    public Supplier<List<RecordHead>> planRead(long[] sequences, int payloadBytesMax, int bytesMax) {
        Segment segment = sequences.length == 0 ? null : segmentAtOrAfter(sequences[0]);
        return segment == null ? List::of : new DetachedRead(segment, sequences, payloadBytesMax, bytesMax);
    }

    /// Group time of a message that has a record. If its head is damaged and the message is removed or lost, that of
    /// the
    /// next intact record: the message is at least that old.
    ///
    /// @throws DamagedRecordException while the head awaits repair
    public long timeOf(long sequence) {
        return timeOrNext(sequence, true);
    }

    /// As [#timeOf], without waiting for a repair. Replicas may differ in it, so apply must not use it.
    public long estimatedTimeOf(long sequence) {
        return timeOrNext(sequence, false);
    }

    private long timeOrNext(long sequence, boolean exact) {
        Segment segment = require(sequence);
        for (long at = sequence; at <= segment.lastSequence(); at++) {
            if (!SegmentIndex.isAbsent(segment.entry(segment.slot(at)))) {
                try {
                    return timeOf(segment, at);
                } catch (DamagedRecordException e) {
                    if (damage.report(e, false).isAwaitingRepair() && exact) {
                        throw e;
                    }
                }
            }
        }
        return lastTimeOf(segment);
    }

    private long lastTimeOf(Segment segment) {
        return correctedTime.applyAsLong(segment.lastSequence(), segment.lastTime());
    }

    /// Sets the function from a sequence and its stored time to the time that lookups and searches use. Records that
    /// are read keep their stored time.
    public void correctTimesWith(LongBinaryOperator correction) {
        correctedTime = correction;
    }

    private long timeOf(Segment segment, long sequence) {
        int slot = segment.slot(sequence);
        long offset = segment.offset(slot);
        long next = offset + segment.recordLength(slot);
        int at = heads.at(segment.file(), offset, RecordFormat.HEAD, next, segment.recordsEnd());
        if (!format.isHead(heads.bytes(), at) || RecordFormat.sequence(heads.bytes(), at) != sequence) {
            throw new DamagedRecordException(sequence, segment.file().path(), offset);
        }
        return correctedTime.applyAsLong(sequence, RecordFormat.time(heads.bytes(), at));
    }

    public String subjectOf(long sequence) {
        Segment segment = require(sequence);
        return segment.subjects().subject(segment.subjectNumber(segment.slot(sequence)));
    }

    /// Bytes of the record, which are those of JetStream's file store.
    public int bytesOf(long sequence) {
        Segment segment = require(sequence);
        return segment.recordLength(segment.slot(sequence));
    }

    public boolean hasHeaders(long sequence) {
        Segment segment = require(sequence);
        return (segment.entry(segment.slot(sequence)) & SegmentIndex.HEADERS) != 0;
    }

    /// A message no longer belongs to the stream; a segment without any left is dropped.
    public void onRemoved(long sequence, long accounted) {
        int at = find(sequence);
        Segment segment = segments.get(at);
        segment.onRemoved(1, accounted);
        compaction.onRemoved(sequence, accounted);
        maybeDrop(at);
    }

    /// Removes messages from the segment that has the stream's first one.
    public OldestMessages.Removed removeOldest(OldestMessages removal) {
        int at = find(removal.nextMessage(0));
        OldestMessages.Removed removed = OldestTally.of(segments.get(at), removal);
        removal.beforeRemoval(removed);
        segments.get(at).onRemoved(removed.messages(), removed.bytes());
        compaction.onOldestRemoved(segments.get(at), removed.messages(), removed.bytes());
        maybeDrop(at);
        return removed;
    }

    private void maybeDrop(int at) {
        Segment segment = segments.get(at);
        if (segment.live() == 0 && (segment.isSealed() || segment.recordsEnd() > EMPTIED_BYTES_MAX)) {
            drop(at);
        }
    }

    /// Last sequence of the segment with this one, if it is sealed, has one subject and its last record is not younger
    /// than the time; else 0.
    public long endOfSegmentNotAfter(long sequence, long timeNanos) {
        Segment segment = require(sequence);
        return segment.isSealed()
                        && lastTimeOf(segment) <= timeNanos
                        && segment.subjects().size() == 1
                ? segment.lastSequence()
                : 0;
    }

    /// No message belongs to the stream any more.
    public void onAllRemoved() {
        while (!segments.isEmpty()) {
            drop(segments.size() - 1);
        }
    }

    private void drop(int at) {
        Segment segment = segments.remove(at);
        compaction.onDropped(segment);
        discard(segment, born.remove(at));
    }

    private void discard(Segment segment, long bornAfterImage) {
        opened.remove(segment);
        segment.file().close();
        stale.onDropped(segment::delete, bornAfterImage);
        records.release();
        heads.release();
    }

    /// First record at or above `fromInclusive` with exactly this subject, 0 for none up to `toInclusive`. Records that
    /// no longer belong to the stream are found too.
    public long next(String subject, long fromInclusive, long toInclusive) {
        for (int at = segmentFrom(fromInclusive); at < segments.size(); at++) {
            Segment segment = segments.get(at);
            if (segment.firstSequence() > toInclusive) {
                return 0;
            }
            SegmentSubjects.Entry entry = segment.subjects().find(subject);
            if (entry != null) {
                long from = Math.max(fromInclusive, segment.firstSequence() + entry.firstSlot());
                long to = Math.min(toInclusive, segment.firstSequence() + entry.lastSlot());
                for (long sequence = from; sequence <= to; sequence++) {
                    if (hasSubject(segment, segment.slot(sequence), entry.number())) {
                        return sequence;
                    }
                }
            }
        }
        return 0;
    }

    /// Last record at or below `fromInclusive` with exactly this subject, 0 for none down to `toInclusive`.
    public long previous(String subject, long fromInclusive, long toInclusive) {
        for (int at = Math.min(segmentFrom(fromInclusive), segments.size() - 1); at >= 0; at--) {
            Segment segment = segments.get(at);
            if (segment.lastSequence() < toInclusive) {
                return 0;
            }
            SegmentSubjects.Entry entry = segment.subjects().find(subject);
            if (entry != null) {
                long from = Math.min(fromInclusive, segment.firstSequence() + entry.lastSlot());
                long to = Math.max(toInclusive, segment.firstSequence() + entry.firstSlot());
                for (long sequence = from; sequence >= to; sequence--) {
                    if (hasSubject(segment, segment.slot(sequence), entry.number())) {
                        return sequence;
                    }
                }
            }
        }
        return 0;
    }

    /// Walks the records of the range whose subject is wanted, ascending, until the visitor says stop. Records that no
    /// longer belong to the stream are visited too; both ends belong to the range.
    public void visit(long fromInclusive, long toInclusive, Predicate<String> subject, LongPredicate visitor) {
        for (int at = segmentFrom(fromInclusive); at < segments.size(); at++) {
            Segment segment = segments.get(at);
            if (segment.firstSequence() > toInclusive) {
                return;
            }
            long to = Math.min(toInclusive, segment.lastSequence());
            if (!new SubjectScan(segment, subject)
                    .visit(Math.max(fromInclusive, segment.firstSequence()), to, visitor)) {
                return;
            }
        }
    }

    /// One segment's subjects with the number of records of each, from its summary, without looking at a message.
    ///
    /// @param first first sequence of the segment
    /// @param live records of the segment that still belong to the stream
    /// @param records records that the segment has
    /// @param subjects made one by one as they are read
    public record Stretch(long first, long last, long live, long records, Stream<SubjectCount> subjects) {}

    public record SubjectCount(String subject, long records, long first, long last) {}

    /// One stretch for each segment, in order; to rebuild a subject index.
    public void forEachStretch(Consumer<Stretch> consumer) {
        for (Segment segment : List.copyOf(segments)) {
            long first = segment.firstSequence();
            Stream<SubjectCount> counts = segment.subjects().entries().stream()
                    .map(entry -> new SubjectCount(
                            entry.subject(), entry.records(), first + entry.firstSlot(), first + entry.lastSlot()));
            consumer.accept(new Stretch(
                    first,
                    segment.lastSequence(),
                    segment.live(),
                    segment.subjects().records(),
                    counts));
            if (segment.isSealed()) {
                segment.release();
            }
        }
    }

    /// First sequence with a record whose time is at or above `timeNanos`, 0 for none.
    public long sequenceAt(long timeNanos) {
        int low = 0;
        for (int high = segments.size(); low < high; ) {
            int middle = (low + high) >>> 1;
            if (lastTimeOf(segments.get(middle)) < timeNanos) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        if (low == segments.size()) {
            return 0;
        }
        Segment segment = segments.get(low);
        long from = segment.firstSequence();
        for (long to = segment.lastSequence(); from < to; ) {
            long middle = (from + to) >>> 1;
            long record = recordAtOrAfter(segment, middle);
            if (timeOf(record) < timeNanos) {
                from = record + 1;
            } else {
                to = middle;
            }
        }
        return recordAtOrAfter(segment, from);
    }

    /// Gives back memory and files that nothing has used lately; everything stays readable.
    public void release() {
        opened.clear();
        records.release();
        heads.release();
        for (Segment segment : segments) {
            segment.release();
        }
    }

    public void close() {
        compaction.cancel();
        release();
    }

    /// Heap that the log cannot give back.
    public long heapBytes() {
        return segments.isEmpty()
                ? 0
                : (long) SEGMENT_HEAP_BYTES * segments.size()
                        + segments.getLast().heapBytes();
    }

    RecordDamage damage() {
        return damage;
    }

    /// Bytes of a file were rewritten in place.
    void discardReadWindows() {
        records.release();
        heads.release();
    }

    /// The first segment that ends at or above the sequence.
    @Nullable
    Segment segmentAtOrAfter(long sequence) {
        int at = segmentFrom(sequence);
        return at == segments.size() ? null : segments.get(at);
    }

    int segmentCount() {
        return segments.size();
    }

    private static boolean hasSubject(Segment segment, int slot, int number) {
        return !SegmentIndex.isAbsent(segment.entry(slot)) && segment.subjectNumber(slot) == number;
    }

    private static long recordAtOrAfter(Segment segment, long sequence) {
        long at = sequence;
        while (at < segment.lastSequence() && SegmentIndex.isAbsent(segment.entry(segment.slot(at)))) {
            at++;
        }
        return at;
    }

    private Segment require(long sequence) {
        Segment segment = segmentOf(sequence);
        if (segment == null || SegmentIndex.isAbsent(segment.entry(segment.slot(sequence)))) {
            throw new IllegalStateException("no record of sequence " + sequence + " in " + directory);
        }
        return segment;
    }

    @Nullable
    Segment segmentOf(long sequence) {
        int at = find(sequence);
        return at < 0 ? null : segments.get(at);
    }

    private int find(long sequence) {
        if (lastUsed < segments.size() && segments.get(lastUsed).holds(sequence)) {
            return lastUsed;
        }
        int at = segmentFrom(sequence);
        if (at == segments.size() || !segments.get(at).holds(sequence)) {
            return -1;
        }
        lastUsed = at;
        keepOpen(segments.get(at));
        return at;
    }

    /// Lets go of the sealed segment whose last use is longest ago, so that open files stay few.
    private void keepOpen(Segment segment) {
        if (segment.isSealed()) {
            opened.remove(segment);
            opened.add(segment);
            if (opened.size() > OPENED_MAX) {
                opened.remove().release();
            }
        }
    }

    /// Position of the first segment that ends at or above the sequence.
    private int segmentFrom(long sequence) {
        int low = 0;
        for (int high = segments.size(); low < high; ) {
            int middle = (low + high) >>> 1;
            if (segments.get(middle).lastSequence() < sequence) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
