package dev.stationmaster.engine.amqp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.Delivery;
import dev.stationmaster.engine.boot.InProcessCluster;
import dev.stationmaster.engine.boot.ProtocolProcesses;
import dev.stationmaster.testing.LongRunOnly;
import dev.stationmaster.testing.StandstillGuard;
import dev.stationmaster.testing.StartsProcesses;
import dev.stationmaster.testing.TestRun;
import io.nats.client.ErrorListener;
import io.nats.client.Nats;
import io.nats.client.Options;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Messages expire through two delay queues into a third queue, while the leaders of the three are killed in turn.
@StartsProcesses
@LongRunOnly
class AmqpExpiryFaultsTest {
    private static final List<String> QUEUES = List.of("first-delay", "second-delay", "target");
    private static final int KILLS = TestRun.repetitions(3, 6);
    private static final int BATCH = 50;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final Set<String> confirmed = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isPublishing = new AtomicBoolean(true);
    private ProtocolProcesses cluster;

    @Test
    void everyConfirmedMessageArrivesOnce(@TempDir Path folder) throws Exception {
        try (ProtocolProcesses started =
                new ProtocolProcesses(Files.createDirectories(folder.resolve("data")), folder)) {
            cluster = started;
            cluster.start(List.of(1, 2, 3));
            await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(this::declare);
            Thread publisher = Thread.ofPlatform().daemon().start(this::publish);
            try {
                for (int kill = 0; kill < KILLS; kill++) {
                    String queue = QUEUES.get(kill % QUEUES.size());
                    int leader =
                            await().atMost(TIMEOUT).ignoreExceptions().until(() -> leaderOf(queue), node -> node > 0);
                    awaitProgress();
                    cluster.kill(leader);
                    awaitProgress();
                    cluster.start(List.of(leader));
                }
            } finally {
                isPublishing.set(false);
                publisher.join();
            }
            verify();
        }
    }

    private void declare() throws Exception {
        try (Connection connection = connect(0)) {
            Channel channel = connection.createChannel();
            Clients.declare(channel, QUEUES.getLast());
            for (int i = 0; i < 2; i++) {
                Map<String, Object> arguments = Map.of(
                        "x-message-ttl",
                        300,
                        "x-dead-letter-exchange",
                        "",
                        "x-dead-letter-routing-key",
                        QUEUES.get(i + 1));
                channel.queueDeclare(QUEUES.get(i), true, false, false, arguments);
            }
        }
    }

    /// Each message is sent once, so a duplicate in the target is the broker's.
    private void publish() {
        int number = 0;
        for (int node = 0; isPublishing.get(); node++) {
            try (Connection connection = connect(node % 3)) {
                Channel channel = Clients.confirming(connection);
                while (isPublishing.get()) {
                    List<String> batch = IntStream.range(number, number + BATCH)
                            .mapToObj(Integer::toString)
                            .toList();
                    number += BATCH;
                    boolean isAcked = PublisherConfirms.areAcked(channel, () -> {
                        for (String text : batch) {
                            channel.basicPublish("", QUEUES.getFirst(), null, Clients.bytes(text));
                        }
                    });
                    if (isAcked) {
                        confirmed.addAll(batch);
                    }
                    LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
                }
            } catch (Exception _) {
                // The node was killed; the next one takes over.
                LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
            }
        }
    }

    private void awaitProgress() {
        int wanted = confirmed.size() + 10 * BATCH;
        await().atMost(TIMEOUT).until(() -> confirmed.size() >= wanted);
        StandstillGuard.moved("publishes");
    }

    private void verify() throws Exception {
        try (io.nats.client.Connection nats = connectNats()) {
            for (String delay : QUEUES.subList(0, 2)) {
                await(delay + " is empty")
                        .atMost(TIMEOUT)
                        .ignoreExceptions()
                        .until(() -> nats.jetStreamManagement()
                                        .getStreamInfo(delay + "$1")
                                        .getStreamState()
                                        .getMsgCount()
                                == 0);
            }
        }
        try (Connection connection = connect(0)) {
            Channel channel = connection.createChannel();
            long count = channel.messageCount(QUEUES.getLast());
            // A slow run publishes more than the 65,535 messages that a consumer may leave unacknowledged.
            Clients.Inbox inbox = Clients.consume(channel, QUEUES.getLast(), true);
            // A leader transfer can repeat deliveries, so the stored messages are compared with the distinct ones.
            Set<String> arrived = new HashSet<>();
            while (arrived.size() < count) {
                Delivery next = inbox.deliveries.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
                if (next == null) {
                    break;
                }
                arrived.add(Clients.text(next.getBody()));
            }
            Set<String> missing = new TreeSet<>(confirmed);
            missing.removeAll(arrived);
            assertThat(missing)
                    .as("confirmed but not among the %d of %d stored messages that arrived", arrived.size(), count)
                    .isEmpty();
            assertThat((long) arrived.size())
                    .as("distinct messages in the target")
                    .isEqualTo(count);
            System.out.printf("%d leader kills: %,d confirmed, %,d arrived%n", KILLS, confirmed.size(), count);
        }
    }

    private int leaderOf(String queue) throws Exception {
        try (io.nats.client.Connection nats = connectNats()) {
            String name = nats.jetStreamManagement()
                    .getStreamInfo(queue + "$1")
                    .getClusterInfo()
                    .getLeader();
            return Integer.parseInt(name.replaceAll("\\D", ""));
        }
    }

    private Connection connect(int index) throws Exception {
        return Clients.factory(
                        cluster.configs().get(index).protocols().amqp(),
                        InProcessCluster.ROOT,
                        InProcessCluster.PASSWORD)
                .newConnection();
    }

    private io.nats.client.Connection connectNats() throws Exception {
        return Nats.connect(Options.builder()
                .server("nats://127.0.0.1:"
                        + cluster.configs().getFirst().ports().client())
                .userInfo(InProcessCluster.ROOT, InProcessCluster.PASSWORD)
                .connectionTimeout(TIMEOUT)
                .errorListener(new ErrorListener() {})
                .build());
    }
}
