import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.springframework.amqp.AmqpRejectAndDontRequeueException;
import org.springframework.amqp.core.Message;
import org.springframework.amqp.core.MessageListener;
import org.springframework.amqp.core.QueueBuilder;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitAdmin;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.rabbit.listener.SimpleMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.adapter.MessageListenerAdapter;
import org.springframework.amqp.rabbit.listener.adapter.ReplyingMessageListener;

/// Uses a broker as a Spring application does. Arguments: `URL version|transactions|retry|rpc|steady SECONDS`.
public final class SpringChecks {
    private static final long TIMEOUT_MILLIS = 120_000;

    private final String queue = "spring-" + UUID.randomUUID();
    private final CachingConnectionFactory connections;
    private final RabbitAdmin admin;
    private final RabbitTemplate template;

    private SpringChecks(URI broker) {
        connections = new CachingConnectionFactory(broker);
        admin = new RabbitAdmin(connections);
        template = new RabbitTemplate(connections);
        template.setReceiveTimeout(TIMEOUT_MILLIS);
        template.setReplyTimeout(TIMEOUT_MILLIS);
    }

    public static void main(String[] args) {
        // Spring's threads would keep the JVM alive after a failure.
        try {
            var checks = new SpringChecks(URI.create(args[0]));
            switch (args[1]) {
                case "version" -> checks.version();
                case "transactions" -> checks.transactions();
                case "retry" -> checks.retry();
                case "rpc" -> checks.rpc();
                case "steady" -> checks.steady(Duration.ofSeconds(Long.parseLong(args[2])));
                default -> throw new IllegalArgumentException("Unknown check " + args[1]);
            }
            checks.connections.destroy();
            System.exit(0);
        } catch (Exception | AssertionError e) {
            e.printStackTrace();
            System.exit(1);
        }
    }

    /// Spring Boot's health check reads this property.
    private void version() {
        Object version = template.execute(
                channel -> channel.getConnection().getServerProperties().get("version"));
        expect("version " + version + " is numeric", String.valueOf(version).matches("\\d+\\.\\d+.*"), true);
    }

    /// A listener that fails rolls back what it has sent, and receives the message again.
    private void transactions() {
        String output = queue + "-output";
        admin.declareQueue(QueueBuilder.durable(queue).build());
        admin.declareQueue(QueueBuilder.durable(output).build());
        var transacted = new RabbitTemplate(connections);
        transacted.setChannelTransacted(true);
        SimpleMessageListenerContainer container = container(message -> {
            boolean isRedelivered = message.getMessageProperties().isRedelivered();
            transacted.convertAndSend(output, text(message) + (isRedelivered ? " again" : ""));
            if (text(message).equals("fails") && !isRedelivered) {
                throw new IllegalStateException("Planned failure");
            }
        });
        container.setChannelTransacted(true);
        container.setPrefetchCount(1);
        List.of("first", "fails", "last").forEach(text -> transacted.convertAndSend(queue, text));
        container.start();
        for (String expected : List.of("first", "fails again", "last")) {
            expect("committed message", template.receiveAndConvert(output), expected);
        }
        container.stop();
        expect("messages left", admin.getQueueInfo(queue).getMessageCount(), 0L);
        expect("further output", admin.getQueueInfo(output).getMessageCount(), 0L);
    }

    /// A rejected message waits in a queue with a TTL and returns, and `x-death` counts the rounds.
    private void retry() throws InterruptedException {
        String waiting = queue + "-wait";
        admin.declareQueue(QueueBuilder.durable(queue)
                .deadLetterExchange("")
                .deadLetterRoutingKey(waiting)
                .build());
        admin.declareQueue(QueueBuilder.durable(waiting)
                .ttl(200)
                .deadLetterExchange("")
                .deadLetterRoutingKey(queue)
                .build());
        BlockingQueue<String> attempts = new LinkedBlockingQueue<>();
        SimpleMessageListenerContainer container = container(message -> {
            long rejections = deaths(message, queue, "rejected");
            attempts.add(text(message) + " " + rejections + " " + deaths(message, waiting, "expired"));
            if (rejections < 2) {
                throw new AmqpRejectAndDontRequeueException("Planned failure");
            }
        });
        container.start();
        template.convertAndSend(queue, "job");
        for (String expected : List.of("job 0 0", "job 1 1", "job 2 2")) {
            expect("attempt", attempts.poll(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS), expected);
        }
        container.stop();
        expect("further attempts", new ArrayList<>(attempts), List.of());
        expect("messages left", admin.getQueueInfo(queue).getMessageCount(), 0L);
    }

    private static long deaths(Message message, String queue, String reason) {
        return Objects.requireNonNullElse(message.getMessageProperties().getXDeathHeader(), List.<Map<String, ?>>of())
                .stream()
                .filter(death -> queue.equals(death.get("queue")) && reason.equals(death.get("reason")))
                .mapToLong(death -> (Long) death.get("count"))
                .sum();
    }

    private void rpc() {
        admin.declareQueue(QueueBuilder.durable(queue).build());
        ReplyingMessageListener<String, String> server = request -> "re: " + request;
        SimpleMessageListenerContainer container = container(new MessageListenerAdapter(server));
        container.start();
        var withQueues = new RabbitTemplate(connections);
        withQueues.setUseTemporaryReplyQueues(true);
        withQueues.setReplyTimeout(TIMEOUT_MILLIS);
        for (int i = 0; i < 5; i++) {
            expect("direct reply", template.convertSendAndReceive(queue, "direct " + i), "re: direct " + i);
            expect("reply in a queue", withQueues.convertSendAndReceive(queue, "queued " + i), "re: queued " + i);
        }
        template.stop();
        container.stop();
    }

    /// Two listeners with the default prefetch serve bursts and requests, and one message in a hundred fails once.
private void steady(Duration duration) throws InterruptedException {
    admin.declareQueue(QueueBuilder.durable(queue).build());
    Set<String> failed = ConcurrentHashMap.newKeySet();
    ReplyingMessageListener<String, String> server = request -> {
        if (request.endsWith("07") && failed.add(request)) {
            throw new IllegalStateException("Planned failure");
        }
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        return request.startsWith("request") ? "re: " + request : null;
    };
    SimpleMessageListenerContainer container = container(new MessageListenerAdapter(server));
    container.setConcurrentConsumers(2);
    container.start();
    long endNanos = System.nanoTime() + duration.toNanos();
    int sent = 0;
    for (int round = 0; System.nanoTime() - endNanos < 0; round++) {
        for (int i = 0; i < (round % 60 == 0 ? 600 : 10); i++) {
            template.convertAndSend(queue, "event " + sent++);
        }
        expect("reply", template.convertSendAndReceive(queue, "request " + round), "re: request " + round);
        Thread.sleep(1000);
    }
    template.stop();
    container.stop();
}

private SimpleMessageListenerContainer container(MessageListener listener) {
        var container = new SimpleMessageListenerContainer(connections);
        container.setQueueNames(queue);
        container.setMessageListener(listener);
        container.setShutdownTimeout(TIMEOUT_MILLIS);
        return container;
    }

    private static String text(Message message) {
        return new String(message.getBody(), UTF_8);
    }

    private static void expect(String what, Object actual, Object expected) {
        if (!expected.equals(actual)) {
            throw new AssertionError(what + ": expected " + expected + ", got " + actual);
        }
    }
}
