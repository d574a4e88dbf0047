package dev.stationmaster.desktop.ordering;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.gateway.contract.OrderFinding;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// How ordering findings are listed.
public final class FindingText {
    private FindingText() {}

    public static List<OrderFinding> newestFirst(List<OrderFinding> findings) {
        return findings.stream()
                .sorted(Comparator.comparingLong(OrderFinding::atMillis))
                .toList()
                .reversed();
    }

    public static String kind(OrderFinding.Kind kind) {
        return t("order.kind." + word(kind));
    }

    public static String cause(OrderFinding finding) {
        return t("order.why." + word(finding.kind()));
    }

    /// Which messages a finding speaks of: `12 377 after 12 379`.
    public static String messages(OrderFinding finding) {
        String one = Figures.count(finding.sequence());
        String other = Figures.count(finding.other());
        return switch (finding.kind()) {
            case LATE_REDELIVERY -> t("order.messages.late", one, other);
            case SETTLED_OUT_OF_ORDER -> t("order.messages.settled", one, other);
            case GAP_EXPLAINED, GAP_UNEXPLAINED -> t("order.messages.gap", one, other);
            case KEY_HELD_TWICE -> t("order.messages.held", one, other);
            case KEY_IN_TWO_PARTITIONS -> t("order.messages.partitions", one, other);
        };
    }

    public static String members(OrderFinding finding) {
        return Stream.of(finding.member(), finding.otherMember())
                .filter(name -> !name.isEmpty())
                .distinct()
                .map(GroupLabel::ofProducer)
                .reduce((one, other) -> one + ", " + other)
                .orElse(Figures.UNKNOWN);
    }

    static String word(Enum<?> kind) {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
