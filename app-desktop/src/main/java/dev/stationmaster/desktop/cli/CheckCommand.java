package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.gateway.contract.OrderFinding;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Proves on a running cluster what it promises.
@Command(
        name = "check",
        mixinStandardHelpOptions = true,
        description = "Test the delivery guarantees on a temporary station, and report lost, duplicated and "
                + "reordered messages. Exits with 1 if a guarantee is violated.")
final class CheckCommand implements Callable<Integer> {
    private static final int MESSAGES_MAX = 10_000_000;
    private static final int KEYS_MAX = 100_000;
    private static final int MEMBERS_MAX = 64;
    private static final int PARTITIONS_MAX = 64;

    @Mixin
    private final Remote remote = new Remote();

    @Option(names = "--order", description = "Check ordering, loss and duplication. Required.")
    private boolean order;

    @Option(names = "--messages", paramLabel = "N", description = "Number of messages (default: ${DEFAULT-VALUE}).")
    private int messages = 10_000;

    @Option(names = "--partitions", paramLabel = "N", description = "Number of partitions (default: ${DEFAULT-VALUE}).")
    private int partitions = 3;

    @Option(
            names = "--keys",
            paramLabel = "N",
            description = "Number of partition keys to spread the messages over (default: none).")
    private int keys;

    @Option(
            names = "--members",
            paramLabel = "N",
            description = "Number of consumer group members (default: ${DEFAULT-VALUE}).")
    private int members = 1;

    @Option(names = "--strict-order", description = "Allow only one unacknowledged message per partition.")
    private boolean strict;

    @Option(
            names = "--kill-leader",
            description = "Kill the leader of the first partition halfway through, and restart it at the end.")
    private boolean killsLeader;

    @Override
    public Integer call() throws Exception {
        if (!order) {
            throw ClusterException.wrongUsage("Missing required option: --order");
        }
        TypedValues.requireRange("--messages", messages, 1, MESSAGES_MAX);
        TypedValues.requireRange("--partitions", partitions, 1, PARTITIONS_MAX);
        TypedValues.requireRange("--keys", keys, 0, KEYS_MAX);
        TypedValues.requireRange("--members", members, 1, MEMBERS_MAX);
        OrderCheck.Shape shape = new OrderCheck.Shape(messages, partitions, keys, members, strict, killsLeader);
        try (ApiClient api = remote.connect();
                OrderCheck check = new OrderCheck(api, shape)) {
            OrderCheck.Report report = check.run();
            remote.report(report, text(report));
            return report.isFine() ? 0 : 1;
        }
    }

    private static List<String> text(OrderCheck.Report report) {
        List<String> text = new ArrayList<>();
        line(text, "sent", String.valueOf(report.sent()));
        line(text, "lost", numbers(report.lost()));
        line(text, "duplicated", numbers(report.storedTwice()));
        line(text, "redelivered", numbers(report.deliveredAgain()));
        line(text, "order", report.guarantee().name().toLowerCase(Locale.ROOT).replace('_', ' '));
        report.order().forEach((kind, count) -> line(text, "", words(kind) + ": " + count + example(report, kind)));
        if (report.unknown() > 0) {
            line(text, "", TypedValues.formatCount(report.unknown(), "interval") + " without delivery history");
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
