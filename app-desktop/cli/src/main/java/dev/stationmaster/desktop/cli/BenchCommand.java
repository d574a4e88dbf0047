package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.StationClient;
import dev.stationmaster.engine.input.Variables;
import io.nats.client.Options;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Puts a load on a cluster, or on any server that speaks JetStream, and says what came out.
@Command(
        name = "bench",
        mixinStandardHelpOptions = true,
        description = "Measure throughput and latency on temporary streams, which are deleted afterward.")
final class BenchCommand implements Callable<Integer> {
    private static final int MESSAGES_MAX = 100_000_000;
    private static final int BYTES_MAX = 8 * 1024 * 1024;
    private static final int WINDOW_MAX = 4_000;
    private static final int STREAMS_MAX = 100_000;
    private static final long IN_FLIGHT_BYTES_MAX = 128L * 1024 * 1024;

    enum Mode {
        PUBLISH,
        CONSUME,
        BOTH,
        STREAMS
    }

    @Mixin
    private final Remote remote = new Remote();

    @Parameters(
            paramLabel = "publish|consume|both|streams",
            description = "Workload: publish, consume, both (concurrently) or streams (stream creation).")
    private Mode mode = Mode.BOTH;

    @Option(names = "--messages", paramLabel = "N", description = "Number of messages (default: ${DEFAULT-VALUE}).")
    private int messages = 100_000;

    @Option(
            names = "--size",
            paramLabel = "SIZE",
            converter = TypedValues.Bytes.class,
            description = "Payload size, such as 256 or 4KiB (default: ${DEFAULT-VALUE}).")
    private int size = 1_024;

    @Option(
            names = "--window",
            paramLabel = "N",
            description = "Maximum number of unacknowledged publishes (default: ${DEFAULT-VALUE}).")
    private int window = 1_000;

    @Option(
            names = "--streams",
            paramLabel = "N",
            description = "Number of streams for the streams workload (default: ${DEFAULT-VALUE}).")
    private int streams = 1_000;

    @Option(
            names = "--replicas",
            paramLabel = "N",
            description = "Replicas per stream: 1, 3 or 5 (default: ${DEFAULT-VALUE}).")
    private int replicas = 1;

    @Option(
            names = "--servers",
            paramLabel = "URL",
            description = "Comma-separated NATS servers to use instead of the cluster, such as nats://127.0.0.1:4222.")
    private @Nullable String servers;

    @Override
    public Integer call() throws Exception {
        TypedValues.requireRange("--messages", messages, 1, MESSAGES_MAX);
        TypedValues.requireRange("--size", size, BenchLoad.STAMP_BYTES, BYTES_MAX);
        TypedValues.requireRange("--window", window, 1, WINDOW_MAX);
        if ((long) window * size > IN_FLIGHT_BYTES_MAX) {
            throw ClusterException.wrongUsage(String.format(
                    Locale.ROOT,
                    "--window times --size is %,d bytes, which exceeds the limit of %,d bytes in flight",
                    (long) window * size,
                    IN_FLIGHT_BYTES_MAX));
        }
        if (!List.of(1, 3, 5).contains(replicas)) {
            throw ClusterException.wrongUsage("--replicas must be 1, 3 or 5, but is " + replicas);
        }
        TypedValues.requireRange("--streams", streams, 1, STREAMS_MAX);
        if (mode == Mode.STREAMS) {
            try (StationClient client = connect();
                    BenchStreams made = new BenchStreams(client.connection(), replicas)) {
                say(made.make(streams));
            }
            return 0;
        }
        try (StationClient publishing = connect();
                StationClient consuming = connect();
                BenchLoad load = BenchLoad.on(
                        publishing.connection(), consuming.connection(), messages, size, window, replicas)) {
            switch (mode) {
                case PUBLISH -> say(load.publish(), null);
                case CONSUME -> {
                    load.publish();
                    say(null, load.consume(false));
                }
                case BOTH -> {
                    BenchLoad.Both both = load.both();
                    say(both.published(), both.consumed());
                }
                case STREAMS -> throw new IllegalStateException("The streams workload does not use BenchLoad");
            }
        }
        return 0;
    }

    private StationClient connect() throws InterruptedException {
        String named = servers;
        if (named == null) {
            try (ApiClient api = remote.connect()) {
                return StationClient.connect(api);
            }
        }
        Options.Builder options = new Options.Builder()
                .servers(named.split(","))
                .connectionName("stationmaster bench")
                .errorListener(new io.nats.client.ErrorListener() {});
        remote.user()
                .ifPresent(user -> options.userInfo(
                        user,
                        remote.password().isEmpty()
                                ? Variables.get(Passwords.VARIABLE).orElse("")
                                : remote.password()));
        try {
            return StationClient.plain(options.build());
        } catch (IOException cause) {
            throw ClusterException.failed("SM-BROKER", "Failed to connect to " + named + ": " + cause.getMessage());
        } catch (IllegalArgumentException wrong) {
            throw ClusterException.wrongUsage("Invalid --servers '" + named + "': " + wrong.getMessage());
        }
    }

    private void say(BenchLoad.@Nullable Result published, BenchLoad.@Nullable Result consumed) {
        if (remote.json()) {
            Map<String, Object> reply = new LinkedHashMap<>();
            reply.put("mode", mode.name().toLowerCase(Locale.ROOT));
            reply.put("messages", messages);
            reply.put("size", size);
            reply.put("window", window);
            reply.put("replicas", replicas);
            reply.put("published", published);
            reply.put("consumed", consumed);
            Output.stdout().printJson(reply);
            return;
        }
        if (published != null) {
            Output.stdout().println(line("published", published, "ack"));
        }
        if (consumed != null) {
            Output.stdout().println(line("consumed", consumed, "end-to-end"));
        }
    }

    private void say(BenchStreams.Result result) {
        if (remote.json()) {
            Map<String, Object> reply = new LinkedHashMap<>();
            reply.put("mode", "streams");
            reply.put("streams", streams);
            reply.put("replicas", replicas);
            reply.put("created", result);
            Output.stdout().printJson(reply);
            return;
        }
        Output.stdout()
                .printf(
                        "created   %,d streams: latency %.2f ms (p50), %.2f ms (p99)%n",
                        streams, result.p50Millis(), result.p99Millis());
    }

    private String line(String what, BenchLoad.Result result, String after) {
        String rate = String.format(
                "%-9s %,d messages of %,d bytes: %,.0f/s, %,.1f MB/s",
                what, messages, size, result.perSecond(), result.megabytesPerSecond());
        return result.p50Millis() == null
                ? rate
                : rate
                        + String.format(
                                ", %s latency %.2f ms (p50), %.2f ms (p99)",
                                after, result.p50Millis(), result.p99Millis());
    }
}
