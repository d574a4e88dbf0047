package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.input.Variables;
import dev.stationmaster.metadata.ProcessExit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs [TrainingMain] beside the cluster of a checkout that lacks caches. It holds the standard input of that process,
/// which therefore ends with the supervisor, however that ends. Thread-safe.
final class BackgroundTraining {
    /// From the cluster's readiness. The first clients go first, and a cluster that ends sooner pays nothing.
    static final Duration DELAY = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(BackgroundTraining.class);
    private static final String SWITCH_VARIABLE = "STATIONMASTER_TRAINING";
    private static final Path NICE = Path.of("/usr/bin/nice");
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(20);

    /// Of the machine or container. A training runs up to seven further JVMs.
    private static final long MEMORY_MEBIBYTES_MIN = 3584;

    private final Installation installation;
    private volatile @Nullable Process process;
    private volatile boolean isCanceled;
    private boolean isLowered;

    BackgroundTraining(Installation installation) {
        this.installation = installation;
    }

    synchronized void maybeStart() {
        if (isCanceled
                || JavaCommand.isTraining()
                || "off".equalsIgnoreCase(Variables.get(SWITCH_VARIABLE).orElse("on"))) {
            return;
        }
        try {
            TrainingDirectory directory = new TrainingDirectory(installation.classPath());
            if (isCheckout(directory.classPath()) && !directory.missing().isEmpty()) {
                start(directory);
            }
        } catch (IOException | ClusterException failure) {
            LOG.info("Cannot create the startup caches: {}", failure.toString());
        }
    }

    /// A package has its caches from its build, and must not write into its installation.
    private static boolean isCheckout(List<Path> classPath) {
        return Files.exists(classPath.getFirst().resolveSibling("../run.args"));
    }

    private void start(TrainingDirectory directory) throws IOException {
        if (NodeMemory.machineMebibytes() < MEMORY_MEBIBYTES_MIN) {
            LOG.info(
                    "Not creating the startup caches beside a cluster with less than {} MiB of memory; run ./stationmaster --train",
                    MEMORY_MEBIBYTES_MIN);
            return;
        }
        Files.createDirectories(directory.root());
        List<String> command = JavaCommand.tool(directory.classPath(), TrainingMain.class.getName());
        command.add(TrainingMain.BACKGROUND);
        if (Files.isExecutable(NICE)) {
            command.addAll(0, List.of(NICE.toString(), "-n", SessionPriority.LOWEST));
        }
        Process started = JavaCommand.builder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.log().toFile()))
                .start();
        process = started;
        isLowered = SessionPriority.tryLower(started.toHandle());
        LOG.info("Creating the startup caches in the background (pid {})", started.pid());
        var _ = started.onExit().thenRun(() -> {
            if (started.exitValue() == 0) {
                LOG.info("Created the startup caches");
            } else if (!isCanceled) {
                LOG.warn("Failed to create the startup caches; the next start will retry (log: {})", directory.log());
            }
        });
    }

    /// Does not wait for the exit.
    synchronized void cancel() {
        isCanceled = true;
        Process running = process;
        if (running != null) {
            running.toHandle().destroy();
            if (isLowered) {
                SessionPriority.restore(running.toHandle());
            }
        }
    }

    void awaitExit() {
        Process running = process;
        if (running != null && !ProcessExit.await(running.toHandle(), EXIT_TIMEOUT)) {
            // The next temporary cluster deletes what they leave.
            running.descendants().forEach(ProcessHandle::destroyForcibly);
            running.destroyForcibly();
        }
    }
}
