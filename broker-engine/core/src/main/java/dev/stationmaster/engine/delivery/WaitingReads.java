package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.jsapi.ReadPage;
import dev.stationmaster.engine.jsapi.ReadRequest;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.router.Router;
import dev.stationmaster.engine.storage.DamagedRecordException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Serves [ReadRequest]s for one stream, and holds those that wait for its next message: a few for each node. Confined
/// to the group loop.
final class WaitingReads {
    private static final long REPAIR_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final GroupScope context;
    private final PartitionView partition;
    private final Router router;

    /// By reply subject.
    private final Map<String, Waiting> waiting = new LinkedHashMap<>();

    private boolean isWakeQueued;

    private record Waiting(ReadRequest request, GroupScope.Timer timer) {}

    WaitingReads(GroupScope context, PartitionView partition, Router router) {
        this.context = context;
        this.partition = partition;
        this.router = router;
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
            long through = read.request().from() - 1;
            send(reply, new ReadPage(partition.streamId(), through, through, List.of()));
        });
        waiting.clear();
    }

    private void respond(ReadRequest request, String reply) {
        long last = partition.lastSequence();
        List<StoredMessage> messages = new ArrayList<>();
        long through = last;
        try {
            if (request.from() == ReadRequest.LAST) {
                StoredMessage newest = partition.loadLast(request.filters().getFirst());
                messages = newest == null ? List.of() : List.of(newest);
            } else if (request.from() != ReadRequest.END) {
                through = collect(request, messages);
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
    private long collect(ReadRequest request, List<StoredMessage> messages) {
        int bytes = 0;
        long sequence = partition.next(request.from(), request.filters());
        while (sequence != 0) {
            StoredMessage message = partition.loadUnlessLost(sequence);
            if (message != null) {
                messages.add(message);
                bytes += ReadPage.sizeOf(message);
            }
            if (bytes >= request.bytesMax()) {
                return sequence;
            }
            sequence = partition.next(sequence + 1, request.filters());
        }
        return Math.max(partition.lastSequence(), request.from() - 1);
    }

    private void send(String reply, ReadPage page) {
        router.deliver(reply, Message.of(reply, page.toBytes()));
    }
}
