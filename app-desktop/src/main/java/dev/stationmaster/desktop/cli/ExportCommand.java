package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.export.ExportFormat;
import dev.stationmaster.desktop.export.StationExport;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.ExportSpan;
import dev.stationmaster.gateway.contract.ExportView;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.StationsView;
import java.io.Console;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Takes messages of a station along into a file.
@Command(
        name = "export",
        mixinStandardHelpOptions = true,
        description = {
            "Writes stored messages to a file, from old to new, up to the one that is the last when it begins. Nothing is"
                    + " consumed.",
            "Until it is whole, FILE has .part behind its name: whatever ends the export early, there is no FILE.",
            "",
            "jsonl, a JSON object a line, loses nothing:",
            "  partition, sequence",
            "  stored     UTC, to the nanosecond",
            "  subject",
            "  headers    [{\"name\":…,\"value\":…}, …] in their order, repetitions included",
            "  text       the payload where it is UTF-8, else",
            "  payload    its bytes as base64",
            "csv has the same as columns, the headers as JSON in one of them.",
            "raw makes a folder of payloads alone, a file PARTITION-SEQUENCE for each.",
            ""
        })
final class ExportCommand implements Callable<Integer> {
    private record Exported(long messages, String file, List<MessagePlace> damaged) {}

    @Mixin
    private final Remote remote = new Remote();

    @Parameters(index = "0", paramLabel = "STATION")
    private String station = "";

    @Option(names = "--to", paramLabel = "FILE", required = true, description = "Where to; a folder for raw.")
    private Path to = Path.of("");

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "${COMPLETION-CANDIDATES} (default: csv for a FILE that ends so, else jsonl).")
    private @Nullable ExportFormat format;

    @Option(names = "--where", paramLabel = "FILTER", description = "Only messages that match, as in search.")
    private @Nullable String filter;

    @Option(
            names = "--from",
            paramLabel = "WHERE",
            description = "oldest, a sequence, or a time such as 15m (default: ${DEFAULT-VALUE}).")
    private String from = "oldest";

    @Option(
            names = "--until",
            paramLabel = "WHERE",
            description = "The last one: newest, a sequence, or a time (default: ${DEFAULT-VALUE}).")
    private String until = "newest";

    @Option(names = "--partition", paramLabel = "P", description = "Only this one (default: all).")
    private int partition;

    @Option(
            names = "--only",
            paramLabel = "PARTITION/SEQUENCE",
            split = ",",
            converter = MessageWord.class,
            description = "These messages alone, as 2/12388,2/12390.")
    private @Nullable List<MessagePlace> only;

    @Option(names = "--yes", description = "Replace a FILE that is there.")
    private boolean yes;

    @Override
    public Integer call() throws InterruptedException {
        if (!yes && Files.isRegularFile(to)) {
            throw ClusterException.wrongUsage(to + " is there already; add --yes to replace it");
        }
        List<ExportSpan> spans = spans();
        try (ApiClient api = remote.connect()) {
            StationExport export =
                    new StationExport(span -> api.get(span.path(), ExportView.class), ExportCommand::tell);
            StationExport.Done done = export.run(spans, format == null ? ExportFormat.of(to) : format, to);
            tell("");
            System.out.println(
                    remote.json()
                            ? CommandLineMain.JSON.writeValueAsString(
                                    new Exported(done.messages(), to.toString(), done.damaged()))
                            : String.format(
                                    Locale.ROOT,
                                    "%,d messages of station %s are in %s.",
                                    done.messages(),
                                    station,
                                    to));
            if (!done.damaged().isEmpty()) {
                System.err.println("stationmaster: damaged on the disk of their node, and therefore missing: "
                        + DeleteCommand.named(done.damaged()));
                return 1;
            }
            return 0;
        }
    }

    private List<ExportSpan> spans() {
        String where = filter == null ? "" : MessageOutput.canonical(filter, StationsView.isStream(station));
        if (only == null) {
            return List.of(new ExportSpan(station, partition, Moment.place(from), Moment.place(until), where));
        }
        if (partition != 0 || !from.equals("oldest") || !until.equals("newest")) {
            throw ClusterException.wrongUsage("--only cannot be combined with --from, --until or --partition");
        }
        return ExportSpan.of(station, only).stream()
                .map(span -> new ExportSpan(station, span.partition(), span.from(), span.until(), where))
                .toList();
    }

    private static void tell(double part, long messages) {
        tell(String.format(Locale.ROOT, "%,d messages, %.0f %%", messages, 100 * part));
    }

    /// On one line, where somebody sees it.
    private static void tell(String text) {
        if (Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent()) {
            System.err.printf("\r%-40s%s", text, text.isEmpty() ? "\r" : "");
        }
    }
}
