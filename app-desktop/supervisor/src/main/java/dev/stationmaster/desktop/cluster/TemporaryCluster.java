package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.contract.StopTimeouts;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A cluster that lives no longer than this process, unless it becomes one of the [KeptClusters]. Its
/// [TemporarySupervisor] cleans up if this process is killed, this process cleans up if the supervisor is, and the next
/// temporary cluster does if both are. Thread-safe.
public final class TemporaryCluster implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TemporaryCluster.class);

    /// Variables that are meant for the user's own cluster or application.
    private static final Set<String> IGNORED_VARIABLES = Set.of(
            "STATIONMASTER_PASSWORD",
            "STATIONMASTER_TOKEN",
            "STATIONMASTER_POSTGRES",
            "STATIONMASTER_OTLP_ENDPOINT",
            "ROOT_PASSWORD",
            "JWT_SECRET",
            "REFRESH_JWT_SECRET");

    private final DataDirectory data;
    private final Process supervisor;
    private final CompletableFuture<Void> errorsCopied = new CompletableFuture<>();
    private volatile boolean isClosed;

    private TemporaryCluster(DataDirectory data, Process supervisor) {
        this.data = data;
        this.supervisor = supervisor;
    }

    public static String randomPassword() {
        // Version 2 of the JavaScript NATS client takes leading digits of a URL's password for the port.
        return "p" + ClusterIdentity.randomHex(12);
    }

    /// Begins the start, without waiting for it.
    ///
    /// @param options with a directory from [TemporaryDirectory#choose]
    public static TemporaryCluster launch(ClusterOptions options) {
        List<String> command = JavaCommand.supervisor(
                Installation.ofThisProcess().classPath(),
                DetachedSupervisor.LAUNCHER,
                JavaCommand.NO_PERF_DATA,
                "-Dstationmaster.log=warn");
        command.addAll(DetachedSupervisor.words(options, TemporarySupervisor.OPTION));
        ProcessBuilder builder = JavaCommand.builder(command);
        builder.environment().keySet().removeAll(IGNORED_VARIABLES);
        builder.environment().putAll(DetachedSupervisor.environment(options));
        try {
            TemporaryCluster cluster = new TemporaryCluster(options.data(), builder.start());
            Thread.ofPlatform().daemon().name("supervisor-errors").start(cluster::copyErrors);
            return cluster;
        } catch (IOException cause) {
            throw ClusterException.failed("SM-PROCESS-START", "failed to start the supervisor: " + cause.getMessage());
        }
    }

    /// A kept supervisor that had inherited our standard error would hold the caller's pipeline open.
    private void copyErrors() {
        try (InputStream errors = supervisor.getErrorStream()) {
            errors.transferTo(System.err);
        } catch (IOException ended) {
            LOG.debug("The supervisor has already exited", ended);
        } finally {
            errorsCopied.complete(null);
        }
    }

    /// @throws ClusterException if the start failed, or [#close] canceled it
    public StartedCluster awaitReady() throws InterruptedException {
        return DetachedSupervisor.started(
                DetachedSupervisor.awaitFirstLine(supervisor),
                supervisor,
                () -> isClosed ? ClusterException.failed("SM-STOPPED", "stopped during startup") : died());
    }

    /// Blocks until the cluster has been stopped, by [#close] or by `down`.
    ///
    /// @throws ClusterException if the supervisor died instead
    public void awaitStopped() throws InterruptedException {
        if (supervisor.waitFor() != 0 && !isClosed) {
            throw died();
        }
    }

    /// Has the supervisor terminate `command` and its descendants if it still runs when the cluster is closed, or when
    /// this process dies.
    public void attach(ProcessHandle command) {
        try {
            OutputStream input = supervisor.getOutputStream();
            input.write((command.pid() + "\n").getBytes(StandardCharsets.US_ASCII));
            input.flush();
        } catch (IOException ended) {
            LOG.debug("The supervisor has already exited", ended);
            command.destroy();
        }
    }

    /// Kills the JVMs, which in a training would write their recordings before they exit. [#close] ends PostgreSQL.
    void kill() {
        Optional<String> java = ProcessHandle.current().info().command();
        List<ProcessHandle> children =
                supervisor.isAlive() ? supervisor.children().toList() : List.of();
        supervisor.toHandle().destroyForcibly();
        children.stream().filter(child -> child.info().command().equals(java)).forEach(ProcessHandle::destroyForcibly);
    }

    /// Returns when the processes have ended and the directory is deleted, or at once if the cluster is kept.
    @Override
    public synchronized void close() {
        isClosed = true;
        try {
            supervisor.getOutputStream().close();
        } catch (IOException ended) {
            LOG.debug("The supervisor has already exited", ended);
        }
        if (supervisor.isAlive() && KeptClusters.isKept(data)) {
            return;
        }
        supervisor
                .onExit()
                .thenCombine(errorsCopied, (exited, _) -> exited)
                .completeOnTimeout(supervisor, StopTimeouts.CLUSTER.toMillis(), TimeUnit.MILLISECONDS)
                .join()
                .destroyForcibly()
                .onExit()
                .join();
        TemporaryDirectory.removeIfAbandoned(data);
    }

    private ClusterException died() {
        return ClusterException.failed(
                "SM-SUPERVISOR-EXITED",
                "the supervisor of the temporary cluster (pid " + supervisor.pid() + ") exited unexpectedly");
    }
}
