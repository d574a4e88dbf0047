package dev.stationmaster.desktop.rabbitmq;

import dev.stationmaster.desktop.rabbitmq.ScenarioClient.Request;
import dev.stationmaster.desktop.rabbitmq.ScenarioClient.Unsettled;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Sends each step of one scenario to both brokers and compares the results. Confined to the scenario's thread.
final class BrokerPair implements AutoCloseable {
    static final int CLIENTS = 3;

    /// The client that declares, counts and cleans up. It never holds a message.
    static final int ADMIN = CLIENTS;

    private static final long POLL_MILLIS_MAX = 200;

    /// The brokers differ, or the reference did not reach the state that the scenario expects.
    static final class Mismatch extends RuntimeException {
        private static final long serialVersionUID = 1;

        Mismatch(String reference, String subject) {
            super("  RabbitMQ: " + reference + "\n  ours:     " + subject);
        }
    }

    private final List<ScenarioClient> reference;
    private final List<ScenarioClient> subject;
    private final Duration timeout;
    private final List<String> transcript = new ArrayList<>();
    private String lastStep = "";

    BrokerPair(URI referenceUrl, URI subjectUrl, String prefix, Duration timeout) {
        // With different names, one RabbitMQ can be compared with itself.
        reference = clients(referenceUrl, "r" + prefix);
        subject = clients(subjectUrl, "s" + prefix);
        this.timeout = timeout;
    }

    private static List<ScenarioClient> clients(URI broker, String prefix) {
        return IntStream.rangeClosed(0, ADMIN)
                .mapToObj(client -> new ScenarioClient(broker, prefix, nameOf(client)))
                .toList();
    }

    private static String nameOf(int client) {
        return client == ADMIN ? "admin" : "c" + client;
    }

    /// Returns the response that both brokers gave.
    String send(int client, String step, Request request) throws InterruptedException {
        lastStep = step;
        transcript.add(nameOf(client) + " " + step);
        String response = sendUnlisted(client, request);
        if (!response.equals("ok")) {
            transcript.add(transcript.removeLast() + " -> " + response);
        }
        return response;
    }

    /// Like [#send], without a line in the transcript.
    String sendUnlisted(int client, Request request) throws InterruptedException {
        String expected = reference.get(client).call(request);
        String actual = subject.get(client).call(request);
        if (!expected.equals(actual)) {
            throw new Mismatch(expected, actual);
        }
        return expected;
    }

    /// Waits until the reference is at rest and the other broker shows the same, and returns that state.
    ///
    /// The reference is at rest when it satisfies `isComplete` and two observations in a row are equal. Each passes
    /// through every queue's process, sources before their dead-letter queues, and then through every channel.
    ///
    /// @param uncounted the queues whose consumer count is taken as 0
    BrokerObservation awaitAgreement(
            Collection<String> queues, Set<String> uncounted, Predicate<BrokerObservation> isComplete)
            throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        BrokerObservation previous = observe(reference, queues, uncounted);
        for (long pause = 0; ; pause = Math.min(2 * pause + 2, POLL_MILLIS_MAX)) {
            Thread.sleep(pause);
            boolean isLate = System.nanoTime() - deadline > 0;
            BrokerObservation actual = observe(subject, queues, uncounted);
            BrokerObservation expected = observe(reference, queues, uncounted);
            boolean isAtRest = expected.equals(previous) && isComplete.test(expected);
            if (isAtRest && expected.equals(actual)) {
                reference.forEach(client -> client.endStep(expected));
                subject.forEach(client -> client.endStep(actual));
                expected.events().forEach((receiver, events) -> transcript.add("    " + receiver + " <- " + events));
                return expected;
            }
            if (isAtRest && (isLate || expected.contradicts(actual))) {
                throw new Mismatch(expected.without(actual), actual.without(expected));
            }
            if (isLate && expected.equals(previous)) {
                throw new Mismatch("did not complete the step: " + expected, actual.toString());
            }
            previous = expected;
        }
    }

    private static BrokerObservation observe(
            List<ScenarioClient> clients, Collection<String> queues, Set<String> uncounted)
            throws InterruptedException {
        var observation = new BrokerObservation(new TreeMap<>(), new TreeMap<>());
        for (String queue : queues) {
            String response = clients.get(ADMIN).call(admin -> {
                var ok = admin.channel().queueDeclarePassive(admin.qualified(queue));
                observation
                        .queues()
                        .put(
                                queue,
                                new BrokerObservation.Counts(
                                        ok.getMessageCount(), uncounted.contains(queue) ? 0 : ok.getConsumerCount()));
                return "";
            });
            if (!response.isEmpty() && !response.equals(ScenarioClient.ERROR + 404)) {
                observation.events().put(queue, List.of(response));
            }
        }
        for (ScenarioClient client : clients) {
            client.collectEvents(observation.events());
        }
        return observation;
    }

    List<Unsettled> unsettled(int client) {
        return List.copyOf(reference.get(client).unsettled());
    }

    /// Whether any client has an unsettled message of the queue.
    boolean isHeld(String queue) {
        return reference.stream().anyMatch(client -> client.holds(queue));
    }

    /// Sends a request to both brokers and ignores the responses.
    void cleanUp(Request request) throws InterruptedException {
        reference.get(ADMIN).call(request);
        subject.get(ADMIN).call(request);
    }

    /// The steps so far, with the results on which the brokers agreed.
    List<String> transcript() {
        return List.copyOf(transcript);
    }

    String lastStep() {
        return lastStep;
    }

    @Override
    public void close() {
        reference.forEach(ScenarioClient::close);
        subject.forEach(ScenarioClient::close);
    }
}
