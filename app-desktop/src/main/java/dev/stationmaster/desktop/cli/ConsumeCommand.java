package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.link.StationClient;
import io.nats.client.JetStream;
import io.nats.client.JetStreamSubscription;
import io.nats.client.Message;
import io.nats.client.PullSubscribeOptions;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Takes messages as a member of a consumer group.
@Command(
        name = "consume",
        mixinStandardHelpOptions = true,
        description = "Takes and acknowledges messages as a member of a consumer group, one line each.")
final class ConsumeCommand implements Callable<Integer> {
    private static final String MEMBER = "stationmaster-cli";
    private static final int BATCH_MAX = 256;
    private static final Duration ACK_WAIT = Duration.ofSeconds(30);
    private static final Duration FETCH_WAIT = Duration.ofMillis(300);

    @Mixin
    private final Remote remote = new Remote();

    @Parameters(paramLabel = "STATION")
    private String station = "";

    @Option(names = "--group", paramLabel = "G", description = "Consumer group (default: ${DEFAULT-VALUE}).")
    private String group = MEMBER;

    @Option(names = "--count", paramLabel = "N", description = "End after N messages (default: when none come).")
    private long count = Long.MAX_VALUE;

    @Option(names = "--wait", paramLabel = "SECONDS", description = "End when none came for so long (default: 3).")
    private double wait = 3;

    @Option(names = "--new", description = "A new group begins with messages that come from now on.")
    private boolean fromNewest;

    private final OutputStream out = new BufferedOutputStream(System.out, 1 << 16);

    @Override
    public Integer call() throws Exception {
        if (count < 1) {
            throw ClusterException.wrongUsage("--count " + count + " (expected: 1 or more)");
        }
        try (StationClient client = remote.brokers()) {
            List<Integer> partitions =
                    client.createMember(station, MEMBER, group, fromNewest, StationClient.Redelivery.after(ACK_WAIT));
            JetStream stream = client.connection().jetStream();
            List<JetStreamSubscription> subscriptions = new ArrayList<>();
            for (int partition : partitions) {
                subscriptions.add(stream.subscribe(
                        StationClient.subject(station, partition),
                        PullSubscribeOptions.bind(
                                StationClient.stream(station, partition), StationClient.internal(group))));
            }
            take(subscriptions);
            client.connection().flush(Duration.ofSeconds(5));
        }
        return 0;
    }

    /// Begins with few and goes on with more, since a reader that wants few messages closes our output after them,
    /// and the others are for the group.
    private void take(List<JetStreamSubscription> subscriptions) throws IOException, InterruptedException {
        int batch = 1;
        long taken = 0;
        long idleSince = System.nanoTime();
        while (taken < count && System.nanoTime() - idleSince < (long) (wait * 1e9)) {
            for (JetStreamSubscription subscription : subscriptions) {
                int wanted = (int) Math.min(batch, count - taken);
                List<Message> messages = wanted == 0 ? List.of() : subscription.fetch(wanted, FETCH_WAIT);
                if (!handOver(messages)) {
                    messages.forEach(Message::nak);
                    return;
                }
                messages.forEach(Message::ack);
                taken += messages.size();
                if (!messages.isEmpty()) {
                    idleSince = System.nanoTime();
                    batch = Math.min(2 * batch, BATCH_MAX);
                }
            }
        }
    }

    /// Writes few messages at once, so that a reader has seen all of them or none.
    ///
    /// @return false when nobody reads our output any more
    private boolean handOver(List<Message> messages) throws IOException {
        for (Message message : messages) {
            out.write(remote.json() ? json(message) : message.getData());
            out.write('\n');
        }
        out.flush();
        return !System.out.checkError();
    }

    private static byte[] json(Message message) {
        Map<String, Object> line = new LinkedHashMap<>();
        line.put("stream", message.metaData().getStream());
        line.put("sequence", message.metaData().streamSequence());
        line.put("deliveries", message.metaData().deliveredCount());
        Map<String, String> headers = new LinkedHashMap<>();
        if (message.getHeaders() != null) {
            message.getHeaders().forEach((key, values) -> headers.put(key, values.getFirst()));
        }
        line.put("headers", headers);
        line.put("payload", Base64.getEncoder().encodeToString(message.getData()));
        return CommandLineMain.JSON.writeValueAsBytes(line);
    }
}
