package dev.stationmaster.engine.storage;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Chooses the segments of one [SegmentLog] to rewrite, and runs one [SegmentRewrite] at a time: segments that are
/// mostly removed messages, and those that hold an erased message.
///
/// Compaction is local to a replica and no part of apply. It changes which files hold the messages, never the messages.
/// A replaced file is unlinked like any dropped segment, when a checkpoint without it is durable; after a crash before
/// that, the new files are unnamed and are removed. Confined to the group loop.
public final class SegmentCompaction {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentCompaction.class);

    /// Rewritten segments are numbered from here, so that the others keep the same names on all replicas.
    private static final long FIRST_NUMBER = 500_000_000_000L;

    /// Below half, because a memory stream accounts for as little as half of a record's bytes.
    private static final int LIVE_PERCENT_MAX = 40;

    /// Small neighbours that are merged into a rewrite, on each side.
    private static final int MERGED_MAX = 8;

    /// A segment whose rewrite failed is left alone for this many scans.
    private static final int POSTPONED_SCANS = 12;

    /// The result of a step.
    public enum Progress {
        RUNNING,
        /// The log has the new segments; a checkpoint frees the old ones.
        FINISHED,
        /// No rewrite is running: it failed, or its segments were dropped.
        STOPPED
    }

    /// What a scan saw of a segment.
    private record Observed(long number, long lastSequence, long live) {
        static final Observed NONE = new Observed(0, 0, 0);

        static Observed of(Segment segment) {
            return new Observed(segment.number(), segment.lastSequence(), segment.live());
        }
    }

    private final SegmentLog log;
    private final List<Segment> segments;

    /// Segments with the record of an erased message, and those of them that are to be rewritten now.
    private final Set<Segment> erased = new HashSet<>();

    private final Set<Segment> erasureDue = new HashSet<>();
    private final Map<Segment, Long> postponedUntilScan = new HashMap<>();
    private Observed head = Observed.NONE;
    private Observed tail = Observed.NONE;
    private boolean headIdle;
    private boolean tailIdle;
    private long scans;
    private long nextNumber = FIRST_NUMBER;
    private long droppedBytes;
    private @Nullable SegmentRewrite rewrite;

    /// @param segments the log's own list, only read here
    SegmentCompaction(SegmentLog log, List<Segment> segments) {
        this.log = log;
        this.segments = segments;
    }

    /// The record of this removed message must leave the disk. Takes effect with [#scheduleErasures].
    public void erase(long sequence) {
        Segment segment = log.segmentOf(sequence);
        if (segment != null) {
            erased.add(segment);
        }
        if (rewrite != null) {
            rewrite.onErased(sequence);
        }
    }

    /// One sequence of each segment that still holds an erased message, ascending; [#erase] restores them.
    public List<Long> pendingErasures() {
        return erased.stream().map(Segment::firstSequence).sorted().toList();
    }

    public boolean hasPendingErasures() {
        return !erased.isEmpty();
    }

    /// Makes the segments with messages erased so far candidates for [#tryStart].
    public void scheduleErasures() {
        erasureDue.addAll(erased);
    }

    /// Bytes of the segments that were dropped since the last image.
    public long droppedBytes() {
        return droppedBytes;
    }

    /// Called periodically. The first segment and the growing one are compacted only if they did not change between two
    /// scans: retention is about to drop the one, and the other is still being filled.
    public void scan() {
        scans++;
        if (!postponedUntilScan.isEmpty()) {
            postponedUntilScan.values().removeIf(until -> until <= scans);
        }
        Observed first = segments.isEmpty() ? Observed.NONE : Observed.of(segments.getFirst());
        Observed last = segments.isEmpty() ? Observed.NONE : Observed.of(segments.getLast());
        headIdle = first.equals(head);
        tailIdle = last.equals(tail);
        head = first;
        tail = last;
    }

    /// Starts a rewrite if a segment needs one and the copy fits.
    ///
    /// @param segmentBytes the size at which the stream's segments are sealed
    /// @param spareBytes disk space that the copy may take
    public boolean tryStart(int segmentBytes, long spareBytes) {
        for (int at = 0; rewrite == null && at < segments.size(); at++) {
            if (isCandidate(at, segmentBytes)) {
                List<Segment> sources = withSmallNeighbours(at, segmentBytes / 64);
                if (sources.stream().mapToLong(SegmentCompaction::copyBytesMax).sum() <= spareBytes) {
                    rewrite = new SegmentRewrite(log, sources, first -> log.newSegment(nextNumber++, first));
                }
            }
        }
        return rewrite != null;
    }

    /// Whether a segment needs a rewrite.
    public boolean hasCandidate(int segmentBytes) {
        for (int at = 0; at < segments.size(); at++) {
            if (isCandidate(at, segmentBytes)) {
                return true;
            }
        }
        return false;
    }

    private boolean isCandidate(int at, int segmentBytes) {
        Segment segment = segments.get(at);
        boolean wanted = erasureDue.contains(segment) || isSparse(at, segmentBytes);
        return wanted && !postponedUntilScan.containsKey(segment);
    }

    private boolean isSparse(int at, int segmentBytes) {
        Segment segment = segments.get(at);
        long recordBytes = segment.recordsEnd() - FileHeader.SIZE;
        long gainMin = segment.isSealed() ? segmentBytes / 1024 : segmentBytes / 16;
        if (segment.liveBytes() * 100 >= recordBytes * LIVE_PERCENT_MAX
                || recordBytes - segment.liveBytes() < gainMin) {
            return false;
        }
        return (at > 0 || (headIdle && head.number() == segment.number()))
                && (segment.isSealed() || (tailIdle && tail.number() == segment.number()));
    }

    /// Live records with the overhead that memory streams do not count, and the index.
    private static long copyBytesMax(Segment segment) {
        long slots =
                Math.min(segment.lastSequence() - segment.firstSequence() + 1, segment.live() * SegmentRewrite.GAP_MAX);
        return segment.liveBytes() + segment.live() * RecordFormat.OVERHEAD + slots * 2 * Integer.BYTES;
    }

    /// Without merging, every erasure in a growing segment would leave one more small file.
    private List<Segment> withSmallNeighbours(int at, int smallBytes) {
        int first = at;
        while (first > 0 && at - first < MERGED_MAX && isMergeable(first - 1, smallBytes) && isCloseToNext(first - 1)) {
            first--;
        }
        int last = at;
        while (last + 1 < segments.size()
                && last - at < MERGED_MAX
                && isMergeable(last + 1, smallBytes)
                && isCloseToNext(last)) {
            last++;
        }
        return segments.subList(first, last + 1);
    }

    private boolean isMergeable(int at, int smallBytes) {
        Segment segment = segments.get(at);
        return segment.isSealed() && segment.recordsEnd() <= smallBytes && !postponedUntilScan.containsKey(segment);
    }

    private boolean isCloseToNext(int at) {
        return segments.get(at + 1).firstSequence() - segments.get(at).lastSequence() <= SegmentRewrite.GAP_MAX;
    }

    /// Copies about `budgetBytes` of the running rewrite, and swaps the segments when it is complete.
    public Progress step(LiveMessages live, int budgetBytes) {
        SegmentRewrite running = rewrite;
        if (running == null) {
            return Progress.STOPPED;
        }
        List<Segment> outputs;
        try {
            if (!running.copy(live, budgetBytes)) {
                return Progress.RUNNING;
            }
            outputs = running.finish();
        } catch (RuntimeException e) {
            postpone(running, e);
            return Progress.STOPPED;
        }
        rewrite = null;
        outputs.stream().filter(running::hasErased).forEach(erased::add);
        log.replace(running.sources(), outputs);
        return Progress.FINISHED;
    }

    private void postpone(SegmentRewrite failed, RuntimeException cause) {
        for (Segment source : failed.sources()) {
            if (!(cause instanceof DamagedRecordException damage) || source.holds(damage.sequence())) {
                postponedUntilScan.put(source, scans + POSTPONED_SCANS);
                LOG.warn("Compaction of {} is postponed: {}", source.file().path(), cause.getMessage());
            }
        }
        cancel();
    }

    /// Stops a running rewrite and deletes its files.
    public void cancel() {
        SegmentRewrite running = rewrite;
        rewrite = null;
        if (running != null) {
            try {
                running.abandon();
            } catch (StorageException e) {
                LOG.warn(
                        "Failed to close a file of a canceled compaction; it is deleted at the next start: {}",
                        e.getMessage());
            }
        }
    }

    /// A number is not used again while the checkpoint that was restored may name it.
    void onRestored(Segment segment) {
        nextNumber = Math.max(nextNumber, segment.number() + 1);
    }

    void onImage() {
        droppedBytes = 0;
    }

    void onRemoved(long sequence, long accounted) {
        if (rewrite != null) {
            rewrite.onRemoved(sequence, accounted);
        }
    }

    void onOldestRemoved(Segment segment, long messages, long accounted) {
        if (rewrite != null && rewrite.sources().contains(segment)) {
            rewrite.onOldestRemoved(messages, accounted);
        }
    }

    void onDropped(Segment segment) {
        droppedBytes += segment.file().length();
        erased.remove(segment);
        erasureDue.remove(segment);
        postponedUntilScan.remove(segment);
        if (rewrite != null && rewrite.sources().contains(segment)) {
            cancel();
        }
    }
}
