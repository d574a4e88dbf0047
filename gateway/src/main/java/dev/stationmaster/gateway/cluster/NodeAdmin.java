package dev.stationmaster.gateway.cluster;

import dev.stationmaster.engine.contract.StepDownRequest;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Patience;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.SupervisorClient;
import dev.stationmaster.gateway.broker.BrokerLink;
import java.time.Duration;
import java.util.List;

/// Carries out the actions on one node. All calls block until the action is done.
public record NodeAdmin(SupervisorClient supervisor, BrokerLink brokers) {
    private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(5);
    private static final int TRANSFER_ATTEMPTS = 4;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /// @param action `kill`, `stop`, `start`, `restart`, `replace` or `step-down`
    public void run(String action, int node) {
        switch (action) {
            case "step-down" -> stepDown(node);
            case "restart" -> {
                supervisor.node("node-stop", node);
                supervisor.node("node-start", node);
            }
            default -> supervisor.node("node-" + action, node);
        }
    }

    /// A transfer fails if its successor is slow, and the node may then be elected again.
    private void stepDown(int node) {
        List<String> pending = transfer(node);
        for (int attempt = 1; attempt < TRANSFER_ATTEMPTS && !pending.isEmpty(); attempt++) {
            pending = transfer(node);
        }
        if (!pending.isEmpty()) {
            throw refusal("No other node took over " + String.join(", ", pending) + " from node " + node + " in "
                    + TRANSFER_ATTEMPTS + " attempts; check that the other replicas are in sync");
        }
    }

    /// @return the Raft groups that no other node leads in time
    private List<String> transfer(int node) {
        long deadline = System.nanoTime() + TRANSFER_TIMEOUT.toNanos();
        List<String> pending = request(node, false);
        while (!pending.isEmpty() && System.nanoTime() - deadline < 0) {
            try {
                Thread.sleep(POLL_INTERVAL);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw refusal("The step-down of node " + node + " was interrupted");
            }
            pending = request(node, true);
        }
        return pending;
    }

    private List<String> request(int node, boolean dryRun) {
        byte[] response =
                brokers.request(StepDownRequest.SUBJECT, Json.bytes(new StepDownRequest(node, dryRun)), Patience.READ);
        StepDownRequest.Reply reply = Json.read(response, StepDownRequest.Reply.class);
        if (!reply.error().isEmpty()) {
            throw refusal(reply.error());
        }
        return reply.groups();
    }

    private static Refusal refusal(String message) {
        return new Refusal(Refusal.Kind.REFUSED, "SM-STEP-DOWN", message);
    }
}
