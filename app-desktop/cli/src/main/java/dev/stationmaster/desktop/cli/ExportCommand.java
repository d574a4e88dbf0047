package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.export.ExportFormat;
import dev.stationmaster.desktop.export.StationExport;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.ExportSpan;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.StationsView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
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
            "Export stored messages to a file, oldest first, without consuming them.",
            "Messages stored after the export starts are not included. FILE is written as FILE.stationmaster-part and renamed when complete.",
            "",
            "Formats:",
            "  jsonl  One JSON object per line, lossless. Fields: partition, sequence, stored (UTC), subject,",
            "         headers (a list of name and value), and text (UTF-8) or payload (Base64).",
            "  csv    The same fields as columns, with the headers as JSON.",
            "  raw    A directory with one file per payload, named PARTITION-SEQUENCE."
        })
final class ExportCommand implements Callable<Integer> {
    private record Exported(long messages, String file, List<MessagePlace> damaged) {}

    @Mixin
    private final Remote remote = new Remote();

    @Parameters(index = "0", paramLabel = "STATION", converter = QueueArgument.class, description = "Station name.")
    private String station = "";

    @Option(
            names = "--to",
            paramLabel = "FILE",
            required = true,
            description = "Output file, - for standard output, or a directory for the raw format.")
    private Path to = Path.of("");

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "Output format: jsonl, csv or raw (default: csv if FILE ends in .csv, otherwise jsonl).")
    private @Nullable ExportFormat format;

    @Option(
            names = "--where",
            paramLabel = "FILTER",
            description = "Export only messages that match this filter; see 'search' for the syntax.")
    private @Nullable String filter;

    @Option(
            names = "--from",
            paramLabel = "POSITION",
            description = "First message: oldest, a sequence, or a time such as 15m, 2026-12-24 or "
                    + "2026-12-24T18:00:00Z (default: ${DEFAULT-VALUE}).")
    private String from = "oldest";

    @Option(
            names = "--until",
            paramLabel = "POSITION",
            description = "Last message: newest, a sequence, or a time (default: ${DEFAULT-VALUE}).")
    private String until = "newest";

    @Option(
            names = "--partition",
            paramLabel = "N",
            converter = PartitionOption.class,
            description = "Export only this partition (default: all).")
    private int partition;

    @Option(
            names = "--only",
            paramLabel = "PARTITION/SEQUENCE",
            split = ",",
            converter = MessageWord.class,
            description = "Export only these messages, such as 2/12388,2/12390.")
    private @Nullable List<MessagePlace> only;

    @Option(names = "--yes", description = "Overwrite FILE if it exists.")
    private boolean yes;

    @Override
    public Integer call() throws IOException, InterruptedException {
        ExportFormat chosen = format == null ? ExportFormat.of(to) : format;
        if (chosen == ExportFormat.RAW && StandardStream.isDash(to)) {
            throw ClusterException.wrongUsage("--format raw writes a directory, so --to cannot be -");
        }
        if (!yes) {
            remote.confirmation().requireOverwrite(to);
        }
        List<ExportSpan> spans = spans();
        try (ApiClient api = remote.connect()) {
            StationExport export = new StationExport(span -> api.send(span.call()), ExportCommand::tell);
            StationExport.Done done = StandardStream.writing(to, file -> {
                StationExport.Done written = export.run(spans, chosen, file);
                Output.stderr().printProgress("");
                return written;
            });
            StandardStream.report(
                    remote,
                    to,
                    new Exported(done.messages(), to.toString(), done.damaged()),
                    List.of("Exported " + TypedValues.formatCount(done.messages(), "message") + " from station "
                            + StationName.queueLabel(station) + " to " + StandardStream.outputName(to) + "."));
            if (done.messages() == 0) {
                new MessageOutput(api, station, filter, false).reportAbsentFields(partition);
            }
            if (!done.damaged().isEmpty()) {
                Output.stderr()
                        .printNotice("These messages are damaged on disk and were not exported: "
                                + DeleteCommand.named(done.damaged()));
                return 1;
            }
            long absent = only == null || filter != null
                    ? 0
                    : only.stream().distinct().count() - done.messages();
            if (absent > 0) {
                Output.stderr().printNotice("Not found: " + TypedValues.formatCount(absent, "message") + " of --only");
                return 1;
            }
            return 0;
        }
    }

    private List<ExportSpan> spans() {
        String where = filter == null ? "" : MessageOutput.canonical(filter, StationsView.isStream(station));
        if (only == null) {
            return List.of(new ExportSpan(
                    station,
                    partition,
                    TypedValues.position("--from", from),
                    TypedValues.position("--until", until),
                    where));
        }
        if (partition != 0 || !from.equals("oldest") || !until.equals("newest")) {
            throw ClusterException.wrongUsage("--only cannot be combined with --from, --until or --partition");
        }
        return ExportSpan.of(station, only).stream()
                .map(span -> new ExportSpan(station, span.partition(), span.from(), span.until(), where))
                .toList();
    }

    private static void tell(double part, long messages) {
        Output.stderr().printProgress(String.format(Locale.ROOT, "%d messages, %.0f%%", messages, 100 * part));
    }
}
