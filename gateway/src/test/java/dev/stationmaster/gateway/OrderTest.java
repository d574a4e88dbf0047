package dev.stationmaster.gateway;

import static dev.stationmaster.gateway.RunningGateway.call;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.stationmaster.engine.contract.ConsumerResult;
import dev.stationmaster.engine.contract.DeliveryEvents;
import dev.stationmaster.engine.contract.DeliveryEvents.Event;
import dev.stationmaster.engine.contract.DeliveryEvents.Kind;
import dev.stationmaster.gateway.contract.Guarantee;
import dev.stationmaster.gateway.contract.JourneyView;
import dev.stationmaster.gateway.contract.JourneyView.What;
import dev.stationmaster.gateway.contract.OrderFinding;
import dev.stationmaster.gateway.contract.OrderView;
import dev.stationmaster.gateway.contract.StationChange;
import dev.stationmaster.gateway.contract.StationView;
import dev.stationmaster.metadata.DeadLetter;
import dev.stationmaster.metadata.NewDeadLetter;
import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Order and journeys over the management API, out of what leaders have on record.
@IntegrationTest
class OrderTest {
    private static final long MILLI = 1_000_000;

    private RunningGateway gateway;
    private String token;

    /// A leader's record, which can be lost.
    private final List<Event> events = new CopyOnWriteArrayList<>();

    private volatile int leader = 1;

    /// What the leader was last told about recording by default.
    private volatile long suspendMillis = -1;

    @BeforeEach
    void aGroupWhoseDeliveriesAreRecorded() throws IOException {
        gateway = new RunningGateway();
        token = "Bearer " + gateway.adminToken();
        gateway.brokers.station("orders", 1);
        gateway.brokers.group("orders", "billing");
        gateway.brokers.group("orders", "mailer");
        for (int i = 0; i < 20; i++) {
            ask("POST", "stations/orders/messages", "{\"text\":\"m\"}");
        }
        gateway.brokers.records.put("orders$1", this::page);
    }

    @AfterEach
    void stop() {
        gateway.close();
    }

    private DeliveryEvents.Page page(DeliveryEvents asked) {
        if (asked.suspendMillis() != null) {
            suspendMillis = asked.suspendMillis();
        }
        return new DeliveryEvents.Page(
                ConsumerResult.DONE,
                leader,
                "record of " + leader,
                leader * 1_000 * MILLI,
                events.isEmpty() ? 1 : events.getFirst().number(),
                events.isEmpty() ? 0 : events.getLast().number(),
                List.of("billing", "mailer"),
                List.of("b-1", "b-2"),
                events.stream()
                        .filter(event -> event.number() > asked.after())
                        .limit(asked.limit())
                        .toList());
    }

    private void happens(Kind kind, long sequence, int reader, int deliveries) {
        long number = events.size() + 1;
        events.add(new Event(number, kind, sequence, 0, reader, deliveries, (leader * 1_000 + number) * MILLI));
    }

    private HttpResponse<String> ask(String method, String path, String body) {
        return call(method, gateway.api() + "/api/console/" + path, body, "Authorization", token);
    }

    private <T> T read(String path, Class<T> type) {
        HttpResponse<String> answer = ask("GET", path, "");
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return Json.mapper().readValue(answer.body(), type);
    }

    private OrderView order() {
        return read("groups/orders/billing/order", OrderView.class);
    }

    @Test
    void findingsAndTheGuaranteeComeFromWhatHappened() {
        for (long sequence = 1; sequence <= 12; sequence++) {
            happens(Kind.DELIVERED, sequence, (int) sequence % 2, 1);
        }
        for (long sequence = 1; sequence <= 11; sequence++) {
            happens(Kind.ACKED, sequence == 4 ? 5 : sequence == 5 ? 4 : sequence, 0, 1);
        }
        OrderView order = order();
        assertThat(order.guarantee()).isEqualTo(Guarantee.FIRST_DELIVERY);
        assertThat(order.deliveries()).isEqualTo(12);
        assertThat(order.otherGroups()).containsExactly("mailer");
        assertThat(order.findings()).singleElement().satisfies(finding -> {
            assertThat(finding.kind()).isEqualTo(OrderFinding.Kind.SETTLED_OUT_OF_ORDER);
            assertThat(finding.sequence()).isEqualTo(4);
            assertThat(finding.other()).isEqualTo(5);
        });
        assertThat(order.lanes().getFirst().marks()).hasSize(12);
        assertThat(order.lanes().getFirst().marks())
                .map(mark -> mark.settlement() == null ? -1 : mark.settlement().order())
                .containsExactly(0, 1, 2, 4, 3, 5, 6, 7, 8, 9, 10, -1);
        assertThat(order.lanes().getFirst().marks().getLast().outcome()).isEqualTo(OrderView.Outcome.IN_HAND);
    }

    /// Messages 13 to 15 are there, so nobody may pass them over; 40 to 49 never were.
    @Test
    void onlyAGapWithMessagesInItBreaksTheOrder() {
        for (long sequence = 1; sequence <= 12; sequence++) {
            happens(Kind.DELIVERED, sequence, 0, 1);
        }
        happens(Kind.DELIVERED, 16, 0, 1);
        assertThat(order().guarantee()).isEqualTo(Guarantee.BROKEN);
        assertThat(order().counts()).containsOnlyKeys(OrderFinding.Kind.GAP_UNEXPLAINED);
    }

    @Test
    void aLostLeaderLeavesItsRecordAndAHole() {
        happens(Kind.DELIVERED, 1, 0, 1);
        happens(Kind.DELIVERED, 2, 0, 1);
        assertThat(order().deliveries()).isEqualTo(2);
        events.clear();
        leader = 3;
        happens(Kind.DELIVERED, 9, 1, 1);
        Awaitility.await().untilAsserted(() -> {
            OrderView order = order();
            assertThat(order.deliveries()).isEqualTo(3);
            assertThat(order.findings()).isEmpty();
            assertThat(order.holes()).containsExactly(new OrderView.Hole(1, 1_002, 3_000, 1, 3));
        });
    }

    @Test
    void aGroupMadeAMomentAgoIsKnownAlthoughANodeDoesNotAnswer() {
        order();
        gateway.brokers.clusterTakesNanos = 4_500 * MILLI;
        gateway.brokers.station("new", 1);
        gateway.brokers.group("new", "readers");
        assertThat(read("groups/new/readers/order", OrderView.class).deliveries())
                .isZero();
    }

    @Test
    void whatIsTooMuchToKeepIsLeftOutAndTold() {
        happens(Kind.DELIVERED, 1, 0, 1);
        assertThat(order().deliveries()).isEqualTo(1);
        List<Event> newest = LongStream.rangeClosed(50_001, 80_000)
                .mapToObj(number -> new Event(number, Kind.DELIVERED, number, 0, 0, 1, (1_000 + number) * MILLI))
                .toList();
        events.clear();
        events.addAll(newest);
        Awaitility.await().untilAsserted(() -> {
            OrderView order = order();
            assertThat(order.deliveries()).isEqualTo(10_001);
            assertThat(order.findings()).isEmpty();
            assertThat(order.holes()).containsExactly(new OrderView.Hole(1, 1_001, 71_001, 1, 1));
        });
    }

    /// Nothing seen is not strict, whatever the settings are.
    @Test
    void withoutDeliveriesNothingIsClaimed() {
        ask("POST", "groups/orders/billing", "{\"strict\":true}");
        assertThat(order().guarantee()).isEqualTo(Guarantee.UNKNOWN);
        ask("POST", "stations/orders/recording", "{\"recording\":\"off\"}");
        happens(Kind.DELIVERED, 1, 0, 1);
        assertThat(order().recording()).isEqualTo(OrderView.Recording.OFF);
        assertThat(order().deliveries()).isZero();
        assertThat(ask("POST", "stations/orders/recording", "{\"recording\":\"maybe\"}")
                        .statusCode())
                .isEqualTo(400);
    }

    @Test
    void recordingIsAStationSettingThatReachesTheLeader() {
        assertThat(read("stations/orders", StationView.class).settings().recording())
                .isEqualTo("always");
        HttpResponse<String> invalid = ask("POST", "stations/orders", "{\"recording\":\"maybe\",\"addTags\":[\"a\"]}");
        assertThat(invalid.statusCode()).isEqualTo(400);
        assertThat(invalid.body()).contains("Invalid recording mode 'maybe'");

        String done = ask("POST", "stations/orders", "{\"recording\":\"off\"}").body();
        StationView.Settings settings =
                Json.mapper().readValue(done, StationChange.Done.class).settings();
        assertThat(settings.recording()).isEqualTo("off");
        assertThat(settings.tags()).isEmpty();
        Awaitility.await().until(() -> suspendMillis > 0);
        ask("POST", "stations/orders", "{\"recording\":\"always\"}");
        Awaitility.await().until(() -> suspendMillis == 0);
    }

    @Test
    void aModeStoredByAnOlderReleaseAppliesButOneOfADeletedStationDoesNot() {
        gateway.metadata.settings().put("delivery_record.orders", "watched");
        assertThat(order().recording()).isEqualTo(OrderView.Recording.WATCHED);
        gateway.metadata.settings().put("delivery_record_created.orders", "2020-01-01T00:00:00Z");
        assertThat(order().recording()).isEqualTo(OrderView.Recording.ALWAYS);
    }

    @Test
    void theNewestFindingsAreKeptAndEarlierMarksCanBeRequested() {
        List<Event> all = new ArrayList<>();
        for (long pair = 0; pair < 1_100; pair++) {
            long low = 2 * pair + 1;
            for (long sequence : new long[] {low, low + 1, -low - 1, -low}) {
                long number = all.size() + 1;
                Kind kind = sequence > 0 ? Kind.DELIVERED : Kind.ACKED;
                all.add(new Event(number, kind, Math.abs(sequence), 0, 0, 1, (1_000 + number) * MILLI));
            }
        }
        events.addAll(all);
        OrderView order = read("groups/orders/billing/order?marks=3&until=1010", OrderView.class);
        assertThat(order.findings()).hasSize(1_000);
        assertThat(order.findings().getLast().sequence()).isEqualTo(2_199);
        assertThat(order.lanes().getFirst().marks())
                .extracting(OrderView.Mark::sequence)
                .containsExactly(4L, 5L, 6L);
        assertThat(order.lanes().getFirst().earlier()).isEqualTo(3);
    }

    @Test
    void aNegativeAckOfTheLastDeliveryIsMarkedAsGivenUp() {
        for (int delivery = 1; delivery <= 2; delivery++) {
            happens(Kind.DELIVERED, 1, 0, delivery);
            happens(Kind.NAKED, 1, 0, delivery);
        }
        happens(Kind.EXHAUSTED, 1, 0, 2);
        assertThat(order().lanes().getFirst().marks())
                .extracting(OrderView.Mark::outcome)
                .containsExactly(OrderView.Outcome.AGAIN, OrderView.Outcome.GIVEN_UP);
    }

    @Test
    void deliveriesUnderEarlierSettingsAreNoEvidence() {
        happens(Kind.DELIVERED, 1, 0, 1);
        happens(Kind.DELIVERED, 2, 0, 1);
        happens(Kind.DELIVERED, 1, 0, 2);
        happens(Kind.MOVED, 0, -1, DeliveryEvents.RECONFIGURED);
        happens(Kind.DELIVERED, 3, 0, 1);
        OrderView order = order();
        assertThat(order.findings()).isEmpty();
        assertThat(order.deliveries()).isEqualTo(1);
        assertThat(order.lanes().getFirst().marks()).hasSize(4);
    }

    /// Message 99 is not stored, and the leader has recorded only its second delivery.
    @Test
    void aDeadLettersJourneyHasMemberAndReasonWithoutTheMessage() {
        happens(Kind.DELIVERED, 99, 0, 2);
        happens(Kind.GIVEN_UP, 99, 0, 2);
        Instant stored = Instant.ofEpochMilli(100);
        gateway.metadata
                .deadLetters()
                .add(new NewDeadLetter(
                                "orders",
                                1,
                                1,
                                99,
                                DeadLetter.Kind.POISON,
                                "billing",
                                "card declined",
                                2,
                                "shop",
                                Map.of(),
                                new byte[3],
                                stored,
                                Instant.ofEpochMilli(1_001))
                        .withTrail(List.of(
                                new DeadLetter.Delivery(
                                        "billing",
                                        Instant.ofEpochMilli(200),
                                        "b-2",
                                        DeadLetter.Delivery.Outcome.EXPIRED),
                                new DeadLetter.Delivery(
                                        "billing",
                                        Instant.ofEpochMilli(1_001),
                                        "b-1",
                                        DeadLetter.Delivery.Outcome.GIVEN_UP))));
        order(); // waits until the groups are seen
        JourneyView journey = read("stations/orders/messages/1/99/journey", JourneyView.class);
        assertThat(journey.deleted()).isTrue();
        assertThat(journey.message().storedMillis()).isEqualTo(100);
        assertThat(journey.groups().getFirst().steps())
                .extracting(
                        JourneyView.Step::what,
                        JourneyView.Step::member,
                        JourneyView.Step::deliveries,
                        JourneyView.Step::reason)
                .containsExactly(
                        tuple(What.DELIVERED, "b-2", 1, "ack wait expired"),
                        tuple(What.DELIVERED, "b-1", 2, ""),
                        tuple(What.GIVEN_UP, "b-1", 2, ""),
                        tuple(What.DEAD_LETTER, "b-1", 2, "card declined"));
        assertThat(ask("GET", "stations/orders/messages/1/98/journey", "").statusCode())
                .isEqualTo(404);
    }

    @Test
    void aMessageThatWasNeverDeliveredHasAJourneyThatSaysWhyItWent() {
        gateway.brokers.streams.get("orders$1").removedBy.put(99L, "age");

        JourneyView journey = read("stations/orders/messages/1/99/journey", JourneyView.class);

        assertThat(journey.deleted()).isTrue();
        assertThat(journey.removedBy()).isEqualTo("age");
        assertThat(ask("GET", "stations/orders/messages/1/99", "").body()).contains("reached the retention age");
        assertThat(read("stations/orders/messages/1/2/journey", JourneyView.class)
                        .removedBy())
                .isNull();
    }

    @Test
    void aJourneyHasEachStepOfEachGroup() {
        happens(Kind.DELIVERED, 2, 1, 1);
        happens(Kind.NAKED, 2, 1, 1);
        happens(Kind.DELIVERED, 2, 0, 2);
        happens(Kind.ACKED, 2, 0, 2);
        order(); // waits until the groups are seen
        JourneyView journey = read("stations/orders/messages/1/2/journey", JourneyView.class);
        assertThat(journey.message().sequence()).isEqualTo(2);
        assertThat(journey.groups()).extracting(JourneyView.Line::group).containsExactly("billing", "mailer");
        assertThat(journey.groups().getFirst().steps())
                .extracting(JourneyView.Step::what)
                .containsExactly(What.DELIVERED, What.GIVEN_BACK, What.DELIVERED, What.ACKED);
        assertThat(journey.groups().getFirst().steps().getFirst().member()).isEqualTo("b-2");
        assertThat(journey.groups().getLast().steps()).isEmpty();
    }
}
