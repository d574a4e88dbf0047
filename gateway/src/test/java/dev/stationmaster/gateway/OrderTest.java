package dev.stationmaster.gateway;

import static dev.stationmaster.gateway.RunningGateway.call;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.ConsumerResult;
import dev.stationmaster.engine.contract.DeliveryEvents;
import dev.stationmaster.engine.contract.DeliveryEvents.Event;
import dev.stationmaster.engine.contract.DeliveryEvents.Kind;
import dev.stationmaster.gateway.contract.Guarantee;
import dev.stationmaster.gateway.contract.JourneyView;
import dev.stationmaster.gateway.contract.JourneyView.What;
import dev.stationmaster.gateway.contract.OrderFinding;
import dev.stationmaster.gateway.contract.OrderView;
import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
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
