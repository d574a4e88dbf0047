package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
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
        description = "Prints messages as they are stored, one line each, until Ctrl+C. Nothing is consumed.")
final class TailCommand implements Callable<Integer> {
    private static final int PAGE = 1000;
    private static final int WAIT_SECONDS = 5;
    private static final long REST_MILLIS = 1000;

    @Mixin
    private final Remote remote = new Remote();

    @Parameters(index = "0", paramLabel = "STATION")
    private String station = "";

    @Parameters(
            index = "1",
            paramLabel = "FILTER",
            arity = "0..1",
            description = "Only messages that match, as in search.")
    private @Nullable String filter;

    @Option(names = "--partition", paramLabel = "P", description = "Only this one (default: all).")
    private int partition;

    @Option(names = "--since", paramLabel = "TIME", description = "Begin with messages of then, such as 15m.")
    private @Nullable String since;

    @Option(names = "--count", paramLabel = "N", description = "End after N messages.")
    private long count = Long.MAX_VALUE;

    @Override
    public Integer call() throws Exception {
        if (count < 0) {
            throw ClusterException.wrongUsage("--count must not be negative, but is " + count);
        }
        try (ApiClient api = remote.connect()) {
            MessageOutput messages = new MessageOutput(api, station, filter, remote.json());
            String next = "time:" + (since == null ? System.currentTimeMillis() : Moment.of(since));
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
                        System.err.println("stationmaster: " + e.problem().message() + "; waiting");
                        isCut = true;
                    }
                    Thread.sleep(REST_MILLIS);
                }
            }
        }
        return 0;
    }
}
