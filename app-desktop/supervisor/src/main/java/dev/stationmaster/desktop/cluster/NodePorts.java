package dev.stationmaster.desktop.cluster;

import dev.stationmaster.gateway.contract.StandardPorts;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// Connects the [PortTakeover] to the node processes and the supervisor's loop.
final class NodePorts implements PortTakeover.Scheduler {

    /// Bounds the wait for a holder that is frozen.
    private static final Duration HANDOVER_TIMEOUT = Duration.ofSeconds(5);

    private final SupervisorLoop loop;
    private final BooleanSupplier isStopping;
    private final PortTakeover takeover;
    private volatile CompletableFuture<Void> firstNodeCaughtUp = CompletableFuture.completedFuture(null);

    NodePorts(ClusterPorts ports, PortCheck check, SupervisorLoop loop, BooleanSupplier isStopping) {
        this.loop = loop;
        this.isStopping = isStopping;
        this.takeover = new PortTakeover(ports.standard(), check::isFree, this, isStopping);
    }

    /// Must be called on the loop.
    boolean prepareFirstNode(boolean canDefer) {
        return takeover.prepareFirstNode(canDefer);
    }

    /// Must be called on the loop.
    ///
    /// @param monitor the node's monitoring address
    void watch(int node, Child child, String monitor) {
        takeover.onStarted(node, child);
        child.onPortReport(line -> loop.execute(() -> takeover.onReport(child, line)));
        CompletableFuture<Void> caughtUp = child.ready()
                .thenCompose(_ -> loop.call(() -> takeover.onReady(child, child.handsOverPorts())))
                .thenCompose(
                        isAwaited -> isAwaited ? catchUp(child, monitor) : CompletableFuture.completedFuture(null));
        if (node == 1) {
            firstNodeCaughtUp = caughtUp;
        }
        child.exit().thenRun(() -> loop.execute(takeover::reconcile));
    }

    private CompletableFuture<Void> catchUp(Child child, String monitor) {
        return CompletableFuture.runAsync(
                        () -> CatchUpWait.await(monitor, () -> child.isAlive() && !isStopping.getAsBoolean()),
                        this::offload)
                .whenComplete((_, _) -> loop.execute(() -> takeover.onCaughtUp(child)));
    }

    /// Must be called on the loop.
    StandardPorts status() {
        return takeover.status();
    }

    /// Moves the ports to another node if this process holds them, so that its clients find one when they are
    /// disconnected. Blocks.
    void vacate(Child child) {
        loop.execute(() -> takeover.onStopping(child));
        awaitHandover();
    }

    /// Blocks while a node 1 that is ready catches up, and then while it takes the ports back.
    void awaitReturn() {
        firstNodeCaughtUp
                .exceptionally(_ -> null)
                .completeOnTimeout(
                        null, CatchUpWait.TIMEOUT.plus(HANDOVER_TIMEOUT).toMillis(), TimeUnit.MILLISECONDS)
                .join();
        awaitHandover();
    }

    /// Blocks while the ports pass from one node to another.
    void awaitHandover() {
        loop.call(takeover::settled)
                .thenCompose(settled -> settled)
                .exceptionally(_ -> null)
                .completeOnTimeout(null, HANDOVER_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    @Override
    public void schedule(Duration delay, Runnable task) {
        loop.schedule(delay, task);
    }

    @Override
    public void offload(Runnable task) {
        Thread.ofPlatform().daemon().name("port-check").start(task);
    }
}
