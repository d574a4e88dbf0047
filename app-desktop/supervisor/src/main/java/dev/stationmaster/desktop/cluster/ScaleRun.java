package dev.stationmaster.desktop.cluster;

import dev.stationmaster.desktop.cluster.ScaleIntent.Phase;
import dev.stationmaster.engine.boot.ClusterStorage;
import dev.stationmaster.engine.contract.ScaleReply;
import dev.stationmaster.engine.contract.ScaleRequest;
import dev.stationmaster.engine.contract.ScaleStatus;
import dev.stationmaster.gateway.contract.ScaleProgress;
import dev.stationmaster.gateway.scaling.ReplicaRaise;
import dev.stationmaster.gateway.scaling.ScaleClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Carries out a [ScaleIntent] on its own thread. A phase that fails is retried, and the progress shows why.
final class ScaleRun {
    private static final Logger LOG = LoggerFactory.getLogger(ScaleRun.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    private final SupervisedNodes nodes;
    private final Scaler.NodeControl control;
    private final ScaleClient client;
    private final ReplicaRaise raise;
    private final Runnable onFinished;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final Thread thread = Thread.ofPlatform().daemon().name("scale").unstarted(this::run);
    private volatile ScaleProgress progress;

    // Confined to the thread.
    private ScaleIntent intent;
    private boolean launched;
    private boolean finished;

    ScaleRun(
            ScaleIntent intent,
            SupervisedNodes nodes,
            Scaler.NodeControl control,
            ScaleClient client,
            Runnable onFinished) {
        this.intent = intent;
        this.nodes = nodes;
        this.control = control;
        this.client = client;
        this.raise = new ReplicaRaise(client);
        this.onFinished = onFinished;
        this.progress = starting(intent);
    }

    static ScaleProgress starting(ScaleIntent intent) {
        return new ScaleProgress(intent.from(), intent.to(), 0, 0, "Starting");
    }

    void start() {
        thread.start();
    }

    ScaleProgress progress() {
        return progress;
    }

    /// No phase is recorded after this returns.
    void stop() {
        synchronized (this) {
            stopped.countDown();
        }
        try {
            thread.join(STOP_TIMEOUT);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try {
            do {
                tryAdvance();
            } while (!finished && !stopped.await(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void tryAdvance() {
        try {
            switch (intent.phase()) {
                case FORMAT -> format();
                case MEMBERSHIP -> changeMembership();
                case DELETE -> deleteDeparted();
                case RAISE_REPLICAS -> raiseReplicas();
            }
        } catch (IOException failure) {
            retry("failed to update the node directories: " + DataDirectory.reason(failure));
        } catch (RuntimeException failure) {
            LOG.debug("Scaling step failed", failure);
            retry(String.valueOf(failure.getMessage()));
        }
    }

    private void format() throws IOException {
        ClusterPlan plan = nodes.plan();
        for (int node : changingNodes()) {
            plan.data().clearNode(node);
            ClusterStorage.formatJoining(
                    plan.data().node(node), plan.identity().diskIds().get(node - 1));
        }
        enter(intent.withPhase(Phase.MEMBERSHIP));
    }

    private void changeMembership() {
        if (!launched) {
            changingNodes().forEach(control::launch);
            launched = true;
        }
        ScaleReply reply = client.scale(new ScaleRequest(intent.to(), joiningNodes(), true, false));
        ScaleStatus status = reply.status();
        if (!reply.code().isEmpty()) {
            retry(reply.error());
        } else if (!status.phase().equals(ScaleStatus.STABLE) || status.to() != intent.to()) {
            report(status.step(), status.steps(), ScaleClient.describe(status));
        } else if (intent.to() < intent.from()) {
            report(progress.steps(), progress.steps(), "Stopping the removed nodes");
            changingNodes().forEach(control::stop);
            enter(intent.withPhase(Phase.DELETE));
        } else {
            afterMembership();
        }
    }

    private List<ScaleRequest.Node> joiningNodes() {
        return IntStream.rangeClosed(intent.from() + 1, intent.to())
                .mapToObj(node -> nodes.plan().member(node, nodes.diskId(node)))
                .map(member -> new ScaleRequest.Node(
                        member.node(),
                        member.diskId(),
                        member.host(),
                        member.clientPort(),
                        member.clusterPort(),
                        member.linkPort()))
                .toList();
    }

    private void deleteDeparted() throws IOException {
        for (int node : changingNodes()) {
            nodes.plan().data().deleteNode(node);
        }
        afterMembership();
    }

    private void afterMembership() {
        enter(intent.raiseReplicas() ? intent.withPhase(Phase.RAISE_REPLICAS) : null);
    }

    private void raiseReplicas() {
        if (progress.steps() > 0) {
            report(0, 0, ReplicaRaise.DESCRIPTION);
        }
        raise.proceed().ifPresentOrElse(detail -> report(0, 0, detail), () -> enter(null));
    }

    /// The nodes that join or leave.
    private List<Integer> changingNodes() {
        return IntStream.rangeClosed(Math.min(intent.from(), intent.to()) + 1, Math.max(intent.from(), intent.to()))
                .boxed()
                .toList();
    }

    /// @param next null when the change is complete
    private synchronized void enter(@Nullable ScaleIntent next) {
        if (stopped.getCount() == 0) {
            return;
        }
        nodes.record(identity -> identity.withScaling(next), nodes.plan().ports());
        if (next == null) {
            onFinished.run();
            LOG.info("Finished {}", intent);
            finished = true;
        } else {
            intent = next;
        }
    }

    private void retry(String problem) {
        report(progress.step(), progress.steps(), "Retrying: " + problem);
    }

    private void report(int step, int steps, String detail) {
        ScaleProgress next = new ScaleProgress(intent.from(), intent.to(), step, steps, detail);
        if (!next.equals(progress)) {
            LOG.info("{}: {}", intent, detail);
            progress = next;
        }
    }
}
