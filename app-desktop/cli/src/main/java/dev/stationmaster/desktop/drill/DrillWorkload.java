package dev.stationmaster.desktop.drill;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.link.StationClient;
import dev.stationmaster.desktop.traffic.CheckTally;
import dev.stationmaster.gateway.Json;
import io.nats.client.JetStream;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamOptions;
import io.nats.client.JetStreamStatusException;
import io.nats.client.JetStreamSubscription;
import io.nats.client.Message;
import io.nats.client.PullSubscribeOptions;
import io.nats.client.impl.Headers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// The clients of a drill: a producer of numbered messages, a consumer, and a probe for their partition's leader.
final class DrillWorkload implements AutoCloseable {
    static final int RATE_PER_SECOND = 100;

    private static final String GROUP = "drill";
    private static final int BATCH = 256;
    private static final Duration ACK_WAIT = Duration.ofSeconds(5);
    private static final Duration PUBLISH_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration FETCH_WAIT = Duration.ofMillis(500);
    private static final Duration PROBE_INTERVAL = Duration.ofMillis(100);
    private static final Duration RETRY_BACKOFF = Duration.ofMillis(50);

    private interface Step {
        void run() throws InterruptedException;
    }

    private final StationClient client;
    private final String station;
    private final Map<String, Integer> nodesByName;
    private final DrillTimeline timeline;
    private final CheckTally tally;
    private final AtomicInteger retries = new AtomicInteger();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean isPublishing = true;
    private volatile long publishedUntilMillis;
    private volatile @Nullable Exception failure;

    DrillWorkload(
            StationClient client,
            String station,
            Map<String, Integer> nodesByName,
            DrillTimeline timeline,
            CheckTally tally) {
        this.client = client;
        this.station = station;
        this.nodesByName = nodesByName;
        this.timeline = timeline;
        this.tally = tally;
    }

    void start(JetStreamSubscription subscription) throws IOException {
        JetStream stream = client.connection()
                .jetStream(JetStreamOptions.builder()
                        .requestTimeout(PUBLISH_TIMEOUT)
                        .build());
        spawn("drill-producer", () -> publish(stream));
        spawn("drill-consumer", () -> consume(subscription));
        spawn("drill-probe", this::probeLeader);
    }

    /// Creates the consumer group.
    static JetStreamSubscription subscribe(StationClient client, String station)
            throws InterruptedException, IOException, JetStreamApiException {
        client.createMember(station, GROUP, GROUP, false, StationClient.Redelivery.after(ACK_WAIT));
        return client.connection()
                .jetStream()
                .subscribe(
                        StationClient.subject(station, 1),
                        PullSubscribeOptions.bind(StationClient.stream(station, 1), GROUP));
    }

    /// Asks the partition's leader to transfer its leadership; the timeline shows whether it did.
    void requestLeader(String nodeName) throws InterruptedException {
        client.connection()
                .request(
                        "$JS.API.STREAM.LEADER.STEPDOWN." + StationClient.stream(station, 1),
                        Json.bytes(Map.of("placement", Map.of("preferred", nodeName))),
                        PUBLISH_TIMEOUT);
    }

    /// The producer stops once its current message is acknowledged.
    void stopPublishing() {
        isPublishing = false;
    }

    /// When the producer stopped, 0 while it runs.
    long publishedUntilMillis() {
        return publishedUntilMillis;
    }

    int retries() {
        return retries.get();
    }

    void requireRunning() {
        Exception cause = failure;
        if (cause != null) {
            throw ClusterException.failed("SM-DRILL", "The drill's client failed: " + cause.getMessage());
        }
    }

    /// Sends one message at a time, so that they must be stored in order. After a pause it catches up.
    private void publish(JetStream stream) throws InterruptedException {
        long startNanos = System.nanoTime();
        for (int number = 0; isPublishing; number++) {
            long dueNanos = startNanos + TimeUnit.SECONDS.toNanos(number) / RATE_PER_SECOND;
            TimeUnit.NANOSECONDS.sleep(dueNanos - System.nanoTime());
            while (!tryPublish(stream, number)) {
                retries.incrementAndGet();
                Thread.sleep(RETRY_BACKOFF);
            }
            timeline.onAck(System.currentTimeMillis());
        }
        publishedUntilMillis = System.currentTimeMillis();
    }

    private boolean tryPublish(JetStream stream, int number) {
        try {
            stream.publish(
                    StationClient.subject(station, 1),
                    new Headers().add("msg-id", station + "-" + number),
                    String.valueOf(number).getBytes(StandardCharsets.US_ASCII));
            return true;
        } catch (IOException | JetStreamApiException _) {
            return false;
        }
    }

    private void consume(JetStreamSubscription subscription) throws InterruptedException {
        while (!Thread.interrupted()) {
            try {
                for (Iterator<Message> batch = subscription.iterate(BATCH, FETCH_WAIT); batch.hasNext(); ) {
                    Message message = batch.next();
                    timeline.onDelivery(System.currentTimeMillis(), tally.accept(message, GROUP, 1, _ -> ""));
                }
            } catch (JetStreamStatusException _) {
                // The pull was rejected during a leader change.
                Thread.sleep(RETRY_BACKOFF);
            }
        }
    }

    /// Only the leader answers. The probe does not wait, because a frozen one never does.
    private void probeLeader() throws InterruptedException {
        String subject = "$JS.API.STREAM.INFO." + StationClient.stream(station, 1);
        while (true) {
            client.connection()
                    .requestWithTimeout(subject, new byte[0], FETCH_WAIT)
                    .thenAccept(reply -> {
                        String name = Json.mapper()
                                .readTree(reply.getData())
                                .at("/cluster/leader")
                                .asString("");
                        Integer node = nodesByName.get(name);
                        if (node != null) {
                            timeline.onLeader(node, System.currentTimeMillis());
                        }
                    });
            Thread.sleep(PROBE_INTERVAL);
        }
    }

    private void spawn(String name, Step step) {
        threads.add(Thread.ofPlatform().daemon().name(name).start(() -> {
            try {
                step.run();
            } catch (InterruptedException _) {
                // Closed.
            } catch (RuntimeException cause) {
                failure = cause;
            }
        }));
    }

    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
    }
}
