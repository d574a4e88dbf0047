package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.i18n.LossText;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.gateway.api.BackupEndpoints;
import dev.stationmaster.gateway.contract.DefinitionsRequest;
import dev.stationmaster.gateway.contract.MessageLoss;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/// `stationmaster definitions`.
@Command(
        name = "definitions",
        mixinStandardHelpOptions = true,
        description = "Export and apply stations, streams, buckets, object stores, AMQP topology, schemas and users"
                + " as a JSON file, without messages or secrets.")
final class DefinitionsCommand extends CommandGroup {

    @Command(name = "export", mixinStandardHelpOptions = true, description = "Print the cluster's definitions.")
    int export(@Mixin Remote remote) {
        try (ApiClient api = remote.connect()) {
            JsonNode definitions = DefinitionsFile.toTree(api.send(BackupEndpoints.EXPORT_DEFINITIONS.call()));
            if (remote.json()) {
                Output.stdout().printJson(definitions);
            } else {
                Output.stdout().printIndentedJson(definitions);
            }
        }
        return 0;
    }

    @Command(
            name = "apply",
            mixinStandardHelpOptions = true,
            description =
                    "Create and update stations, streams, buckets, object stores, AMQP topology, schemas and users to match a file."
                            + " A retention that deletes stored messages needs --yes.")
    int apply(
            @Mixin Remote remote,
            @Parameters(index = "0", paramLabel = "FILE", description = "Definitions file.") Path file,
            @Option(names = "--dry-run", description = "Validate the file and list the changes; change nothing.")
                    boolean dryRun,
            @Option(names = "--yes", description = "Confirm changes that delete messages.") boolean yes) {
        DefinitionsRequest request = new DefinitionsRequest(DefinitionsFile.read(file), dryRun);
        try (ApiClient api = remote.connect()) {
            if (!dryRun && !yes) {
                requireNoLoss(api.send(BackupEndpoints.APPLY_DEFINITIONS
                        .call()
                        .body(new DefinitionsRequest(request.definitions(), true))));
            }
            DefinitionsRequest.Changes result =
                    api.send(BackupEndpoints.APPLY_DEFINITIONS.call().body(request));
            List<String> lines = new ArrayList<>();
            for (DefinitionsRequest.Change change : result.changes()) {
                lines.add(change.action() + " " + change.kind() + " " + change.name());
                change.details().forEach(detail -> lines.add("  " + detail));
            }
            lines.addAll(result.notes());
            lines.addAll(losses(result));
            String count = TypedValues.formatCount(result.changes().size(), "change");
            lines.add(
                    result.changes().isEmpty() ? "No changes." : (dryRun ? "Would apply " : "Applied ") + count + ".");
            remote.report(result, lines);
        }
        return 0;
    }

    static void requireNoLoss(DefinitionsRequest.Changes preview) {
        List<String> losses = losses(preview);
        if (!losses.isEmpty()) {
            throw ClusterException.wrongUsage("These definitions change a retention. " + String.join(" ", losses)
                    + " No changes were made. Add --yes to confirm");
        }
    }

    private static List<String> losses(DefinitionsRequest.Changes result) {
        List<MessageLoss> losses = result.losses();
        if (losses != null) {
            return losses.stream()
                    .flatMap(loss -> LossText.lines(loss).stream())
                    .toList();
        }
        return result.changes().stream()
                .filter(change -> change.action().equals("update")
                        && change.details().stream().anyMatch(detail -> detail.startsWith("retention")))
                .map(change -> "Station " + change.name() + " may lose messages; this gateway cannot count them.")
                .toList();
    }
}
