package dev.stationmaster.desktop.e2e;

import static dev.stationmaster.desktop.e2e.ReplicatedStream.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.nats.client.JetStream;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamSubscription;
import io.nats.client.Message;
import io.nats.client.PullSubscribeOptions;
import io.nats.client.api.PublishAck;
import io.nats.client.impl.Headers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// A publisher on each node and one durable consumer, with checks that nothing acknowledged is lost, duplicated,
/// reordered, altered or skipped. A publisher sends bursts and retries each message under its id until it is stored.
final class CheckedWorkload implements AutoCloseable {
    private static final String CONSUMER = "checker";
    private static final int BURST = 8;
    private static final int SMALL_BYTES = 200;
    private static final int BULK_BYTES = 32 * 1024;
    private static final int ACK_PENDING_MAX = 32;
    private static final Duration BURST_INTERVAL = Duration.ofMillis(150);
    private static final Duration ACK_TIMEOUT = Duration.ofSeconds(5);
    private static final Pattern MESSAGE_ID = Pattern.compile("message (\\d{1,9}) ");

    private final ReplicatedStream stream;
    private final AtomicInteger nextId = new AtomicInteger();
    private final Map<Integer, Integer> sizeById = new ConcurrentHashMap<>();
    private final Map<Integer, Long> sequenceById = new ConcurrentHashMap<>();
    private final ConcurrentSkipListMap<Long, Long> ackNanosBySequence = new ConcurrentSkipListMap<>();
    private final Map<Long, Integer> deliveredIdBySequence = new ConcurrentHashMap<>();
    private final Queue<String> violations = new ConcurrentLinkedQueue<>();
    private final List<Thread> publishers = new ArrayList<>();
    private final List<Thread> consumers = new ArrayList<>();
    private volatile boolean publishing;
    private volatile boolean bulk;
    private volatile boolean closed;
    private volatile String lastError = "none";

    private interface Task {
        void run() throws IOException, InterruptedException, JetStreamApiException;
    }

    CheckedWorkload(ReplicatedStream stream) {
        this.stream = stream;
    }

    void startPublishers() {
        publishing = true;
        stream.nodes()
                .forEach(node -> publishers.add(start("publisher-" + node, () -> {
                    long previous = 0;
                    while (publishing) {
                        previous = publishBurst(node, previous);
                        Thread.sleep(bulk ? Duration.ZERO : BURST_INTERVAL);
                    }
                })));
    }

    void startConsumer(int node) {
        Map<String, Object> config = Map.of(
                "durable_name",
                CONSUMER,
                "ack_policy",
                "explicit",
                "ack_wait",
                Duration.ofSeconds(2).toNanos(),
                "max_ack_pending",
                ACK_PENDING_MAX);
        await("the consumer")
                .untilAsserted(() -> stream.request(
                        node,
                        "$JS.API.CONSUMER.DURABLE.CREATE." + stream.name() + "." + CONSUMER,
                        Map.of("stream_name", stream.name(), "config", config)));
        consumers.add(start("consumer", () -> consume(node)));
    }

    private Thread start(String name, Task task) {
        return Thread.ofPlatform().daemon().name(name).start(() -> {
            try {
                task.run();
            } catch (IOException | InterruptedException | JetStreamApiException | RuntimeException e) {
                if (!closed) {
                    violations.add(name + " failed: " + e);
                }
            }
        });
    }

    /// While set, messages are large and sent without a pause.
    void setBulk(boolean bulk) {
        this.bulk = bulk;
    }

    /// @param previous the highest sequence that was acknowledged to this publisher before
    /// @return the same after this burst
    long publishBurst(int node, long previous) throws IOException, InterruptedException {
        JetStream jetStream = stream.connection(node).jetStream();
        List<Integer> ids = IntStream.range(0, BURST)
                .mapToObj(_ -> nextId.getAndIncrement())
                .toList();
        ids.forEach(id -> sizeById.put(id, bulk ? BULK_BYTES : SMALL_BYTES));
        long highest = previous;
        while (!ids.isEmpty()) {
            List<CompletableFuture<PublishAck>> acks =
                    ids.stream().map(id -> send(jetStream, id)).toList();
            long deadline = System.nanoTime() + ACK_TIMEOUT.toNanos();
            List<Integer> failed = new ArrayList<>();
            long inOrder = previous;
            for (int i = 0; i < ids.size(); i++) {
                try {
                    PublishAck ack = acks.get(i).get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
                    // A duplicate was stored by an earlier attempt, so only the previous burst precedes it for sure.
                    onAck(ids.get(i), ack.getSeqno(), ack.isDuplicate() ? previous : inOrder);
                    inOrder = ack.isDuplicate() ? inOrder : ack.getSeqno();
                    highest = Math.max(highest, ack.getSeqno());
                } catch (ExecutionException | TimeoutException | CancellationException e) {
                    lastError = "node " + node + ": " + e;
                    failed.add(ids.get(i));
                }
            }
            ids = failed;
            Thread.sleep(failed.isEmpty() ? Duration.ZERO : BURST_INTERVAL);
        }
        return highest;
    }

    private CompletableFuture<PublishAck> send(JetStream jetStream, int id) {
        try {
            return jetStream.publishAsync(stream.name(), new Headers().add("Nats-Msg-Id", marker() + id), payload(id));
        } catch (IllegalStateException disconnected) {
            return CompletableFuture.failedFuture(disconnected);
        }
    }

    /// A text that only the messages of this workload contain.
    String marker() {
        return stream.name() + "/";
    }

    private byte[] payload(int id) {
        return RawClient.payload(id, sizeById.getOrDefault(id, SMALL_BYTES));
    }

    private void onAck(int id, long sequence, long predecessor) {
        if (sequence <= predecessor) {
            violations.add(
                    "message %d is at %d, but was sent after the one at %d".formatted(id, sequence, predecessor));
        }
        sequenceById.put(id, sequence);
        if (ackNanosBySequence.put(sequence, System.nanoTime()) != null) {
            violations.add("sequence " + sequence + " was acknowledged for two messages");
        }
    }

    private void consume(int node) throws IOException, JetStreamApiException, InterruptedException {
        JetStreamSubscription subscription = stream.connection(node)
                .jetStream()
                .subscribe(null, PullSubscribeOptions.fastBind(stream.name(), CONSUMER));
        while (!closed) {
            try {
                for (Message message : subscription.fetch(ACK_PENDING_MAX / 2, Duration.ofMillis(500))) {
                    onDelivery(message);
                    message.ack();
                }
            } catch (IllegalStateException unavailable) {
                Thread.sleep(BURST_INTERVAL);
            }
        }
    }

    private void onDelivery(Message message) {
        long sequence = message.metaData().streamSequence();
        int id = RawClient.id(message.getData());
        if (!Arrays.equals(message.getData(), payload(id))) {
            violations.add("sequence " + sequence + " was delivered with an altered payload");
        }
        Integer before = deliveredIdBySequence.put(sequence, id);
        if (before != null && before != id) {
            violations.add("sequence %d was delivered as message %d and as %d".formatted(sequence, before, id));
        }
        // A delivery can be lost on its way, but then it stays pending, and the broker limits those.
        long missing = sequence - deliveredIdBySequence.size();
        if (missing >= ACK_PENDING_MAX) {
            violations.add("sequence %d was delivered ahead of %d earlier messages".formatted(sequence, missing));
        }
    }

    int acknowledged() {
        return sequenceById.size();
    }

    void awaitAcknowledged(int more) {
        int goal = acknowledged() + more;
        await(more + " more acknowledged messages")
                .untilAsserted(() -> assertThat(acknowledged())
                        .as("last error: %s", lastError)
                        .isGreaterThanOrEqualTo(goal));
    }

    /// The oldest acknowledged message that a replica's files lack: its sequence and when it was acknowledged. Null if
    /// they have the newest one.
    Map.Entry<Long, Long> oldestMissing(ReplicaFiles replica) {
        // The files may end with any number of messages whose acks have not arrived.
        long newest = replica.searchBackwards(text -> MESSAGE_ID
                .matcher(text)
                .results()
                .mapToLong(match -> sequenceById.getOrDefault(Integer.valueOf(match.group(1)), 0L))
                .max()
                .orElse(0));
        return ackNanosBySequence.higherEntry(newest);
    }

    /// Stops publishing, waits for the consumer, and compares the stream as read through `port` with the acks.
    void finishAndVerify(int port) {
        publishing = false;
        await("acks for all published messages")
                .untilAsserted(() ->
                        assertThat(publishers).as("last error: %s", lastError).noneMatch(Thread::isAlive));
        assertThat(violations.stream().limit(10)).isEmpty();
        await("delivery of all messages")
                .untilAsserted(() -> assertThat(ackNanosBySequence.keySet().stream()
                                .filter(sequence -> !deliveredIdBySequence.containsKey(sequence))
                                .limit(10))
                        .as("sequences that were never delivered")
                        .isEmpty());
        List<RawClient.Stored> stored = RawClient.readAll(port, stream.name());
        Stored.holdsAll(sequenceById, stored);
        assertThat(stored.size()).as("stored messages").isEqualTo(acknowledged());
        assertThat(stored.stream()
                        .filter(message -> message.id() != deliveredIdBySequence.get(message.sequence()))
                        .limit(10))
                .as("messages that differ from what was delivered")
                .isEmpty();
        assertThat(violations.stream().limit(10)).isEmpty();
    }

    @Override
    public void close() {
        closed = true;
        publishers.forEach(Thread::interrupt);
        consumers.forEach(Thread::interrupt);
    }
}
