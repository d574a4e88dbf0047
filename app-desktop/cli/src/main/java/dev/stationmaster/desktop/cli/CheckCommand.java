package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.HttpConsoleLink;
import dev.stationmaster.desktop.traffic.OrderCheck;
import dev.stationmaster.desktop.traffic.OrderCheckText;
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
            names = "--order-by-key",
            description =
                    "Order the group by key, fail some messages once, and check that each key stays in order. Uses "
                            + OrderCheck.Shape.KEYS_DEFAULT + " keys unless --keys is given.")
    private boolean isOrderedByKey;

    @Option(
            names = "--kill-leader",
            description = "Kill the leader of the first partition halfway through, and restart it at the end.")
    private boolean killsLeader;

    @Override
    public Integer call() throws Exception {
        if (!order) {
            throw ClusterException.wrongUsage("Missing required option: --order");
        }
        if (strict && isOrderedByKey) {
            throw ClusterException.wrongUsage("--strict-order and --order-by-key cannot be combined");
        }
        TypedValues.requireRange("--messages", messages, 1, OrderCheck.Shape.MESSAGES_MAX);
        TypedValues.requireRange("--partitions", partitions, 1, OrderCheck.Shape.PARTITIONS_MAX);
        TypedValues.requireRange("--keys", keys, 0, OrderCheck.Shape.KEYS_MAX);
        TypedValues.requireRange("--members", members, 1, OrderCheck.Shape.MEMBERS_MAX);
        OrderCheck.Shape shape = new OrderCheck.Shape(messages, partitions, keys, members, strict, killsLeader);
        try (ApiClient api = remote.connect();
                HttpConsoleLink link = new HttpConsoleLink(api.credentials());
                OrderCheck check = new OrderCheck(link, isOrderedByKey ? shape.withOrderByKey() : shape)) {
            OrderCheck.Report report = check.run((_, _) -> {});
            remote.report(report, OrderCheckText.lines(report));
            return report.isFine() ? 0 : 1;
        }
    }
}
