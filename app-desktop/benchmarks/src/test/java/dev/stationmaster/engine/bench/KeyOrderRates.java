package dev.stationmaster.engine.bench;

import dev.stationmaster.engine.message.DeliveryPolicy;
import io.nats.client.api.AckPolicy;
import io.nats.client.api.ConsumerConfiguration;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/// The rate at which 32 workers drain one partition in strict order, ordered by key and unordered. Each worker pulls
/// one message, sleeps for 10 ms and acknowledges it. The modes take turns at going first, and the ratios are the
/// medians of the rounds' own ratios.
public final class KeyOrderRates {
    private static final int WORKERS = 32;
    private static final int WORK_MILLIS = 10;
    private static final int KEYS = 1_000;
    private static final int PAYLOAD_BYTES = 128;
    private static final String CONSUMER = "workers";
    private static final String PULL_BODY = "{\"batch\":1}";

    /// The message counts give each mode about five seconds.
    private enum Mode {
        STRICT("strict order", 500, 1, Map.of()),
        BY_KEY("by key", 15_000, 1_000, Map.of(DeliveryPolicy.ORDER_BY, "subject")),
        UNORDERED("unordered", 15_000, 1_000, Map.of());

        final String title;
        final int messages;
        final int ackPendingMax;
        final Map<String, String> metadata;

        Mode(String title, int messages, int ackPendingMax, Map<String, String> metadata) {
            this.title = title;
            this.messages = messages;
            this.ackPendingMax = ackPendingMax;
            this.metadata = metadata;
        }
    }

    private KeyOrderRates() {}

    public static void main(String[] args) throws Exception {
        Options options = Usage.options(args);
        try (Lab lab = new Lab(options)) {
            Disk.requireReal(lab.folder());
            for (int nodes : options.isLong() ? List.of(1, 3) : List.of(1)) {
                measure(lab, lab.shared(ServerKind.OURS, nodes));
            }
        }
    }

    private static void measure(Lab lab, Server server) throws Exception {
        Map<Mode, List<Double>> rates = new EnumMap<>(Mode.class);
        List<Mode> order = new ArrayList<>(List.of(Mode.values()));
        for (int round = 0; round <= lab.options().rounds(); round++) {
            for (Mode mode : order) {
                double rate = drain(server, mode, lab.messages(mode.messages), round);
                boolean isWarmUp = round == 0;
                if (!isWarmUp) {
                    rates.computeIfAbsent(mode, _ -> new ArrayList<>()).add(rate);
                }
            }
            Collections.rotate(order, 1);
        }
        System.out.printf(
                Locale.ROOT,
                "%d workers of %d ms, %,d keys, %s, %d replicas, %d rounds: median (range)%n",
                WORKERS,
                WORK_MILLIS,
                KEYS,
                server.up().isPresent() ? "a cluster of up" : "the bare broker",
                server.nodeCount(),
                lab.options().rounds());
        rates.forEach((mode, values) -> print(mode.title + ", messages/s", values, ""));
        print("by key / strict order", ratios(rates.get(Mode.BY_KEY), rates.get(Mode.STRICT)), "; goal 25");
        print("by key / unordered", ratios(rates.get(Mode.BY_KEY), rates.get(Mode.UNORDERED)), "; goal 0.80");
    }

    private static List<Double> ratios(List<Double> dividends, List<Double> divisors) {
        return IntStream.range(0, dividends.size())
                .mapToObj(round -> dividends.get(round) / divisors.get(round))
                .toList();
    }

    private static void print(String title, List<Double> values, String goal) {
        System.out.printf(
                "  %-26s %6s (%s to %s)%s%n",
                title,
                Figures.text(Figures.median(values)),
                Figures.text(Collections.min(values)),
                Figures.text(Collections.max(values)),
                goal);
    }

    /// @return messages per second
    private static double drain(Server server, Mode mode, int messages, long seed) throws Exception {
        List<RawClient> clients = new ArrayList<>();
        try (Streams stream = Streams.create(server)) {
            stream.publish(
                    new Random(seed)
                            .ints(messages, 0, KEYS)
                            .mapToObj(key -> Streams.NAME + "." + key)
                            .toList(),
                    Streams.payload(PAYLOAD_BYTES));
            stream.addConsumer(ConsumerConfiguration.builder()
                    .durable(CONSUMER)
                    .ackPolicy(AckPolicy.Explicit)
                    .maxAckPending(mode.ackPendingMax)
                    .metadata(mode.metadata)
                    .build());
            while (clients.size() < WORKERS) {
                clients.add(server.connect());
            }
            AtomicInteger left = new AtomicInteger(messages);
            CompletableFuture<Void> done = new CompletableFuture<>();
            long startNanos = System.nanoTime();
            for (RawClient client : clients) {
                String inbox = "_INBOX.worker" + clients.indexOf(client);
                Parallel.run(() -> work(client, inbox, left, done)).whenComplete((_, failure) -> {
                    if (failure != null) {
                        done.completeExceptionally(failure);
                    }
                });
            }
            Parallel.await(done);
            double rate = messages * 1e9 / (System.nanoTime() - startNanos);
            stream.requireSettled(CONSUMER);
            return rate;
        } finally {
            for (RawClient client : clients) {
                client.close();
            }
        }
    }

    /// Runs until the connection is closed.
    private static void work(RawClient client, String inbox, AtomicInteger left, CompletableFuture<Void> done)
            throws IOException, InterruptedException {
        String pull = "PUB $JS.API.CONSUMER.MSG.NEXT.%s.%s %s %d\r\n%s\r\n"
                .formatted(Streams.NAME, CONSUMER, inbox, PULL_BODY.length(), PULL_BODY);
        client.subscribe(inbox, 1);
        client.put(pull);
        client.flush();
        List<String> ackSubjects = new ArrayList<>();
        while (!done.isDone()) {
            while (ackSubjects.isEmpty()) {
                client.read(message -> ackSubjects.add(ackSubjectOf(message)));
            }
            TimeUnit.MILLISECONDS.sleep(WORK_MILLIS);
            client.put("PUB " + ackSubjects.removeFirst() + " 4\r\n+ACK\r\n" + pull);
            client.flush();
            if (left.decrementAndGet() == 0) {
                done.complete(null);
            }
        }
    }

    private static String ackSubjectOf(RawMessage message) throws IOException {
        if (message.status() > 0) {
            throw new IOException("a pull ended with status " + message.status());
        }
        return new String(message.bytes, message.replyAt, message.replyLength, StandardCharsets.US_ASCII);
    }
}
