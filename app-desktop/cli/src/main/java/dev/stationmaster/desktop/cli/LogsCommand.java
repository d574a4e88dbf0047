package dev.stationmaster.desktop.cli;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.desktop.logs.LogFeed;
import dev.stationmaster.desktop.logs.LogFilter;
import dev.stationmaster.desktop.logs.LogLevel;
import dev.stationmaster.desktop.logs.LogRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Prints the logs of all processes, merged by time.
@Command(
        name = "logs",
        mixinStandardHelpOptions = true,
        description = "Print the logs of all processes, merged by time. The cluster does not need to be running.")
final class LogsCommand implements Callable<Integer> {
    private static final int LINES_DEFAULT = 200;
    private static final int LINES_MAX = 5_000;
    private static final long POLL_MILLIS = 500;

    @Mixin
    private final Remote remote = new Remote();

    @Option(
            names = "--process",
            split = ",",
            paramLabel = "NAME",
            description = "Print only these processes: supervisor, gateway, postgres, node-1, node-2, and so on.")
    private List<String> processes = new ArrayList<>();

    @Option(
            names = "--level",
            paramLabel = "LEVEL",
            description = "Lowest level to print: debug, info, warn or error (default: debug).")
    private LogLevel level = LogLevel.DEBUG;

    @Option(
            names = "--grep",
            paramLabel = "TEXT",
            description = "Print only records that contain this text, ignoring case.")
    private String text = "";

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Start at a time such as 15m, 2026-12-24 or 2026-12-24T18:00:00Z.")
    private @Nullable String since;

    @Option(names = "--until", paramLabel = "TIME", description = "End at this time.")
    private @Nullable String until;

    @Option(
            names = {"--tail", "--limit"},
            paramLabel = "N",
            description = "Print only the newest N records, at most 5000 (default: 200, or all with --since or --all).")
    private @Nullable Integer tail;

    @Option(names = "--all", description = "Print all records instead of the newest 200.")
    private boolean all;

    @Option(
            names = {"-f", "--follow"},
            description = "Keep printing new records until Ctrl-C.")
    private boolean follow;

    @Override
    public Integer call() throws IOException, InterruptedException {
        LogFilter filter = filter();
        Output out = Output.stdout();
        try (Troubleshooter cluster = Troubleshooter.of(remote)) {
            Optional<Path> directory = cluster.link().logDirectory();
            if (directory.isEmpty()) {
                Output.stderr().printNotice(t("logs.remote"));
            }
            LogFeed feed = cluster.link().logs(filter);
            if (tail == null && (all || since != null)) {
                feed.poll(record -> print(record, out));
            } else {
                feed.pollNewest(tail == null ? LINES_DEFAULT : tail).forEach(record -> print(record, out));
            }
            if (!follow && directory.isPresent() && feed.processes().isEmpty()) {
                throw ClusterException.failed("SM-DATA", "No logs found in " + directory.get());
            }
            while (follow && !out.isClosed()) {
                Thread.sleep(POLL_MILLIS);
                pollAgain(feed, out);
            }
        }
        return 0;
    }

    private void pollAgain(LogFeed feed, Output out) throws IOException {
        try {
            feed.poll(record -> print(record, out));
        } catch (LinkException failure) {
            // A gateway that restarts is a reason to keep following.
            if (!failure.isPassing()) {
                throw failure;
            }
        }
    }

    private LogFilter filter() {
        for (String process : processes) {
            if (!LogFilter.isProcessName(process)) {
                throw ClusterException.wrongUsage("Invalid --process '" + process
                        + "': expected supervisor, gateway, postgres, or a node such as node-1");
            }
        }
        if (tail != null) {
            TypedValues.requireRange("--tail", tail, 0, LINES_MAX);
        }
        if (follow && until != null) {
            throw ClusterException.wrongUsage("--follow cannot be combined with --until");
        }
        long from = since == null ? 0 : TypedValues.epochMillis("--since", since);
        long to = until == null ? Long.MAX_VALUE : TypedValues.epochMillis("--until", until);
        if (from > to) {
            throw ClusterException.wrongUsage("--since must not be later than --until");
        }
        return new LogFilter(Set.copyOf(processes), level, text, from, to);
    }

    private void print(LogRecord record, Output out) {
        if (remote.json()) {
            out.printJson(record);
            return;
        }
        out.printf(
                "%-23s %-10s %-5s %s%n",
                Figures.dayMillis(record.atMillis()),
                record.process(),
                record.level().name(),
                record.text().lines().findFirst().orElse(""));
        record.details().forEach(line -> out.println("    " + line.replace("\t", "    ")));
    }
}
