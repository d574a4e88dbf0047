package dev.stationmaster.desktop.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.AmqpDeath;
import dev.stationmaster.gateway.contract.FollowView;
import dev.stationmaster.gateway.contract.FollowView.Deliveries;
import dev.stationmaster.gateway.contract.FollowView.Gap;
import dev.stationmaster.gateway.contract.FollowView.Hit;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.contract.MessagesView.Delivery;
import dev.stationmaster.gateway.contract.ResendAttemptsView.Attempt;
import dev.stationmaster.gateway.contract.SystemMapView;
import dev.stationmaster.gateway.contract.SystemMapView.Flow;
import dev.stationmaster.gateway.contract.SystemMapView.Vertex;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FollowPathTest {
    private static final long NOW = 100_000;
    private static final Hit ORDER = hit("orders", 1_000, "checkout", "payments", "acknowledged");
    private static final Hit PAYMENT = hit("paid", 2_000, "payment-service", "stock", "acknowledged");
    private static final Hit SHIPMENT = hit("shipped", 3_000, "", "notifier", "acknowledged");

    private final List<Flow> flows = new ArrayList<>(List.of(
            flow("service:checkout", "station:orders", ""),
            flow("station:orders", "service:payment-service", "payments"),
            flow("service:payment-service", "station:paid", ""),
            flow("station:paid", "service:warehouse", "stock"),
            flow("service:warehouse", "station:shipped", ""),
            flow("station:shipped", "service:notifier", "notifier"),
            flow("station:invoices", "service:invoice-worker", "amqp"),
            flow("station:failed", "group:failed/amqp", "amqp")));
    private final List<Gap> gaps = new ArrayList<>();
    private long shipped = 99;
    private long startedMillis = NOW;
    private String next;

    @Test
    void aCompletedPathIgnoresGapsElsewhereAndEarlier() {
        gaps.add(new Gap(Gap.CONSUMED, "invoices", 0, NOW));
        gaps.add(new Gap(Gap.REMOVED, "paid", 0, 500L));
        FollowPath path = path(ORDER, PAYMENT, SHIPMENT);

        assertThat(path.conclusion())
                .isEqualTo(new Conclusion(
                        "It completed: every consumer acknowledged it, last notifier in shipped.", "ok"));
        assertThat(path.gaps()).isEmpty();
        assertThat(path.producer(SHIPMENT)).isEqualTo("warehouse (inferred)");
    }

    @Test
    void aMissingUsualHopIsDrawnAndBlamed() {
        FollowPath path = path(ORDER, PAYMENT);

        assertThat(path.conclusion())
                .isEqualTo(new Conclusion(
                        "warehouse acknowledged it and sent nothing on: no message in shipped has this ID.", "bad"));
        assertThat(hops(path)).endsWith("warehouse: sent nothing on", "shipped: not found here");
    }

    @Test
    void aServiceThatSeldomPublishesIsNotBlamed() {
        shipped = 3;
        assertThat(path(ORDER, PAYMENT).conclusion().tone()).isEqualTo("faint");
    }

    @Test
    void aServiceThatHasJustAcknowledgedIsNotBlamed() {
        startedMillis = 2_500;
        assertThat(path(ORDER, PAYMENT).conclusion().text()).startsWith("warehouse has just acknowledged it");
    }

    @Test
    void nobodyIsBlamedForWhatWasNotSearched() {
        next = "more";
        assertThat(path(ORDER, PAYMENT).conclusion().text())
                .isEqualTo("warehouse acknowledged it in paid; the search is not finished.");

        next = null;
        gaps.add(new Gap(Gap.CONSUMED, "shipped", 0, NOW));
        assertThat(path(ORDER, PAYMENT).conclusion())
                .isEqualTo(new Conclusion(
                        "warehouse acknowledged it in paid. Whether it reached shipped is unknown, because no history is"
                                + " kept there.",
                        "faint"));

        gaps.add(new Gap(Gap.UNAVAILABLE, "shipped", 2, null));
        assertThat(path(ORDER, PAYMENT).conclusion().text())
                .isEqualTo(
                        "warehouse acknowledged it in paid; no later message was found, but some could not be searched.");
    }

    @Test
    void aRepeatedDeliveryIsADuplicateUnlessItWasAskedFor() {
        Hit again = hit("shipped", 4_000, "", "notifier", "acknowledged");
        assertThat(path(ORDER, delivered(PAYMENT, 2, 0), SHIPMENT, again).conclusion())
                .isEqualTo(new Conclusion(
                        "It was delivered twice to warehouse, and shipped has 2 messages with this ID.", "bad"));
        assertThat(path(ORDER, delivered(PAYMENT, 2, 1), SHIPMENT).conclusion().tone())
                .isEqualTo("ok");
    }

    @Test
    void aDeadLetterIsRejectedOnlyIfAMemberSaidSo() {
        MessagesView.Message message = ORDER.message().toBuilder()
                .delivery(List.of(new Delivery("payments", "dead", "dead-lettered")))
                .build();
        Hit dead = new Hit("orders", message, true, Map.of(), new FollowView.Letter(1, "no amount"));
        Attempt resend = new Attempt(1L, NOW, "ann", List.of("a->b"), List.of("payments"), "failed", "");

        assertThat(path(dead).conclusion().text()).startsWith("payment-service did not acknowledge it");
        assertThat(path(delivered(dead, 3, 0)).conclusion().text()).contains("never acknowledged it");
        assertThat(path(delivered(dead, 1, 1).toBuilder()
                                .resends(List.of(resend))
                                .build())
                        .conclusion()
                        .text())
                .isEqualTo("payment-service rejected it (no amount); it is a dead letter of orders, resent by ann with"
                        + " a->b: failed again.");
    }

    @Test
    void aServiceThatFailedMayHavePublishedAtEachDelivery() {
        Hit failed = delivered(hit("paid", 2_000, "payment-service", "stock", "discarded"), 3, 3);
        String failure =
                "warehouse received it 3 times and rejected it; it is not delivered again, and paid keeps no dead letters";
        assertThat(path(failed).conclusion().text()).isEqualTo(failure + ".");
        assertThat(path(failed, SHIPMENT, hit("shipped", 4_000, "", "notifier", "acknowledged"))
                        .conclusion()
                        .text())
                .isEqualTo(failure + ", and shipped has 2 messages with this ID.");

        gaps.add(new Gap(Gap.CONSUMED, "shipped", 0, NOW));

        assertThat(path(failed).conclusion().text())
                .isEqualTo(failure + ". Whether anything was first sent on to shipped is unknown.");
        assertThat(path(failed).gaps()).isEqualTo(gaps);
    }

    @Test
    void aMessageInADeadLetterQueueBlamesTheQueueThatFailedIt() {
        flows.add(flow("service:notifier", "exchange:events", ""));
        flows.add(flow("exchange:events", "station:invoices", ""));
        FollowPath path = path(SHIPMENT, deadLettered("failed", "invoices", "rejected"));

        assertThat(path.conclusion())
                .isEqualTo(new Conclusion("invoice-worker rejected it; it is now in failed.", "bad"));
        assertThat(hops(path))
                .endsWith(
                        "notifier: acknowledged",
                        "invoices: step 2",
                        "invoice-worker: rejected it",
                        "failed: step 3, no consumer");
    }

    @Test
    void aDelayedOrReturnedMessageOnlyWaits() {
        for (Hit hit : List.of(
                deadLettered("invoices", "delay", "expired"), deadLettered("invoices", "invoices", "rejected"))) {
            assertThat(path(hit).conclusion().text()).isEqualTo("It still waits in invoices for invoice-worker.");
        }
    }

    @Test
    void withoutServicesTheStepsKeepTheirOrderAndAllLaterGapsCount() {
        flows.clear();
        gaps.add(new Gap(Gap.REMOVED, "clicks", 0, NOW));
        FollowPath path = path(ORDER, PAYMENT, hit("shipped", 3_000, "", "amqp", "acknowledged"));

        assertThat(hops(path))
                .containsSubsequence(
                        "orders: step 1", "paid: step 2", "shipped: step 3", "shipped consumer: acknowledged");
        assertThat(path.conclusion().text()).endsWith("but some could not be searched.");
    }

    @Test
    void anMqttProducerIsRecognizedByItsClientId() {
        flows.add(flow("station:orders", "service:web-checkout", "web"));
        FollowPath path = path(
                hit("orders", 1_000, "", "web", "acknowledged"),
                hit("clicks", 2_000, "mqtt-web-checkout.ec663cbfeac0200b0df0d8d24e53232b", "stats", "waiting"));

        assertThat(path.start().orElseThrow().all().filter(hop -> hop.label().equals("web-checkout")))
                .singleElement()
                .satisfies(
                        service -> assertThat(service.next().getFirst().link()).isEqualTo(Hop.Link.RECORDED));
    }

    private FollowPath path(Hit... hits) {
        List<Vertex> vertices = flows.stream()
                .flatMap(flow -> Stream.of(flow.from(), flow.to()))
                .map(id -> id.split(":"))
                .map(id -> new Vertex(id[0] + ":" + id[1], id[0], id[1], id[1], "", List.of(), 1, 0L, 0, List.of()))
                .toList();
        FollowView.Scope scope = new FollowView.Scope(5, null, false, startedMillis)
                .withReceived(Map.of("orders", 100L, "paid", 100L, "shipped", shipped));
        return new FollowPath(
                new FollowView(List.of(hits), next, 0, scope, gaps),
                new Topology(new SystemMapView(vertices, flows, List.of())));
    }

    private static List<String> hops(FollowPath path) {
        return path.start()
                .orElseThrow()
                .all()
                .map(hop -> hop.label() + ": " + hop.caption())
                .toList();
    }

    private static Hit hit(String station, long millis, String producer, String group, String disposition) {
        MessagesView.Message message = MessagesView.Message.builder()
                .partition(1)
                .sequence(millis)
                .storedMillis(millis)
                .producer(producer)
                .delivery(List.of(
                        new Delivery(group, disposition.equals("waiting") ? "waiting" : "settled", disposition)))
                .build();
        return new Hit(station, message, true, Map.of(), null);
    }

    private static Hit delivered(Hit hit, int count, int rejected) {
        return hit.toBuilder()
                .deliveries(Map.of(hit.message().delivery().getFirst().group(), new Deliveries(count, rejected)))
                .build();
    }

    private static Hit deadLettered(String station, String queue, String reason) {
        return hit(station, 4_000, "", "amqp", "waiting").toBuilder()
                .death(new AmqpDeath(queue, reason, "", queue))
                .build();
    }

    private static Flow flow(String from, String to, String group) {
        String kind = group.isEmpty() ? SystemMapView.PUBLISH : SystemMapView.CONSUME;
        return new Flow(from, to, kind, group, group, null, null, 0, List.of());
    }
}
