package dev.stationmaster.desktop.e2e;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.nats.client.Connection;
import io.nats.client.ErrorListener;
import io.nats.client.JetStream;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.JetStreamOptions;
import io.nats.client.JetStreamSubscription;
import io.nats.client.Message;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.PublishOptions;
import io.nats.client.PushSubscribeOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An unmodified NATS client that keeps its own log during a drill. It publishes to a stream of its own, listens to
/// the messages of the drill's producer and to their acks, and reads what the drill's station has stored.
final class DrillWitness {
    static final String STREAM = "witness";

    private static final Pattern ACK = Pattern.compile("\\{\"stream\":\"drill-[^\"]*\", ?\"seq\":(\\d+)");

    private final Connection connection;
    private final Set<Connection> ackListeners = ConcurrentHashMap.newKeySet();
    private final Map<Long, Long> drillAckMillis = new ConcurrentSkipListMap<>();
    private final List<Connection> listeners = new ArrayList<>();
    private final Map<Integer, Long> overheardMillis = new ConcurrentSkipListMap<>();
    private final List<Long> ackMillis = new CopyOnWriteArrayList<>();
    private final String run = Long.toString(System.nanoTime());
    private final List<Integer> stored = new CopyOnWriteArrayList<>();
    private final Thread publisher;
    private final Thread reader;
    private volatile String drillStream = "";
    private volatile boolean isRunning = true;

    /// @param ports of the nodes that the drill spares. It listens at each, because one may relay a message late.
    DrillWitness(List<Integer> ports) throws Exception {
        connection = connect(ports.getFirst());
        connection.jetStreamManagement().purgeStream(STREAM);
        for (int port : ports) {
            listeners.add(connect(port));
            listeners.getLast().createDispatcher(this::overhear).subscribe("*.final");
        }
        JetStreamOptions options = JetStreamOptions.builder()
                .requestTimeout(Duration.ofMillis(500))
                .build();
        JetStream stream = connection.jetStream(options);
        JetStreamManagement streams = connection.jetStreamManagement(options);
        reader = Thread.ofPlatform().daemon().start(() -> read(streams));
        publisher = Thread.ofPlatform().daemon().start(() -> publish(stream));
    }

    static Connection connect(int port) throws IOException, InterruptedException {
        return Nats.connect(Options.builder()
                .server("nats://127.0.0.1:" + port)
                .userInfo("root", "memphis")
                .connectionTimeout(Duration.ofSeconds(30))
                .errorListener(new ErrorListener() {})
                .build());
    }

    private void overhear(Message message) {
        overheardMillis.putIfAbsent(
                Integer.valueOf(new String(message.getData(), US_ASCII)), System.currentTimeMillis());
        drillStream = message.getSubject().replace(".final", "");
        Connection listener = message.getConnection();
        if (ackListeners.add(listener)) {
            String producerInbox = message.getReplyTo().replaceFirst("[^.]+$", "*");
            listener.createDispatcher(this::onReply).subscribe(producerInbox);
        }
    }

    private void onReply(Message reply) {
        long nowMillis = System.currentTimeMillis();
        Matcher ack = ACK.matcher(new String(reply.getData(), US_ASCII));
        if (ack.lookingAt()) {
            drillAckMillis.putIfAbsent(Long.valueOf(ack.group(1)), nowMillis);
        }
    }

    private void publish(JetStream stream) {
        while (isRunning) {
            int number = ackMillis.size();
            PublishOptions once =
                    PublishOptions.builder().messageId(run + "-" + number).build();
            try {
                Thread.sleep(50);
                stream.publish(STREAM, String.valueOf(number).getBytes(US_ASCII), once);
                ackMillis.add(System.currentTimeMillis());
            } catch (IOException | JetStreamApiException _) {
                // Repeated with the same ID.
            } catch (InterruptedException _) {
                return;
            }
        }
    }

    private void read(JetStreamManagement streams) {
        while (isRunning) {
            if (drillStream.isEmpty() || !tryReadNext(streams)) {
                LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
            }
        }
    }

    private boolean tryReadNext(JetStreamManagement streams) {
        try {
            return stored.add(Integer.valueOf(new String(
                    streams.getMessage(drillStream, stored.size() + 1L).getData(), US_ASCII)));
        } catch (IOException | JetStreamApiException _) {
            return false;
        }
    }

    /// The payloads in the drill's station by sequence. The last ones may be missing, because the drill deletes it.
    List<Integer> storedNumbers() {
        return List.copyOf(stored);
    }

    /// The number of the first message that the drill sent after a time.
    int firstNumberAfter(long millis) {
        return (int)
                overheardMillis.values().stream().filter(sent -> sent <= millis).count();
    }

    int drillMessages() {
        return overheardMillis.size();
    }

    /// The longest gap between the producer's acks. Gaps between its messages would also include the time from an ack
    /// until the next message is relayed.
    long drillPauseMillis(long sinceMillis) {
        assertThat(drillAckMillis)
                .as("acks before the fault")
                .anySatisfy((_, millis) -> assertThat(millis).isLessThan(sinceMillis));
        return longestGap(List.copyOf(drillAckMillis.values()), sinceMillis);
    }

    long ownPauseMillis(long sinceMillis) {
        return longestGap(ackMillis, sinceMillis);
    }

    private static long longestGap(List<Long> times, long sinceMillis) {
        long longest = 0;
        for (int i = 1; i < times.size(); i++) {
            if (times.get(i) > sinceMillis) {
                longest = Math.max(longest, times.get(i) - times.get(i - 1));
            }
        }
        return longest;
    }

    /// Stops, and checks that each of its acknowledged messages is stored once and in order.
    void verifyAndClose() throws Exception {
        isRunning = false;
        reader.join();
        publisher.join();
        JetStreamSubscription own = connection
                .jetStream()
                .subscribe(STREAM, PushSubscribeOptions.builder().ordered(true).build());
        for (int number = 0; number < ackMillis.size(); number++) {
            assertThat(new String(own.nextMessage(Duration.ofMinutes(1)).getData(), US_ASCII))
                    .isEqualTo(String.valueOf(number));
        }
        for (Connection listener : listeners) {
            listener.close();
        }
        connection.close();
    }
}
