package dev.stationmaster.desktop.feature.order;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.LanesChart.Event;
import dev.stationmaster.desktop.control.LanesChart.Lane;
import dev.stationmaster.desktop.control.LanesChart.Mark;
import dev.stationmaster.desktop.control.LanesChart.Stop;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.ordering.FindingText;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.OrderFinding;
import dev.stationmaster.gateway.contract.OrderView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Arranges the deliveries of a consumer group into lanes.
final class OrderLanes {
    private static final int WAITING_SHOWN = 3;

    private final OrderView view;
    private final long untilMillis;
    private final Map<MessagePlace, List<OrderFinding>> findings = new HashMap<>();

    /// @param untilMillis the time of the newest delivery to include, 0 for all
    OrderLanes(OrderView view, long untilMillis) {
        this(view, view.findings(), untilMillis);
    }

    /// @param marked the findings that the lanes show, instead of the view's
    OrderLanes(OrderView view, List<OrderFinding> marked, long untilMillis) {
        this.view = view;
        this.untilMillis = untilMillis;
        for (OrderFinding finding : marked) {
            findings.computeIfAbsent(new MessagePlace(finding.partition(), finding.sequence()), _ -> new ArrayList<>())
                    .add(finding);
        }
    }

    /// Only these lanes show undelivered messages, which have no member yet.
    List<Lane> byPartition() {
        List<Lane> lanes = new ArrayList<>();
        for (OrderView.Lane lane : view.lanes()) {
            List<Mark> marks = new ArrayList<>(marks(lane));
            for (int i = 0; untilMillis == 0 && i < Math.min(WAITING_SHOWN, lane.waiting()); i++) {
                marks.add(new Mark(Stop.WAITING, lane.partition(), null, 0, "", "", 0));
            }
            lanes.add(new Lane(t("order.lane", lane.partition()), marks));
        }
        return lanes;
    }

    List<Lane> byMember() {
        return grouped(Mark::member).entrySet().stream()
                .map(lane -> new Lane(lane.getKey().isEmpty() ? Figures.UNKNOWN : lane.getKey(), lane.getValue()))
                .toList();
    }

    /// A lane's name lists its partitions: a key in more than one has no order.
    ///
    /// @param keys `""` for a message without the field; a message that is absent has not been read
    List<Lane> byKey(Map<MessagePlace, String> keys) {
        return grouped(mark -> keys.getOrDefault(place(mark), "")).entrySet().stream()
                .map(lane -> new Lane(keyLaneName(lane.getKey(), lane.getValue()), lane.getValue()))
                .toList();
    }

    private static String keyLaneName(String key, List<Mark> marks) {
        if (key.isEmpty()) {
            return t("order.lane.no.key");
        }
        String partitions = marks.stream()
                .map(Mark::partition)
                .distinct()
                .sorted()
                .map(partition -> t("order.lane", partition))
                .collect(Collectors.joining(", "));
        return t("order.lane.key", key, partitions);
    }

    static MessagePlace place(Mark mark) {
        return new MessagePlace(mark.partition(), Objects.requireNonNull(mark.sequence()));
    }

    private Map<String, List<Mark>> grouped(Function<Mark, String> name) {
        return view.lanes().stream()
                .flatMap(lane -> marks(lane).stream())
                .sorted(Comparator.comparingLong(Mark::atMillis))
                .collect(Collectors.groupingBy(name, TreeMap::new, Collectors.toList()));
    }

    /// Leader changes and other gaps in the record, oldest first.
    List<Event> events() {
        return view.holes().stream()
                .map(hole -> new Event(
                        hole.untilMillis(),
                        hole.fromNode() == hole.toNode()
                                ? t(
                                        "order.event.gap",
                                        hole.partition(),
                                        Figures.span(hole.untilMillis() - hole.fromMillis()))
                                : t("order.event.leader", hole.partition(), hole.fromNode(), hole.toNode())))
                .sorted(Comparator.comparingLong(Event::atMillis))
                .toList();
    }

    private List<Mark> marks(OrderView.Lane lane) {
        return lane.marks().stream()
                .filter(mark -> untilMillis == 0 || mark.atMillis() <= untilMillis)
                .map(mark -> mark(lane.partition(), mark))
                .toList();
    }

    /// A message that was given up is shown as that, even if its last delivery was also late.
    private Mark mark(int partition, OrderView.Mark mark) {
        OrderFinding.Kind kind =
                mark.deliveries() > 1 ? OrderFinding.Kind.LATE_REDELIVERY : OrderFinding.Kind.SETTLED_OUT_OF_ORDER;
        OrderFinding finding = findings.getOrDefault(new MessagePlace(partition, mark.sequence()), List.of()).stream()
                .filter(one -> one.kind() == kind && one.atMillis() >= mark.atMillis())
                .findFirst()
                .orElse(null);
        Stop stop = stop(mark.outcome());
        if (finding != null && stop != Stop.GIVEN_UP) {
            stop = mark.deliveries() > 1 ? Stop.LATE : Stop.OUT_OF_ORDER;
        }
        String note = finding == null ? "" : FindingText.messages(finding);
        return new Mark(
                stop,
                partition,
                mark.sequence(),
                mark.deliveries(),
                GroupLabel.ofProducer(mark.member()),
                note,
                mark.atMillis());
    }

    private static Stop stop(OrderView.Outcome outcome) {
        return switch (outcome) {
            case SETTLED -> Stop.SETTLED;
            case IN_HAND -> Stop.IN_HAND;
            case AGAIN -> Stop.AGAIN;
            case GIVEN_UP -> Stop.GIVEN_UP;
        };
    }
}
