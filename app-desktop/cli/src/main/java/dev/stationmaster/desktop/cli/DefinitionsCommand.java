package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.i18n.LossText;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.engine.contract.AmqpDefinitions;
import dev.stationmaster.gateway.api.BackupEndpoints;
import dev.stationmaster.gateway.contract.ClusterDefinitions;
import dev.stationmaster.gateway.contract.DefinitionsRequest;
import dev.stationmaster.gateway.contract.MessageLoss;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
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
    private static final String INCOMPLETE = "SM-DEFINITIONS-INCOMPLETE";

    @Command(name = "export", mixinStandardHelpOptions = true, description = "Print the cluster's definitions.")
    int export(@Mixin Remote remote) {
        try (ApiClient api = remote.connect()) {
            ClusterDefinitions exported = api.send(BackupEndpoints.EXPORT_DEFINITIONS.call());
            if (exported.groupsUnknownIn() != null) {
                Output.stderr()
                        .printNotice("the export may lack the order and retry settings of groups in "
                                + String.join(", ", exported.groupsUnknownIn())
                                + "; repeat it when every partition has a leader");
            }
            JsonNode definitions = DefinitionsFile.toTree(exported);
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
                    "Create and update stations, streams, buckets, object stores, AMQP topology, schemas, users and group settings to match a file."
                            + " Also imports a definitions export of RabbitMQ, and lists what it leaves out."
                            + " A retention that deletes stored messages needs --yes.")
    int apply(
            @Mixin Remote remote,
            @Parameters(index = "0", paramLabel = "FILE", description = "Definitions file, or - for standard input.")
                    Path file,
            @Option(names = "--dry-run", description = "Validate the file and list the changes; change nothing.")
                    boolean dryRun,
            @Option(names = "--yes", description = "Confirm changes that delete messages.") boolean yes,
            @Option(
                            names = "--vhost",
                            paramLabel = "NAME",
                            description = "Virtual host for RabbitMQ's export of a single virtual host.")
                    @Nullable
                    String vhost,
            @Option(
                            names = "--allow-short-passwords",
                            description =
                                    "Accept passwords of fewer than 8 bytes, and RabbitMQ's password hashes, which do not show the length.")
                    boolean allowsShortPasswords) {
        DefinitionsRequest.Builder request =
                DefinitionsFile.read(file).vhost(vhost).allowShortPasswords(allowsShortPasswords);
        try (ApiClient api = remote.connect()) {
            DefinitionsRequest.Changes preview = send(api, request.dryRun(true).build());
            if (!dryRun && !yes) {
                requireNoLoss(preview, remote.confirmation());
            }
            DefinitionsRequest.Changes result = dryRun
                    ? preview
                    : applyAll(() -> send(api, request.dryRun(false).build()), preview);
            List<String> lines = new ArrayList<>();
            for (DefinitionsRequest.Change change : result.changes()) {
                lines.add(change.action() + " " + change.kind() + " " + change.name());
                change.details().forEach(detail -> lines.add("  " + detail));
            }
            List<DefinitionsRequest.Omission> omissions = Objects.requireNonNullElse(result.omissions(), List.of());
            omissions.forEach(omission -> lines.addAll(lines(omission)));
            lines.addAll(result.notes());
            lines.addAll(losses(result));
            String count = TypedValues.formatCount(result.changes().size(), "change");
            lines.add(
                    result.changes().isEmpty() ? "No changes." : (dryRun ? "Would apply " : "Applied ") + count + ".");
            if (!omissions.isEmpty()) {
                lines.add(
                        "Left out " + TypedValues.formatCount(omissions.size(), "item") + " of the export; see above.");
            }
            remote.report(result, lines);
        }
        return 0;
    }

    /// Applies definitions without a preview, since no message can be lost.
    ///
    /// @return where the cluster differs from the file, such as what was left out of an export of RabbitMQ
    static List<String> applyToEmptyCluster(ApiClient api, DefinitionsRequest request) {
        while (true) {
            try {
                DefinitionsRequest.Changes result = send(api, request);
                List<String> lines = new ArrayList<>(result.notes());
                Objects.requireNonNullElse(result.omissions(), List.<DefinitionsRequest.Omission>of())
                        .forEach(omission -> lines.addAll(lines(omission)));
                return lines;
            } catch (LinkException e) {
                if (!e.problem().code().equals(INCOMPLETE)) {
                    throw e;
                }
            }
        }
    }

    /// Repeats a request whose changes take longer than the gateway allows for one.
    ///
    /// @param preview the result if there are several requests, because the last one lists only what was left
    static DefinitionsRequest.Changes applyAll(
            Supplier<DefinitionsRequest.Changes> request, DefinitionsRequest.Changes preview) {
        for (boolean isFirst = true; ; isFirst = false) {
            try {
                DefinitionsRequest.Changes result = request.get();
                return isFirst ? result : preview;
            } catch (LinkException e) {
                if (!e.problem().code().equals(INCOMPLETE)) {
                    throw e;
                }
                Output.stderr()
                        .println("Still applying "
                                + TypedValues.formatCount(preview.changes().size(), "change") + "...");
            }
        }
    }

    private static DefinitionsRequest.Changes send(ApiClient api, DefinitionsRequest request) {
        try {
            return api.send(BackupEndpoints.APPLY_DEFINITIONS.call().body(request));
        } catch (LinkException e) {
            if (request.rabbitmq() != null
                    && String.valueOf(e.getMessage()).contains("Missing required field: definitions")) {
                throw ClusterException.failed(
                        "SM-NOT-YET",
                        "This cluster's release cannot import RabbitMQ's definitions. Upgrade the cluster");
            }
            throw e;
        }
    }

    private static List<String> lines(DefinitionsRequest.Omission omission) {
        List<String> lines = new ArrayList<>();
        lines.add("leave out " + omission.kind() + " " + omission.name()
                + (AmqpDefinitions.isDefault(omission.vhost()) ? "" : " in vhost " + omission.vhost()));
        lines.add("  " + omission.reason());
        if (!omission.affected().isEmpty()) {
            lines.add("  Affects: " + String.join(", ", omission.affected()));
        }
        lines.add("  " + omission.advice());
        return lines;
    }

    static void requireNoLoss(DefinitionsRequest.Changes preview, Confirmation confirmation) {
        List<String> losses = losses(preview);
        if (!losses.isEmpty()) {
            confirmation.require(
                    "These definitions change a retention. " + String.join(" ", losses),
                    "No changes were made. Add --yes to confirm");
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
