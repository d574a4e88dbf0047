package dev.stationmaster.desktop.rabbitmq;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Takes the [RestartScenario]s of many seeds through the same restarts of one broker.
public final class RestartRun {
    /// Longer than a node counts as alive after its last sign of life, so that a late sweep is noticed.
    private static final Duration SWEEP = Duration.ofSeconds(15);

    /// A broker of one or more nodes.
    public interface Broker {
        /// Of the node that clients use; after [#stop] that may be another one.
        URI url();

        /// Returns when the clients' node has ended.
        void stop(boolean crashes) throws Exception;

        void startAgain() throws Exception;
    }

    private interface Phase {
        void run(RestartScenario scenario) throws Exception;
    }

    private RestartRun() {}

    /// What the client of each seed has seen.
    public static Map<Long, List<String>> transcripts(Broker broker, List<Long> seeds) throws Exception {
        Map<Long, RestartScenario> scenarios = new TreeMap<>();
        seeds.forEach(seed -> scenarios.put(seed, new RestartScenario(seed, broker::url)));
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            try {
                await(start(threads, scenarios, RestartScenario::recover));
                for (boolean crashes : List.of(true, false, true)) {
                    await(start(threads, scenarios, RestartScenario::work));
                    broker.stop(crashes);
                    List<Future<?>> returning = start(threads, scenarios, RestartScenario::recover);
                    broker.startAgain();
                    await(returning);
                    Thread.sleep(SWEEP);
                    await(start(threads, scenarios, RestartScenario::inspect));
                }
            } finally {
                threads.shutdownNow();
                scenarios.values().forEach(RestartScenario::close);
            }
        }
        Map<Long, List<String>> transcripts = new TreeMap<>();
        scenarios.forEach((seed, scenario) -> transcripts.put(seed, scenario.transcript()));
        return transcripts;
    }

    private static List<Future<?>> start(ExecutorService threads, Map<Long, RestartScenario> scenarios, Phase phase) {
        List<Future<?>> started = new ArrayList<>();
        scenarios.forEach((seed, scenario) -> started.add(threads.submit((Callable<Boolean>) () -> {
            try {
                phase.run(scenario);
                return true;
            } catch (Exception e) {
                throw new AssertionError("seed " + seed + " failed after " + scenario.transcript(), e);
            }
        })));
        return started;
    }

    private static void await(List<Future<?>> phases) throws Exception {
        for (Future<?> phase : phases) {
            phase.get();
        }
    }
}
