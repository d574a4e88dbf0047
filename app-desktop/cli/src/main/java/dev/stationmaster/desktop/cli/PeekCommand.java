package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.gateway.api.MessageEndpoints;
import dev.stationmaster.gateway.contract.MessagesView;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Prints the messages that wait in a station or for a group.
@Command(
        name = "peek",
        mixinStandardHelpOptions = true,
        description = "Print the oldest waiting messages, one per line, without consuming them or creating a group.")
final class PeekCommand implements Callable<Integer> {
    private static final int PAGE = 200;

    @Mixin
    private final Remote remote = new Remote();

    @Parameters(paramLabel = "STATION", converter = QueueArgument.class, description = "Station name.")
    private String station = "";

    @Option(
            names = "--group",
            paramLabel = "GROUP",
            converter = GroupArgument.class,
            description = "Print only messages that this group has not acknowledged (default: all stored messages).")
    private @Nullable String group;

    @Option(
            names = "--partition",
            paramLabel = "N",
            converter = PartitionOption.class,
            description = "Read only this partition (default: all).")
    private int partition;

    @Option(names = "--count", paramLabel = "N", description = "Maximum number of messages to print (default: 10).")
    private long count = 10;

    @Override
    public Integer call() {
        TypedValues.requireAtLeast("--count", count, 1);
        long left = count;
        try (ApiClient api = remote.connect()) {
            MessageOutput output = new MessageOutput(api, station, null, remote.json());
            String next = "oldest";
            while (next != null && left > 0) {
                MessagesView page = group == null
                        ? output.page(partition, next, (int) Math.min(PAGE, left), 0)
                        : page(api, group, next);
                List<MessagesView.Message> wanted =
                        page.messages().stream().limit(left).toList();
                if (!output.write(wanted)) {
                    return 0;
                }
                left -= wanted.size();
                next = page.next();
            }
        }
        if (left == count) {
            Output.stderr().println("No messages are waiting.");
        }
        return 0;
    }

    /// A full page even if few messages are wanted, because a group with a filter may need few of those read.
    private MessagesView page(ApiClient api, String name, String from) {
        return api.send(MessageEndpoints.PEEK
                .call(station, name)
                .query(MessageEndpoints.PARTITION, partition)
                .query(MessageEndpoints.PEEK_FROM, from)
                .query(MessageEndpoints.LIMIT, PAGE));
    }
}
