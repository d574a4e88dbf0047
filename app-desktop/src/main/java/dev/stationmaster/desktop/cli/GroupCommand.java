package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.GroupWords;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.gateway.contract.GroupChange;
import dev.stationmaster.gateway.contract.GroupReset;
import dev.stationmaster.gateway.contract.GroupView;
import dev.stationmaster.gateway.contract.GroupsView;
import java.io.PrintStream;
import java.util.List;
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

/// Consumer groups: how far behind they are, and what can be done about it.
@Command(
        name = "group",
        mixinStandardHelpOptions = true,
        description = "Lists, shows, resets, pauses and removes consumer groups.")
final class GroupCommand implements Runnable {
    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    /// Which group of which station.
    static final class Which {
        @Parameters(paramLabel = "GROUP")
        @SuppressWarnings("NullAway.Init") // picocli sets it
        private String group;

        @Option(names = "--station", paramLabel = "NAME", required = true, description = "The station it reads.")
        @SuppressWarnings("NullAway.Init") // picocli sets it
        private String station;

        String path() {
            return "groups/" + ApiClient.encoded(station) + "/" + ApiClient.encoded(group);
        }

        @Override
        public String toString() {
            return "Group " + group + " of station " + station;
        }
    }

    /// Where to put it; one of them.
    static final class Target {
        @Option(names = "--start", description = "Everything again.")
        private boolean start;

        @Option(names = "--newest", description = "Only what comes from now on.")
        private boolean newest;

        @Option(names = "--sequence", paramLabel = "N", description = "This message comes next.")
        private @Nullable Long sequence;

        @Option(names = "--back", paramLabel = "N", description = "So many messages once more.")
        private @Nullable Long back;

        @Option(
                names = "--time",
                paramLabel = "TIME",
                description = "What was stored since: 15m, 2h, 3d, or 2026-12-24T18:00:00Z.")
        private @Nullable String time;

        GroupReset of(String station, List<String> groups, @Nullable Integer partition, boolean dryRun) {
            Long at = sequence != null ? sequence : back != null ? back : time != null ? (Long) Moment.of(time) : null;
            String to = start
                    ? "start"
                    : newest ? "newest" : sequence != null ? "sequence" : back != null ? "back" : "time";
            return new GroupReset(
                    groups.stream()
                            .distinct()
                            .map(group -> new GroupReset.Name(station, group))
                            .toList(),
                    to,
                    at,
                    partition,
                    dryRun);
        }
    }

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(), "a word is missing (expected: ls, info, reset, undo, pause, resume, edit or rm)");
    }

    @Command(name = "ls", mixinStandardHelpOptions = true, description = "Lists consumer groups, the worst first.")
    int list(
            @Mixin Remote remote,
            @Option(names = "--station", paramLabel = "NAME", description = "Of this station alone.") @Nullable
                    String station) {
        try (ApiClient api = remote.connect()) {
            String of = station == null ? "" : "&station=" + ApiClient.encoded(station);
            JsonNode groups = api.call("GET", "groups?limit=10000" + of, null);
            if (remote.json()) {
                System.out.println(groups);
            } else {
                print(CommandLineMain.JSON.treeToValue(groups, GroupsView.class), System.out);
            }
        }
        return 0;
    }

    @Command(name = "info", mixinStandardHelpOptions = true, description = "Shows a group: partitions and members.")
    int info(@Mixin Remote remote, @Mixin Which which) {
        try (ApiClient api = remote.connect()) {
            JsonNode group = api.call("GET", which.path(), null);
            if (remote.json()) {
                System.out.println(group);
            } else {
                print(CommandLineMain.JSON.treeToValue(group, GroupView.class), System.out);
            }
        }
        return 0;
    }

    @Command(
            name = "reset",
            mixinStandardHelpOptions = true,
            description = "Puts groups elsewhere in their station; `group undo` takes it back.")
    int reset(
            @Mixin Remote remote,
            @Parameters(paramLabel = "GROUP", arity = "1..*") List<String> groups,
            @Option(names = "--station", paramLabel = "NAME", required = true, description = "The station they read.")
                    String station,
            @ArgGroup(multiplicity = "1") Target target,
            @Option(names = "--partition", paramLabel = "N", description = "Only this one.") @Nullable
                    Integer partition,
            @Option(names = "--dry-run", description = "Only say what it would do.") boolean dryRun) {
        try (ApiClient api = remote.connect()) {
            JsonNode reply = api.call("POST", "groups/reset", target.of(station, groups, partition, dryRun));
            if (remote.json()) {
                System.out.println(reply);
                return 0;
            }
            GroupReset.Done done = CommandLineMain.JSON.treeToValue(reply, GroupReset.Done.class);
            String would = dryRun ? " would be" : "";
            System.out.println(done.again() + " messages" + (dryRun ? would : " are") + " delivered again, "
                    + done.skipped() + (dryRun ? would : " are") + " skipped.");
            if (done.undo() != null) {
                System.out.println("`stationmaster group undo " + done.undo() + "` takes it back, for an hour.");
            }
        }
        return 0;
    }

    @Command(name = "undo", mixinStandardHelpOptions = true, description = "Takes a reset back.")
    int undo(@Mixin Remote remote, @Parameters(paramLabel = "NUMBER") long undo) {
        try (ApiClient api = remote.connect()) {
            JsonNode reply = api.call("POST", "undo/" + undo, null);
            System.out.println(
                    remote.json() ? reply : "Took back " + reply.path("what").asString("") + ".");
        }
        return 0;
    }

    @Command(name = "pause", mixinStandardHelpOptions = true, description = "Delivers nothing to a group for a while.")
    int pause(
            @Mixin Remote remote,
            @Mixin Which which,
            @Option(names = "--for", paramLabel = "SPAN", description = "Until it goes on by itself: 90s, 15m, 2h.")
                    @Nullable
                    String span) {
        Long until = span == null ? null : (Long) (System.currentTimeMillis() + Moment.span(span));
        return change(remote, which, new GroupChange(true, until, null), " is paused.");
    }

    @Command(name = "resume", mixinStandardHelpOptions = true, description = "Lets a paused group go on.")
    int resume(@Mixin Remote remote, @Mixin Which which) {
        return change(remote, which, new GroupChange(false, null, null), " goes on.");
    }

    @Command(name = "edit", mixinStandardHelpOptions = true, description = "Changes how a group is served.")
    int edit(
            @Mixin Remote remote,
            @Mixin Which which,
            @Option(
                            names = "--strict-order",
                            paramLabel = "true|false",
                            required = true,
                            description = "Whether the next message of a partition waits until the one before is"
                                    + " settled: order holds for redeliveries too, at the price of throughput.")
                    boolean strict) {
        return change(
                remote,
                which,
                new GroupChange(null, null, strict),
                strict ? " gets one message of a partition at a time." : " gets as many messages as it asks for.");
    }

    private static int change(Remote remote, Which which, GroupChange change, String done) {
        try (ApiClient api = remote.connect()) {
            JsonNode reply = api.call("POST", which.path(), change);
            System.out.println(remote.json() ? reply : which + done);
        }
        return 0;
    }

    @Command(name = "rm", mixinStandardHelpOptions = true, description = "Removes a group with its position.")
    int remove(
            @Mixin Remote remote,
            @Mixin Which which,
            @Option(names = "--yes", description = "Do it.") boolean yes,
            @Option(names = "--dry-run", description = "Only say what would be done.") boolean dryRun) {
        if (!yes && !dryRun) {
            throw ClusterException.wrongUsage("removing " + which.toString().toLowerCase(java.util.Locale.ROOT)
                    + " forgets its position; add --yes to do it, or --dry-run");
        }
        try (ApiClient api = remote.connect()) {
            JsonNode reply = api.call(dryRun ? "GET" : "DELETE", which.path(), null);
            System.out.println(remote.json() ? reply : which + (dryRun ? " would be removed." : " is removed."));
        }
        return 0;
    }

    private static void print(GroupsView view, PrintStream out) {
        if (view.groups().isEmpty()) {
            out.println("No consumer groups.");
            return;
        }
        long now = System.currentTimeMillis();
        String form = "%-24s %-24s %7s %12s %8s %-26s %s%n";
        out.printf(form, "GROUP", "STATION", "MEMBERS", "LAG", "OLDEST", "TREND", "WHAT IS GOING ON");
        for (GroupsView.Row row : view.groups()) {
            out.printf(
                    form,
                    row.group(),
                    row.station(),
                    row.members(),
                    row.lag(),
                    row.oldestMillis() == null ? "-" : Figures.span(now - row.oldestMillis()),
                    GroupWords.trend(row),
                    GroupWords.diagnosis(row.diagnosis(), now));
        }
        if (view.total() > view.groups().size()) {
            out.println(view.groups().size() + " of " + view.total());
        }
    }

    private static void print(GroupView view, PrintStream out) {
        long now = System.currentTimeMillis();
        GroupsView.Row row = view.summary();
        out.println(row.group() + " reads " + row.station() + ": lag " + row.lag() + ", " + GroupWords.trend(row) + "; "
                + GroupWords.diagnosis(row.diagnosis(), now));
        out.println(view.settings().ackWaitMillis() + " ms to acknowledge, "
                + (view.settings().maxDeliver() < 0
                        ? "delivered until it is"
                        : view.settings().maxDeliver() + " deliveries, then dead letter")
                + "; order "
                + (view.settings().isStrict() ? "strict" : "by first delivery"));
        out.printf("%n%-9s %12s %12s %12s %8s %8s%n", "PARTITION", "SETTLED TO", "DELIVERED", "LAST", "IN HAND", "NEW");
        for (GroupView.Partition partition : view.partitions()) {
            out.printf(
                    "%-9d %12d %12d %12d %8d %8d%n",
                    partition.partition(),
                    partition.settledTo(),
                    partition.deliveredTo(),
                    partition.lastSequence(),
                    partition.inHand(),
                    partition.undelivered());
        }
        out.printf("%n%-28s %-12s %9s %9s %8s %8s%n", "MEMBER", "CLIENT", "LAST PULL", "LAST ACK", "IN HAND", "TAKES");
        for (GroupView.Member member : view.members()) {
            out.printf(
                    "%-28s %-12s %9s %9s %8d %8s%n",
                    member.names() + (member.active() ? "" : " (gone)"),
                    member.client(),
                    ago(member.lastPullMillis(), now),
                    ago(member.lastAckMillis(), now),
                    member.inHand(),
                    member.ackMillis() == null ? "-" : Figures.span(Math.round(member.ackMillis())));
        }
    }

    private static String ago(@Nullable Long millis, long now) {
        return millis == null ? "-" : Figures.span(now - millis);
    }
}
