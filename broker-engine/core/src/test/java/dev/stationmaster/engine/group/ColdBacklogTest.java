package dev.stationmaster.engine.group;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.account.AccountUsage;
import dev.stationmaster.engine.contract.BrowsePage;
import dev.stationmaster.engine.contract.BrowseRequest;
import dev.stationmaster.engine.contract.BrowseRequest.Direction;
import dev.stationmaster.engine.delivery.DeliveryWorld;
import dev.stationmaster.engine.delivery.FakeRouter;
import dev.stationmaster.engine.delivery.RecordingBudget;
import dev.stationmaster.engine.jsapi.LeaderSubjects;
import dev.stationmaster.engine.jsapi.QueueRequest;
import dev.stationmaster.engine.jsapi.ReadPage;
import dev.stationmaster.engine.jsapi.ReadRequest;
import dev.stationmaster.engine.leader.ClusterFacts;
import dev.stationmaster.engine.leader.GroupLeader;
import dev.stationmaster.engine.leader.StreamLocator;
import dev.stationmaster.engine.message.DeliveryPolicy;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.message.QueuePolicy;
import dev.stationmaster.engine.partition.Settings;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.replication.PartitionCommand.Append;
import dev.stationmaster.engine.replication.PartitionCommand.CreateStream;
import dev.stationmaster.engine.stream.StreamConfig;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.json.JsonMapper;

/// Two streams of one group, with real files on a simulated disk. One has a backlog from before a restart. Its reads
/// are blocked for as long as the test does not run the background tasks, and a read on the loop fails the test,
/// because it would block the whole group.
class ColdBacklogTest {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final long COLD = 1;
    private static final long HOT = 2;

    /// Two sealed segments, each with two pages of index, and a growing one.
    private static final int BACKLOG = 3000;

    private static final int PAYLOAD_BYTES = 700;
    private static final String INBOX = "in";
    private static final String EXPLICIT = "\"ack_policy\":\"explicit\",\"max_ack_pending\":-1";
    private static final String BY_KEY = "\"" + DeliveryPolicy.ORDER_BY + "\":\"headers.k\"";

    private final ClockedGroup group = new ClockedGroup();
    private final FakeRouter router = new FakeRouter();
    private final List<Path> readsOnLoop = new ArrayList<>();
    private GroupLeader leader;
    private boolean isInBackground;

    enum Client {
        PULL,
        PULL_WITHOUT_WAITING,
        PUSH,
        ORDER_BY_KEY,
        QUEUE,
        PRIORITY_QUEUE,
        QUEUE_ORDERED_BY_KEY,
        LISTENER,
        BROWSER,
        BROWSER_BACKWARDS,
        SEARCH
    }

    @BeforeEach
    void storeBacklog() {
        group.features.raiseTo(FeatureLevel.SUPPORTED);
        group.scrubInterval = Duration.ofDays(100);
        group.leaderSide = (scope, partitions) -> leader = new GroupLeader(
                scope,
                partitions,
                router,
                new DeliveryWorld(),
                RecordingBudget.ofHeap(true),
                1,
                "node-1",
                "",
                AccountUsage.unlimited(),
                ClusterFacts.NONE,
                StreamLocator.NONE);
        group.start();
        Settings withSmallSegments = new Settings();
        withSmallSegments.maxBytes = 8 << 20;
        group.commit(new CreateStream(COLD, withSmallSegments.stream().renamed("cold", List.of("cold", "cold.*"))));
        group.commit(new CreateStream(HOT, StreamConfig.of("hot", List.of("hot"))));
        for (int sequence = 1; sequence <= BACKLOG; sequence++) {
            store(sequence, PAYLOAD_BYTES);
        }
    }

    @ParameterizedTest
    @EnumSource
    void withOneStreamsReadsBlockedAnotherKeepsPublishingAndDelivering(Client client) {
        restart();
        start(client);

        createConsumer("hot", "\"deliver_subject\":\"hot-in\"," + EXPLICIT);
        for (int sequence = 1; sequence <= 3; sequence++) {
            assertThat(group.commit(new Append(HOT, "hot", new byte[0], new byte[1])))
                    .isEqualTo(new Outcome.Stored(sequence));
            assertThat(router.take("hot-in")).hasSize(1);
            group.run(Duration.ofMillis(500));
        }

        assertThat(readsOnLoop).isEmpty();
        assertThat(router.take(INBOX)).isEmpty();

        assertThat(received(client)).isEqualTo(expected(client));
        assertThat(readsOnLoop).isEmpty();
    }

    @Test
    void aPullThatExpiresSoonerThanTheReadStillGetsItsMessage() {
        restart();
        createConsumer("cold", EXPLICIT);
        send("$JS.API.CONSUMER.MSG.NEXT.cold.c", INBOX, "{\"batch\":1,\"expires\":10000000}");

        group.run(Duration.ofMillis(100));

        assertThat(deliveries()).containsExactly(1L);
    }

    @Test
    void aPullWithoutWaitingIsNotRefusedBecauseAnotherWaitsForTheDisk() {
        restart();
        createConsumer("cold", EXPLICIT);
        send("$JS.API.CONSUMER.MSG.NEXT.cold.c", "other", "{\"batch\":1000000,\"max_bytes\":2000}");
        send("$JS.API.CONSUMER.MSG.NEXT.cold.c", INBOX, "{\"batch\":1,\"no_wait\":true}");

        assertThat(deliveries()).hasSize(1);
    }

    @Test
    void messagesThatAreRemovedDuringAReadAreNotDelivered() {
        restart();
        start(Client.PULL);

        group.commit(new PartitionCommand.DeleteMessage(COLD, 1, false));
        group.commit(new PartitionCommand.DeleteMessage(COLD, 3, false));

        assertThat(deliveries()).hasSize(BACKLOG - 2).startsWith(2L, 4L);
    }

    @Test
    void aPurgeDeletesTheFileThatIsBeingRead() {
        restart();
        start(Client.PULL);

        group.commit(new PartitionCommand.PurgeStream(COLD, "", 2901, 0));
        group.checkpoint();

        assertThat(deliveries()).isEqualTo(range(2901, BACKLOG));
    }

    @Test
    void compactionReplacesTheFileThatIsBeingRead() {
        for (int sequence = 2; sequence < 2800; sequence++) {
            if (sequence % 100 != 0) {
                group.commit(new PartitionCommand.DeleteMessage(COLD, sequence, sequence == 2));
            }
        }
        restart();
        start(Client.PULL);

        group.run(Duration.ofSeconds(20));
        group.checkpoint();

        assertThat(readsOnLoop).as("the reads of compaction").isNotEmpty();
        assertThat(deliveries()).hasSize(1 + 27 + 201).isSorted();
    }

    @Test
    void aDeletedStreamDeliversNothing() {
        restart();
        start(Client.PULL);

        group.commit(new PartitionCommand.DeleteStream(COLD));
        unblock();

        assertThat(router.take(INBOX)).extracting(FakeRouter.Sent::status).containsExactly("409 Consumer Deleted");
    }

    @ParameterizedTest
    @EnumSource(names = {"PULL", "PUSH", "QUEUE", "LISTENER"})
    void aFormerLeaderDeliversNothing(Client client) {
        restart();
        start(client);

        group.scope().execute(leader::onLeaderLost);
        group.drain();
        router.take(INBOX);
        unblock();

        assertThat(router.take(INBOX)).isEmpty();
    }

    @Test
    void aPageWhoseReadHangsFails() {
        restart();
        start(Client.BROWSER);

        group.run(Duration.ofSeconds(6));

        assertThat(awaitPage(group::drain).result()).isEqualTo(BrowsePage.Result.FAILED);
    }

    @Test
    void largeMessagesAreListedByTheirHeadsAndDeliveredWhole() {
        group.commit(new PartitionCommand.PurgeStream(COLD, "", 0, 0));
        for (int sequence = BACKLOG + 1; sequence <= BACKLOG + 5; sequence++) {
            store(sequence, 400_000);
        }
        restart();

        start(Client.BROWSER);
        assertThat(awaitPage(this::unblock).messages())
                .hasSize(5)
                .allSatisfy(message -> assertThat(message.payload()).hasSize(10));

        start(Client.ORDER_BY_KEY);
        unblock();
        assertThat(router.take(INBOX))
                .hasSize(5)
                .allSatisfy(sent -> assertThat(sent.message().payload()).hasSize(400_000));
        assertThat(readsOnLoop).isEmpty();
    }

    @Test
    void aFilteredConsumerReadsAheadWhatItNeeds() {
        group.commit(new PartitionCommand.PurgeStream(COLD, "", 0, 0));
        for (int i = 1; i <= 2000; i++) {
            group.commit(new Append(COLD, i % 100 == 0 ? "cold.rare" : "cold", new byte[0], new byte[8]));
        }
        restart();
        pull(EXPLICIT + ",\"filter_subject\":\"cold.rare\"", "");

        group.background.poll().run();
        group.drain();

        assertThat(router.take(INBOX)).hasSize(20);
    }

    @Test
    void aConsumerOfABacklogFindsOneRunReadAhead() {
        restart();
        createConsumer("cold", EXPLICIT);
        int first = 500;
        send("$JS.API.CONSUMER.MSG.NEXT.cold.c", INBOX, "{\"batch\":" + first + "}");
        assertThat(deliveries()).isEqualTo(range(1, first));

        send("$JS.API.CONSUMER.MSG.NEXT.cold.c", INBOX, "{\"batch\":" + BACKLOG + "}");
        group.drain();

        int withoutWaiting = router.take(INBOX).size();
        assertThat(withoutWaiting).as("a run has at most 600 of these messages").isBetween(601, 1200);
        assertThat(deliveries()).isEqualTo(range(first + withoutWaiting + 1, BACKLOG));
        assertThat(readsOnLoop).isEmpty();
    }

    @Test
    void theTailIsReadWithoutAnotherThread() {
        restart();
        createConsumer("cold", "\"deliver_policy\":\"new\",\"deliver_subject\":\"in\"," + EXPLICIT);

        // More than the write buffer keeps.
        group.scope().execute(() -> {
            for (int i = 0; i < 20; i++) {
                group.scope().propose(new Append(COLD, "cold", new byte[0], new byte[20_000]), _ -> {});
            }
        });
        group.drain();

        assertThat(router.take(INBOX)).hasSize(20);
        assertThat(group.background).isEmpty();
    }

    private void store(int sequence, int bytes) {
        byte[] payload = new byte[bytes];
        ByteBuffer.wrap(payload).putLong(sequence);
        byte[] headers = sequence == BACKLOG
                ? HeaderBlock.of(QueuePolicy.PRIORITY_HEADER, "5")
                : HeaderBlock.of("k", "" + sequence);
        group.commit(new Append(COLD, "cold", headers, payload));
    }

    private void restart() {
        group.checkpoint();
        group.start();
        // Reads the time of the first message, which the stream then keeps.
        send("$JS.API.STREAM.INFO.cold", "info", "");
        group.disk.observeReads(file -> {
            if (!isInBackground && file.toString().endsWith(".seg")) {
                readsOnLoop.add(file);
            }
        });
    }

    private void start(Client client) {
        switch (client) {
            case PULL -> pull(EXPLICIT, "");
            case PULL_WITHOUT_WAITING -> pull(EXPLICIT, ",\"no_wait\":true");
            case PUSH -> createConsumer("cold", "\"deliver_subject\":\"in\"," + EXPLICIT);
            case ORDER_BY_KEY -> pull(EXPLICIT + ",\"metadata\":{" + BY_KEY + "}", "");
            case QUEUE -> subscribe("", "");
            case PRIORITY_QUEUE -> subscribe(" max-priority=9", "");
            case QUEUE_ORDERED_BY_KEY -> subscribe(" max-bytes=100000000", "," + BY_KEY);
            case LISTENER -> requestPage(1);
            case BROWSER -> browse(Direction.UP, "");
            case BROWSER_BACKWARDS -> browse(Direction.DOWN, "");
            case SEARCH -> browse(Direction.UP, "headers.k = 1");
        }
    }

    private static List<Long> expected(Client client) {
        return switch (client) {
            case PRIORITY_QUEUE ->
                Stream.concat(Stream.of((long) BACKLOG), range(1, BACKLOG - 1).stream())
                        .toList();
            case BROWSER -> range(1, 1000);
            case BROWSER_BACKWARDS -> range(2001, BACKLOG).reversed();
            case SEARCH -> range(1, 1);
            default -> range(1, BACKLOG);
        };
    }

    private List<Long> received(Client client) {
        return switch (client) {
            case BROWSER, BROWSER_BACKWARDS, SEARCH ->
                awaitPage(this::unblock).messages().stream()
                        .map(message -> sequenceIn(message.payload()))
                        .toList();
            case LISTENER -> listen();
            default -> deliveries();
        };
    }

    private List<Long> listen() {
        List<Long> sequences = new ArrayList<>();
        while (sequences.size() < BACKLOG) {
            unblock();
            ReadPage page =
                    ReadPage.parse(router.take(INBOX).getFirst().message().payload());
            assertThat(page.messages()).isNotEmpty();
            page.messages().forEach(message -> sequences.add(sequenceIn(message.payload())));
            requestPage(page.through() + 1);
        }
        return sequences;
    }

    private void requestPage(long from) {
        send(LeaderSubjects.READ + "cold", INBOX, new ReadRequest(from, List.of("cold"), 8 << 20, 0).toBytes());
    }

    private List<Long> deliveries() {
        unblock();
        return router.take(INBOX).stream()
                .filter(sent -> sent.status().isEmpty())
                .map(sent -> sequenceIn(sent.message().payload()))
                .toList();
    }

    /// Pages are filtered and written on other threads.
    private BrowsePage awaitPage(Runnable step) {
        long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        while (router.sent.stream().noneMatch(sent -> sent.route().equals(INBOX))) {
            assertThat(deadline - System.nanoTime())
                    .as("time left for the page")
                    .isPositive();
            step.run();
            LockSupport.parkNanos(1_000_000);
        }
        return JSON.readValue(router.take(INBOX).getFirst().message().payload(), BrowsePage.class);
    }

    private void unblock() {
        group.drain();
        while (!group.background.isEmpty()) {
            isInBackground = true;
            group.background.poll().run();
            isInBackground = false;
            group.drain();
        }
    }

    private void pull(String config, String options) {
        createConsumer("cold", config);
        send("$JS.API.CONSUMER.MSG.NEXT.cold.c", INBOX, "{\"batch\":" + BACKLOG + options + "}");
    }

    private void subscribe(String policy, String metadata) {
        createConsumer(
                "cold",
                EXPLICIT + ",\"filter_subject\":\"cold\",\"metadata\":{\"" + QueuePolicy.METADATA_KEY
                        + "\":\"overflow=drop-head" + policy + "\"" + metadata + "}");
        QueueRequest.Demand demand = new QueueRequest.Demand(true, BACKLOG, 0, 8 << 20, true, 0, false);
        send(
                LeaderSubjects.QUEUE + "cold",
                INBOX,
                new QueueRequest("c", QueueRequest.Kind.REGISTER, List.of(), demand, 0).toBytes());
    }

    private void browse(Direction direction, String filter) {
        BrowseRequest request = new BrowseRequest(direction, BrowseRequest.Start.END, 0, 1000, 1 << 20, 10, filter);
        send(BrowseRequest.SUBJECTS + "cold", INBOX, JSON.writeValueAsBytes(request));
    }

    private void createConsumer(String stream, String config) {
        send(
                "$JS.API.CONSUMER.DURABLE.CREATE." + stream + ".c",
                "created",
                "{\"stream_name\":\"" + stream + "\",\"config\":{\"durable_name\":\"c\"," + config + "}}");
        assertThat(router.take("created").getFirst().payload()).doesNotContain("\"error\"");
    }

    private void send(String subject, String reply, String body) {
        send(subject, reply, body.getBytes(StandardCharsets.UTF_8));
    }

    private void send(String subject, String reply, byte[] body) {
        group.request(new GroupRequest(new Message(subject, reply, new byte[0], body), DeliveryWorld.CLIENT));
    }

    private static long sequenceIn(byte[] payload) {
        return ByteBuffer.wrap(payload).getLong();
    }

    private static List<Long> range(long first, long last) {
        return LongStream.rangeClosed(first, last).boxed().toList();
    }
}
