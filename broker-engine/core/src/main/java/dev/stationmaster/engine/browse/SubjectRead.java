package dev.stationmaster.engine.browse;

import dev.stationmaster.engine.contract.BrowsePage;
import dev.stationmaster.engine.contract.SubjectReply;
import dev.stationmaster.engine.contract.SubjectRequest;
import dev.stationmaster.engine.partition.MessageHead;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.storage.DamagedRecordException;
import dev.stationmaster.engine.stream.SubjectLookup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/// The reply to one [SubjectRequest], within the limits of one turn. Confined to the group loop.
final class SubjectRead {
    private static final int SUBJECTS_MAX = 4_000;
    private static final int MESSAGES_MAX = 100;
    private static final int BYTES_MAX = 256 * 1024;

    /// Sequences whose subject is decoded.
    private static final int COUNTED_MAX = 10_000;

    /// Sequences whose index entry is only compared.
    private static final int SEARCHED_MAX = 200_000;

    private final PartitionView stream;
    private final SubjectLookup index;
    private final List<SubjectReply.Subject> subjects = new ArrayList<>();
    private final List<BrowsePage.Message> messages = new ArrayList<>();
    private long bytes;

    SubjectRead(PartitionView stream) {
        this.stream = stream;
        this.index = stream.subjectLookup();
    }

    SubjectReply read(SubjectRequest request) {
        return switch (request) {
            case SubjectRequest.Scan scan -> scan(scan);
            case SubjectRequest.Changes changes -> changes(changes);
            case SubjectRequest.Last last -> last(last);
            case SubjectRequest.History history -> history(history);
        };
    }

    private SubjectReply scan(SubjectRequest.Scan request) {
        int number = Math.clamp(request.position(), 0, index.size());
        while (number > 0 && subjects.size() < SUBJECTS_MAX && bytes < BYTES_MAX) {
            SubjectLookup.Summary found = index.at(--number);
            subjects.add(new SubjectReply.Subject(found.subject(), found.messages(), found.first()));
            bytes += found.subject().length();
        }
        return reply(number, sequenceAt(request.sinceMillis()));
    }

    private SubjectReply changes(SubjectRequest.Changes request) {
        long at = stream.nextMessage(request.fromSequence());
        if (at == 0) {
            return reply(stream.lastSequence() + 1, 0);
        }
        long interval = Math.max(1, request.intervalMillis());
        long firstMillis = TimeUnit.NANOSECONDS.toMillis(storedNanos(at));
        long end = Math.max(at + 1, sequenceAt((firstMillis / interval + 1) * interval));
        Map<String, Long> counts = new HashMap<>();
        for (int counted = 0;
                at != 0 && at < end && counted < COUNTED_MAX && counts.size() < SUBJECTS_MAX && bytes < BYTES_MAX;
                counted++) {
            String subject = Objects.requireNonNull(stream.subjectOf(at));
            if (counts.merge(subject, 1L, Long::sum) == 1) {
                bytes += subject.length();
            }
            at = stream.nextMessage(at + 1);
        }
        counts.forEach((subject, count) -> subjects.add(new SubjectReply.Subject(
                subject, count, index.find(subject).orElseThrow().first())));
        return reply(at == 0 ? stream.lastSequence() + 1 : at, firstMillis);
    }

    /// The index has only an estimate, which must do for a damaged record.
    private long storedNanos(long sequence) {
        try {
            return Objects.requireNonNull(stream.loadHead(sequence, 0))
                    .message()
                    .timeNanos();
        } catch (DamagedRecordException _) {
            return stream.timeOf(sequence, List.of());
        }
    }

    private SubjectReply last(SubjectRequest.Last request) {
        int looked = 0;
        for (; looked < request.subjects().size() && !isFull(); looked++) {
            String subject = request.subjects().get(looked);
            index.find(subject).ifPresent(found -> {
                subjects.add(new SubjectReply.Subject(subject, found.messages(), found.first()));
                load(index.last(subject), request.payloadBytesMax());
            });
        }
        return reply(looked, 0);
    }

    private SubjectReply history(SubjectRequest.History request) {
        SubjectLookup.Summary found = index.find(request.subject()).orElse(null);
        if (found == null) {
            return reply(0, 0);
        }
        long oldest = Math.max(found.first(), sequenceAt(request.sinceMillis()));
        long at = Math.min(request.position(), index.last(request.subject()));
        long floor = Math.max(oldest, at - SEARCHED_MAX);
        while (at >= floor && !isFull()) {
            long sequence = index.previous(request.subject(), at, floor);
            load(sequence, request.payloadBytesMax());
            at = Math.max(sequence, floor) - 1;
        }
        return reply(at < oldest ? 0 : at, 0);
    }

    /// Skips a message that is removed or damaged.
    private void load(long sequence, int payloadBytesMax) {
        try {
            MessageHead head = stream.loadHead(sequence, Math.clamp(payloadBytesMax, 0, BYTES_MAX));
            if (head != null) {
                BrowsePage.Message message =
                        PageRead.message(head, head.message().payload());
                messages.add(message);
                bytes += message.headerBytes() + message.payload().length;
            }
        } catch (DamagedRecordException _) {
            // The replica reports and repairs it.
        }
    }

    private boolean isFull() {
        return messages.size() >= MESSAGES_MAX || bytes >= BYTES_MAX;
    }

    private long sequenceAt(long millis) {
        return stream.sequenceAt(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    private SubjectReply reply(long next, long since) {
        return new SubjectReply(
                BrowsePage.Result.READ, stream.lastSequence(), index.size(), next, since, subjects, messages);
    }
}
