package dev.stationmaster.desktop.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;

/// Runs seeds side by side on two brokers, each seed with names of its own, and reports the differences.
public final class DifferentialRun {
    private static final int CONCURRENT_SEEDS = 16;
    private static final int TRANSCRIPTS_PRINTED = 2;
    private static final int LINE_LENGTH_MAX = 240;

    /// Texts of results that show that the scenarios reach the behaviour they are meant to compare.
    private static final List<String> OUTCOMES = List.of(
            " redelivered",
            "reason=rejected",
            "reason=expired",
            "reason=maxlen",
            "reason=delivery_limit",
            "count=2L",
            "-> nack",
            "return 312",
            "error 404",
            "error 406",
            "tx.commit",
            "socket.close",
            BrokerObservation.CANCELLED);

    /// @param timeout how long a broker may take to show the effects of one step
    /// @param failuresMax after how many failed seeds no further seed starts
    public record Options(Set<ScenarioFeature> excluded, Duration timeout, int failuresMax) {}

    /// @param difference both results, or empty if the seed passed
    private record SeedResult(long seed, List<String> transcript, String lastStep, String difference) {
        String describe() {
            return "seed " + seed + "\n  " + String.join("\n  ", transcript) + "\n" + difference + "\n";
        }
    }

    private final URI reference;
    private final URI subject;
    private final Options options;
    private final String runId = UUID.randomUUID().toString().substring(0, 6);
    private final ConcurrentLinkedQueue<SeedResult> results = new ConcurrentLinkedQueue<>();

    public DifferentialRun(URI reference, URI subject, Options options) {
        this.reference = reference;
        this.subject = subject;
        this.options = options;
    }

    public void run(List<Long> seeds) throws InterruptedException, ExecutionException {
        List<Callable<Boolean>> tasks = seeds.stream()
                .<Callable<Boolean>>map(
                        seed -> () -> failures().size() < options.failuresMax() && results.add(runSeed(seed)))
                .toList();
        try (ExecutorService executor = Executors.newFixedThreadPool(CONCURRENT_SEEDS)) {
            for (Future<Boolean> task : executor.invokeAll(tasks)) {
                task.get();
            }
        }
    }

    private SeedResult runSeed(long seed) throws InterruptedException {
        String prefix = runId + "-" + Long.toUnsignedString(seed) + "-";
        try (var brokers = new BrokerPair(reference, subject, prefix, options.timeout())) {
            String difference = "";
            try {
                new RandomScenario(new SeededChoices(seed, options.excluded()), brokers).run();
            } catch (BrokerPair.Mismatch e) {
                difference = e.getMessage();
            }
            return new SeedResult(seed, brokers.transcript(), brokers.lastStep(), difference);
        }
    }

    private List<SeedResult> failures() {
        return results.stream()
                .filter(result -> !result.difference().isEmpty())
                .sorted(Comparator.comparingInt(result -> result.transcript().size()))
                .toList();
    }

    public boolean hasDifferences() {
        return !failures().isEmpty();
    }

    /// For each notable result, the number of seeds in which it occurred.
    public Map<String, Long> outcomes() {
        var counts = new TreeMap<String, Long>();
        for (String outcome : OUTCOMES) {
            counts.put(
                    outcome.strip(),
                    results.stream()
                            .filter(result -> result.transcript().stream().anyMatch(line -> line.contains(outcome)))
                            .count());
        }
        return counts;
    }

    /// Writes the steps of each seed to a file in `directory`. Returns the failed seeds by their last step, the
    /// shortest in full, and the difference of each.
    public String report(Path directory) throws IOException {
        Files.createDirectories(directory);
        for (SeedResult result : results) {
            Files.writeString(directory.resolve(result.seed() + ".txt"), result.describe(), UTF_8);
        }
        List<SeedResult> failures = failures();
        List<String> lines = new ArrayList<>();
        lines.add("%d of %d seeds differ. The steps of each are in %s"
                .formatted(failures.size(), results.size(), directory));
        failures.stream()
                .collect(Collectors.groupingBy(
                        failure -> failure.lastStep().split(" ", 2)[0],
                        TreeMap::new,
                        Collectors.mapping(SeedResult::seed, Collectors.toList())))
                .forEach((step, seeds) -> lines.add("  after " + step + ": " + seeds));
        failures.stream().limit(TRANSCRIPTS_PRINTED).forEach(failure -> lines.add(failure.describe()));
        failures.stream()
                .skip(TRANSCRIPTS_PRINTED)
                .flatMap(failure ->
                        ("seed " + failure.seed() + ": " + failure.lastStep() + "\n" + failure.difference()).lines())
                .forEach(line -> lines.add(line.substring(0, Math.min(line.length(), LINE_LENGTH_MAX))));
        return String.join("\n", lines);
    }
}
