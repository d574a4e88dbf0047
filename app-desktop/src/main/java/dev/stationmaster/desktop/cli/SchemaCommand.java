package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.gateway.contract.SchemaActivation;
import dev.stationmaster.gateway.contract.SchemaHistoryView;
import dev.stationmaster.gateway.contract.SchemaRequest;
import dev.stationmaster.gateway.contract.SchemaRule;
import dev.stationmaster.gateway.contract.SchemaTrial;
import dev.stationmaster.gateway.contract.SchemaView;
import dev.stationmaster.gateway.contract.SchemasView;
import dev.stationmaster.gateway.contract.StationSchema;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/// Schemas: what messages must look like, and which stations hold them to it.
@Command(
        name = "schema",
        mixinStandardHelpOptions = true,
        description = "Lists, makes, compares, tries, activates and attaches schemas.")
final class SchemaCommand implements Runnable {
    /// By the end of a file's name.
    private static final Map<String, String> KINDS =
            Map.of("proto", "protobuf", "avsc", "avro", "json", "json", "graphql", "graphql", "gql", "graphql");

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "a word is missing (expected: ls, show, add, diff, activate, undo, attach, detach, history, try or rm)");
    }

    @Command(name = "ls", mixinStandardHelpOptions = true, description = "Lists all schemas.")
    int list(@Mixin Remote remote) {
        try (ApiClient api = remote.connect()) {
            JsonNode schemas = api.call("GET", "schemas", null);
            if (remote.json()) {
                System.out.println(schemas);
            } else {
                SchemaWords.print(CommandLineMain.JSON.treeToValue(schemas, SchemasView.class), System.out);
            }
        }
        return 0;
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = "Shows the versions of a schema, and the text of one.")
    int show(
            @Mixin Remote remote,
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--version-number", paramLabel = "N", description = "Whose text (default: in force).")
                    @Nullable
                    Integer number) {
        try (ApiClient api = remote.connect()) {
            JsonNode schema = api.call("GET", path(name), null);
            if (remote.json()) {
                System.out.println(schema);
            } else {
                SchemaView view = CommandLineMain.JSON.treeToValue(schema, SchemaView.class);
                SchemaWords.print(view, System.out);
                System.out.println();
                System.out.println(version(view, number).text().stripTrailing());
            }
        }
        return 0;
    }

    @Command(
            name = "history",
            mixinStandardHelpOptions = true,
            description = "Says which version was in force on a station from which message on.")
    int history(@Mixin Remote remote, @Parameters(paramLabel = "STATION") String station) {
        try (ApiClient api = remote.connect()) {
            JsonNode history = api.call("GET", "stations/" + ApiClient.encoded(station) + "/schema", null);
            if (remote.json()) {
                System.out.println(history);
            } else {
                SchemaWords.print(CommandLineMain.JSON.treeToValue(history, SchemaHistoryView.class), System.out);
            }
        }
        return 0;
    }

    /// @param number null for the one in force
    private static SchemaView.Version version(SchemaView view, @Nullable Integer number) {
        return view.versions().stream()
                .filter(version -> number == null ? version.active() : version.number() == number)
                .findFirst()
                .orElseThrow(() -> ClusterException.wrongUsage("schema " + view.name() + " has no version "
                        + (number == null ? "in force" : number) + " (expected: 1 to "
                        + view.versions().getFirst().number() + ")"));
    }

    @Command(
            name = "add",
            mixinStandardHelpOptions = true,
            description = "Makes a schema, a new version of one that is there, or sets its rule.",
            footer = "The first version is in force at once, others after `schema activate`.")
    int add(
            @Mixin Remote remote,
            @Parameters(paramLabel = "NAME") String name,
            @Parameters(paramLabel = "FILE", arity = "0..1", description = "Its text; none to set the rule alone.")
                    @Nullable
                    Path file,
            @Option(
                            names = "--kind",
                            paramLabel = "KIND",
                            description = "protobuf, json, graphql or avro (default: by the file's name).")
                    @Nullable
                    String kind,
            @Option(names = "--message", paramLabel = "M", description = "The protobuf message that is sent.") @Nullable
                    String message,
            @Option(
                            names = "--rule",
                            paramLabel = "RULE",
                            description = "What later versions must keep: none, backward, forward or full.")
                    @Nullable
                    SchemaRule rule,
            @Option(names = "--dry-run", description = "Only say what is wrong with it, and what it changes.")
                    boolean dryRun) {
        if (file == null && rule == null) {
            throw ClusterException.wrongUsage("nothing is said of schema " + name + " (expected: a FILE or --rule)");
        }
        SchemaRequest request = new SchemaRequest(
                name,
                kind == null && file != null ? kind(file) : kind,
                file == null ? null : text(file),
                message,
                rule,
                dryRun);
        try (ApiClient api = remote.connect()) {
            JsonNode reply = api.call("POST", "schemas", request);
            SchemaRequest.Answer answer = CommandLineMain.JSON.treeToValue(reply, SchemaRequest.Answer.class);
            System.out.println(remote.json() ? reply : SchemaWords.of(name, answer, file == null ? rule : null));
            return answer.fault() == null ? 0 : 1;
        }
    }

    private static @Nullable String kind(Path file) {
        String name = file.toString();
        return KINDS.get(name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT));
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException cause) {
            throw new UncheckedIOException("cannot read " + file + " as text: " + cause, cause);
        }
    }

    @Command(
            name = "diff",
            mixinStandardHelpOptions = true,
            description = "Says what a version changed, or what a file would change.")
    int diff(
            @Mixin Remote remote,
            @Parameters(paramLabel = "NAME") String name,
            @Parameters(
                            paramLabel = "FILE",
                            arity = "0..1",
                            description = "Against the version in force; without it a version is held against the one"
                                    + " before.")
                    @Nullable
                    Path file,
            @Option(names = "--version-number", paramLabel = "N", description = "Which one (default: the newest).")
                    @Nullable
                    Integer number) {
        if (file != null && number != null) {
            throw ClusterException.wrongUsage("--version-number does not go with a FILE (expected: one of them)");
        }
        if (file != null) {
            return add(remote, name, file, null, null, null, true);
        }
        try (ApiClient api = remote.connect()) {
            JsonNode schema = api.call("GET", path(name), null);
            SchemaView view = CommandLineMain.JSON.treeToValue(schema, SchemaView.class);
            int newest = view.versions().getFirst().number();
            SchemaView.Version version = version(view, number == null ? (Integer) newest : number);
            System.out.println(
                    remote.json()
                            ? CommandLineMain.JSON.writeValueAsString(version.change())
                            : "Version " + version.number() + ": " + SchemaWords.of(version.change()));
        }
        return 0;
    }

    @Command(
            name = "activate",
            mixinStandardHelpOptions = true,
            description = "Puts a version in force, newer or older, also for clients that are connected.")
    int activate(
            @Mixin Remote remote,
            @Parameters(paramLabel = "NAME") String name,
            @Parameters(paramLabel = "VERSION") int version) {
        try (ApiClient api = remote.connect()) {
            JsonNode reply = api.call("POST", path(name) + "/activate", new SchemaActivation(version));
            if (remote.json()) {
                System.out.println(reply);
                return 0;
            }
            SchemaActivation.Done done = CommandLineMain.JSON.treeToValue(reply, SchemaActivation.Done.class);
            System.out.println("Version " + version + " of schema " + name + " is in force"
                    + (done.stations().isEmpty() ? "." : " at " + String.join(", ", done.stations()) + "."));
            if (done.undo() != null) {
                System.out.println("`stationmaster schema undo " + done.undo() + "` takes it back, for an hour.");
            }
        }
        return 0;
    }

    @Command(name = "undo", mixinStandardHelpOptions = true, description = "Takes an activation back.")
    int undo(@Mixin Remote remote, @Parameters(paramLabel = "NUMBER") long undo) {
        try (ApiClient api = remote.connect()) {
            JsonNode reply = api.call("POST", "undo/" + undo, null);
            System.out.println(
                    remote.json() ? reply : "Took back " + reply.path("what").asString() + ".");
        }
        return 0;
    }

    @Command(
            name = "attach",
            mixinStandardHelpOptions = true,
            description = "Has the messages of stations fit a schema.")
    int attach(
            @Mixin Remote remote,
            @Parameters(paramLabel = "NAME") String name,
            @Parameters(paramLabel = "STATION", arity = "1..*") List<String> stations,
            @Option(
                            names = "--enforced",
                            paramLabel = "true|false",
                            arity = "1",
                            description = "Whether the brokers refuse what does not fit, whatever client sends it.")
                    @Nullable
                    Boolean enforced) {
        return set(remote, stations, new StationSchema(name, enforced), "has the schema " + name);
    }

    @Command(name = "detach", mixinStandardHelpOptions = true, description = "Takes the schema off stations.")
    int detach(@Mixin Remote remote, @Parameters(paramLabel = "STATION", arity = "1..*") List<String> stations) {
        return set(remote, stations, new StationSchema("", null), "has no schema");
    }

    private static int set(Remote remote, List<String> stations, StationSchema wish, String done) {
        try (ApiClient api = remote.connect()) {
            for (String station : stations) {
                JsonNode reply = api.call("POST", "stations/" + ApiClient.encoded(station) + "/schema", wish);
                System.out.println(remote.json() ? reply : "Station " + station + " " + done + ".");
            }
        }
        return 0;
    }

    /// What is held against the schema; one of them.
    static final class Tried {
        @Option(names = "--station", paramLabel = "STATION", description = "The last messages of this station.")
        private @Nullable String station;

        @Option(names = "--file", paramLabel = "FILE", description = "One message.")
        private @Nullable Path file;

        private @Nullable String payload() {
            try {
                return file == null ? null : Base64.getEncoder().encodeToString(Files.readAllBytes(file));
            } catch (IOException cause) {
                throw new UncheckedIOException("cannot read " + file + ": " + cause, cause);
            }
        }
    }

    @Command(
            name = "try",
            mixinStandardHelpOptions = true,
            description = "Says which messages fit a version, before it is activated. Exits with 1 when some do not.")
    int attempt(
            @Mixin Remote remote,
            @Parameters(paramLabel = "NAME") String name,
            @ArgGroup(multiplicity = "1") Tried tried,
            @Option(names = "--version-number", paramLabel = "N", description = "Which one (default: the newest).")
                    @Nullable
                    Integer number,
            @Option(names = "--messages", paramLabel = "N", description = "How many of the station, up to 1000.")
                    @Nullable
                    Integer messages) {
        SchemaTrial.Request request = new SchemaTrial.Request(number, tried.payload(), tried.station, messages);
        try (ApiClient api = remote.connect()) {
            JsonNode reply = api.call("POST", path(name) + "/try", request);
            SchemaTrial trial = CommandLineMain.JSON.treeToValue(reply, SchemaTrial.class);
            if (remote.json()) {
                System.out.println(reply);
            } else {
                SchemaWords.print(trial, System.out);
            }
            return trial.failed() == 0 ? 0 : 1;
        }
    }

    @Command(name = "rm", mixinStandardHelpOptions = true, description = "Removes a schema that no station has.")
    int remove(
            @Mixin Remote remote,
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--yes", description = "Do it.") boolean yes) {
        if (!yes) {
            throw ClusterException.wrongUsage(
                    "removing schema " + name + " removes all of its versions; add --yes to do it");
        }
        try (ApiClient api = remote.connect()) {
            JsonNode reply = api.call("DELETE", path(name), null);
            System.out.println(remote.json() ? reply : "Schema " + name + " is removed.");
        }
        return 0;
    }

    private static String path(String name) {
        return "schemas/" + ApiClient.encoded(name);
    }
}
