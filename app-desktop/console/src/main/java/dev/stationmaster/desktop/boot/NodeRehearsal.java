package dev.stationmaster.desktop.boot;

import dev.stationmaster.desktop.cli.CommandLineMain;
import io.nats.client.Connection;
import io.nats.client.JetStream;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.JetStreamOptions;
import io.nats.client.Message;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.Subscription;
import io.nats.client.api.StreamConfiguration;
import io.nats.client.impl.Headers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The load on the node that records `node.aot`. A few messages are enough, because the cache holds only classes.
public final class NodeRehearsal {
    private static final Logger LOG = LoggerFactory.getLogger(NodeRehearsal.class);
    private static final int ATTEMPTS = 5;
    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);
    private static final int SINGLE_MESSAGES = 5;
    private static final int SCHEDULES = 2;
    private static final Duration WAIT = Duration.ofSeconds(30);
    private static final JetStreamOptions OPTIONS =
            JetStreamOptions.builder().requestTimeout(WAIT).build();

    private NodeRehearsal() {}

    /// @param words the node's client address with a login, as a URL
    public static void main(String[] words) throws IOException, InterruptedException, JetStreamApiException {
        String node = words[0];
        Connection connection = Nats.connect(Options.builder()
                .server(node)
                .ignoreDiscoveredServers()
                .connectionTimeout(WAIT)
                .build());
        try {
            runWithRetries(connection);
        } finally {
            connection.close();
        }
        bench(node, "both --replicas 3 --messages 100");
        bench(node, "both --messages 100");
        System.exit(0);
    }

    /// Nodes that record their classes are slow, so on a busy machine any request can time out or find no leader. Each
    /// attempt has its own stream, because a failed request may still take effect.
    private static void runWithRetries(Connection connection)
            throws IOException, InterruptedException, JetStreamApiException {
        for (int attempt = 1; ; attempt++) {
            try {
                run(connection, "training" + attempt);
                return;
            } catch (IOException | JetStreamApiException failure) {
                if (attempt == ATTEMPTS) {
                    throw failure;
                }
                LOG.warn("Attempt {} of {} failed: {}", attempt, ATTEMPTS, failure.getMessage());
                Thread.sleep(RETRY_DELAY);
            }
        }
    }

    private static void run(Connection connection, String stream)
            throws IOException, InterruptedException, JetStreamApiException {
        JetStreamManagement management = connection.jetStreamManagement(OPTIONS);
        management.addStream(StreamConfiguration.builder()
                .name(stream)
                .subjects(stream)
                .replicas(3)
                .build());
        publishOneByOne(management.jetStream(), stream);
        String placement =
                "{\"placement\":{\"preferred\":\"" + connection.getServerInfo().getServerName() + "\"}}";
        connection.request(
                "$JS.API.STREAM.LEADER.STEPDOWN." + stream, placement.getBytes(StandardCharsets.UTF_8), WAIT);
        publishOneByOne(management.jetStream(), stream);
        fireSchedules(management, stream);
        management.deleteStream(stream);
    }

    private static void publishOneByOne(JetStream jetStream, String subject) throws IOException, JetStreamApiException {
        for (int i = 0; i < SINGLE_MESSAGES; i++) {
            jetStream.publish(subject, new byte[256]);
        }
    }

    /// Untrained, the first occurrence of a schedule waits for its classes to load.
    private static void fireSchedules(JetStreamManagement management, String stream)
            throws IOException, InterruptedException, JetStreamApiException {
        management.updateStream(
                StreamConfiguration.builder(management.getStreamInfo(stream).getConfiguration())
                        .addSubjects(stream + ".*")
                        .allowMessageSchedules()
                        .build());
        JetStream jetStream = management.jetStream();
        Subscription fired = jetStream.subscribe(stream + ".due");
        for (int i = 0; i < SCHEDULES; i++) {
            Headers headers = new Headers()
                    .add("Nats-Schedule", "@at " + Instant.now().plusMillis(5))
                    .add("Nats-Schedule-Target", stream + ".due");
            jetStream.publish(stream + "." + i, headers, new byte[256]);
            Message occurrence = fired.nextMessage(WAIT);
            if (occurrence == null) {
                throw new IOException("a schedule did not fire within " + WAIT.toSeconds() + " s");
            }
            occurrence.ack();
        }
    }

    private static void bench(String node, String load) {
        CommandLineMain.run(("bench " + load + " --size 256 --servers " + node).split(" "), System.out, System.err);
    }
}
