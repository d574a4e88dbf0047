package dev.stationmaster.desktop.boot;

import dev.stationmaster.desktop.cli.CommandLineMain;
import io.nats.client.Connection;
import io.nats.client.JetStream;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.JetStreamOptions;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.Subscription;
import io.nats.client.api.StreamConfiguration;
import io.nats.client.impl.Headers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/// The load on the node that records `node.aot`. A few messages are enough, because the cache holds only classes.
public final class NodeRehearsal {
    private static final String STREAM = "rehearsal";
    private static final int SINGLE_MESSAGES = 5;
    private static final int SCHEDULES = 2;
    private static final Duration WAIT = Duration.ofSeconds(30);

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
            JetStreamOptions patient =
                    JetStreamOptions.builder().requestTimeout(WAIT).build();
            connection
                    .jetStreamManagement(patient)
                    .addStream(StreamConfiguration.builder()
                            .name(STREAM)
                            .subjects(STREAM)
                            .replicas(3)
                            .build());
            publishOneByOne(connection.jetStream(patient));
            String heir = "{\"placement\":{\"preferred\":\""
                    + connection.getServerInfo().getServerName() + "\"}}";
            connection.request("$JS.API.STREAM.LEADER.STEPDOWN." + STREAM, heir.getBytes(StandardCharsets.UTF_8), WAIT);
            publishOneByOne(connection.jetStream(patient));
            fireSchedules(connection, patient);
            connection.jetStreamManagement(patient).deleteStream(STREAM);
        } finally {
            connection.close();
        }
        bench(node, "both --replicas 3 --messages 100");
        bench(node, "both --messages 100");
        System.exit(0);
    }

    private static void publishOneByOne(JetStream stream) throws IOException, JetStreamApiException {
        for (int i = 0; i < SINGLE_MESSAGES; i++) {
            stream.publish(STREAM, new byte[256]);
        }
    }

    /// Untrained, the first occurrence of a schedule waits for its classes to load.
    private static void fireSchedules(Connection connection, JetStreamOptions options)
            throws IOException, InterruptedException, JetStreamApiException {
        JetStreamManagement management = connection.jetStreamManagement(options);
        management.updateStream(
                StreamConfiguration.builder(management.getStreamInfo(STREAM).getConfiguration())
                        .addSubjects(STREAM + ".*")
                        .allowMessageSchedules()
                        .build());
        JetStream stream = connection.jetStream(options);
        Subscription fired = stream.subscribe(STREAM + ".due");
        for (int i = 0; i < SCHEDULES; i++) {
            Headers headers = new Headers()
                    .add("Nats-Schedule", "@at " + Instant.now().plusMillis(5))
                    .add("Nats-Schedule-Target", STREAM + ".due");
            stream.publish(STREAM + "." + i, headers, new byte[256]);
            Objects.requireNonNull(fired.nextMessage(WAIT), "a schedule did not fire")
                    .ack();
        }
    }

    private static void bench(String node, String load) {
        CommandLineMain.run(("bench " + load + " --size 256 --servers " + node).split(" "), System.out, System.err);
    }
}
