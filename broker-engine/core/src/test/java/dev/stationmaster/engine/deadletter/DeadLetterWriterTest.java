package dev.stationmaster.engine.deadletter;

import static dev.stationmaster.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.delivery.FailedDelivery;
import dev.stationmaster.engine.delivery.FakeRouter;
import dev.stationmaster.engine.group.FeatureLevel;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.partition.LeaderSide.DeadLetter;
import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.stationapi.StationWorld;
import dev.stationmaster.metadata.DeadLetter.Delivery;
import dev.stationmaster.metadata.DeadLetter.Delivery.Outcome;
import dev.stationmaster.metadata.DeadLetterStore;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataException.Kind;
import dev.stationmaster.metadata.NewDeadLetter;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DeadLetterWriterTest {
    /// For a slow machine; a quick one needs a moment.
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final String STORED = "{\"stream\":\"dead$1\",\"seq\":1}";

    private final StationWorld world = new StationWorld();
    private final FakeRouter router = new FakeRouter();
    private final OutboxOfTest outbox = new OutboxOfTest();
    private final AtomicInteger calls = new AtomicInteger();

    /// What happens to the n-th call that writes, from 1; null for nothing.
    private volatile Function<Integer, Kind> fault = call -> null;

    /// By sequence, the rows that fail each statement that has them.
    private volatile LongPredicate isBad = _ -> false;

    private DeadLetterWriter writer;

    @BeforeEach
    void open() {
        writer = new DeadLetterWriter(world, router, Optional.of(faulty(world.stores.deadLetters())), 1);
    }

    @AfterEach
    void close() {
        writer.close();
        world.close();
    }

    /// The store, with faults in what writes letters.
    private DeadLetterStore faulty(DeadLetterStore store) {
        return (DeadLetterStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DeadLetterStore.class}, (proxy, method, arguments) -> {
                    boolean writes = method.getName().startsWith("add");
                    Kind kind = writes ? fault.apply(calls.incrementAndGet()) : null;
                    if (writes && hasBadRow(arguments[0])) {
                        kind = Kind.FAILED;
                    }
                    if (kind != null) {
                        throw new MetadataException(kind, "as the test wants it", new IllegalStateException());
                    }
                    try {
                        return method.invoke(store, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private boolean hasBadRow(Object rows) {
        List<?> all = rows instanceof List<?> list ? list : List.of(rows);
        return all.stream().anyMatch(row -> isBad.test(((NewDeadLetter) row).sequence()));
    }

    private void station(String name, String dlsStation) {
        world.ask(
                "$memphis_station_creations",
                "{\"name\":\"" + name + "\",\"partitions_number\":1,\"username\":\"root\",\"dls_station\":\""
                        + dlsStation + "\",\"dls_configuration\":{\"poison\":true}}");
    }

    private boolean fail(String stream, long sequence, String headers) {
        return fail(stream, sequence, headers, List.of());
    }

    private boolean fail(String stream, long sequence, String headers, List<FailedDelivery> trail) {
        byte[] block = ("NATS/1.0\r\n" + headers + "\r\n").getBytes(StandardCharsets.UTF_8);
        StoredMessage message = new StoredMessage(sequence, 1, stream + ".final", block, new byte[] {1});
        return writer.take(outbox, world.group.named(stream), new DeadLetter(sequence, "g", 2, "", 7, message), trail);
    }

    private List<Long> rows() {
        return world.stores.deadLetters().list(DeadLetterStore.Filter.ofAll(1000, 0)).stream()
                .map(dev.stationmaster.metadata.DeadLetter::sequence)
                .sorted()
                .toList();
    }

    @Test
    void lettersStayInTheirOutboxWhileTheMetadataGoesAwayBetweenRows() {
        station("orders", "");
        // The rows are refused together, the first is written by itself, and then the database is away for a while.
        fault = call -> call == 1 ? Kind.FAILED : call > 2 && call < 8 ? Kind.UNAVAILABLE : null;
        for (int i = 1; i <= 5; i++) {
            fail("orders$1", i, "");
        }
        writer.start();
        await().atMost(PATIENCE).until(() -> outbox.done.size() == 5);
        assertThat(rows()).containsExactly(1L, 2L, 3L, 4L, 5L);
    }

    @Test
    void aRowThatIsRefusedKeepsItsLetterAndNoOtherWaits() {
        station("orders", "");
        writer.start();
        fail("orders$1", 1, "");
        await().atMost(PATIENCE).until(() -> outbox.done.equals(List.of(1L)));
        fault = call -> Kind.FAILED;
        fail("orders$1", 2, "");
        int before = calls.get();
        await().atMost(PATIENCE).until(() -> calls.get() > before + 4);
        assertThat(outbox.done).containsExactly(1L);
        fault = call -> null;
        await().atMost(PATIENCE).until(() -> outbox.done.equals(List.of(1L, 2L)));
        assertThat(rows()).containsExactly(1L, 2L);
    }

    /// In one queue, the backoff of the 40 refused batches would hold the last letter back for over five minutes.
    @Test
    void refusedRowsDelayNoOtherAndAreReportedUntilTheyAreStored() {
        station("orders", "");
        isBad = sequence -> sequence <= 4_000;
        for (int sequence = 1; sequence <= 4_001; sequence++) {
            fail("orders$1", sequence, "");
        }
        writer.start();

        await().atMost(PATIENCE).until(() -> outbox.done.equals(List.of(4_001L)));
        assertThat(writer.fault().orElseThrow().text()).contains("cannot be stored");

        isBad = _ -> false;
        await().atMost(PATIENCE).until(() -> writer.waiting() == 0);
        assertThat(world.stores.deadLetters().countByStation()).containsEntry("orders", 4_001L);
        assertThat(writer.fault()).isEmpty();
    }

    @Test
    void aLetterStaysInItsOutboxUntilItsCopyIsStored() {
        station("orders", "dead");
        writer.start();
        List<Message> copies = new CopyOnWriteArrayList<>();
        router.published = (message, from) -> {
            copies.add(message);
            String answer = copies.size() < 3
                    ? "{\"error\":{\"code\":503,\"err_code\":10008,\"description\":\"no leader\"},\"stream\":\"dead$1\",\"seq\":0}"
                    : STORED;
            assertThat(outbox.done).isEmpty();
            router.deliver(message.reply(), Message.of(message.reply(), answer.getBytes(StandardCharsets.UTF_8)));
        };
        fail("orders$1", 1, "msg-id: order-4711\r\ntrace: a\r\n");
        await().atMost(PATIENCE).until(() -> outbox.done.equals(List.of(1L)));
        assertThat(copies).hasSize(3);
        assertThat(copies).extracting(Message::subject).containsOnly("dead$1.final");
        assertThat(copies)
                .extracting(copy -> HeaderBlock.value(copy.headers(), "msg-id"))
                .doesNotContain("order-4711")
                .doesNotContainNull()
                .containsOnly(HeaderBlock.value(copies.getFirst().headers(), "msg-id"));
        assertThat(HeaderBlock.value(copies.getFirst().headers(), "original-msg-id"))
                .isEqualTo("order-4711");
    }

    @Test
    void anApplicationsStationAndTypeHeadersDoNotMarkACopy() {
        station("orders", "dead");
        writer.start();
        List<Message> copies = new CopyOnWriteArrayList<>();
        router.published = (message, _) -> {
            copies.add(message);
            router.deliver(message.reply(), Message.of(message.reply(), STORED.getBytes(StandardCharsets.UTF_8)));
        };

        fail("orders$1", 1, "station: berlin\r\ntype: express\r\n");
        await().atMost(PATIENCE).until(() -> outbox.done.size() == 1);
        byte[] headers = copies.getFirst().headers();
        fail("orders$1", 2, "msg-id: " + HeaderBlock.value(headers, "msg-id") + "\r\n");
        await().atMost(PATIENCE).until(() -> outbox.done.size() == 2);

        assertThat(copies).hasSize(1);
        assertThat(List.of("station", "type", "original-station", "original-type"))
                .map(name -> HeaderBlock.value(headers, name))
                .containsExactly("orders", "unacked", "berlin", "express");
    }

    @Test
    void aDiscardThatIsRefusedIsRetriedBeforeItsLetterLeavesTheOutbox() {
        station("orders", "");
        outbox.features().raiseTo(FeatureLevel.SUPPORTED);
        outbox.refusals.set(2);

        fail("orders$1", 1, "$memphis_producedBy: $memphis_dls\r\n");

        assertThat(outbox.discarded).containsExactly(1L);
        assertThat(outbox.done).containsExactly(1L);
    }

    @Test
    void thousandsAtOnceAreAllWritten() {
        station("orders", "");
        writer.start();
        for (int i = 1; i <= 5000; i++) {
            fail("orders$1", i, "");
        }
        await().atMost(PATIENCE).until(() -> outbox.done.size() == 5000);
        assertThat(world.stores.deadLetters().countByStation()).isEqualTo(Map.of("orders", 5000L));
    }

    @Test
    void smallRejectedMessagesCountWithTheHeapThatTheyTake() {
        Message message = new Message("orders$1.final", "", new byte[0], new byte[1]);
        int taken = 0;
        while (writer.takeRefused("orders", 1, message, "not JSON")) {
            taken++;
        }
        assertThat(taken).isBetween(50_000, 70_000).isEqualTo(writer.waiting());
    }

    @Test
    void aBacklogIsSettledInSmallCommands() {
        station("orders", "");
        for (int i = 1; i <= 1000; i++) {
            fail("orders$1", i, "");
        }
        writer.start();
        await().atMost(PATIENCE).until(() -> outbox.done.size() == 1000);
        assertThat(outbox.idsMax).hasValueLessThanOrEqualTo(100);
    }

    @Test
    void aCopyThatIsRefusedForItsHeadersIsNotRetried() {
        station("orders", "dead");
        writer.start();
        byte[] refusal = "{\"error\":{\"code\":400,\"err_code\":10097,\"description\":\"header size\"}}"
                .getBytes(StandardCharsets.UTF_8);
        router.published = (message, from) -> router.deliver(message.reply(), Message.of(message.reply(), refusal));
        fail("orders$1", 1, "big: " + "h".repeat(65_500) + "\r\n");
        await().atMost(PATIENCE).until(() -> outbox.done.equals(List.of(1L)));
        assertThat(world.stores.deadLetters().countByStation()).isEqualTo(Map.of("orders", 1L));
    }

    @Test
    void theOutboxIsToldAgainWhenItsRecordWasRefused() {
        station("orders", "");
        writer.start();
        outbox.refusals.set(2);
        fail("orders$1", 1, "");
        await().atMost(PATIENCE).until(() -> outbox.done.equals(List.of(1L)));
        assertThat(outbox.refusals).hasValue(0);
    }

    @Test
    void aLetterKeepsAllValuesOfAHeaderAndIsSentAgainWithThem() {
        station("orders", "");
        writer.start();
        fail("orders$1", 1, "trace: one\r\ntrace: two\r\n$memphis_producedBy: p\r\n");
        await().atMost(PATIENCE).until(() -> outbox.done.equals(List.of(1L)));
        DeadLetterStore letters = world.stores.deadLetters();
        var letter = letters.list(DeadLetterStore.Filter.ofAll(10, 0)).getFirst();
        assertThat(letter.headers()).containsEntry("trace", List.of("one", "two"));
        new Resend(letters, router).resend(List.of(letter.id()), Instant.now());
        Message sent = router.take("$memphis_dls_orders.g").getFirst().message();
        assertThat(HeaderBlock.values(sent.headers(), "trace")).containsExactly("one", "two");
    }

    @Test
    void aRowTellsOfTheDeliveriesAndStillDoesWhenTheNextLeaderWritesItAgain() {
        station("orders", "");
        writer.start();
        List<FailedDelivery> trail = List.of(
                new FailedDelivery(5, null, Outcome.EXPIRED), new FailedDelivery(1_000_000_007, null, Outcome.REFUSED));
        fail("orders$1", 1, "", trail);
        await().atMost(PATIENCE).until(() -> outbox.done.equals(List.of(1L)));
        fail("orders$1", 1, "");
        await().atMost(PATIENCE).until(() -> outbox.done.equals(List.of(1L, 1L)));
        assertThat(world.stores.deadLetters().list(DeadLetterStore.Filter.ofAll(10, 0)))
                .singleElement()
                .satisfies(row -> assertThat(row.trail())
                        .containsExactly(
                                new Delivery("g", Instant.ofEpochSecond(0, 5), "", Outcome.EXPIRED),
                                new Delivery("g", Instant.ofEpochSecond(1, 7), "", Outcome.REFUSED)));
    }

    @Test
    void aLetterIsKeptUntilItsStationIsKnownHere() {
        station("orders", "");
        writer.start();
        world.withoutNames("orders", () -> {
            assertThat(writer.keepsGivenUp(world.group.named("orders$1"))).isTrue();
            assertThat(fail("orders$1", 1, "")).isFalse();
            assertThat(outbox.done).isEmpty();
        });
        assertThat(fail("orders$1", 1, "")).isTrue();
        await().atMost(PATIENCE).until(() -> outbox.done.equals(List.of(1L)));
        assertThat(rows()).containsExactly(1L);
    }

    @Test
    void aRowThatArrivesAfterItsStationWasDeletedIsRemoved() {
        station("orders", "");
        CompletableFuture<Void> deleted = new CompletableFuture<>();
        fault = _ -> {
            deleted.join();
            return null;
        };
        fail("orders$1", 1, "");
        writer.start();
        eventually().until(() -> calls.get() == 1);
        long streamId = world.group.named("orders$1").streamId();
        world.deleteStation("orders");
        writer.onStreamDeleted(streamId);
        deleted.complete(null);

        eventually().until(() -> outbox.done.size() == 1);
        eventually().untilAsserted(() -> assertThat(rows()).isEmpty());
    }

    @Test
    void lettersOfAStationThatIsGoneAreNotWritten() {
        station("orders", "");
        station("others", "");
        for (int times = 0; times < 3; times++) {
            fail("orders$1", 1, "");
            fail("others$1", 2, "");
        }
        world.deleteStation("orders");
        writer.start();
        await().atMost(PATIENCE).until(() -> outbox.done.size() == 2);
        assertThat(outbox.done).as("each once").containsExactlyInAnyOrder(1L, 2L);
        assertThat(rows()).containsExactly(2L);
    }

    @Test
    void aDeadLetterKeepsTheCaseOfItsConsumersName() {
        station("orders", "");
        StoredMessage message = new StoredMessage(1, 1, "orders$1.final", new byte[0], new byte[] {1});
        writer.take(outbox, world.group.named("orders$1"), new DeadLetter(1, "Audit#EU", 2, "", 7, message), List.of());
        writer.start();
        await().atMost(PATIENCE).until(() -> outbox.done.size() == 1);

        assertThat(world.stores.deadLetters().list(DeadLetterStore.Filter.ofAll(10, 100)))
                .singleElement()
                .satisfies(letter -> assertThat(letter.groups()).containsExactly("Audit.EU"));
    }
}
