package dev.stationmaster.desktop.cli;

import static dev.stationmaster.desktop.i18n.Texts.t;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.FirstStation;
import dev.stationmaster.desktop.snippets.Snippets;
import dev.stationmaster.desktop.snippets.Snippets.Snippet;
import dev.stationmaster.gateway.api.ClusterEndpoints;
import dev.stationmaster.gateway.contract.ClientProtocol;
import dev.stationmaster.gateway.contract.ConnectView;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The snippets of the console's Connect screen.
@Command(name = "snippet", mixinStandardHelpOptions = true, description = "Show code that connects to this cluster.")
final class SnippetCommand extends CommandGroup {
    private static final String PLACEHOLDER = "YOUR-PASSWORD";
    private static final Map<String, String> ALIASES =
            Map.of("node", "node.js", "nodejs", "node.js", "js", "node.js", "javascript", "node.js", "dotnet", ".net");

    @Command(name = "ls", mixinStandardHelpOptions = true, description = "List the snippets.")
    int list(@Mixin Remote remote) {
        try (ApiClient api = remote.connect()) {
            ConnectView view = addresses(api);
            List<Snippet> snippets = Snippets.of(view, PLACEHOLDER);
            Table table = new Table("NAME", "FILE", "RUN");
            snippets.forEach(snippet -> table.add(id(snippet), snippet.file(), snippet.run()));
            List<String> lines = new ArrayList<>(table.lines());
            Snippets.protocolsOff(view).forEach(protocol -> lines.add(protocol.title() + " is off in this cluster."));
            remote.report(Map.of("snippets", snippets), lines);
        }
        return 0;
    }

    @Command(name = "info", mixinStandardHelpOptions = true, description = "Print a snippet's code.")
    int info(
            @Mixin Remote remote,
            @Parameters(paramLabel = "NAME", description = "Such as python or mqtt.") String name,
            @Option(names = "--show-password", description = "Include your password.") boolean showsPassword) {
        try (ApiClient api = remote.connect()) {
            Snippet snippet =
                    find(name, addresses(api), showsPassword ? api.credentials().password() : PLACEHOLDER);
            if (remote.json()) {
                Output.stdout().printJson(snippet);
            } else {
                // Standard output is the code alone, so that it can be saved or run.
                Output.stdout().printDocument(snippet.code().stripTrailing().getBytes(UTF_8));
                instructions(snippet, remote).forEach(Output.stderr()::println);
            }
        }
        return 0;
    }

    private static ConnectView addresses(ApiClient api) {
        return Snippets.forHost(
                api.send(ClusterEndpoints.GET_CONNECTION.call()),
                api.credentials().api().getHost());
    }

    private static Snippet find(String name, ConnectView view, String password) {
        String lowerCase = name.toLowerCase(Locale.ROOT);
        String wanted = ALIASES.getOrDefault(lowerCase, lowerCase);
        for (ClientProtocol protocol : Snippets.protocolsOff(view)) {
            if (protocol.id().equals(wanted)) {
                throw ClusterException.failed(
                        "SM-SNIPPET-UNKNOWN",
                        t("connect.off", protocol.title()) + " The option is: "
                                + Snippets.optionToTurnOn(view, protocol));
            }
        }
        List<Snippet> snippets = Snippets.of(view, password);
        return snippets.stream()
                .filter(snippet -> id(snippet).equals(wanted))
                .findFirst()
                .orElseThrow(() -> ClusterException.failed(
                        "SM-SNIPPET-UNKNOWN",
                        "There is no snippet '" + name + "'. Expected one of: "
                                + snippets.stream().map(SnippetCommand::id).collect(Collectors.joining(", "))));
    }

    private static String id(Snippet snippet) {
        return snippet.name().toLowerCase(Locale.ROOT);
    }

    private static List<String> instructions(Snippet snippet, Remote remote) {
        List<String> lines = new ArrayList<>();
        if (!snippet.isTried()) {
            lines.add(t("connect.sketch"));
        }
        if (!snippet.install().isEmpty()) {
            lines.add(t("connect.install"));
            snippet.install().lines().forEach(command -> lines.add("  " + command));
        }
        if (!snippet.file().isEmpty()) {
            lines.add(t("connect.run", snippet.file(), snippet.run()));
        }
        if (snippet.code().contains(FirstStation.NAME)) {
            lines.add("If the station " + FirstStation.NAME + " does not exist, first run: "
                    + remote.shellCommand("station", "create", FirstStation.NAME));
        }
        if (snippet.code().contains(PLACEHOLDER)) {
            lines.add("Replace " + PLACEHOLDER + ", or add --show-password.");
        }
        return lines;
    }
}
