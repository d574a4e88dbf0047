package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.gateway.api.NotificationEndpoints;
import dev.stationmaster.gateway.contract.NoticeKind;
import dev.stationmaster.gateway.contract.NotificationRequest;
import dev.stationmaster.gateway.contract.NotificationsView;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/// Who is told elsewhere of dead letters, lag and lost nodes.
@Command(name = "notify", mixinStandardHelpOptions = true, description = "Manage webhooks that receive notifications.")
final class NotifyCommand extends CommandGroup {

    @Command(name = "ls", mixinStandardHelpOptions = true, description = "List webhooks and their delivery status.")
    int list(@Mixin Remote remote) {
        try (ApiClient api = remote.connect()) {
            JsonNode targets = api.json(NotificationEndpoints.LIST.call());
            if (remote.json()) {
                Output.stdout().printJson(targets);
            } else {
                print(CommandLineMain.JSON.treeToValue(targets, NotificationsView.class), Output.stdout());
            }
        }
        return 0;
    }

    @Command(
            name = "add",
            mixinStandardHelpOptions = true,
            description = "Add a webhook, or update an existing one. Omitted options keep their current values.")
    int add(
            @Mixin Remote remote,
            @Parameters(index = "0", paramLabel = "NAME", description = "Webhook name.") String name,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            paramLabel = "URL",
                            description = "Webhook URL. Required for a new webhook.")
                    @Nullable
                    String address,
            @Option(
                            names = "--form",
                            paramLabel = "json|slack",
                            description =
                                    "Payload format. slack also works with Mattermost and Rocket.Chat (default: slack for "
                                            + "Slack URLs, otherwise json).")
                    @Nullable
                    String form,
            @Option(
                            names = "--kinds",
                            split = ",",
                            paramLabel = "KIND",
                            description =
                                    "Comma-separated notification kinds: dead-letters, refused (rejected by a schema), lag, "
                                            + "unread (messages removed unread), nodes, majority (quorum lost) (default: all).")
                    @Nullable
                    List<String> kinds,
            @Option(
                            names = "--lag-messages",
                            paramLabel = "N",
                            description =
                                    "Notify when a consumer group's lag exceeds this many messages (default: 10000).")
                    @Nullable
                    Long lagMessages,
            @Option(
                            names = "--lag-seconds",
                            paramLabel = "DURATION",
                            converter = TypedValues.WholeSeconds.class,
                            description =
                                    "How long the lag must last before notifying. A plain number is in seconds (default: 60).")
                    @Nullable
                    Long lagSeconds,
            @Option(
                            names = "--dashboard",
                            paramLabel = "URL",
                            description = "Dashboard URL to link to in notifications.")
                    @Nullable
                    String dashboard,
            @Option(
                            names = "--header",
                            paramLabel = "'NAME: VALUE'",
                            description =
                                    "HTTP header to send, such as 'Authorization: Bearer TOKEN'. Repeatable; replaces the stored headers. The value is stored encrypted and never shown.")
                    @Nullable
                    List<String> headers,
            @Option(names = "--no-headers", description = "Remove the stored headers.") boolean removeHeaders) {
        NotificationRequest request = new NotificationRequest(
                name, address, form, kinds, lagMessages, lagSeconds, dashboard, headers(headers, removeHeaders));
        try (ApiClient api = remote.connect()) {
            JsonNode target = api.json(NotificationEndpoints.SAVE.call().body(request));
            if (remote.json()) {
                Output.stdout().printJson(target);
            } else {
                NotificationsView.Target set = CommandLineMain.JSON.treeToValue(target, NotificationsView.Target.class);
                Output.stdout()
                        .println("Saved webhook " + set.name() + " (" + set.address() + ") for: " + kinds(set) + ".");
                Output.stdout().println("To test it, run: " + remote.shellCommand("notify", "test", set.name()));
            }
        }
        return 0;
    }

    @Command(
            name = "test",
            mixinStandardHelpOptions = true,
            description = "Send a test notification and show the response.")
    int test(@Mixin Remote remote, @Parameters(paramLabel = "NAME", description = "Webhook name.") String name) {
        try (ApiClient api = remote.connect()) {
            JsonNode reply = api.json(NotificationEndpoints.TEST.call(name));
            NotificationsView.Tried tried = CommandLineMain.JSON.treeToValue(reply, NotificationsView.Tried.class);
            if (remote.json()) {
                Output.stdout().printJson(reply);
            } else {
                String status = tried.status() == null ? "" : tried.status() + " ";
                Output.stdout()
                        .println("Test notification to " + name + (tried.taken() ? " succeeded" : " failed") + " after "
                                + tried.tookMillis() + " ms: " + status + tried.answer());
            }
            return tried.taken() ? 0 : 1;
        }
    }

    @Command(name = "rm", mixinStandardHelpOptions = true, description = "Delete a webhook.")
    int remove(
            @Mixin Remote remote,
            @Parameters(paramLabel = "NAME", description = "Webhook name.") String name,
            @Option(names = "--yes", description = "Confirm the deletion.") boolean yes) {
        if (!yes) {
            remote.confirmation().require("Deleting webhook " + name + " discards its URL, which cannot be recovered.");
        }
        try (ApiClient api = remote.connect()) {
            JsonNode reply = api.json(NotificationEndpoints.DELETE.call(name));
            remote.report(reply, "Deleted webhook " + name + ".");
        }
        return 0;
    }

    /// Null keeps the stored headers.
    private static @Nullable Map<String, String> headers(@Nullable List<String> lines, boolean remove) {
        if (lines == null) {
            return remove ? Map.of() : null;
        }
        if (remove) {
            throw ClusterException.wrongUsage("--header and --no-headers cannot be used together");
        }
        try {
            return NotificationRequest.parseHeaders(lines);
        } catch (IllegalArgumentException e) {
            throw ClusterException.wrongUsage("--header: " + e.getMessage());
        }
    }

    private static String kinds(NotificationsView.Target target) {
        return target.kinds().stream().map(NoticeKind::word).collect(Collectors.joining(", "));
    }

    private static void print(NotificationsView view, Output out) {
        if (view.targets().isEmpty()) {
            out.println("No webhooks. Add one with 'stationmaster notify add NAME URL'.");
            return;
        }
        long now = System.currentTimeMillis();
        String form = "%-20s %-6s %-34s %-14s %s%n";
        out.printf(form, "NAME", "FORMAT", "URL", "LAST SUCCESS", "STATUS");
        for (NotificationsView.Target target : view.targets()) {
            Long worked = target.workedMillis();
            String waiting = target.waiting() == 0
                    ? ""
                    : "; " + TypedValues.formatCount(target.waiting(), "notification") + " queued";
            out.printf(
                    form,
                    target.name(),
                    target.form(),
                    target.address(),
                    worked == null ? "never" : Figures.span(now - worked) + " ago",
                    (target.failure().isEmpty() ? (worked == null ? "nothing sent yet" : "ok") : target.failure())
                            + waiting);
            out.printf("%-20s %s%n", "", kinds(target));
        }
    }
}
