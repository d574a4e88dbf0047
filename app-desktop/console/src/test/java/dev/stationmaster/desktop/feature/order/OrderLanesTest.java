package dev.stationmaster.desktop.feature.order;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.control.LanesChart.Lane;
import dev.stationmaster.desktop.control.LanesChart.Mark;
import dev.stationmaster.desktop.control.LanesChart.Stop;
import dev.stationmaster.desktop.ordering.FindingText;
import dev.stationmaster.gateway.contract.Guarantee;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.OrderFinding;
import dev.stationmaster.gateway.contract.OrderView;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OrderLanesTest {
    /// Message 7 of partition 1 comes again to b-2, after 8.
    private final OrderView view = new OrderView(
            OrderView.Recording.ALWAYS,
            1L,
            Guarantee.FIRST_DELIVERY,
            6,
            2,
            -1,
            Map.of(OrderFinding.Kind.LATE_REDELIVERY, 1L),
            List.of(new OrderFinding(OrderFinding.Kind.LATE_REDELIVERY, 1, 7, 8, 40, "b-2", "b-1", null)),
            List.of(
                    new OrderView.Lane(
                            1,
                            List.of(delivery(7, 1, "b-1", 10), delivery(8, 1, "b-1", 30), delivery(7, 2, "b-2", 40)),
                            5),
                    new OrderView.Lane(
                            2,
                            List.of(delivery(3, 1, "b-1", 20), delivery(4, 1, "b-2", 25), delivery(5, 1, "", 50)),
                            0)),
            List.of(),
            List.of());

    private static OrderView.Mark delivery(long sequence, int deliveries, String member, long atMillis) {
        return new OrderView.Mark(sequence, deliveries, member, atMillis, OrderView.Outcome.SETTLED);
    }

    @Test
    void aMembersLaneHasWhatItGotFromAllPartitionsInOrder() {
        List<Lane> lanes = new OrderLanes(view, 0).byMember();
        assertThat(lanes).extracting(Lane::name).containsExactly("–", "b-1", "b-2");
        assertThat(lanes.get(1).marks()).extracting(Mark::sequence).containsExactly(7L, 3L, 8L);
        assertThat(lanes.get(1).marks()).extracting(Mark::partition).containsExactly(1, 2, 1);
        assertThat(lanes.get(2).marks()).extracting(Mark::stop).containsExactly(Stop.SETTLED, Stop.LATE);
        assertThat(lanes.get(2).marks().getLast().note()).isEqualTo("7 after 8");
    }

    @Test
    void aKeysLaneNamesItsPartitions() {
        List<Lane> lanes = new OrderLanes(view, 0)
                .byKey(Map.of(
                        new MessagePlace(1, 7), "ana", new MessagePlace(2, 3), "ana", new MessagePlace(2, 4), "ben"));
        assertThat(lanes).extracting(Lane::name).containsExactly("unknown key", "ana · p1, p2", "ben · p2");
        assertThat(lanes.get(1).marks()).extracting(Mark::sequence).containsExactly(7L, 3L, 7L);
    }

    @Test
    void pausedLanesLeaveOutLaterDeliveries() {
        assertThat(new OrderLanes(view, 30).byPartition().getFirst().marks())
                .extracting(Mark::sequence)
                .containsExactly(7L, 8L);
    }

    @Test
    void findingsOfAllPartitionsComeNewestFirst() {
        List<OrderFinding> byPartition = List.of(finding(1, 10), finding(1, 40), finding(2, 20), finding(2, 30));
        assertThat(FindingText.newestFirst(byPartition))
                .extracting(OrderFinding::atMillis)
                .containsExactly(40L, 30L, 20L, 10L);
    }

    private static OrderFinding finding(int partition, long atMillis) {
        return new OrderFinding(OrderFinding.Kind.LATE_REDELIVERY, partition, 1, 2, atMillis, "", "", null);
    }

    @Test
    void aPartitionsLaneHasWhatWaitsToo() {
        List<Lane> lanes = new OrderLanes(view, 0).byPartition();
        assertThat(lanes).extracting(Lane::name).containsExactly("p1", "p2");
        assertThat(lanes.getFirst().marks())
                .extracting(Mark::stop)
                .containsExactly(Stop.SETTLED, Stop.SETTLED, Stop.LATE, Stop.WAITING, Stop.WAITING, Stop.WAITING);
    }
}
