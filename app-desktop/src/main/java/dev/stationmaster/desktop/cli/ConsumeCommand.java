package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.link.StationClient;
import io.nats.client.JetStream;
import io.nats.client.JetStreamSubscription;
import io.nats.client.Message;
import io.nats.client.PullSubscribeOptions;
import java.io.IOException;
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
        description = "Consume and acknowledge messages as a member of a consumer group, one per line.")
final class ConsumeCommand implements Callable<Integer> {
    private static final String MEMBER = "stationmaster-cli";
    private static final int BATCH_MAX = 256;
    private static final Duration ACK_WAIT = Duration.ofSeconds(30);
    private static final Duration FETCH_WAIT = Duration.ofMillis(300);

    @Mixin
    private final Remote remote = new Remote();

    @Parameters(paramLabel = "STATION", description = "Station name.")
    private String station = "";

    @Option(names = "--group", paramLabel = "GROUP", description = "Consumer group (default: ${DEFAULT-VALUE}).")
    private String group = MEMBER;

    @Option(names = "--count", paramLabel = "N", description = "Exit after this many messages (default: no limit).")
    private long count = Long.MAX_VALUE;

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            converter = TypedValues.Seconds.class,
            description = "Exit after this long without a message. A plain number is in seconds (default: 3s).")
    private double wait = 3;

    @Option(names = "--new", description = "If the group is new, skip the messages that are already stored.")
    private boolean fromNewest;

    private final Output out = Output.stdout();

    @Override
    public Integer call() throws Exception {
        TypedValues.requireAtLeast("--count", count, 1);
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
        if (remote.json()) {
            messages.forEach(message -> out.printJson(json(message)));
        } else {
            out.printPayloads(messages.stream().map(Message::getData).toList());
        }
        return !out.isClosed();
    }

    private static Map<String, Object> json(Message message) {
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
        return line;
    }
}
