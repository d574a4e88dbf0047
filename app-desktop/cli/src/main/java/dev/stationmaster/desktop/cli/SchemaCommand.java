package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.SchemaDefinitionFile;
import dev.stationmaster.gateway.api.SchemaEndpoints;
import dev.stationmaster.gateway.contract.SchemaActivation;
import dev.stationmaster.gateway.contract.SchemaHistoryView;
import dev.stationmaster.gateway.contract.SchemaRequest;
import dev.stationmaster.gateway.contract.SchemaRule;
import dev.stationmaster.gateway.contract.SchemaTrial;
import dev.stationmaster.gateway.contract.SchemaView;
import dev.stationmaster.gateway.contract.SchemasView;
import dev.stationmaster.gateway.contract.StationSchema;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/// Schemas: what messages must look like, and which stations hold them to it.
@Command(name = "schema", mixinStandardHelpOptions = true, description = "Manage schemas and attach them to stations.")
final class SchemaCommand extends CommandGroup {

    @Command(name = "ls", mixinStandardHelpOptions = true, description = "List schemas.")
    int list(@Mixin Remote remote) {
        try (ApiClient api = remote.connect()) {
            QueueArgument.loadLabels(api, remote);
            JsonNode schemas = api.json(SchemaEndpoints.LIST.call());
            if (remote.json()) {
                Output.stdout().printJson(schemas);
            } else {
                SchemaWords.print(CommandLineMain.JSON.treeToValue(schemas, SchemasView.class), Output.stdout());
            }
        }
        return 0;
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = "Show a schema's versions and the definition of one version.")
    int show(
            @Mixin Remote remote,
            @Parameters(paramLabel = "NAME", description = "Schema name.") String name,
            @Option(
                            names = "--version-number",
                            paramLabel = "N",
                            description = "Version to show (default: the active version).")
                    @Nullable
                    Integer number) {
        try (ApiClient api = remote.connect()) {
            QueueArgument.loadLabels(api, remote);
            JsonNode schema = api.json(SchemaEndpoints.GET.call(name));
            if (remote.json()) {
                Output.stdout().printJson(schema);
            } else {
                SchemaView view = CommandLineMain.JSON.treeToValue(schema, SchemaView.class);
                SchemaWords.print(view, Output.stdout());
                Output.stdout().println();
                Output.stdout()
                        .printDocument(
                                version(view, number).text().stripTrailing().getBytes(StandardCharsets.UTF_8));
            }
        }
        return 0;
    }

    @Command(
            name = "history",
            mixinStandardHelpOptions = true,
            description = "Show which schema versions a station has used, and the first message of each.")
    int history(
            @Mixin Remote remote,
            @Parameters(paramLabel = "STATION", converter = QueueArgument.class, description = "Station name.")
                    String station) {
        try (ApiClient api = remote.connect()) {
            JsonNode history = api.json(SchemaEndpoints.GET_HISTORY.call(station));
            if (remote.json()) {
                Output.stdout().printJson(history);
            } else {
                SchemaWords.print(CommandLineMain.JSON.treeToValue(history, SchemaHistoryView.class), Output.stdout());
            }
        }
        return 0;
    }

    /// @param number null for the one in force
    private static SchemaView.Version version(SchemaView view, @Nullable Integer number) {
        return view.versions().stream()
                .filter(version -> number == null ? version.active() : version.number() == number)
                .findFirst()
                .orElseThrow(() -> ClusterException.wrongUsage((number == null ? "Active version" : "Version " + number)
                        + " not found in schema " + view.name() + "; the latest version is "
                        + view.versions().getFirst().number()));
    }

    @Command(
            name = "add",
            mixinStandardHelpOptions = true,
            description = {
                "Create a schema, add a version to it, or set its compatibility rule.",
                "The first version is active immediately. Later versions need 'schema activate'."
            })
    int add(
            @Mixin Remote remote,
            @Parameters(paramLabel = "NAME", description = "Schema name.") String name,
            @Parameters(
                            paramLabel = "FILE",
                            arity = "0..1",
                            description = "Schema definition, or - for standard input. Omit it to set only the rule.")
                    @Nullable
                    Path file,
            @Option(
                            names = "--kind",
                            paramLabel = "KIND",
                            description =
                                    "Schema format: protobuf, json, graphql or avro (default: from the file extension).")
                    @Nullable
                    String kind,
            @Option(names = "--message", paramLabel = "NAME", description = "Protobuf message type of the payloads.")
                    @Nullable
                    String message,
            @Option(
                            names = "--rule",
                            paramLabel = "RULE",
                            description = "Compatibility rule for new versions: none, backward, forward or full.")
                    @Nullable
                    SchemaRule rule,
            @Option(names = "--dry-run", description = "Validate the schema and show the changes, without saving it.")
                    boolean dryRun) {
        if (file == null && rule == null) {
            throw ClusterException.wrongUsage("Specify FILE or --rule for schema " + name);
        }
        SchemaRequest request = new SchemaRequest(
                name,
                kind == null && file != null ? SchemaDefinitionFile.kind(file) : kind,
                file == null
                        ? null
                        : SchemaDefinitionFile.trim(StandardStream.readText(file, SchemaRequest.TEXT_BYTES_MAX)),
                message,
                rule,
                dryRun);
        try (ApiClient api = remote.connect()) {
            JsonNode reply = api.json(SchemaEndpoints.SAVE.call().body(request));
            SchemaRequest.Answer answer = CommandLineMain.JSON.treeToValue(reply, SchemaRequest.Answer.class);
            remote.report(
                    reply,
                    SchemaWords.of(
                            name,
                            answer,
                            file == null ? rule : null,
                            remote.shellCommand("schema", "activate", name, String.valueOf(answer.version()))));
            return answer.fault() == null ? 0 : 1;
        }
    }

    @Command(
            name = "diff",
            mixinStandardHelpOptions = true,
            description = "Compare a version with the previous one, or a file with the active version.")
    int diff(
            @Mixin Remote remote,
            @Parameters(paramLabel = "NAME", description = "Schema name.") String name,
            @Parameters(
                            paramLabel = "FILE",
                            arity = "0..1",
                            description = "Schema definition, or - for standard input.")
                    @Nullable
                    Path file,
            @Option(
                            names = "--version-number",
                            paramLabel = "N",
                            description = "Version to compare with the previous one (default: the latest).")
                    @Nullable
                    Integer number) {
        if (file != null && number != null) {
            throw ClusterException.wrongUsage("FILE and --version-number cannot be combined");
        }
        if (file != null) {
            return add(remote, name, file, null, null, null, true);
        }
        try (ApiClient api = remote.connect()) {
            JsonNode schema = api.json(SchemaEndpoints.GET.call(name));
            SchemaView view = CommandLineMain.JSON.treeToValue(schema, SchemaView.class);
            int newest = view.versions().getFirst().number();
            SchemaView.Version version = version(view, number == null ? (Integer) newest : number);
            remote.report(
                    CommandLineMain.JSON.valueToTree(version.change()),
                    SchemaWords.of("Version " + version.number() + ": ", version.change()));
        }
        return 0;
    }

    @Command(
            name = "activate",
            mixinStandardHelpOptions = true,
            description =
                    "Activate a schema version, including for connected clients. 'schema undo' can revert this for up to"
                            + " one hour.")
    int activate(
            @Mixin Remote remote,
            @Parameters(paramLabel = "NAME", description = "Schema name.") String name,
            @Parameters(paramLabel = "VERSION", description = "Version number.") int version,
            @Option(
                            names = "--dry-run",
                            description =
                                    "Show how many of each station's last 1,000 messages would be rejected, without activating. Exits with 1 if any would be.")
                    boolean dryRun) {
        try (ApiClient api = remote.connect()) {
            SchemaImpact impact = new SchemaImpact(api, name);
            if (dryRun) {
                return SchemaImpact.report(remote, impact.ofActivating(version));
            }
            SchemaImpact.warn(() -> impact.ofActivating(version));
            JsonNode reply = api.json(SchemaEndpoints.ACTIVATE.call(name).body(new SchemaActivation(version)));
            if (remote.json()) {
                Output.stdout().printJson(reply);
                return 0;
            }
            SchemaActivation.Done done = CommandLineMain.JSON.treeToValue(reply, SchemaActivation.Done.class);
            Output.stdout()
                    .println("Activated version " + version + " of schema " + name
                            + (done.stations().isEmpty() ? "." : " on " + String.join(", ", done.stations()) + "."));
            if (done.undo() != null) {
                Output.stdout().println(Undo.hint(remote, "schema", done.undo()));
            }
        }
        return 0;
    }

    @Command(
            name = "undo",
            mixinStandardHelpOptions = true,
            description = "Undo an activation, attach or detach made within the last hour.")
    int undo(
            @Mixin Remote remote,
            @Parameters(
                            paramLabel = "UNDO_ID",
                            description = "ID printed by 'schema activate', 'schema attach' or 'schema detach'.")
                    long undo) {
        return Undo.run(remote, undo);
    }

    @Command(name = "attach", mixinStandardHelpOptions = true, description = "Attach a schema to stations.")
    int attach(
            @Mixin Remote remote,
            @Parameters(paramLabel = "NAME", description = "Schema name.") String name,
            @Parameters(
                            paramLabel = "STATION",
                            converter = QueueArgument.class,
                            arity = "1..*",
                            description = "Station name.")
                    List<String> stations,
            @Option(
                            names = "--enforced",
                            paramLabel = "true|false",
                            arity = "1",
                            description = "Have the brokers reject invalid messages from any client.")
                    @Nullable
                    Boolean enforced,
            @Option(
                            names = "--dry-run",
                            description =
                                    "Show how many of each station's last 1,000 messages would be rejected, without attaching. Exits with 1 if any would be.")
                    boolean dryRun) {
        try (ApiClient api = remote.connect()) {
            SchemaImpact impact = new SchemaImpact(api, name);
            if (dryRun) {
                return SchemaImpact.report(remote, impact.ofAttaching(stations));
            }
            SchemaImpact.warn(() -> impact.ofAttaching(stations));
            return set(api, remote, stations, new StationSchema(name, enforced), "Attached schema " + name + " to");
        }
    }

    @Command(name = "detach", mixinStandardHelpOptions = true, description = "Detach the schema from stations.")
    int detach(
            @Mixin Remote remote,
            @Parameters(
                            paramLabel = "STATION",
                            converter = QueueArgument.class,
                            arity = "1..*",
                            description = "Station name.")
                    List<String> stations) {
        try (ApiClient api = remote.connect()) {
            return set(api, remote, stations, new StationSchema("", null), "Detached the schema from");
        }
    }

    private static int set(ApiClient api, Remote remote, List<String> stations, StationSchema wish, String done) {
        for (String station : stations) {
            JsonNode reply = api.json(SchemaEndpoints.ATTACH.call(station).body(wish));
            String summary = done + " station " + StationName.queueLabel(station) + ".";
            long undo = reply.path("undo").asLong(0);
            remote.report(reply, undo == 0 ? List.of(summary) : List.of(summary, Undo.hint(remote, "schema", undo)));
        }
        return 0;
    }

    /// What is held against the schema; one of them.
    static final class Tried {
        @Option(
                names = "--station",
                paramLabel = "STATION",
                converter = QueueArgument.class,
                description = "Validate the latest messages of this station.")
        private @Nullable String station;

        @Option(
                names = "--file",
                paramLabel = "FILE",
                description = "Validate this file, or standard input for -, as one message.")
        private @Nullable Path file;
    }

    @Command(
            name = "try",
            mixinStandardHelpOptions = true,
            description = "Validate messages against a schema version. Exits with 1 if any message is invalid.")
    int attempt(
            @Mixin Remote remote,
            @Parameters(paramLabel = "NAME", description = "Schema name.") String name,
            @ArgGroup(multiplicity = "1") Tried tried,
            @Option(
                            names = "--version-number",
                            paramLabel = "N",
                            description = "Version to validate against (default: the latest).")
                    @Nullable
                    Integer number,
            @Option(
                            names = "--messages",
                            paramLabel = "N",
                            description = "Number of messages to validate with --station, up to 1000 (default: 1000).")
                    @Nullable
                    Integer messages) {
        Path file = tried.file;
        byte[] content = file == null ? null : SchemaFiles.readPayload(file);
        try (ApiClient api = remote.connect()) {
            String payload = file == null || content == null ? null : encodeSample(api, name, file, content);
            SchemaTrial.Request request = new SchemaTrial.Request(number, payload, tried.station, messages);
            JsonNode reply =
                    api.json(SchemaEndpoints.VALIDATE_MESSAGES.call(name).body(request));
            SchemaTrial trial = CommandLineMain.JSON.treeToValue(reply, SchemaTrial.class);
            if (remote.json()) {
                Output.stdout().printJson(reply);
            } else {
                SchemaWords.print(trial, Output.stdout());
            }
            return trial.failed() == 0 ? 0 : 1;
        }
    }

    private static String encodeSample(ApiClient api, String schema, Path file, byte[] content) {
        byte[] payload = SchemaFiles.decodeIfText(
                content, file, api.send(SchemaEndpoints.GET.call(schema)).kind());
        if (SchemaFiles.isMarkedOrWide(content) && !Arrays.equals(payload, content)) {
            Output.stderr()
                    .printNotice(
                            file
                                    + " was converted to UTF-8 without a byte-order mark for validation; 'produce --file' would send it unchanged");
        }
        return Base64.getEncoder().encodeToString(payload);
    }

    @Command(
            name = "rm",
            mixinStandardHelpOptions = true,
            description = "Delete a schema that is not attached to any station.")
    int remove(
            @Mixin Remote remote,
            @Parameters(paramLabel = "NAME", description = "Schema name.") String name,
            @Option(names = "--yes", description = "Confirm the deletion.") boolean yes) {
        if (!yes) {
            remote.confirmation().require("Deleting schema " + name + " deletes all its versions.");
        }
        try (ApiClient api = remote.connect()) {
            JsonNode reply = api.json(SchemaEndpoints.DELETE.call(name));
            remote.report(reply, "Deleted schema " + name + ".");
        }
        return 0;
    }
}
