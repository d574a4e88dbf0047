package dev.stationmaster.desktop.traffic;

import dev.stationmaster.gateway.contract.OrderFinding;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// The report of an [OrderCheck] as lines of text, for the command line and the console.
public final class OrderCheckText {
    private OrderCheckText() {}

    public static List<String> lines(OrderCheck.Report report) {
        List<String> text = new ArrayList<>();
        line(text, "sent", String.valueOf(report.sent()));
        line(text, "lost", numbers(report.lost()));
        line(text, "duplicated", numbers(report.storedTwice()));
        line(text, "redelivered", numbers(report.deliveredAgain()));
        String guarantee = report.guarantee().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        line(text, "order", Boolean.TRUE.equals(report.keysInOrder()) ? "by key" : guarantee);
        report.order().forEach((kind, count) -> line(text, "", words(kind) + ": " + count + example(report, kind)));
        if (report.unknown() > 0) {
            line(
                    text,
                    "",
                    report.unknown() + (report.unknown() == 1 ? " interval" : " intervals")
                            + " without delivery history");
        }
        line(text, "longest pause", report.longestPauseMillis() + " ms");
        if (report.killed() != null) {
            line(text, "killed", "node " + report.killed() + " (leader of the first partition), restarted afterward");
        }
        return text;
    }

    private static void line(List<String> text, String name, String value) {
        text.add(String.format("%-16s %s", name, value));
    }

    private static String numbers(CheckTally.Numbers numbers) {
        List<Integer> examples = numbers.examples();
        return numbers.count() == 0 ? "0" : numbers.count() + " (first: message " + examples.getFirst() + ")";
    }

    private static String words(OrderFinding.Kind kind) {
        return switch (kind) {
            case LATE_REDELIVERY -> "redelivered after a later message";
            case SETTLED_OUT_OF_ORDER -> "acknowledged out of order";
            case KEY_IN_TWO_PARTITIONS -> "same key in two partitions";
            case KEY_HELD_TWICE -> "same key held by two members";
            case GAP_EXPLAINED -> "gaps from deleted or filtered messages";
            case GAP_UNEXPLAINED -> "unexplained gaps";
        };
    }

    private static String example(OrderCheck.Report report, OrderFinding.Kind kind) {
        return report.findings().stream()
                .filter(finding -> finding.kind() == kind)
                .findFirst()
                .map(finding -> " (partition " + finding.partition() + ", sequence " + finding.sequence() + ")")
                .orElse("");
    }
}
