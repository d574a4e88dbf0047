package dev.stationmaster.engine.bench;

import io.nats.client.Connection;
import io.nats.client.Nats;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// What it costs that the broker holds messages against their schema: the same [Orders] into one station of a cluster
/// of one node, with and without the check, in pairs whose order alternates. The cost is the median of the pairs.
public final class SchemaCost {
    private static final int WINDOW = 4_000;
    private static final int WARM_PAIRS = 3;

    private record Round(double perSecond, double cpuSecondsPerMillion) {}

    private final Connection admin;
    private final ProcessHandle node;
    private final int pairs;
    private final int messages;

    private SchemaCost(Connection admin, ProcessHandle node, int pairs, int messages) {
        this.admin = admin;
        this.node = node;
        this.pairs = pairs;
        this.messages = messages;
    }

    public static void main(String[] args) throws Exception {
        Options options = Usage.options(args);
        Path folder = Files.createTempDirectory(Files.createDirectories(options.store()), "schemas-");
        UpCluster cluster = UpCluster.start(options.program(), folder.resolve("data"), 1);
        JsonNode node = cluster.nodes().get(0);
        try (Connection admin = Nats.connect(
                "nats://root:memphis@" + node.get("client").asString().replace("nats://", ""))) {
            SchemaCost cost = new SchemaCost(
                    admin,
                    ProcessHandle.of(node.get("pid").asLong()).orElseThrow(),
                    options.rounds(),
                    options.messages() == 0 ? 200_000 : options.messages());
            cost.measure("json", Orders.JSON_SCHEMA, Orders.json());
            cost.measure("protobuf", Orders.PROTOBUF_SCHEMA, Orders.protobuf());
        } finally {
            cluster.stop();
            IdleCluster.remove(folder);
        }
    }

    /// Station and schema are named after the kind.
    private void measure(String kind, String schema, byte[] payload) throws Exception {
        ask("$memphis_schema_creations", Map.of("name", kind, "type", kind, "schema_content", schema));
        ask(
                "$SM.API.STATION.CREATE",
                Map.of(
                        "name",
                        kind,
                        "username",
                        "root",
                        "schema_name",
                        kind,
                        "partitions_number",
                        1,
                        "storage_type",
                        "file",
                        "retention_type",
                        "message_age_sec",
                        "retention_value",
                        3600));
        List<Round> without = new ArrayList<>();
        List<Round> with = new ArrayList<>();
        List<Double> percents = new ArrayList<>();
        for (int pair = -WARM_PAIRS; pair < pairs; pair++) {
            boolean isCheckedFirst = pair % 2 == 0;
            Round first = round(kind, payload, isCheckedFirst);
            Round second = round(kind, payload, !isCheckedFirst);
            if (pair >= 0) {
                with.add(isCheckedFirst ? first : second);
                without.add(isCheckedFirst ? second : first);
                percents.add(100 * (1 - with.getLast().perSecond / without.getLast().perSecond));
            }
        }
        double percent = Figures.median(percents);
        System.out.printf(
                Locale.ROOT,
                "%s: the check costs %.1f %% of the throughput (%d pairs, %.0f to %.0f)%n",
                kind,
                percent,
                pairs,
                Collections.min(percents),
                Collections.max(percents));
        print("without", without);
        print("with", with);
    }

    private static void print(String name, List<Round> rounds) {
        System.out.printf(
                "  %-8s %8s messages/s, %s CPU s of the broker for a million%n",
                name,
                Figures.text(
                        Figures.median(rounds.stream().map(Round::perSecond).toList())),
                Figures.text(Figures.median(
                        rounds.stream().map(Round::cpuSecondsPerMillion).toList())));
    }

    private Round round(String station, byte[] payload, boolean isChecked) throws Exception {
        String subject = station + "$1.final";
        ask("$JS.API.STREAM.PURGE." + station + "$1", Map.of());
        ask("$SM.API.STATION.UPDATE", Map.of("name", station, "enforced", isChecked));
        if (answer(subject, Map.of()).has("error") != isChecked) {
            throw new IllegalStateException("station " + station + " does not follow enforced=" + isChecked);
        }
        try (RawClient client = new RawClient(admin.getServerInfo().getPort(), UpCluster.LOGIN)) {
            long cpuNanos = cpuNanos();
            long start = System.nanoTime();
            new RawPublisher(client, new AtomicLong()).publish(subject, payload, messages, WINDOW);
            return new Round(messages * 1e9 / (System.nanoTime() - start), (cpuNanos() - cpuNanos) / 1e3 / messages);
        }
    }

    private long cpuNanos() {
        return node.info().totalCpuDuration().orElseThrow().toNanos();
    }

    private void ask(String subject, Map<String, Object> body) throws InterruptedException {
        JsonNode error = answer(subject, body).path("error");
        if (error.isObject() || !error.asString("").isEmpty()) {
            throw new IllegalStateException(subject + ": " + error);
        }
    }

    private JsonNode answer(String subject, Map<String, Object> body) throws InterruptedException {
        JsonMapper json = JsonMapper.shared();
        return json.readTree(admin.request(subject, json.writeValueAsBytes(body), Duration.ofMinutes(1))
                .getData());
    }
}
