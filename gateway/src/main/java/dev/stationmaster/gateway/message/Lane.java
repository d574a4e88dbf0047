package dev.stationmaster.gateway.message;

import dev.stationmaster.engine.contract.BrowsePage;
import dev.stationmaster.engine.contract.BrowseRequest;
import dev.stationmaster.engine.contract.BrowseRequest.Direction;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.MessagePlace;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;

/// One partition's messages on their way into a page, read ahead in pieces. For one thread at a time.
final class Lane {
    /// The lane first whose next message comes first. One that has nothing ahead may still have a message of the time
    /// that it has reached, so it is read before others of that time are taken.
    static final Comparator<Lane> UP = Comparator.comparingLong(Lane::nanos)
            .thenComparing(Lane::isBehind, Comparator.reverseOrder())
            .thenComparingInt(Lane::partition);

    static final Comparator<Lane> DOWN = Comparator.comparingLong(Lane::nanos)
            .reversed()
            .thenComparing(Lane::isBehind, Comparator.reverseOrder())
            .thenComparing(Lane::partition, Comparator.reverseOrder());

    private final int partition;
    private final Function<BrowseRequest, BrowsePage> reader;
    private final Deque<StoredMessage> ahead = new ArrayDeque<>();
    private final List<Long> damaged = new ArrayList<>();
    private BrowseRequest request;
    private BrowsePage.Looked looked = BrowsePage.Looked.NOTHING;
    private long lookedBefore;
    private long reachedNanos;
    private boolean more = true;
    private long last = -1;
    private boolean isSkipped;

    /// @param first asks for the first piece; those after it are as large
    Lane(int partition, Function<BrowseRequest, BrowsePage> reader, BrowseRequest first) {
        this.partition = partition;
        this.reader = reader;
        this.request = first;
        this.reachedNanos = first.direction() == Direction.UP ? Long.MIN_VALUE : Long.MAX_VALUE;
    }

    int partition() {
        return partition;
    }

    /// Reads the next piece. It may have no messages, although there are more.
    void read() {
        BrowsePage piece = reader.apply(request);
        piece.messages().forEach(message -> ahead.add(new StoredMessage(partition(), message)));
        damaged.addAll(piece.damaged());
        more = piece.more();
        last = last < 0 ? piece.last() : last;
        request = request.from(piece.next());
        lookedBefore += looked.all();
        looked = piece.looked();
        reachedNanos = looked.all() == 0 ? reachedNanos : looked.lastNanos();
    }

    /// Reads the next piece, or ends the lane if its partition is unavailable.
    void readOrSkip() {
        try {
            read();
        } catch (Refusal e) {
            if (e.kind() != Refusal.Kind.UNAVAILABLE) {
                throw e;
            }
            isSkipped = true;
            more = false;
        }
    }

    boolean isSkipped() {
        return isSkipped;
    }

    /// Whether the next piece is to be read before anything can be taken.
    boolean isBehind() {
        return ahead.isEmpty() && more;
    }

    StoredMessage take() {
        return ahead.removeFirst();
    }

    /// Whether there is anything left, as far as was read.
    boolean hasMore() {
        return more || !ahead.isEmpty();
    }

    /// Stored time of the next message, or of the last one looked at.
    long nanos() {
        return ahead.isEmpty() ? reachedNanos : ahead.getFirst().stored().storedNanos();
    }

    /// Sequence of the first message not taken, or where the next one will be.
    long position() {
        return ahead.isEmpty() ? request.at() : ahead.getFirst().sequence();
    }

    /// The sequence that the partition had reached when its first piece was read.
    long last() {
        return last;
    }

    /// Messages passed over until there, because they are damaged.
    List<MessagePlace> damaged() {
        boolean isUp = request.direction() == Direction.UP;
        return damaged.stream()
                .filter(sequence -> isUp ? sequence < position() : sequence > position())
                .map(sequence -> new MessagePlace(partition(), sequence))
                .toList();
    }

    /// How many messages were looked at until there.
    long looked() {
        int taken = looked.at().size() - ahead.size();
        int ofPiece = ahead.isEmpty() ? looked.all() : looked.at().get(taken) - 1;
        return lookedBefore + ofPiece;
    }
}
