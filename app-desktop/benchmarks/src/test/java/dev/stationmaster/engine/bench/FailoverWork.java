package dev.stationmaster.engine.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.nats.client.Connection;
import io.nats.client.Message;
import io.nats.client.Subscription;
import io.nats.client.api.ClusterInfo;
import io.nats.client.api.Replica;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// How long a stream with three replicas stores nothing after its leader is killed. nats-server is not measured.
final class FailoverWork implements Work {
    private static final String SECONDS = "failover, s";
    private static final int NODES = 3;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration PUBLISH_INTERVAL = Duration.ofMillis(20);

    /// For the compiler of the node that was started last.
    private static final double SETTLE_SECONDS = 3;

    @Override
    public String name() {
        return "failover";
    }

    @Override
    public String what() {
        return "from SIGKILL of the leader of three replicas to the next acknowledged publish through another node";
    }

    @Override
    public List<Bar> bars() {
        return List.of();
    }

    @Override
    public List<Headline> headlines() {
        return List.of(new Headline(SECONDS, "three replicas, failover (s)"));
    }

    @Override
    public boolean warmsUp() {
        return false;
    }

    @Override
    public Map<String, Double> round(Lab lab, ServerKind kind) throws Exception {
        Path program = lab.options().program(kind);
        if (!ServerKind.isStationmaster(program)) {
            return Map.of();
        }
        Server server = lab.sharedUp(kind, NODES);
        if (lab.isFirstWarmRound()) {
            Streams.createAndKeep(server);
        }
        lab.settle(SETTLE_SECONDS);
        ClusterInfo replicas = awaitCurrentReplicas(server);
        String leader = String.valueOf(server.numberOf(replicas.getLeader()));
        String data = server.up().orElseThrow().data().toString();
        // After a plain kill -9, the supervisor would restart the node during the election.
        double seconds =
                measure(server, replicas, () -> TimedCommand.run(program, "node", "kill", leader, "--data", data));
        if (lab.isLastRound()) {
            lab.stopShared(kind);
        } else {
            TimedCommand.run(program, "node", "start", leader, "--data", data);
        }
        return Map.of(SECONDS, seconds);
    }

    private static ClusterInfo awaitCurrentReplicas(Server server) throws Exception {
        try (Connection connection = JavaDriver.connect(server)) {
            return await("three current replicas")
                    .atMost(TIMEOUT)
                    .ignoreExceptions()
                    .until(
                            () -> connection
                                    .jetStreamManagement()
                                    .getStreamInfo(Streams.NAME)
                                    .getClusterInfo(),
                            info -> info.getLeader() != null
                                    && info.getReplicas().size() == NODES - 1
                                    && info.getReplicas().stream().allMatch(Replica::isCurrent));
        }
    }

    /// The clock starts when the leader's socket closes, so the start of the kill command does not count.
    private static double measure(Server server, ClusterInfo replicas, Parallel.Part kill) throws Exception {
        server.connectTo(replicas.getLeader());
        try (RawClient leader = server.connect()) {
            server.connectTo(replicas.getReplicas().getFirst().getName());
            try (Connection follower = JavaDriver.connect(server)) {
                publishUntilAcknowledged(follower);
                CompletableFuture<Void> killed = Parallel.run(kill);
                awaitDisconnect(leader);
                long start = System.nanoTime();
                publishUntilAcknowledged(follower);
                double seconds = (System.nanoTime() - start) / 1e9;
                Parallel.await(killed);
                return seconds;
            }
        }
    }

    private static void awaitDisconnect(RawClient client) throws IOException {
        client.readWaitMax((int) TIMEOUT.toMillis());
        try {
            while (true) {
                client.read(_ -> {});
            }
        } catch (IOException _) {
            // Also a timeout, after which the caller reports why the kill failed.
        }
    }

    /// Keeps publishing without a response, so that the timeout of a lost request does not count.
    private static void publishUntilAcknowledged(Connection connection) throws Exception {
        String inbox = connection.createInbox();
        Subscription responses = connection.subscribe(inbox);
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (System.nanoTime() - deadline < 0) {
            connection.publish(Streams.SUBJECT, inbox, Streams.payload(128));
            long next = System.nanoTime() + PUBLISH_INTERVAL.toNanos();
            while (System.nanoTime() - next < 0) {
                Message response = responses.nextMessage(PUBLISH_INTERVAL);
                if (response != null && Ready.isAcknowledgement(new String(response.getData(), UTF_8))) {
                    return;
                }
            }
        }
        throw new IOException("No publish was acknowledged within " + TIMEOUT.toSeconds() + " s");
    }
}
