package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.gateway.contract.MessagesView;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Prints messages as they are stored.
@Command(
        name = "tail",
        mixinStandardHelpOptions = true,
        description = "Print new messages as they arrive, one per line, without consuming them.")
final class TailCommand implements Callable<Integer> {
    private static final int PAGE = 1000;
    private static final int WAIT_SECONDS = 5;
    private static final long REST_MILLIS = 1000;

    @Mixin
    private final Remote remote = new Remote();

    @Parameters(index = "0", paramLabel = "STATION", converter = QueueArgument.class, description = "Station name.")
    private String station = "";

    @Parameters(
            index = "1",
            paramLabel = "FILTER",
            arity = "0..1",
            description = "Print only messages that match this filter; see 'search' for the syntax.")
    private @Nullable String filter;

    @Option(
            names = "--partition",
            paramLabel = "N",
            converter = PartitionOption.class,
            description = "Follow only this partition (default: all).")
    private int partition;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description =
                    "Start at oldest, or at a time such as 15m, 2026-12-24 or 2026-12-24T18:00:00Z (default: now).")
    private @Nullable String since;

    @Option(names = "--count", paramLabel = "N", description = "Exit after this many messages (default: no limit).")
    private long count = Long.MAX_VALUE;

    @Override
    public Integer call() throws Exception {
        TypedValues.requireAtLeast("--count", count, 0);
        // Before the login, which can take seconds on a busy machine.
        long startMillis = System.currentTimeMillis();
        try (ApiClient api = remote.connect()) {
            MessageOutput messages = new MessageOutput(api, station, filter, remote.json());
            messages.includeAcknowledged();
            String next = "time:"
                    + (since == null
                            ? startMillis
                            : since.equals("oldest") ? 0 : Math.max(0, TypedValues.epochMillis("--since", since)));
            messages.reportAbsentFields(partition);
            boolean isCut = false;
            while (count > 0) {
                try {
                    MessagesView page = messages.page(partition, next, (int) Math.min(PAGE, count), WAIT_SECONDS);
                    if (!messages.write(page.messages())) {
                        return 0;
                    }
                    count -= page.messages().size();
                    next = page.next() == null ? next : page.next();
                    isCut = false;
                } catch (LinkException e) {
                    if (!e.problem().unreachable() && !e.problem().code().equals("SM-PARTITION-UNAVAILABLE")) {
                        throw e;
                    }
                    if (!isCut) {
                        Output.stderr().printNotice(e.problem().message() + "; retrying");
                        isCut = true;
                    }
                    Thread.sleep(REST_MILLIS);
                }
            }
        }
        return 0;
    }
}
