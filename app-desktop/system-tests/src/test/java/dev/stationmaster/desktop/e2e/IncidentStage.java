package dev.stationmaster.desktop.e2e;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.boot.InProcessCluster;
import io.nats.client.ErrorListener;
import io.nats.client.JetStreamApiException;
import io.nats.client.Nats;
import io.nats.client.Options;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// The names, clients and threads of one scene of [IncidentsTest].
final class IncidentStage implements AutoCloseable {
    interface Step {
        void run(int round) throws Exception;
    }

    private static final int TEMPORARILY_UNAVAILABLE = 10008;
    private static final int ATTEMPTS_MAX = 5;

    final GatewayCluster cluster;

    /// False for the healthy look-alike.
    final boolean isFaulty;

    /// Starts each name of this stage, and no name of another.
    final String prefix;

    final List<Throwable> failures = new CopyOnWriteArrayList<>();

    private final List<AutoCloseable> resources = new CopyOnWriteArrayList<>();
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private volatile boolean isOpen = true;

    IncidentStage(GatewayCluster cluster, int number, boolean isFaulty) {
        this.cluster = cluster;
        this.isFaulty = isFaulty;
        this.prefix = "%s%03dx".formatted(isFaulty ? "faulty" : "healthy", number);
    }

    /// A name for a station, queue, group, user or other service.
    String name(String role) {
        return prefix + role;
    }

    /// The name of the service that makes the mistake, if this stage is faulty.
    String suspect() {
        return name("suspect");
    }

    /// Of the node that clients connect to.
    NodeConfig node() {
        return cluster.nodes.config(1);
    }

    boolean isOpen() {
        return isOpen;
    }

    <T extends AutoCloseable> T closeAtEnd(T resource) {
        resources.add(resource);
        return resource;
    }

    /// Runs the step on a thread of its own with a pause after each round, from round 1 until the stage is closed.
    void repeat(long pauseMillis, Step step) {
        threads.add(Thread.ofVirtual().start(() -> {
            try {
                for (int round = 1; isOpen; round++) {
                    runUntilAvailable(step, round);
                    Thread.sleep(pauseMillis);
                }
            } catch (Exception | AssertionError e) {
                if (isOpen) {
                    failures.add(e);
                }
            }
        }));
    }

    /// A starved node answers a request that has waited too long with an error that asks for a retry.
    private static void runUntilAvailable(Step step, int round) throws Exception {
        for (int attempt = 1; ; attempt++) {
            try {
                step.run(round);
                return;
            } catch (JetStreamApiException e) {
                if (e.getApiErrorCode() != TEMPORARILY_UNAVAILABLE || attempt == ATTEMPTS_MAX) {
                    throw e;
                }
            }
        }
    }

    io.nats.client.Connection nats(String name) throws Exception {
        return closeAtEnd(Nats.connect(Options.builder()
                .server("nats://127.0.0.1:" + node().ports().client())
                .userInfo(InProcessCluster.ROOT, InProcessCluster.PASSWORD)
                .connectionName(name)
                .connectionTimeout(Duration.ofMinutes(1))
                .errorListener(new ErrorListener() {})
                .noReconnect()
                .build()));
    }

    ConnectionFactory amqpFactory() {
        ConnectionFactory factory = new ConnectionFactory();
        factory.setHost("127.0.0.1");
        factory.setPort(node().protocols().amqp());
        factory.setUsername(InProcessCluster.ROOT);
        factory.setPassword(InProcessCluster.PASSWORD);
        factory.setHandshakeTimeout(60_000);
        factory.setAutomaticRecoveryEnabled(false);
        return factory;
    }

    /// A channel on a connection of its own.
    Channel amqp(String name) throws Exception {
        com.rabbitmq.client.Connection connection = amqpFactory().newConnection(name);
        resources.add(connection::abort);
        return connection.createChannel();
    }

    /// Lets its threads end after their rounds.
    void stop() {
        isOpen = false;
    }

    @Override
    public void close() throws InterruptedException {
        stop();
        threads.forEach(Thread::interrupt);
        for (AutoCloseable resource : resources) {
            try {
                resource.close();
            } catch (Exception _) {
                // Many scenes break their connections.
            }
        }
        for (Thread thread : threads) {
            thread.join(Duration.ofMinutes(1));
        }
    }
}
