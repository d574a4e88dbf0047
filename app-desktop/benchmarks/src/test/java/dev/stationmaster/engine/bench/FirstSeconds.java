package dev.stationmaster.engine.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToDoubleFunction;
import tools.jackson.databind.JsonNode;

/// How a new cluster of three begins, alternated with another build: CPU time of all its processes until it is ready,
/// single publishes to three replicas in the 8 s after, and what the nodes hold after 200,000 messages of 1 KB.
public final class FirstSeconds {
    private static final Duration FIRST = Duration.ofSeconds(8);
    private static final int MESSAGES = 200_000;
    private static final int WINDOW = 4_000;
    private static final String STREAM = "{\"name\":\"first\",\"subjects\":[\"first\"],\"num_replicas\":3}";

    private record Start(double cpuSeconds, double publishMillis, double perSecond, double nodeMegabytes) {}

    private FirstSeconds() {}

    public static void main(String[] args) throws Exception {
        Options options = Usage.options(args);
        boolean isCompared = List.of(args).contains("--against");
        List<Start> ours = new ArrayList<>();
        List<Start> others = new ArrayList<>();
        for (int turn = 0; turn < 2 * options.rounds(); turn++) {
            if (turn % 4 == 0 || turn % 4 == 3) {
                ours.add(start(options.program(), options.store()));
            } else if (isCompared) {
                others.add(start(options.against(), options.store()));
            }
        }
        print("CPU s until ready", Start::cpuSeconds, ours, others);
        print("ms for one publish", Start::publishMillis, ours, others);
        print("messages/s", Start::perSecond, ours, others);
        print("resident MB a node", Start::nodeMegabytes, ours, others);
    }

    private static void print(String name, ToDoubleFunction<Start> figure, List<Start> ours, List<Start> others) {
        System.out.printf(
                Locale.ROOT,
                "%-20s %s%s%n",
                name,
                text(figure, ours),
                others.isEmpty() ? "" : " against " + text(figure, others));
    }

    private static String text(ToDoubleFunction<Start> figure, List<Start> starts) {
        List<Double> figures = starts.stream().map(figure::applyAsDouble).toList();
        return Figures.text(Figures.median(figures)) + " "
                + figures.stream().map(Figures::text).toList();
    }

    private static Start start(Path program, Path store) throws Exception {
        Path folder = Files.createTempDirectory(Files.createDirectories(store), "first-");
        UpCluster cluster = UpCluster.start(program, folder.resolve("data"), 3);
        double cpuSeconds = ProcessCounters.cpuSeconds(cluster.processes());
        JsonNode nodes = cluster.nodes();
        try (RawClient client = new RawClient(UpCluster.port(nodes.get(0).get("client")), UpCluster.LOGIN)) {
            double publishMillis = publishMillis(client);
            long begun = System.nanoTime();
            new RawPublisher(client, new AtomicLong()).publish("first", Streams.payload(1024), MESSAGES, WINDOW);
            return new Start(cpuSeconds, publishMillis, MESSAGES * 1e9 / (System.nanoTime() - begun), megabytes(nodes));
        } finally {
            cluster.stop();
            IdleCluster.remove(folder);
        }
    }

    private static double publishMillis(RawClient client) throws IOException {
        long end = System.nanoTime() + FIRST.toNanos();
        client.readWaitMax(30_000);
        client.subscribe("_INBOX.first", 2);
        ask(client, "$JS.API.STREAM.CREATE.first", STREAM);
        List<Double> millis = new ArrayList<>();
        do {
            long begun = System.nanoTime();
            ask(client, "first", "x".repeat(128));
            millis.add((System.nanoTime() - begun) / 1e6);
        } while (System.nanoTime() - end < 0);
        return Figures.median(millis);
    }

    private static void ask(RawClient client, String subject, String body) throws IOException {
        client.put("PUB " + subject + " _INBOX.first " + body.length() + "\r\n" + body + "\r\n");
        client.flush();
        List<String> answers = new ArrayList<>();
        while (answers.isEmpty()) {
            client.read(message -> answers.add(message.payload()));
        }
        if (answers.getFirst().isEmpty() || answers.getFirst().contains("\"error\"")) {
            throw new IOException(subject + " was answered with " + answers);
        }
    }

    private static double megabytes(JsonNode nodes) throws IOException {
        long kilobytes = 0;
        for (JsonNode node : nodes) {
            kilobytes += IdleCluster.kilobytes(node.get("pid"), "Rss:");
        }
        return kilobytes / 1024.0 / nodes.size();
    }
}
