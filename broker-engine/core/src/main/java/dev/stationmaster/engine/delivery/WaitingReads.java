package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.jsapi.ReadPage;
import dev.stationmaster.engine.jsapi.ReadRequest;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.partition.MessageReader;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.partition.ReadPendingException;
import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.router.Router;
import dev.stationmaster.engine.storage.DamagedRecordException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Serves [ReadRequest]s for one stream, and holds those that wait for its next message: a few for each node. Confined
/// to the group loop.
final class WaitingReads {
    private static final long REPAIR_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    /// Beyond this, the oldest request that waits for the disk is dropped. Its requester has long repeated it.
    private static final int READING_MAX = 16_384;

    private final GroupScope context;
    private final DeliveryHost host;
    private final PartitionView partition;
    private final Router router;

    /// By reply subject.
    private final Map<String, Waiting> waiting = new LinkedHashMap<>();

    /// The pages that wait for a background read, in the order of their requests.
    private final SequencedSet<Page> reading = new LinkedHashSet<>();

    private boolean isWakeQueued;

    /// A response as far as it is collected.
    private final class Page {
        final ReadRequest request;
        final String reply;
        final List<StoredMessage> messages = new ArrayList<>();
        final MessageReader reader;
        long next;
        int bytes;

        Page(ReadRequest request, String reply) {
            this.request = request;
            this.reply = reply;
            this.reader = host.newReader(request::filters, () -> advance(this));
            this.next = request.from();
        }
    }

    private record Waiting(ReadRequest request, GroupScope.Timer timer) {}

    WaitingReads(DeliveryHost host, PartitionView partition) {
        this.context = host.context();
        this.host = host;
        this.partition = partition;
        this.router = host.router();
    }

    void onRequest(ReadRequest request, String reply) {
        if (request.waitMillis() > 0 && request.from() > partition.lastSequence()) {
            long nanos = TimeUnit.MILLISECONDS.toNanos(request.waitMillis());
            waiting.put(reply, new Waiting(request, context.schedule(nanos, () -> onTimeout(reply))));
        } else {
            respond(request, reply);
        }
    }

    /// Responds after the current entry, so that one page has all of its messages.
    void onStored() {
        if (!waiting.isEmpty() && !isWakeQueued) {
            isWakeQueued = true;
            context.execute(this::wake);
        }
    }

    private void wake() {
        isWakeQueued = false;
        Map<String, Waiting> woken = new LinkedHashMap<>(waiting);
        waiting.clear();
        woken.forEach((reply, read) -> {
            read.timer().cancel();
            respond(read.request(), reply);
        });
    }

    private void onTimeout(String reply) {
        Waiting read = waiting.remove(reply);
        if (read != null) {
            respond(read.request(), reply);
        }
    }

    /// The requesters ask the next leader.
    void close() {
        waiting.forEach((reply, read) -> {
            read.timer().cancel();
            sendNothing(read.request(), reply);
        });
        waiting.clear();
        reading.forEach(page -> page.reader.close());
        reading.forEach(page -> sendNothing(page.request, page.reply));
        reading.clear();
    }

    private void sendNothing(ReadRequest request, String reply) {
        long through = request.from() - 1;
        send(reply, new ReadPage(partition.streamId(), through, through, List.of()));
    }

    private void respond(ReadRequest request, String reply) {
        advance(new Page(request, reply));
    }

    private void advance(Page page) {
        try {
            complete(page);
            reading.remove(page);
            page.reader.close();
        } catch (ReadPendingException _) {
            if (!page.messages.isEmpty()) {
                // A page that kept its messages would hold heap, and could send one that is erased meanwhile.
                reading.remove(page);
                page.reader.close();
                send(
                        page.reply,
                        new ReadPage(partition.streamId(), page.next - 1, partition.lastSequence(), page.messages));
                return;
            }
            reading.add(page);
            if (reading.size() > READING_MAX) {
                reading.removeFirst().reader.close();
            }
        }
    }

    private void complete(Page page) {
        ReadRequest request = page.request;
        String reply = page.reply;
        long last = partition.lastSequence();
        List<StoredMessage> messages = page.messages;
        long through = last;
        try {
            if (request.from() == ReadRequest.LAST) {
                StoredMessage newest = partition.loadLast(request.filters().getFirst());
                messages = newest == null ? List.of() : List.of(newest);
            } else if (request.from() != ReadRequest.END) {
                through = collect(page);
            }
        } catch (DamagedRecordException damage) {
            if (request.from() == ReadRequest.LAST && damage.isAwaitingRepair()) {
                // No response: an empty page would say that there is no such message.
                return;
            }
            if (messages.isEmpty() && request.from() != ReadRequest.LAST) {
                ReadPage nothing = new ReadPage(partition.streamId(), damage.sequence() - 1, last, List.of());
                context.schedule(REPAIR_WAIT_NANOS, () -> send(reply, nothing));
                return;
            }
            through = damage.sequence() - 1;
        }
        send(reply, new ReadPage(partition.streamId(), through, last, messages));
    }

    /// @return the sequence through which the stream was searched
    private long collect(Page page) {
        ReadRequest request = page.request;
        long sequence = partition.next(page.next, request.filters());
        while (sequence != 0) {
            page.next = sequence;
            StoredMessage message = loadUnlessLost(page.reader, sequence);
            if (message != null) {
                page.messages.add(message);
                page.bytes += ReadPage.sizeOf(message);
            }
            if (page.bytes >= request.bytesMax()) {
                return sequence;
            }
            sequence = partition.next(sequence + 1, request.filters());
        }
        return Math.max(partition.lastSequence(), request.from() - 1);
    }

    private static @Nullable StoredMessage loadUnlessLost(MessageReader reader, long sequence) {
        try {
            return reader.load(sequence);
        } catch (DamagedRecordException damage) {
            if (damage.isAwaitingRepair()) {
                throw damage;
            }
            return null;
        }
    }

    private void send(String reply, ReadPage page) {
        router.deliver(reply, Message.of(reply, page.toBytes()));
    }
}
