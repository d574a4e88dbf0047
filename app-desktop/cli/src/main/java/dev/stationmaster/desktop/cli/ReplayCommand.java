package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.export.ImportFile;
import dev.stationmaster.desktop.export.ImportFormat;
import dev.stationmaster.desktop.export.ImportSummary;
import dev.stationmaster.desktop.export.StationImport;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.gateway.api.ReplayEndpoints;
import dev.stationmaster.gateway.contract.LetterSelection;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.ReplayRequest;
import dev.stationmaster.gateway.contract.ReplayRequest.Source;
import dev.stationmaster.gateway.contract.ReplayUpload;
import dev.stationmaster.gateway.contract.StationsView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Sends stored messages, dead letters or a file again.
@Command(
        name = "replay",
        mixinStandardHelpOptions = true,
        description = {
            "Send stored messages, dead letters or a file to one consumer group, a station, a topic or an exchange.",
            "Headers, keys and the order of each partition are kept. The replay is a job of the gateway: it continues "
                    + "if this command is interrupted, and 'stationmaster job' pauses or cancels it."
        })
final class ReplayCommand implements Callable<Integer> {
    private record Validated(long messages, String file, String note, String format, String firstMessage) {}

    @Mixin
    private final Remote remote = new Remote();

    @Parameters(
            arity = "0..1",
            paramLabel = "STATION",
            converter = QueueArgument.class,
            description = "The station whose messages are replayed. Omit it with --file.")
    private @Nullable String station;

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "Import this file, or standard input for -. Nothing is sent if a line is invalid.")
    private @Nullable Path file;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "One of export, consume, kcat, mosquitto, rabbitmq, payloads, lines (default: recognized).")
    private @Nullable ImportFormat format;

    @Option(names = "--dead-letters", description = "Replay the station's dead letters instead of its messages.")
    private boolean isDeadLetters;

    @Option(
            names = "--where",
            paramLabel = "FILTER",
            description = "Only messages that match this filter; see 'search' for the syntax.")
    private @Nullable String filter;

    @Option(
            names = "--from",
            paramLabel = "POSITION",
            description = "First message: oldest, a sequence, or a time such as 15m (default: oldest).")
    private @Nullable String from;

    @Option(
            names = "--until",
            paramLabel = "POSITION",
            description = "Last message: newest, a sequence, or a time (default: newest).")
    private @Nullable String until;

    @Option(
            names = "--partition",
            paramLabel = "N",
            converter = PartitionOption.class,
            description = "Only this partition (default: all).")
    private @Nullable Integer partition;

    @Option(
            names = "--only",
            paramLabel = "PARTITION/SEQUENCE",
            split = ",",
            converter = MessageWord.class,
            description = "Only these messages, such as 2/12388,2/12390.")
    private @Nullable List<MessagePlace> only;

    @Mixin
    private final ReplayTargetOptions to = new ReplayTargetOptions();

    @Mixin
    private final ReplayOptions options = new ReplayOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if ((station == null) == (file == null)) {
            throw ClusterException.wrongUsage("Specify either STATION or --file");
        }
        boolean hasRange = filter != null || from != null || until != null || partition != null;
        if ((hasRange ? 1 : 0) + (only == null ? 0 : 1) + (isDeadLetters ? 1 : 0) + (file == null ? 0 : 1) > 1) {
            throw ClusterException.wrongUsage(
                    "Use only one of --file, --dead-letters, --only and a range (--where, --from, --until, --partition)");
        }
        if (format != null && file == null) {
            throw ClusterException.wrongUsage("--format requires --file");
        }
        ReplayRequest.Target target = to.target(station);
        if (file != null) {
            try (ReplayFile input = ReplayFile.open(file, System.in)) {
                return importFile(new ImportFile(input.path(), input.name(), format, "--format"), target);
            }
        }
        try (ApiClient api = remote.connect()) {
            String name = Objects.requireNonNull(station);
            new MessageOutput(api, name, filter, false).reportAbsentFields(Objects.requireNonNullElse(partition, 0));
            return options.run(api, remote, source(name), target);
        }
    }

    private Source source(String name) {
        if (isDeadLetters) {
            return Source.deadLetters(new LetterSelection(null, name, null, null, null, null, null));
        }
        if (only != null) {
            return Source.messages(name, only);
        }
        return Source.range(
                name,
                Objects.requireNonNullElse(partition, 0),
                TypedValues.position("--from", Objects.requireNonNullElse(from, "oldest")),
                TypedValues.position("--until", Objects.requireNonNullElse(until, "newest")),
                filter == null ? "" : MessageOutput.canonical(filter, StationsView.isStream(name)));
    }

    private int importFile(ImportFile input, ReplayRequest.Target target) throws InterruptedException {
        ImportSummary summary = StationImport.validate(input);
        try (ApiClient api = remote.connect()) {
            BiConsumer<String, ReplayUpload> send =
                    (id, part) -> api.send(ReplayEndpoints.UPLOAD_PART.call(id).body(part));
            String preview = new StationImport(send)
                    .preview(
                            input,
                            summary.messages(),
                            options.request(null, target),
                            request -> api.send(ReplayEndpoints.START.call().body(request)));
            if (options.isDryRun()) {
                String first = summary.firstMessage(UnaryOperator.identity());
                remote.report(
                        new Validated(
                                summary.messages(),
                                String.valueOf(file),
                                preview,
                                summary.format().toString(),
                                first),
                        List.of(
                                "Dry run: " + preview,
                                "Format: " + summary.format().describe(),
                                "First message: " + first));
                return 0;
            }
            Output.stderr().printNotice("Format: " + summary.format().describe());
            Source upload = new StationImport(send)
                    .upload(
                            input,
                            (part, _) -> Output.stderr()
                                    .printProgress(String.format(Locale.ROOT, "Uploading: %.0f%%", 100 * part)));
            Output.stderr().printProgress("");
            return options.run(api, remote, upload, target);
        }
    }
}
