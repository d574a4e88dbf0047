package dev.stationmaster.engine.storage;

import dev.stationmaster.engine.storage.OldestMessages.Removed;

/// Counts what a removal of [OldestMessages] takes from the segment with the stream's first message.
final class OldestTally {
    private OldestTally() {}

    static Removed of(Segment segment, OldestMessages removal) {
        SegmentSubjects subjects = segment.subjects();
        long last = segment.lastSequence();
        if (last > removal.toInclusive() || segment.liveBytes() > removal.bytesWanted()) {
            return fromIndex(segment, removal);
        }
        if (subjects.size() == 1) {
            removal.onSubject(subjects.subject(0), segment.live(), last);
        } else if (segment.live() == subjects.records()) {
            subjects.entries().forEach(entry -> removal.onSubject(entry.subject(), entry.records(), last));
        } else {
            return fromIndex(segment, removal);
        }
        return new Removed(last, segment.live(), segment.liveBytes());
    }

    private static Removed fromIndex(Segment segment, OldestMessages removal) {
        SegmentSubjects subjects = segment.subjects();
        long first = removal.nextMessage(segment.firstSequence());
        long to = Math.min(removal.toInclusive(), segment.lastSequence());
        if (subjects.size() == 1 && removal.countsAllBytes(first, to)) {
            int lastSlot = segment.slot(to);
            long span = segment.offset(lastSlot) + segment.recordLength(lastSlot) - segment.offset(segment.slot(first));
            if (span <= removal.bytesWanted()) {
                removal.onSubject(subjects.subject(0), to - first + 1, to);
                return new Removed(to, to - first + 1, span);
            }
        }
        int[] counts = new int[subjects.size()];
        long last = 0;
        long messages = 0;
        long bytes = 0;
        for (long at = first; at != 0 && at <= to && bytes < removal.bytesWanted(); at = removal.nextMessage(at + 1)) {
            int slot = segment.slot(at);
            bytes += removal.accounted(segment.recordLength(slot), (segment.entry(slot) & SegmentIndex.HEADERS) != 0);
            counts[segment.subjectNumber(slot)]++;
            messages++;
            last = at;
        }
        for (int number = 0; number < counts.length; number++) {
            if (counts[number] > 0) {
                removal.onSubject(subjects.subject(number), counts[number], last);
            }
        }
        return new Removed(last, messages, bytes);
    }
}
