package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.gateway.contract.MessagesView;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Reads or searches what a station has stored.
@Command(
        name = "search",
        mixinStandardHelpOptions = true,
        description = {
            "Print stored messages, one per line, without consuming them.",
            "A filter can test payload fields, headers.NAME, size, time, producer, sequence and, for "
                    + "streams, subject. Examples:",
            "  amount > 100 and headers.region = \"eu\"",
            "  \"text anywhere\"",
            "  not (paid exists)",
            "  subject = orders.*.eu"
        })
final class SearchCommand implements Callable<Integer> {
    private static final int PAGE = 200;

    @Mixin
    private final Remote remote = new Remote();

    @Parameters(index = "0", paramLabel = "STATION", converter = QueueArgument.class, description = "Station name.")
    private String station = "";

    @Parameters(
            index = "1",
            paramLabel = "FILTER",
            arity = "0..1",
            description = "Print only messages that match this filter.")
    private @Nullable String filter;

    @Option(
            names = "--from",
            paramLabel = "POSITION",
            description = "Where to start: newest (reads backward), oldest, a sequence, or a time such as 15m, "
                    + "2026-12-24 or 2026-12-24T18:00:00Z (default: ${DEFAULT-VALUE}).")
    private String from = "newest";

    @Option(
            names = "--partition",
            paramLabel = "N",
            converter = PartitionOption.class,
            description = "Search only this partition (default: all).")
    private int partition;

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "Maximum number of messages to print, or 0 for no limit (default: 100).")
    private long limit = 100;

    @Override
    public Integer call() throws Exception {
        TypedValues.requireAtLeast("--limit", limit, 0);
        String next = TypedValues.position("--from", from);
        long left = limit == 0 ? Long.MAX_VALUE : limit;
        long looked = 0;
        long found = 0;
        try (ApiClient api = remote.connect()) {
            MessageOutput messages = new MessageOutput(api, station, filter, remote.json());
            while (next != null && left > 0) {
                MessagesView page = messages.page(partition, next, (int) Math.min(PAGE, left), 0);
                if (!messages.write(page.messages())) {
                    return 0;
                }
                MessagesView.Searched searched = page.searched();
                looked += searched == null ? page.messages().size() : searched.looked();
                found += page.messages().size();
                left -= page.messages().size();
                next = page.next();
            }
            if (found == 0) {
                messages.reportAbsentFields(partition);
            }
        }
        Output.stderr()
                .printf(
                        "Printed %d of %d messages searched.%s%n",
                        found, looked, next == null ? "" : " Use --limit 0 to search the rest.");
        return 0;
    }
}
