package dev.stationmaster.desktop.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.metadata.DeadLetter;
import dev.stationmaster.metadata.DeadLetterStore;
import dev.stationmaster.metadata.Job;
import dev.stationmaster.metadata.MetadataConfig;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.NewDeadLetter;
import dev.stationmaster.testing.LongRunOnly;
import io.nats.client.Connection;
import io.nats.client.Dispatcher;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// Dead letters are sent again by the gateway, which may die over it.
@NeedsPosix
@UsesSharedClusters
class ResendTest {
    private static final String STATION = "resent";
    private static final String MOVED_STATION = "resent-elsewhere";
    private static final int LETTERS = 1_000;
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @Test
    @LongRunOnly
    void eachLetterArrivesOnceThoughTheGatewayIsKilledInTheMiddle() throws Exception {
        RunningCluster cluster = SharedClusters.singleNode();
        ProcessHandle gateway = cluster.gateway();
        try (MetadataStores stores = stores(cluster.data());
                Connection member = RawClient.connect(List.of(cluster.clientPort(1)))) {
            Map<String, Integer> arrived = new ConcurrentHashMap<>();
            Set<String> groups = ConcurrentHashMap.newKeySet();
            Dispatcher dispatcher = member.createDispatcher(letter -> {
                groups.add(letter.getSubject());
                arrived.merge(letter.getHeaders().getFirst("$memphis_pm_id"), 1, Integer::sum);
            });
            // Whoever is in any group of the station.
            dispatcher.subscribe("$memphis_dls_" + STATION + ".*");
            member.flush(Duration.ofSeconds(30));
            List<Long> ids = makeLetters(stores.deadLetters(), STATION, "billing", LETTERS);

            CompletableFuture<Product.Result> command = CompletableFuture.supplyAsync(
                    () -> cluster.run("dls", "resend", "--station", STATION, "--rate", "200"));
            Awaitility.await().atMost(PATIENCE).until(() -> arrived.size() >= LETTERS / 5);
            assertThat(gateway.destroyForcibly()).isTrue();
            gateway.onExit().join();
            assertThat(arrived.size()).as("arrived before the kill").isLessThan(LETTERS);
            command.join();

            Awaitility.await().atMost(PATIENCE).until(() -> arrived.size() >= LETTERS);
            Job job = Awaitility.await()
                    .atMost(PATIENCE)
                    .ignoreExceptions()
                    .until(
                            () -> stores.jobs().list(Long.MAX_VALUE, 1).getFirst(),
                            row -> row.state().isEnded());
            assertThat(job.state()).isEqualTo(Job.State.DONE);
            // What was under way at the kill had left already when the next gateway asked for it.
            assertThat(job.done() + job.skipped()).isEqualTo(LETTERS);
            Map<String, Integer> once = ids.stream().collect(Collectors.toMap(String::valueOf, _ -> 1));
            assertThat(new TreeMap<>(arrived)).isEqualTo(new TreeMap<>(once));
            assertThat(groups).as("subjects of the resend").containsExactly("$memphis_dls_" + STATION + ".billing");
        }
    }

    @Test
    @LongRunOnly
    void eachLetterIsStoredOnceThoughTheGatewayIsKilledInTheMiddle() throws Exception {
        RunningCluster cluster = SharedClusters.singleNode();
        ProcessHandle gateway = cluster.gateway();
        try (MetadataStores stores = stores(cluster.data());
                Connection client = RawClient.connect(List.of(cluster.clientPort(1)))) {
            assertThat(cluster.run("station", "create", "resend-archive").exit())
                    .isZero();
            makeLetters(stores.deadLetters(), MOVED_STATION, "billing", LETTERS);

            CompletableFuture<Product.Result> command = CompletableFuture.supplyAsync(() -> cluster.run(
                    "dls", "resend", "--station", MOVED_STATION, "--to-station", "resend-archive", "--rate", "200"));
            JetStreamManagement streams = client.jetStreamManagement();
            Awaitility.await().atMost(PATIENCE).until(() -> stored(streams) >= LETTERS / 5);
            assertThat(gateway.destroyForcibly()).isTrue();
            gateway.onExit().join();
            assertThat(stored(streams)).as("stored before the kill").isLessThan(LETTERS);
            command.join();

            Awaitility.await()
                    .atMost(PATIENCE)
                    .ignoreExceptions()
                    .until(() -> stores.jobs()
                            .list(Long.MAX_VALUE, 1)
                            .getFirst()
                            .state()
                            .isEnded());
            assertThat(stores.deadLetters().countByStation()).doesNotContainKey(MOVED_STATION);
            Set<String> places = new TreeSet<>();
            for (long sequence = 1; sequence <= stored(streams); sequence++) {
                places.add(streams.getMessage("resend-archive$1", sequence)
                        .getHeaders()
                        .getFirst("dead-letter-from"));
            }
            assertThat(places).hasSize(LETTERS);
            assertThat(stored(streams)).isEqualTo(LETTERS);
        }
    }

    private static long stored(JetStreamManagement streams) throws IOException, JetStreamApiException {
        return streams.getStreamInfo("resend-archive$1").getStreamState().getMsgCount();
    }

    /// The database of a running cluster.
    static MetadataStores stores(Path data) throws IOException {
        JsonNode metadata = Product.JSON
                .readTree(Files.readString(data.resolve("run/gateway.json")))
                .get("metadata");
        return MetadataStores.connect(new MetadataConfig(
                metadata.get("jdbcUrl").asString(),
                metadata.get("user").asString(),
                metadata.get("password").asString()));
    }

    /// As if a group had failed each of so many messages.
    static List<Long> makeLetters(DeadLetterStore letters, String station, String group, int count) {
        // A first connection takes its time on a busy machine.
        Awaitility.await()
                .atMost(PATIENCE)
                .ignoreExceptions()
                .until(() -> letters.countByStation().getOrDefault(station, 0L) == 0);
        Instant now = Instant.now();
        return letters.addAll(LongStream.rangeClosed(1, count)
                .mapToObj(sequence -> new NewDeadLetter(
                        station,
                        1,
                        Integer.toUnsignedLong(station.hashCode()),
                        sequence,
                        DeadLetter.Kind.POISON,
                        group,
                        "no such customer",
                        3,
                        "shop",
                        Map.of(),
                        ("m" + sequence).getBytes(StandardCharsets.US_ASCII),
                        now,
                        now))
                .toList());
    }
}
