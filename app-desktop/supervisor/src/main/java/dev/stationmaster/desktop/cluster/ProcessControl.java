package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.contract.StopTimeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/// Starts and stops supervised processes and waits for them. For threads other than the loop.
final class ProcessControl {
    private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);
    /// How long a start goes on while none of its processes gets ready: a busy machine needs minutes for five nodes.
    static final Duration START_PATIENCE = Duration.ofMinutes(2);

    private final SupervisorLoop loop;
    private final BooleanSupplier isStopping;
    private final Path logs;
    private volatile Optional<NodePorts> ports = Optional.empty();

    ProcessControl(SupervisorLoop loop, BooleanSupplier isStopping, Path logs) {
        this.loop = loop;
        this.isStopping = isStopping;
        this.logs = logs;
    }

    /// From now on, starts and stops include the handover of the standard ports.
    void setPorts(NodePorts nodePorts) {
        ports = Optional.of(nodePorts);
    }

    void start(Supervised process) {
        await(launch(process), List.of());
        ports.ifPresent(
                process.name().equals(Supervised.nodeName(1)) ? NodePorts::awaitReturn : NodePorts::awaitHandover);
    }

    /// Completes when the process is ready.
    CompletableFuture<JsonNode> launch(Supervised process) {
        return startUnlessStopping(process::start);
    }

    /// Runs `start` on the loop. Fails once shutdown has begun, so that stopped processes stay down.
    <T> CompletableFuture<T> startUnlessStopping(Supplier<CompletableFuture<T>> start) {
        return loop.call(() -> {
                    if (isStopping.getAsBoolean()) {
                        throw ClusterException.failed("SM-STOPPED", "stopped during startup");
                    }
                    return start.get();
                })
                .thenCompose(ready -> ready);
    }

    void stop(Supervised process) {
        ports.ifPresent(nodePorts -> loop.callAndWait(process::child).ifPresent(nodePorts::vacate));
        end(process, false);
    }

    void kill(Supervised process) {
        end(process, true);
        ports.ifPresent(NodePorts::awaitHandover);
    }

    private void end(Supervised process, boolean hard) {
        List<Child> child = loop.callAndWait(() -> {
            List<Child> current = process.child().stream().toList();
            if (hard) {
                process.kill();
            } else {
                process.stop();
            }
            return current;
        });
        for (Child ending : child) {
            if (!ending.awaitExit(StopTimeouts.NODE_KILL)) {
                ending.kill();
                ending.awaitExit(StopTimeouts.NODE_KILL);
            }
            // The caller may ask for the status before the loop has noticed the exit.
            if (!ending.isAlive()) {
                int code = ending.exit().join();
                loop.callAndWait(() -> {
                    process.onExit(ending, code);
                    return code;
                });
            }
        }
    }

    /// Tells the nodes that all of them are about to stop, so that they transfer no leadership.
    void announceClusterStop(Collection<Supervised> nodes) {
        loop.callAndWait(() ->
                        nodes.stream().flatMap(node -> node.child().stream()).toList())
                .forEach(child -> child.sendCommand("cluster-stop"));
    }

    void stopAll(Collection<Supervised> all, Duration patience) {
        List<Child> children = all.stream()
                .flatMap(process -> loop
                        .callAndWait(() -> {
                            List<Child> child = process.child().stream().toList();
                            process.stop();
                            return child;
                        })
                        .stream())
                .toList();
        long deadline = System.nanoTime() + patience.toNanos();
        for (Child child : children) {
            if (!child.awaitExit(Duration.ofNanos(Math.max(0, deadline - System.nanoTime())))) {
                LOG.warn("{} did not stop within {} s; killing it", child.name(), patience.toSeconds());
                child.kill();
                child.awaitExit(Duration.ofSeconds(5));
            }
        }
    }

    /// @param parts steps of the future; the timeout is extended while they keep completing
    void await(CompletableFuture<?> future, List<CompletableFuture<?>> parts) {
        try {
            for (long before = 0; !isDoneSoon(future); ) {
                long done = parts.stream().filter(CompletableFuture::isDone).count();
                if (done == before) {
                    throw ClusterException.failed(
                            "SM-START-TIMEOUT",
                            "cluster startup timed out: no progress for " + START_PATIENCE.toSeconds() + " s (logs: "
                                    + logs + ")");
                }
                before = done;
            }
        } catch (ExecutionException failed) {
            throw Supervisor.unwrapped(failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw ClusterException.failed("SM-STOPPED", "interrupted during startup");
        }
    }

    private static boolean isDoneSoon(CompletableFuture<?> future) throws ExecutionException, InterruptedException {
        try {
            future.get(START_PATIENCE.toNanos(), TimeUnit.NANOSECONDS);
            return true;
        } catch (TimeoutException late) {
            return false;
        }
    }
}
