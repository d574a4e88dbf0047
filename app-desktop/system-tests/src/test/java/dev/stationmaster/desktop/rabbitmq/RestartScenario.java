package dev.stationmaster.desktop.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.BuiltinExchangeType;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.GetResponse;
import com.rabbitmq.client.ShutdownSignalException;
import com.rabbitmq.client.impl.DefaultExceptionHandler;
import dev.stationmaster.engine.amqp.PublisherConfirms;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// An application with random queues that reconnects at once, and declares its temporary queues again as client
/// libraries do. It uses only what RabbitMQ promises across a crash: persistent, confirmed messages, and no
/// acknowledgements that may be unflushed. Used by one thread at a time.
final class RestartScenario implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final Duration RETRY_BACKOFF = Duration.ofMillis(100);

    /// RabbitMQ's quorum queues refuse requests for an unknown time after a crash.
    private enum Kind {
        DURABLE(Map.of()),
        PRIORITY(Map.of("x-max-priority", 3)),
        EXCLUSIVE(Map.of()),
        AUTO_DELETE(Map.of());

        @SuppressWarnings("ImmutableEnumChecker") // Map.of
        private final Map<String, Object> arguments;

        Kind(Map<String, Object> arguments) {
            this.arguments = arguments;
        }

        boolean isDurable() {
            return this != EXCLUSIVE && this != AUTO_DELETE;
        }
    }

    private record Queue(String name, Kind kind, boolean isBound) {}

    private final SplittableRandom random;
    private final Supplier<URI> url;
    private final String exchange;
    private final boolean isExchangeDurable;
    private final List<Queue> queues;
    private final List<String> transcript = new ArrayList<>();
    private int published;
    private boolean hasDeclared;
    private @Nullable Connection connection;

    RestartScenario(long seed, Supplier<URI> url) {
        this.random = new SplittableRandom(seed);
        this.url = url;
        this.exchange = "restart-" + seed;
        this.isExchangeDurable = random.nextBoolean();
        this.queues = IntStream.range(0, random.nextInt(1, 4))
                .mapToObj(number -> new Queue(
                        exchange + "-" + number,
                        Kind.values()[random.nextInt(Kind.values().length)],
                        random.nextBoolean()))
                .toList();
    }

    /// Retries while the broker is unavailable. A refused declaration fails the scenario, as it ends a recovery.
    void recover() throws Exception {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            try {
                connectAndDeclare();
                break;
            } catch (IOException | TimeoutException | ShutdownSignalException e) {
                Throwable cause = e instanceof ShutdownSignalException ? e : e.getCause();
                boolean isRefused = cause instanceof ShutdownSignalException signal && !signal.isHardError();
                if (isRefused || System.nanoTime() - deadline > 0) {
                    throw e;
                }
                Thread.sleep(RETRY_BACKOFF);
            }
        }
        hasDeclared = true;
        Channel channel = confirming();
        for (Queue queue : queues) {
            publish(channel, "", queue.name());
        }
    }

    private void connectAndDeclare() throws Exception {
        close();
        ConnectionFactory factory = new ConnectionFactory();
        factory.setUri(url.get());
        factory.setAutomaticRecoveryEnabled(false);
        factory.setHandshakeTimeout((int) TIMEOUT.toMillis());
        factory.setExceptionHandler(new DefaultExceptionHandler() {
            @Override
            public void handleUnexpectedConnectionDriverException(Connection failed, Throwable cause) {
                // The broker is stopped on purpose.
            }
        });
        connection = factory.newConnection();
        Channel channel = connection.createChannel();
        channel.exchangeDeclare(exchange, BuiltinExchangeType.FANOUT, isExchangeDurable, !isExchangeDurable, null);
        for (Queue queue : queues) {
            Kind kind = queue.kind();
            if (!kind.isDurable() || !hasDeclared) {
                channel.queueDeclare(
                        queue.name(),
                        kind.isDurable(),
                        kind == Kind.EXCLUSIVE,
                        kind == Kind.AUTO_DELETE,
                        kind.arguments);
            }
            if (queue.isBound() && !(kind.isDurable() && isExchangeDurable && hasDeclared)) {
                channel.queueBind(queue.name(), exchange, "");
            }
        }
    }

    /// Leaves messages ready and unacknowledged, and a consumer on each empty auto-delete queue.
    void work() throws Exception {
        Channel channel = confirming();
        for (Queue queue : queues) {
            if (queue.kind() == Kind.AUTO_DELETE) {
                channel.queuePurge(queue.name());
                channel.basicConsume(queue.name(), true, (_, _) -> {}, _ -> {});
                continue;
            }
            int count = random.nextInt(5);
            for (int i = 0; i < count; i++) {
                publish(channel, "", queue.name());
            }
            if (count > 0 && random.nextBoolean()) {
                transcript.add("hold " + textOf(channel.basicGet(queue.name(), false)));
            }
        }
    }

    /// Sends through the bindings, and reads each queue to its end. The messages of durable ones are not
    /// acknowledged, and return after the next restart.
    void inspect() throws Exception {
        Channel channel = confirming();
        publish(channel, exchange, "");
        for (Queue queue : queues) {
            List<String> texts = new ArrayList<>();
            boolean autoAck = !queue.kind().isDurable();
            for (GetResponse next; (next = channel.basicGet(queue.name(), autoAck)) != null; ) {
                texts.add(textOf(next));
            }
            transcript.add(queue + " has " + texts);
        }
    }

    private Channel confirming() throws IOException {
        Channel channel = connection.createChannel();
        channel.confirmSelect();
        return channel;
    }

    private void publish(Channel channel, String target, String key) throws Exception {
        AMQP.BasicProperties properties = new AMQP.BasicProperties.Builder()
                .deliveryMode(2)
                .priority(random.nextInt(4))
                .build();
        byte[] body = ("m" + ++published).getBytes(UTF_8);
        boolean isAcked =
                PublisherConfirms.areAcked(channel, () -> channel.basicPublish(target, key, properties, body));
        transcript.add("m" + published + " to " + target + key + (isAcked ? "" : " nacked"));
    }

    private static String textOf(@Nullable GetResponse response) {
        return response == null ? "nothing" : new String(response.getBody(), UTF_8);
    }

    List<String> transcript() {
        return List.copyOf(transcript);
    }

    @Override
    public void close() {
        if (connection != null) {
            connection.abort((int) TIMEOUT.toMillis());
        }
    }
}
