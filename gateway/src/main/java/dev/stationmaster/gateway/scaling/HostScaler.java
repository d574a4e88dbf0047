package dev.stationmaster.gateway.scaling;

import dev.stationmaster.engine.contract.ScaleReply;
import dev.stationmaster.engine.contract.ScaleRequest;
import dev.stationmaster.engine.contract.ScaleStatus;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.contract.ScaleChange;
import dev.stationmaster.gateway.contract.ScalePlan;
import dev.stationmaster.gateway.contract.ScaleProgress;
import dev.stationmaster.gateway.contract.ScaleView;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.SettingsStore;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Scales a cluster without a supervisor. The operator starts and stops the processes, and the nodes carry out the
/// change by themselves. Only the raise of replicas that may follow needs a gateway, so it is recorded in the database.
/// Thread-safe; calls block.
public final class HostScaler {
    private static final Logger LOG = LoggerFactory.getLogger(HostScaler.class);

    /// Its value is the number of nodes to wait for, a space, and an ID of the request.
    private static final String RAISE_KEY = "hosts.raise-replicas";

    private final ScaleClient client;
    private final SettingsStore settings;

    // Confined to the caller of [#maybeRaiseReplicas].
    private String raiseRequest = "";
    private ReplicaRaise raise;

    public HostScaler(ScaleClient client, SettingsStore settings) {
        this.client = client;
        this.settings = settings;
        this.raise = new ReplicaRaise(client);
    }

    /// Has 0 nodes while the meta group's leader does not respond.
    public ScaleView view() {
        ScaleStatus status;
        try {
            status = require(client.status()).status();
        } catch (Refusal | BrokerException _) {
            return new ScaleView(false, 0, null);
        }
        ScaleProgress progress = null;
        if (!isStable(status)) {
            progress = new ScaleProgress(
                    status.from(), status.to(), status.step(), status.steps(), ScaleClient.describe(status));
        } else if (settings.get(RAISE_KEY)
                .filter(request -> waitsFor(request, status))
                .isPresent()) {
            progress = new ScaleProgress(status.to(), status.to(), 0, 0, ReplicaRaise.DESCRIPTION);
        }
        return new ScaleView(false, Math.max(status.from(), status.to()), progress);
    }

    /// Returns when the change has started. Asking for the former number of nodes cancels a change in its first phase.
    ///
    /// @throws Refusal if it is refused
    public ScalePlan scale(ScaleChange change) {
        ScalePlanner.problem(change).ifPresent(problem -> {
            throw Refusal.invalid(problem);
        });
        ScaleStatus status = require(client.status()).status();
        ScalePlan plan = isStable(status) ? start(status.to(), change) : repeatOrCancel(status, change);
        if (Boolean.TRUE.equals(change.raiseReplicas()) && !Boolean.TRUE.equals(change.dryRun())) {
            settings.put(RAISE_KEY, change.nodes() + " " + UUID.randomUUID());
        }
        return plan;
    }

    private ScalePlan start(int from, ScaleChange change) {
        int to = change.nodes();
        ScalePlan plan = ScalePlanner.plan(client, from, to, Boolean.TRUE.equals(change.raiseReplicas()));
        List<ScaleRequest.Node> joining = IntStream.rangeClosed(from + 1, to)
                .mapToObj(node -> new JoiningNodes(settings)
                        .find(node)
                        .orElseThrow(() -> ScaleClient.refusal("node " + node + " is not waiting to join. Start it with"
                                + " an empty data directory, and retry when it is ready")))
                .toList();
        if (from != to && !Boolean.TRUE.equals(change.dryRun())) {
            if (to < from && !Boolean.TRUE.equals(change.shrink())) {
                throw ScalePlanner.shrinkRequired(plan);
            }
            require(client.scale(new ScaleRequest(to, joining, true, false)));
        }
        return plan;
    }

    private ScalePlan repeatOrCancel(ScaleStatus status, ScaleChange change) {
        if (change.nodes() != status.to()) {
            if (change.nodes() != status.from() || !status.cancelable()) {
                throw ScaleClient.refusal("scaling from " + status.from() + " to " + status.to()
                        + " nodes is in progress; retry when it has finished");
            }
            if (!Boolean.TRUE.equals(change.dryRun())) {
                require(client.cancel());
            }
        }
        return new ScalePlan(status.from(), change.nodes(), List.of(), 0, 0);
    }

    /// Continues a raise that any gateway has recorded. Call it periodically, from one thread of one gateway.
    public void maybeRaiseReplicas() {
        try {
            settings.get(RAISE_KEY).ifPresent(this::raiseReplicas);
        } catch (Refusal | BrokerException | MetadataException failure) {
            LOG.debug("Failed to raise replicas; will retry: {}", failure.getMessage());
        }
    }

    private void raiseReplicas(String request) {
        ScaleStatus status = require(client.status()).status();
        if (!isStable(status)) {
            return;
        }
        if (!request.equals(raiseRequest)) {
            raiseRequest = request;
            raise = new ReplicaRaise(client);
        }
        boolean isOver = !waitsFor(request, status) || raise.proceed().isEmpty();
        if (isOver && settings.get(RAISE_KEY).equals(Optional.of(request))) {
            settings.remove(RAISE_KEY);
        }
    }

    private static boolean waitsFor(String raiseRequest, ScaleStatus status) {
        return raiseRequest.startsWith(status.to() + " ");
    }

    private static boolean isStable(ScaleStatus status) {
        return status.phase().equals(ScaleStatus.STABLE);
    }

    private static ScaleReply require(ScaleReply reply) {
        if (!reply.code().isEmpty()) {
            throw ScaleClient.refusal(reply.error());
        }
        return reply;
    }
}
