package dev.stationmaster.desktop.rabbitmq;

import static dev.stationmaster.desktop.rabbitmq.BrokerPair.ADMIN;

import dev.stationmaster.desktop.rabbitmq.ScenarioQueue.Role;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;

/// The steps that declare, bind, purge and delete. Each `tryX` returns false if the state allows no such step.
final class TopologySteps {
    /// A TTL that no run reaches.
    static final int LONG_TTL_MILLIS = 36_000_000;

    static final List<Integer> SHORT_TTLS_MILLIS = List.of(0, 1, 40, 150);
    static final List<String> KEYS = List.of("a", "b", "a.b", "a.b.c", "");
    private static final List<String> PATTERNS = List.of("a", "#", "a.*", "a.#", "*.b", "#.c", "*", "a.#.b", "");
    private static final int SOURCE_QUEUES_MAX = 3;

    record Exchange(String name, String type) {}

    private record Link(String source, String destination, String key, Map<String, Object> arguments) {
        String bind(ScenarioClient client) throws IOException, TimeoutException {
            if (destination.startsWith("x")) {
                client.channel().exchangeBind(client.qualified(destination), client.qualified(source), key, arguments);
            } else {
                client.channel().queueBind(client.qualified(destination), client.qualified(source), key, arguments);
            }
            return "ok";
        }

        String unbind(ScenarioClient client) throws IOException, TimeoutException {
            if (destination.startsWith("x")) {
                client.channel()
                        .exchangeUnbind(client.qualified(destination), client.qualified(source), key, arguments);
            } else {
                client.channel().queueUnbind(client.qualified(destination), client.qualified(source), key, arguments);
            }
            return "ok";
        }

        @Override
        public String toString() {
            return source + " to " + destination + " '" + key + "'" + (arguments.isEmpty() ? "" : " " + arguments);
        }
    }

    private final SeededChoices choices;
    private final ScenarioState state;
    private final List<Exchange> exchanges = new ArrayList<>();
    private final List<Link> links = new ArrayList<>();
    private final Set<String> usedQueueNames = new LinkedHashSet<>();
    private final Set<String> usedExchangeNames = new LinkedHashSet<>();
    private int queueCount;

    TopologySteps(SeededChoices choices, ScenarioState state) {
        this.choices = choices;
        this.state = state;
    }

    List<Exchange> exchanges() {
        return exchanges;
    }

    boolean tryDeclareExchange() throws InterruptedException {
        List<String> free = List.of("x0", "x1", "x2").stream()
                .filter(name ->
                        exchanges.stream().noneMatch(other -> other.name().equals(name)))
                .toList();
        if (free.isEmpty()) {
            return false;
        }
        var exchange = new Exchange(free.getFirst(), choices.oneOf(List.of("direct", "fanout", "topic", "headers")));
        // The alternate exchange may be missing, or lead back to this one.
        String alternate = choices.uses(ScenarioFeature.ALTERNATE_EXCHANGE, 70) ? "x" + choices.between(0, 2) : "";
        declare(exchange, alternate);
        exchanges.add(exchange);
        return true;
    }

    private void declare(Exchange exchange, String alternate) throws InterruptedException {
        usedExchangeNames.add(exchange.name());
        String options = exchange.type() + (alternate.isEmpty() ? "" : " alternate=" + alternate);
        state.send(ADMIN, "exchange.declare " + exchange.name() + " " + options, client -> {
            Map<String, Object> arguments =
                    alternate.isEmpty() ? Map.of() : Map.of("alternate-exchange", client.qualified(alternate));
            client.channel()
                    .exchangeDeclare(client.qualified(exchange.name()), exchange.type(), true, false, arguments);
            return "ok";
        });
    }

    boolean tryDeleteExchange() throws InterruptedException {
        if (exchanges.isEmpty()) {
            return false;
        }
        Exchange exchange = choices.oneOf(exchanges);
        boolean ifUnused = choices.uses(ScenarioFeature.ERRORS, 50);
        if (state.send(ADMIN, "exchange.delete " + exchange.name() + (ifUnused ? " if-unused" : ""), client -> {
            client.channel().exchangeDelete(client.qualified(exchange.name()), ifUnused);
            return "ok";
        })) {
            exchanges.remove(exchange);
        }
        return true;
    }

    boolean tryDeclareQueue() throws InterruptedException {
        if (sources().size() >= SOURCE_QUEUES_MAX) {
            return false;
        }
        String name = "q" + queueCount++;
        if (choices.uses(ScenarioFeature.QUORUM, 30)) {
            var arguments = Map.<String, Object>of("x-queue-type", "quorum", "x-delivery-limit", choices.between(0, 2));
            declareWithDeadLetterQueue(name, Role.QUORUM, false, new TreeMap<>(arguments));
        } else if (choices.has(ScenarioFeature.DEAD_LETTERS) && choices.uses(ScenarioFeature.EXPIRY, 35)) {
            declareRetryLoop(name);
        } else {
            boolean isAutoDelete = choices.uses(ScenarioFeature.AUTO_DELETE, 25);
            if (choices.uses(ScenarioFeature.DEAD_LETTERS, 75)) {
                declareWithDeadLetterQueue(name, Role.CLASSIC, isAutoDelete, classicArguments());
            } else {
                declare(new ScenarioQueue(name, Role.CLASSIC, isAutoDelete, classicArguments(), ""));
            }
        }
        return true;
    }

    private Map<String, Object> classicArguments() {
        var arguments = new TreeMap<String, Object>();
        if (choices.uses(ScenarioFeature.MAX_LENGTH, 60)) {
            arguments.put("x-max-length", choices.percent(5) ? 0 : choices.between(1, 4));
        }
        if (choices.uses(ScenarioFeature.MAX_BYTES, 40)) {
            arguments.put("x-max-length-bytes", choices.between(25, 90));
        }
        if (!arguments.isEmpty() && choices.uses(ScenarioFeature.REJECT_PUBLISH, 80)) {
            arguments.put("x-overflow", choices.oneOf(List.of("reject-publish", "reject-publish-dlx")));
        } else if (!arguments.isEmpty() && choices.percent(30)) {
            arguments.put("x-overflow", "drop-head");
        }
        if (choices.uses(ScenarioFeature.PRIORITY, 60)) {
            arguments.put("x-max-priority", choices.between(1, 5));
        }
        if (choices.uses(ScenarioFeature.SINGLE_ACTIVE, 50)) {
            arguments.put("x-single-active-consumer", true);
        }
        if (choices.uses(ScenarioFeature.EXPIRY, 30)) {
            arguments.put("x-message-ttl", LONG_TTL_MILLIS);
        }
        return arguments;
    }

    /// The route of dead letters never changes, because a broker may publish them after the step has ended.
    private void declareWithDeadLetterQueue(String name, Role role, boolean isAutoDelete, Map<String, Object> arguments)
            throws InterruptedException {
        String target = name + "-dead";
        String exchange = choices.percent(50) ? name + "-dlx" : "";
        arguments.put("x-dead-letter-exchange", exchange);
        if (exchange.isEmpty() || choices.percent(30)) {
            arguments.put("x-dead-letter-routing-key", target);
        }
        declare(new ScenarioQueue(name, role, isAutoDelete, arguments, target));
        declare(new ScenarioQueue(target, Role.DEAD_LETTERS, false, Map.of(), ""));
        if (!exchange.isEmpty()) {
            declare(new Exchange(exchange, "fanout"), "");
            var link = new Link(exchange, target, "", Map.of());
            state.send(ADMIN, "bind " + link, link::bind);
        }
    }

    /// A rejected message waits in a second queue and then returns.
    private void declareRetryLoop(String name) throws InterruptedException {
        String delay = name + "-delay";
        declare(new ScenarioQueue(name, Role.CLASSIC, false, Map.of(), delay)
                .with("x-dead-letter-exchange", "")
                .with("x-dead-letter-routing-key", delay));
        declare(new ScenarioQueue(delay, Role.DELAY, false, Map.of(), name)
                .with("x-dead-letter-exchange", "")
                .with("x-dead-letter-routing-key", name)
                .with("x-message-ttl", choices.oneOf(SHORT_TTLS_MILLIS)));
    }

    private void declare(ScenarioQueue queue) throws InterruptedException {
        usedQueueNames.add(queue.name());
        if (state.send(ADMIN, "queue.declare " + queue, queue::declare)) {
            state.onDeclared(queue);
        }
    }

    boolean tryRedeclareQueue(int client) throws InterruptedException {
        List<ScenarioQueue> queues = sources().stream()
                .filter(queue -> !state.hasAmbiguousConsumerCount(queue))
                .toList();
        if (queues.isEmpty()) {
            return false;
        }
        ScenarioQueue queue = choices.oneOf(queues);
        ScenarioQueue sent = choices.uses(ScenarioFeature.ERRORS, 50)
                ? queue.with(choices.oneOf(List.of("x-max-length", "x-message-ttl", "x-max-length-bytes")), 999)
                : queue;
        state.send(client, "queue.declare " + sent, sent::declare);
        return true;
    }

    boolean tryBind() throws InterruptedException {
        if (exchanges.isEmpty() || sources().isEmpty()) {
            return false;
        }
        Exchange source = choices.oneOf(exchanges);
        String destination = choices.percent(15)
                ? choices.oneOf(exchanges).name()
                : choices.oneOf(sources()).name();
        var arguments = new TreeMap<String, Object>();
        if (source.type().equals("headers")) {
            arguments.putAll(headers(choices));
            if (choices.percent(70)) {
                arguments.put("x-match", choices.oneOf(List.of("all", "any")));
            }
        }
        String key = choices.oneOf(source.type().equals("topic") ? PATTERNS : KEYS);
        var link = new Link(source.name(), destination, key, arguments);
        links.add(link);
        state.send(ADMIN, "bind " + link, link::bind);
        return true;
    }

    /// Returns fields for a message, or for a binding of a headers exchange.
    static Map<String, Object> headers(SeededChoices choices) {
        var headers = new TreeMap<String, Object>();
        if (choices.percent(50)) {
            headers.put("h", choices.oneOf(List.of("u", "v")));
        }
        if (choices.percent(40)) {
            headers.put("n", choices.between(1, 2));
        }
        return headers;
    }

    /// The binding may be gone already, with its queue or its exchange.
    boolean tryUnbind() throws InterruptedException {
        if (links.isEmpty()) {
            return false;
        }
        Link link = choices.oneOf(links);
        state.send(ADMIN, "unbind " + link, link::unbind);
        return true;
    }

    boolean tryPurge(int client) throws InterruptedException {
        List<ScenarioQueue> queues = state.queues(queue -> queue.role() != Role.DELAY);
        if (queues.isEmpty()) {
            return false;
        }
        String queue = choices.oneOf(queues).name();
        state.send(
                client,
                "purge " + queue,
                on -> "purged=" + on.channel().queuePurge(on.qualified(queue)).getMessageCount());
        return true;
    }

    boolean tryDeleteQueue() throws InterruptedException {
        List<ScenarioQueue> queues = sources().stream()
                .filter(queue -> !queue.deadLetterQueue().endsWith("-delay"))
                .toList();
        if (queues.isEmpty()) {
            return false;
        }
        ScenarioQueue queue = choices.oneOf(queues);
        // RabbitMQ's quorum queues do not implement the conditions.
        boolean isClassic = queue.role() == Role.CLASSIC;
        boolean ifUnused = isClassic && choices.uses(ScenarioFeature.ERRORS, 40);
        boolean ifEmpty = isClassic && choices.uses(ScenarioFeature.ERRORS, 40);
        String step = "queue.delete " + queue.name() + (ifUnused ? " if-unused" : "") + (ifEmpty ? " if-empty" : "");
        if (state.send(ADMIN, step, client -> {
            var ok = client.channel().queueDelete(client.qualified(queue.name()), ifUnused, ifEmpty);
            return "deleted=" + ok.getMessageCount();
        })) {
            state.onDeleted(queue.name());
            if (isClassic && !state.isHeld(queue.name()) && choices.percent(60)) {
                state.compare();
                declare(queue);
            }
        }
        return true;
    }

    /// The queues that may be bound and deleted.
    private List<ScenarioQueue> sources() {
        return state.queues(queue -> queue.role() == Role.CLASSIC || queue.role() == Role.QUORUM);
    }

    void deleteAll(BrokerPair brokers) throws InterruptedException {
        for (String queue : usedQueueNames) {
            brokers.cleanUp(client ->
                    client.channel().queueDelete(client.qualified(queue)).toString());
        }
        for (String exchange : usedExchangeNames) {
            brokers.cleanUp(client ->
                    client.channel().exchangeDelete(client.qualified(exchange)).toString());
        }
    }
}
