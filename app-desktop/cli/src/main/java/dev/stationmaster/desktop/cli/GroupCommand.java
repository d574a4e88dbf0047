package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.i18n.LossText;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.i18n.Texts;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.GroupChanges;
import dev.stationmaster.desktop.ordering.TypedLimits;
import dev.stationmaster.gateway.api.GroupEndpoints;
import dev.stationmaster.gateway.contract.DeliverySettings;
import dev.stationmaster.gateway.contract.DoneView;
import dev.stationmaster.gateway.contract.GroupChange;
import dev.stationmaster.gateway.contract.GroupReset;
import dev.stationmaster.gateway.contract.GroupView;
import dev.stationmaster.gateway.contract.GroupsView;
import dev.stationmaster.gateway.endpoint.ApiCall;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/// Consumer groups: how far behind they are, and what can be done about it.
@Command(
        name = "group",
        mixinStandardHelpOptions = true,
        description = "Show the lag of consumer groups; pause, reset, edit or delete them.")
final class GroupCommand extends CommandGroup {

    /// Which group of which station.
    static final class Which {
        @Parameters(paramLabel = "GROUP", converter = GroupArgument.class, description = "Consumer group name.")
        @SuppressWarnings("NullAway.Init") // picocli sets it
        private String group;

        @Option(
                names = "--station",
                paramLabel = "NAME",
                converter = QueueArgument.class,
                description = "Station that the group consumes. Needed only if the name is not unique.")
        private String station = "";

        /// Completes the two names; see [GroupArgument#locate].
        void locate(Remote remote) {
            GroupReset.Name found = GroupArgument.locate(remote, group, station);
            group = Objects.requireNonNull(found.group());
            station = Objects.requireNonNull(found.station());
        }

        <B, R> ApiCall<B, R> call(ApiEndpoint<B, R> endpoint) {
            return endpoint.call(station, group);
        }

        String describe() {
            if (GroupLabel.isOfQueue(station, group)) {
                return "the group of AMQP queue " + StationName.queueLabel(station);
            }
            return "group " + GroupLabel.of(group) + " on station " + StationName.queueLabel(station);
        }
    }

    /// Where to put it; one of them.
    static final class Target {
        @Option(names = "--start", description = "Redeliver all stored messages.")
        private boolean start;

        @Option(names = "--newest", description = "Skip all stored messages.")
        private boolean newest;

        @Option(names = "--sequence", paramLabel = "N", description = "Reset to this sequence number.")
        private @Nullable Long sequence;

        @Option(names = "--back", paramLabel = "N", description = "Go back this many messages.")
        private @Nullable Long back;

        @Option(
                names = "--time",
                paramLabel = "TIME",
                description = "Reset to a time such as 15m, 2026-12-24 or 2026-12-24T18:00:00Z.")
        private @Nullable String time;

        GroupReset of(List<GroupReset.Name> groups, @Nullable Integer partition, boolean dryRun) {
            Long at = sequence != null
                    ? sequence
                    : back != null ? back : time != null ? (Long) TypedValues.epochMillis("--time", time) : null;
            String to = start
                    ? "start"
                    : newest ? "newest" : sequence != null ? "sequence" : back != null ? "back" : "time";
            return new GroupReset(groups, to, at, partition, dryRun);
        }
    }

    @Command(
            name = "ls",
            mixinStandardHelpOptions = true,
            description = "List consumer groups with their lag, those with problems first.")
    int list(
            @Mixin Remote remote,
            @Option(
                            names = "--station",
                            paramLabel = "NAME",
                            converter = QueueArgument.class,
                            description = "List only the groups of this station.")
                    @Nullable
                    String station) {
        try (ApiClient api = remote.connect()) {
            StationLookup.requireExists(api, station);
            QueueArgument.loadLabels(api, remote);
            JsonNode groups = api.json(GroupEndpoints.LIST
                    .call()
                    .query(GroupEndpoints.LIMIT, 10_000)
                    .query(GroupEndpoints.STATION, station));
            if (remote.json()) {
                Output.stdout().printJson(groups);
            } else {
                GroupOutput.list(CommandLineMain.JSON.treeToValue(groups, GroupsView.class), System.currentTimeMillis())
                        .forEach(Output.stdout()::println);
            }
        }
        return 0;
    }

    @Command(
            name = "info",
            mixinStandardHelpOptions = true,
            description = "Explain a group's lag, and show its settings, partitions and members.")
    int info(@Mixin Remote remote, @Mixin Which which) {
        which.locate(remote);
        try (ApiClient api = remote.connect()) {
            QueueArgument.loadLabels(api, remote);
            JsonNode group = api.json(which.call(GroupEndpoints.GET));
            if (remote.json()) {
                Output.stdout().printJson(group);
            } else {
                GroupOutput.info(
                                CommandLineMain.JSON.treeToValue(group, GroupView.class),
                                remote,
                                System.currentTimeMillis())
                        .forEach(Output.stdout()::println);
            }
        }
        return 0;
    }

    @Command(
            name = "reset",
            mixinStandardHelpOptions = true,
            description = "Move consumer groups to another position. 'group undo' can revert this for up to one hour.")
    int reset(
            @Mixin Remote remote,
            @Parameters(
                            paramLabel = "GROUP",
                            converter = GroupArgument.class,
                            arity = "1..*",
                            description = "Consumer group name.")
                    List<String> names,
            @Option(
                            names = "--station",
                            paramLabel = "NAME",
                            converter = QueueArgument.class,
                            defaultValue = "",
                            description = "Station that the groups consume. Needed only if a name is not unique.")
                    String givenStation,
            @ArgGroup(multiplicity = "1") Target target,
            @Option(
                            names = "--partition",
                            paramLabel = "N",
                            converter = PartitionOption.class,
                            description = "Reset only this partition (default: all).")
                    @Nullable
                    Integer partition,
            @Option(names = "--dry-run", description = "Show the effect, without resetting.") boolean dryRun,
            @Option(names = "--yes", description = "On a terminal, do not ask before a reset that deletes messages.")
                    boolean yes) {
        List<GroupReset.Name> groups = names.stream()
                .map(name -> GroupArgument.locate(remote, name, givenStation))
                .distinct()
                .toList();
        GroupReset reset = target.of(groups, partition, dryRun);
        try (ApiClient api = remote.connect()) {
            if (!dryRun && !yes && remote.confirmation().canAsk()) {
                confirm(remote, api.send(GroupEndpoints.RESET.call().body(target.of(groups, partition, true))));
            }
            JsonNode reply = api.json(GroupEndpoints.RESET.call().body(reset));
            if (remote.json()) {
                Output.stdout().printJson(reply);
                return 0;
            }
            GroupReset.Done done = CommandLineMain.JSON.treeToValue(reply, GroupReset.Done.class);
            String verb = dryRun ? " would be " : " will be ";
            Output.stdout()
                    .println(TypedValues.formatCount(done.again(), "message") + verb + "redelivered and "
                            + done.skipped() + " skipped.");
            LossText.ofReset(done).forEach(Output.stdout()::println);
            if (done.undo() != null) {
                Output.stdout().println(Undo.hint(remote, "group", done.undo()));
            }
        }
        return 0;
    }

    private static void confirm(Remote remote, GroupReset.Done preview) {
        if (preview.losses().stream().anyMatch(loss -> loss.deleted() > 0)) {
            remote.confirmation().require(String.join(" ", LossText.ofReset(preview)));
        }
    }

    @Command(name = "undo", mixinStandardHelpOptions = true, description = "Undo a reset made within the last hour.")
    int undo(
            @Mixin Remote remote,
            @Parameters(paramLabel = "UNDO_ID", description = "ID printed by 'group reset'.") long undo) {
        return Undo.run(remote, undo);
    }

    @Command(name = "pause", mixinStandardHelpOptions = true, description = "Pause delivery to a consumer group.")
    int pause(
            @Mixin Remote remote,
            @Mixin Which which,
            @Option(
                            names = "--for",
                            paramLabel = "DURATION",
                            description =
                                    "Resume automatically after this long, such as 90s or 2h (default: until resumed).")
                    @Nullable
                    String span) {
        Long until = span == null ? null : (Long) pausedUntilMillis(span);
        which.locate(remote);
        return change(remote, which, new GroupChange(true, until, null), "Paused " + which.describe() + ".");
    }

    private static long pausedUntilMillis(String duration) {
        long now = System.currentTimeMillis();
        return now + Math.min(TypedValues.duration("--for", duration, ChronoUnit.MILLIS), Long.MAX_VALUE - now);
    }

    @Command(
            name = "resume",
            mixinStandardHelpOptions = true,
            description = "Resume delivery to a paused consumer group.")
    int resume(@Mixin Remote remote, @Mixin Which which) {
        which.locate(remote);
        return change(remote, which, new GroupChange(false, null, null), "Resumed " + which.describe() + ".");
    }

    /// The settings that `edit` changes; at least one.
    static final class Settings {
        @Option(
                names = "--strict-order",
                paramLabel = "true|false",
                description = "Allow only one unacknowledged message per partition. This keeps redeliveries in order "
                        + "but lowers throughput. Turns --order-by off.")
        private @Nullable Boolean strict;

        @Option(
                names = "--order-by",
                paramLabel = "KEY",
                description = "Allow only one unacknowledged message per key: a JSON field, headers.NAME, subject, "
                        + "key (the topic or routing key), or off. Turns strict order off.")
        private @Nullable String orderBy;

        @Option(
                names = "--on-dead-letter",
                paramLabel = "continue|wait",
                description = "Whether a key continues after a dead letter, or waits until that is resent or dropped. "
                        + "It always continues if the station keeps no dead letters.")
        private @Nullable String onDeadLetter;

        @Option(
                names = "--retry-backoff",
                paramLabel = "DELAYS",
                description = "Delays before redeliveries, such as 1s,10s,2m (the last one repeats), or off.")
        private @Nullable String retryBackoff;

        @Option(
                names = "--ack-wait",
                paramLabel = "DURATION",
                description = "Redeliver a message that is unacknowledged for this long, such as 30s.")
        private @Nullable String ackWait;

        @Option(
                names = "--max-deliveries",
                paramLabel = "N|unlimited",
                description = "Give a message up after this many deliveries.")
        private @Nullable String maxDeliveries;

        boolean hasPolicy() {
            return orderBy != null || onDeadLetter != null || retryBackoff != null;
        }
    }

    @Command(name = "edit", mixinStandardHelpOptions = true, description = "Change the settings of a consumer group.")
    int edit(@Mixin Remote remote, @Mixin Which which, @Mixin Settings settings) {
        GroupChange change = GroupChange.builder()
                .strict(settings.strict)
                .orderBy(settings.orderBy)
                .onDeadLetter(settings.onDeadLetter)
                .retryBackoff(settings.retryBackoff)
                .ackWaitMillis(
                        settings.ackWait == null
                                ? null
                                : (Long) TypedValues.duration("--ack-wait", settings.ackWait, ChronoUnit.MILLIS))
                .maxDeliveries(
                        settings.maxDeliveries == null ? null : (Integer) parseMaxDeliveries(settings.maxDeliveries))
                .build();
        if (settings.hasPolicy() || change.hasLimits()) {
            which.locate(remote);
            return changePolicy(remote, which, change);
        }
        if (settings.strict == null) {
            throw ClusterException.wrongUsage(
                    "Missing required option: one of --strict-order, --order-by, --on-dead-letter, --retry-backoff,"
                            + " --ack-wait, --max-deliveries");
        }
        which.locate(remote);
        return change(
                remote,
                which,
                change,
                (settings.strict ? "Enabled" : "Disabled") + " strict ordering for " + which.describe() + ".");
    }

    private static int parseMaxDeliveries(String text) {
        return TypedValues.parse("--max-deliveries", () -> TypedLimits.parseMaxDeliveries(text));
    }

    private static int changePolicy(Remote remote, Which which, GroupChange change) {
        try (ApiClient api = remote.connect()) {
            // A gateway of an earlier release would ignore the new fields and report success.
            GroupView before = api.send(which.call(GroupEndpoints.GET));
            DeliverySettings current = before.summary().delivery();
            if (current == null) {
                throw ClusterException.failed("SM-GROUP-REFUSED", Texts.t("delivery.unsupported"));
            }
            JsonNode reply = api.json(which.call(GroupEndpoints.UPDATE).body(change));
            List<String> notes = GroupChanges.notesOf(change, CommandLineMain.JSON.treeToValue(reply, DoneView.class));
            List<String> lines = new ArrayList<>(GroupOutput.changed(
                    which.describe(), current, before.settings().isStrict(), change));
            lines.addAll(notes);
            remote.report(reply, lines);
        }
        return 0;
    }

    private static int change(Remote remote, Which which, GroupChange change, String done) {
        try (ApiClient api = remote.connect()) {
            JsonNode reply = api.json(which.call(GroupEndpoints.UPDATE).body(change));
            remote.report(reply, done);
        }
        return 0;
    }

    @Command(name = "rm", mixinStandardHelpOptions = true, description = "Delete a consumer group and its position.")
    int remove(
            @Mixin Remote remote,
            @Mixin Which which,
            @Option(names = "--yes", description = "Confirm the deletion.") boolean yes,
            @Option(names = "--dry-run", description = "Show what would be deleted, without deleting it.")
                    boolean dryRun) {
        which.locate(remote);
        if (!yes && !dryRun) {
            remote.confirmation()
                    .require(
                            "Deleting " + which.describe()
                                    + " discards its position and, in an ack-based station, the messages that no other group needs.",
                            Confirmation.OR_PREVIEW);
        }
        try (ApiClient api = remote.connect()) {
            if (dryRun) {
                LossReport.print(
                        remote,
                        api,
                        which.call(GroupEndpoints.GET),
                        which.call(GroupEndpoints.PREVIEW_DELETE),
                        "Would delete " + which.describe() + ".");
            } else {
                remote.report(api.json(which.call(GroupEndpoints.DELETE)), "Deleted " + which.describe() + ".");
            }
        }
        return 0;
    }
}
