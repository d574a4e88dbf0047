package dev.stationmaster.engine.bench;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// The AOT caches that a checkout creates in the background while its first cluster runs.
final class CheckoutCaches {
    private static final int POLL_SECONDS = 5;
    private static final double BUSY_CORES = 0.3;
    private static final double TIMEOUT_SECONDS = 300;

    /// An idle cluster without a cache at this age belongs to a build that needs `--train`.
    private static final double FIRST_CACHE_SECONDS = 60;

    private CheckoutCaches() {}

    static boolean isCheckout(Path program) {
        return Files.exists(program.resolveSibling("pom.xml"));
    }

    static List<String> names(Path program) {
        String[] files = program.resolveSibling("target/run").toFile().list();
        return files == null
                ? List.of()
                : Stream.of(files)
                        .filter(file -> file.endsWith(".aot"))
                        .sorted()
                        .toList();
    }

    /// Runs the first cluster of a checkout without caches until it has them and is idle. The clusters of a workload
    /// may be too short-lived for that, and would be measured together with the training runs.
    static void maybeAwait(Lab lab, ServerKind kind) throws Exception {
        Path program = lab.options().program(kind);
        if (!isCheckout(program) || !names(program).isEmpty()) {
            return;
        }
        System.out.println(program + " has no AOT cache; running its first cluster");
        try (Server server = lab.startUp(kind, lab.newStore(kind), 1)) {
            while (server.secondsSinceStart() < lab.scaled(TIMEOUT_SECONDS)) {
                double cpuSeconds = server.cpuSeconds();
                TimeUnit.SECONDS.sleep(POLL_SECONDS);
                boolean isIdle = Math.abs(server.cpuSeconds() - cpuSeconds) < BUSY_CORES * POLL_SECONDS;
                if (isIdle && (!names(program).isEmpty() || server.secondsSinceStart() > FIRST_CACHE_SECONDS)) {
                    return;
                }
            }
        }
    }
}
