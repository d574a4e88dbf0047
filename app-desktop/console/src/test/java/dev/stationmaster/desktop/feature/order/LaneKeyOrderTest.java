package dev.stationmaster.desktop.feature.order;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.control.LanesChart;
import dev.stationmaster.desktop.control.LanesChart.Stop;
import dev.stationmaster.desktop.masking.FieldMask;
import dev.stationmaster.desktop.ordering.FindingText;
import dev.stationmaster.desktop.ordering.Verdict;
import dev.stationmaster.gateway.contract.Guarantee;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.OrderFinding;
import dev.stationmaster.gateway.contract.OrderFinding.Kind;
import dev.stationmaster.gateway.contract.OrderView;
import dev.stationmaster.gateway.contract.OrderView.Mark;
import dev.stationmaster.gateway.contract.OrderView.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LaneKeyOrderTest {
    /// Message 1 is acknowledged after 2 and 3, within the same millisecond.
    private final OrderView overtaken = view(
            List.of(finding(Kind.SETTLED_OUT_OF_ORDER, 1, 3)), lane(1, acked(1, 1, 2), acked(2, 1, 0), acked(3, 1, 1)));

    @Test
    void aMessageThatOnlyOtherKeysOvertookIsInOrder() {
        Map<MessagePlace, String> keys = keys("ana", "ben", "ben");
        LaneKeyOrder order = LaneKeyOrder.of(overtaken, keys, 0);

        assertThat(order.findings()).isEmpty();
        assertThat(order.verdict().badge()).isEqualTo("KEYS IN ORDER");
        assertThat(new OrderLanes(overtaken, order.findings(), 0).byKey(keys))
                .flatExtracting(LanesChart.Lane::marks)
                .extracting(LanesChart.Mark::stop)
                .containsOnly(Stop.SETTLED);
    }

    @Test
    void aFindingNamesTheMessageOfTheSameKeyThatOvertook() {
        LaneKeyOrder order = LaneKeyOrder.of(overtaken, keys("ana", "ana", "ben"), 0);

        assertThat(describe(order)).containsExactly("ana: 1 acked after 2");
        assertThat(order.verdict().claim()).startsWith("1 of 2 keys had messages out of order.");
    }

    @Test
    void aRedeliveryIsLateOnlyAfterANewerMessageOfItsKey() {
        Mark failed = new Mark(1, 1, "m", 10, Outcome.AGAIN);
        OrderView view = view(List.of(), lane(1, failed, acked(2, 1, 0), acked(3, 1, 1), acked(1, 2, 2)));

        assertThat(describe(LaneKeyOrder.of(view, keys("ana", "ben", "ben"), 0)))
                .isEmpty();
        assertThat(describe(LaneKeyOrder.of(view, keys("ana", "ana", "ben"), 0)))
                .containsExactly("ana: 1 after 2");
    }

    @Test
    void aResetIsNotOutOfOrder() {
        OrderView view = view(List.of(), lane(1, acked(1, 1, 0), acked(2, 1, 1), acked(1, 1, 2), acked(2, 1, 3)));

        assertThat(LaneKeyOrder.of(view, keys("ana", "ana"), 0).findings()).isEmpty();
    }

    @Test
    void aKeyInTwoPartitionsHasNoOrder() {
        OrderView view = view(List.of(), lane(1, acked(1, 1, 0)), lane(2, acked(7, 1, 0)));
        Map<MessagePlace, String> keys = Map.of(new MessagePlace(1, 1), "ana", new MessagePlace(2, 7), "ana");

        assertThat(describe(LaneKeyOrder.of(view, keys, 0))).containsExactly("ana: 7; others in p1");
    }

    @Test
    void whatCannotBeCheckedIsUnknown() {
        Verdict masked = LaneKeyOrder.of(overtaken, keys(FieldMask.MARK, FieldMask.MARK, ""), 0)
                .verdict();
        assertThat(masked.badge()).isEqualTo("UNKNOWN");
        assertThat(masked.evidence()).isEqualTo("based on 0 of 3 deliveries");

        OrderView ofEarlierRelease = view(
                List.of(), lane(1, new Mark(1, 1, "m", 10, Outcome.SETTLED), new Mark(2, 1, "m", 10, Outcome.SETTLED)));
        assertThat(LaneKeyOrder.of(ofEarlierRelease, keys("ana", "ana"), 0)
                        .verdict()
                        .badge())
                .isEqualTo("UNKNOWN");
    }

    @Test
    void skippedMessagesBreakTheOrderOfAnyKey() {
        OrderView view = view(List.of(finding(Kind.GAP_UNEXPLAINED, 2, 2)), lane(1, acked(1, 1, 0), acked(3, 1, 1)));

        assertThat(LaneKeyOrder.of(view, keys("ana", "ana", "ana"), 0).verdict().badge())
                .isEqualTo("BROKEN");
    }

    private static List<String> describe(LaneKeyOrder order) {
        return order.findings().stream()
                .map(finding -> finding.key() + ": " + FindingText.messages(finding))
                .toList();
    }

    /// The keys of partition 1, from sequence 1.
    private static Map<MessagePlace, String> keys(String... values) {
        Map<MessagePlace, String> keys = new HashMap<>();
        for (int i = 0; i < values.length; i++) {
            keys.put(new MessagePlace(1, i + 1), values[i]);
        }
        return keys;
    }

    private static Mark acked(long sequence, int deliveries, int order) {
        return Mark.builder(sequence, deliveries, "m", 10)
                .outcome(Outcome.SETTLED)
                .settlement(new OrderView.Settlement(20, order))
                .build();
    }

    private static OrderFinding finding(Kind kind, long sequence, long other) {
        return new OrderFinding(kind, 1, sequence, other, 20, "m", "", null);
    }

    private static OrderView.Lane lane(int partition, Mark... marks) {
        return new OrderView.Lane(partition, List.of(marks), 0);
    }

    private static OrderView view(List<OrderFinding> findings, OrderView.Lane... lanes) {
        return new OrderView(
                OrderView.Recording.ALWAYS,
                1L,
                Guarantee.FIRST_DELIVERY,
                3,
                1,
                -1,
                Map.of(),
                findings,
                List.of(lanes),
                List.of(),
                List.of());
    }
}
