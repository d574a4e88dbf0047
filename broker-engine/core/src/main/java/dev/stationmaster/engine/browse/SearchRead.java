package dev.stationmaster.engine.browse;

import dev.stationmaster.engine.contract.BrowsePage;
import dev.stationmaster.engine.contract.BrowseRequest;
import dev.stationmaster.engine.contract.BrowseRequest.Direction;
import dev.stationmaster.engine.contract.filter.Candidate;
import dev.stationmaster.engine.contract.filter.MessageFilter;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.HeaderBlock.Header;
import dev.stationmaster.engine.message.MessageTopics;
import dev.stationmaster.engine.partition.MessageHead;
import dev.stationmaster.engine.partition.MessageReader;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.partition.ReadPendingException;
import dev.stationmaster.engine.storage.DamagedRecordException;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/// One page of messages that match a filter, on the way: each [#turn] reads a piece on the group loop, then [#sift]
/// looks through it on another thread. The page ends after [BrowseRequest#SEARCH] too. A station's pending schedules
/// are left out. For one thread at a time.
final class SearchRead {
    private static final int TURN_MESSAGES = 400;
    private static final int TURN_BYTES = 256 * 1024;

    private record Stored(MessageHead head, Map<String, String> dispositions) implements Candidate {
        @Override
        public Optional<String> disposition(String group) {
            return Optional.ofNullable(dispositions.get(group));
        }

        @Override
        public long sequence() {
            return head.message().sequence();
        }

        @Override
        public String subject() {
            return head.message().subject();
        }

        @Override
        public Optional<String> topic() {
            return MessageTopics.ofSubject(subject());
        }

        @Override
        public long storedNanos() {
            return head.message().timeNanos();
        }

        @Override
        public long size() {
            return (long) head.message().headers().length + head.payloadBytes();
        }

        @Override
        public void forEachHeader(BiConsumer<String, String> action) {
            HeaderBlock.headers(head.message().headers())
                    .forEach(header -> action.accept(header.name(), header.value()));
        }

        @Override
        public List<String> header(String name) {
            return HeaderBlock.headers(head.message().headers()).stream()
                    .filter(header -> header.name().equalsIgnoreCase(name))
                    .map(Header::value)
                    .toList();
        }

        @Override
        public byte[] payload() {
            return head.message().payload();
        }
    }

    private final BrowseRequest request;
    private final MessageFilter filter;
    private final List<String> groups;
    private final DispositionLookup dispositions;
    private final boolean up;
    private final long endTicks = System.nanoTime() + BrowseRequest.SEARCH.toNanos();
    private final List<Stored> piece = new ArrayList<>();
    private final List<BrowsePage.Message> found = new ArrayList<>();
    private final List<Integer> lookedAt = new ArrayList<>();
    private final List<Long> damaged = new ArrayList<>();
    private final ScheduleFilter schedules = new ScheduleFilter();
    private boolean begun;
    private boolean more = true;
    private long next;
    private long bytes;
    private int looked;
    private long lastNanos;
    private long last;
    private long compressedNanos;

    /// @throws dev.stationmaster.engine.contract.filter.FilterSyntaxException when the request's filter is none
    SearchRead(BrowseRequest request, DispositionLookup dispositions) {
        this.request = request;
        this.filter = MessageFilter.parse(request.where(), ZoneOffset.UTC);
        this.groups = filter.groups();
        this.dispositions = dispositions;
        this.up = request.direction() == Direction.UP;
    }

    /// Reads on, as [PageRead#turn] does.
    void turn(MessageReader reader, MessageTap tap, boolean waitsForRepair) {
        PartitionView stream = reader.stream();
        if (!begun) {
            next = PageRead.first(request, stream, tap);
            last = stream.lastSequence();
            begun = true;
        }
        piece.clear();
        int payloadBytesMax = filter.readsPayload() ? Integer.MAX_VALUE : request.payloadBytesMax();
        long read = 0;
        int skipped = 0;
        while (piece.size() < TURN_MESSAGES && read < TURN_BYTES && skipped < ScheduleFilter.TURN_SKIPS_MAX) {
            long sequence = tap.next(stream, next, up);
            more = sequence != 0;
            if (!more) {
                next = up ? Math.max(next, stream.lastSequence() + 1) : 0;
                return;
            }
            next = behind(sequence);
            if (schedules.continuesRun(stream, sequence) || stream.recipientOf(sequence) != null) {
                skipped++;
                continue;
            }
            try {
                MessageHead head = tap.loadHead(reader, sequence, payloadBytesMax);
                if (head != null) {
                    read += head.message().payload().length;
                    if (!schedules.isSchedule(stream, head)) {
                        piece.add(new Stored(head, dispositionsOf(stream, head)));
                    }
                }
            } catch (ReadPendingException pending) {
                next = sequence;
                if (piece.isEmpty()) {
                    throw pending;
                }
                return;
            } catch (DamagedRecordException damage) {
                if (waitsForRepair && damage.isAwaitingRepair()) {
                    next = sequence;
                    if (piece.isEmpty()) {
                        throw damage;
                    }
                    return;
                }
                damaged.add(sequence);
            }
        }
    }

    private Map<String, String> dispositionsOf(PartitionView stream, MessageHead head) {
        Map<String, String> labels = groups.isEmpty() ? Map.of() : new HashMap<>();
        for (String group : groups) {
            dispositions
                    .find(
                            stream,
                            group.replace('.', '#'),
                            head.message().sequence(),
                            head.message().subject())
                    .ifPresent(label -> labels.put(group, label));
        }
        return labels;
    }

    private long behind(long sequence) {
        return up ? sequence + 1 : sequence - 1;
    }

    /// Takes what matches out of the piece that was read; returns whether the page is complete.
    boolean sift() {
        for (int i = 0; i < piece.size(); i++) {
            MessageHead head = piece.get(i).head();
            if (filter.matches(piece.get(i))) {
                byte[] whole = head.message().payload();
                byte[] payload = whole.length <= request.payloadBytesMax()
                        ? whole
                        : Arrays.copyOf(whole, request.payloadBytesMax());
                long size = (long) head.message().headers().length + payload.length;
                if (!found.isEmpty() && bytes + size > request.bytesMax()) {
                    stopAt(head.message().sequence());
                    return true;
                }
                bytes += size;
                found.add(PageRead.message(head, payload));
                lookedAt.add(looked + 1);
            } else if (Candidate.isCompressed(head.message().payload())) {
                compressedNanos = Math.max(compressedNanos, head.message().timeNanos());
            }
            looked++;
            lastNanos = head.message().timeNanos();
            if (found.size() == request.messagesMax()) {
                if (i + 1 < piece.size()) {
                    stopAt(piece.get(i + 1).sequence());
                }
                return true;
            }
        }
        return !more || System.nanoTime() - endTicks >= 0;
    }

    private void stopAt(long sequence) {
        next = sequence;
        more = true;
    }

    BrowsePage page() {
        return new BrowsePage(
                        BrowsePage.Result.READ,
                        found,
                        next,
                        more,
                        damaged,
                        new BrowsePage.Looked(lookedAt, looked, lastNanos),
                        last)
                .toBuilder().compressedNanos(compressedNanos).build();
    }
}
