package dev.stationmaster.engine.bench;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MessageProperties;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/// Measures this broker beside a RabbitMQ, both already running. `./bench workloads` describes the workloads.
///
/// Arguments: `declare|rate URL RABBITMQ_URL [COUNT [PAIRS [PIDS PEER_PIDS]]]`, or
/// `queues URL RABBITMQ_URL [COUNT [NODE_PID]]`.
public final class AmqpComparison {
    private static final int CONNECTIONS = 8;
    private static final int MESSAGE_BYTES = 128;
    private static final int WINDOW = 1_000;
    private static final Map<String, Object> QUORUM = Map.of("x-queue-type", "quorum");

    private interface QueueAction {
        void run(Channel channel, String queue) throws IOException;
    }

    /// @param arguments those of the queues in the workload `declare`
    private record Broker(String name, URI url, Map<String, Object> arguments) {
        ConnectionFactory factory() throws Exception {
            var factory = new ConnectionFactory();
            factory.setUri(url);
            factory.setAutomaticRecoveryEnabled(false);
            return factory;
        }
    }

    private AmqpComparison() {}

    public static void main(String[] args) throws Exception {
        if (args.length < 3
                || args.length > 7
                || !List.of("declare", "rate", "queues").contains(args[0])) {
            System.err.println(
                    "Expected: declare|rate URL RABBITMQ_URL [COUNT [PAIRS [PIDS PEER_PIDS]]], or queues URL RABBITMQ_URL [COUNT [NODE_PID]]");
            System.exit(2);
        }
        var ours = new Broker("Stationmaster", BrokerUrl.fromArgument(args[1]), Map.of());
        var rabbit = new Broker("RabbitMQ", BrokerUrl.fromArgument(args[2]), QUORUM);
        var pairs = new AlternatedPairs(rabbit.name(), number(args, 4, 5));
        switch (args[0]) {
            case "declare" -> {
                int queues = number(args, 3, 40);
                pairs.run("ms", () -> declare(ours, queues), () -> declare(rabbit, queues));
            }
            case "rate" -> {
                int messages = number(args, 3, 300_000);
                var ourProcesses = BrokerProcesses.parse(args, 5);
                var theirProcesses = BrokerProcesses.parse(args, 6);
                pairs.run(() -> rate(ours, ourProcesses, messages), () -> rate(rabbit, theirProcesses, messages));
            }
            default -> {
                manyQueues(ours, number(args, 3, 10_000), number(args, 4, 0));
                manyQueues(rabbit, number(args, 3, 10_000), 0);
            }
        }
    }

    private static int number(String[] args, int index, int byDefault) {
        return index < args.length ? Integer.parseInt(args[index]) : byDefault;
    }

    /// Returns the median milliseconds of `count` declarations, one after the other.
    private static double declare(Broker broker, int count) throws Exception {
        List<String> queues = newNames(count);
        double[] millis = new double[count];
        try (Connection connection = broker.factory().newConnection()) {
            Channel channel = connection.createChannel();
            for (int i = 0; i < count; i++) {
                long start = System.nanoTime();
                channel.queueDeclare(queues.get(i), true, false, false, broker.arguments());
                millis[i] = (System.nanoTime() - start) / 1e6;
            }
        }
        forEach(broker, queues, Channel::queueDelete);
        return Figures.median(millis);
    }

    private static Map<String, Double> rate(Broker broker, BrokerProcesses processes, int messages) throws Exception {
        String queue = newNames(1).getFirst();
        try (Connection connection = broker.factory().newConnection()) {
            Channel channel = connection.createChannel();
            channel.queueDeclare(queue, true, false, false, QUORUM);
            var load = new AmqpQueueLoad(connection, queue, messages, WINDOW);
            Map<String, Double> figures =
                    processes.measure("publish", messages, () -> load.publish(new byte[MESSAGE_BYTES]));
            figures.putAll(processes.measure("drain", messages, load::drain));
            channel.queueDelete(queue);
            return figures;
        }
    }

    /// Uses classic queues on RabbitMQ too, as an application with this many does.
    private static void manyQueues(Broker broker, int count, long pid) throws Exception {
        List<String> queues = newNames(count);
        printHeap("without queues", pid);
        timed(broker, "declared", queues, (channel, queue) -> channel.queueDeclare(queue, true, false, false, null));
        printHeap("with empty queues", pid);
        timed(
                broker,
                "published to",
                queues,
                (channel, queue) ->
                        channel.basicPublish("", queue, MessageProperties.PERSISTENT_BASIC, new byte[MESSAGE_BYTES]));
        timed(broker, "read", queues, (channel, queue) -> {
            if (channel.basicGet(queue, true) == null) {
                throw new IOException(broker.name() + " has no message in " + queue);
            }
        });
        printHeap("after one message each", pid);
        timed(broker, "deleted", queues, Channel::queueDelete);
    }

    private static void timed(Broker broker, String verb, List<String> queues, QueueAction action) throws Exception {
        long start = System.nanoTime();
        forEach(broker, queues, action);
        double seconds = (System.nanoTime() - start) / 1e9;
        System.out.printf(Locale.ROOT, "%s: %s %,d queues in %.1f s%n", broker.name(), verb, queues.size(), seconds);
    }

    private static void printHeap(String when, long pid) throws IOException, InterruptedException {
        if (pid != 0) {
            System.out.printf(Locale.ROOT, "heap %s: %d MB%n", when, JvmHeap.liveMegabytes(pid));
        }
    }

    /// Spreads the queues over several connections, and waits for the confirms of what the action published.
    private static void forEach(Broker broker, List<String> queues, QueueAction action) throws Exception {
        List<Callable<Boolean>> workers = new ArrayList<>();
        for (int worker = 0; worker < Math.min(CONNECTIONS, queues.size()); worker++) {
            int first = worker;
            workers.add(() -> {
                try (Connection connection = broker.factory().newConnection()) {
                    Channel channel = connection.createChannel();
                    channel.confirmSelect();
                    for (int i = first; i < queues.size(); i += CONNECTIONS) {
                        action.run(channel, queues.get(i));
                    }
                    channel.waitForConfirmsOrDie();
                }
                return true;
            });
        }
        try (ExecutorService threads = Executors.newFixedThreadPool(CONNECTIONS)) {
            for (Future<Boolean> worker : threads.invokeAll(workers)) {
                worker.get();
            }
        }
    }

    private static List<String> newNames(int count) {
        String prefix = "bench-" + UUID.randomUUID().toString().substring(0, 8) + "-";
        return IntStream.range(0, count).mapToObj(index -> prefix + index).toList();
    }
}
