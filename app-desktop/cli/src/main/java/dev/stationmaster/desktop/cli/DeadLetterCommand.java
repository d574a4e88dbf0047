package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.i18n.ResendText;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.i18n.Texts;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.engine.contract.AmqpProperties;
import dev.stationmaster.gateway.api.DeadLetterEndpoints;
import dev.stationmaster.gateway.api.GroupEndpoints;
import dev.stationmaster.gateway.contract.DeadLettersView;
import dev.stationmaster.gateway.contract.JobRequest;
import dev.stationmaster.gateway.contract.LetterSelection;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.contract.PayloadFields;
import dev.stationmaster.gateway.contract.ResendAttemptsView;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Dead letters: looked at, sent again, dropped.
@Command(
        name = "dls",
        mixinStandardHelpOptions = true,
        description = "Inspect, fix, resend and drop dead letters.",
        subcommands = {FixCommand.class, MoveBackCommand.class, ResendCommand.class})
final class DeadLetterCommand extends CommandGroup {

    private static final int EXPORT_PAGE = 500;
    private static final long RETENTION_HOURS_MAX = 30 * 24;

    /// Which letters a command means.
    static final class Which {
        @Option(
                names = "--station",
                paramLabel = "NAME",
                converter = QueueArgument.class,
                description = "Select dead letters of this station.")
        private @Nullable String station;

        @Option(
                names = "--group",
                paramLabel = "NAME",
                converter = GroupArgument.class,
                description = "Select dead letters of this consumer group.")
        private @Nullable String group;

        @Option(
                names = "--cause",
                paramLabel = "TEXT",
                description = "Select dead letters with this cause, as listed by 'dls ls --causes'.")
        private @Nullable String cause;

        @Option(
                names = "--text",
                paramLabel = "TEXT",
                description = "Select dead letters whose reason or payload contains this text.")
        private @Nullable String text;

        LetterSelection selection(@Nullable List<Long> ids) {
            return new LetterSelection(ids == null || ids.isEmpty() ? null : ids, station, group, cause, text);
        }

        /// Fails for a misspelled station or group. Dead letters can outlive both, so those are looked for first.
        void requireNames(ApiClient api) {
            LetterSelection byName = new LetterSelection(null, station, group, null, null);
            if (station == null
                    || !api.deadLetters(byName, "", 1, 0).deadLetters().isEmpty()) {
                return;
            }
            StationLookup.requireExists(api, station);
            if (group != null && !group.isEmpty()) {
                StationLookup.require(api, GroupEndpoints.GET.call(station, group), "SM-GROUP-UNKNOWN");
            }
        }

        /// @throws ClusterException when nothing says which
        void validate(@Nullable List<Long> ids, Limit limit) {
            if ((ids == null || ids.isEmpty()) == (station == null)) {
                throw ClusterException.wrongUsage("Specify either dead letter IDs or --station");
            }
            if (limit.maxId != null && station == null) {
                throw ClusterException.wrongUsage("--max-id requires --station");
            }
        }

        LetterSelection named(LetterIds ids, Limit limit) {
            return selection(ids.known()).toBuilder().maxId(limit.maxId).build();
        }
    }

    /// Leaves out the dead letters that arrived after a listing.
    static final class Limit {
        @Option(
                names = "--max-id",
                paramLabel = "ID",
                description = "With --station: leave out dead letters with a higher ID, which arrived later.")
        private @Nullable Long maxId;
    }

    @Command(name = "ls", mixinStandardHelpOptions = true, description = "List dead letters, newest first.")
    int list(
            @Mixin Remote remote,
            @Mixin Which which,
            @Option(names = "--causes", description = "Show a summary by cause.") boolean causes,
            @Option(
                            names = "--limit",
                            paramLabel = "N",
                            defaultValue = "1000",
                            description = "Maximum number of dead letters, up to 1000 (default: ${DEFAULT-VALUE}).")
                    int limit) {
        TypedValues.requireRange("--limit", limit, 1, 1_000);
        try (ApiClient api = remote.connect()) {
            which.requireNames(api);
            QueueArgument.loadLabels(api, remote);
            LetterSelection selection =
                    causes ? new LetterSelection(null, which.station, null, null, null) : which.selection(null);
            DeadLettersView view = api.deadLetters(
                    selection, "", causes ? 1 : limit, remote.json() ? DeadLettersView.CAUSE_IDS_MAX : 0);
            if (causes && !selection.equals(which.selection(null))) {
                Output.stderr().printNotice("The summary by cause ignores --group, --cause and --text.");
            }
            List<String> queued = MoveBackCommand.notices(api, which.station);
            if (remote.json()) {
                Output.stdout().printJson(causes ? view.causes() : view);
            } else if (queued.isEmpty() || !view.deadLetters().isEmpty()) {
                if (causes) {
                    printCauses(view, Output.stdout());
                } else {
                    print(view, which.text == null, Output.stdout());
                    printAwaitingAck(view);
                }
            }
            queued.forEach(Output.stderr()::printNotice);
        }
        return 0;
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = "Show a dead letter with its headers, payload, deliveries and resends.")
    int show(@Mixin Remote remote, @Parameters(paramLabel = "ID", description = "Dead letter ID.") long id) {
        try (ApiClient api = remote.connect()) {
            QueueArgument.loadLabels(api, remote);
            DeadLettersView.Whole whole = api.send(DeadLetterEndpoints.GET.call(id));
            List<ResendAttemptsView.Attempt> attempts = api.resendAttempts(id).attempts();
            if (remote.json()) {
                Output.stdout().printJson(with(whole, "attempts", attempts));
            } else {
                print(whole, attempts, Output.stdout());
            }
        }
        return 0;
    }

    @Command(
            name = "export",
            mixinStandardHelpOptions = true,
            description = "Write dead letters to standard output as JSON Lines, oldest first.")
    int export(@Mixin Remote remote, @Mixin Which which) {
        try (ApiClient api = remote.connect()) {
            which.requireNames(api);
            printQueued(api, which);
            LetterSelection selection = which.selection(null);
            List<Long> ids = new ArrayList<>();
            String after = "";
            while (after != null) {
                DeadLettersView page = api.deadLetters(selection, after, EXPORT_PAGE, 0);
                page.deadLetters().forEach(letter -> ids.add(letter.id()));
                after = page.next();
            }
            for (long id : ids.stream().sorted().toList()) {
                Output.stdout().printJson(api.send(DeadLetterEndpoints.GET.call(id)));
            }
        }
        return Output.stdout().isClosed() ? 1 : 0;
    }

    /// The command does not reach the dead letters in AMQP queues.
    static void printQueued(ApiClient api, Which which) {
        if (which.station != null) {
            MoveBackCommand.notices(api, which.station).forEach(Output.stderr()::printNotice);
        }
    }

    static String awaitingAckText(long deadLetters) {
        return count(deadLetters) + " already resent and not acknowledged yet";
    }

    static String count(long deadLetters) {
        return TypedValues.formatCount(deadLetters, "dead letter");
    }

    static JsonNode with(Object response, String field, @Nullable Object value) {
        ObjectNode json = CommandLineMain.JSON.valueToTree(response);
        return json.set(field, CommandLineMain.JSON.valueToTree(value));
    }

    @Command(
            name = "drop",
            mixinStandardHelpOptions = true,
            description = "Drop dead letters. 'dls undo' can restore them for up to one hour.")
    int drop(
            @Mixin Remote remote,
            @Parameters(
                            arity = "0..*",
                            paramLabel = "ID",
                            description = "Dead letter IDs. Omit them to select by --station.")
                    @Nullable
                    List<Long> ids,
            @Mixin Which which,
            @Mixin Limit limit,
            @Option(names = "--yes", description = "Confirm dropping the dead letters.") boolean yes,
            @Option(names = "--dry-run", description = "Show how many would be dropped, without dropping them.")
                    boolean dryRun) {
        which.validate(ids, limit);
        if (!yes && !dryRun) {
            String meant = ids == null || ids.isEmpty() ? "the selected dead letters" : count(ids.size());
            remote.confirmation()
                    .require("", "Add --yes to drop " + meant + ", or --dry-run to count them", "Drop " + meant + "?");
        }
        try (ApiClient api = remote.connect()) {
            which.requireNames(api);
            LetterIds checked = LetterIds.check(api, ids);
            if (dryRun && !checked.known().isEmpty()) {
                remote.report(
                        Map.of("ids", checked.known()),
                        "Would drop dead letters "
                                + checked.known().stream().map(String::valueOf).collect(Collectors.joining(" ")) + ".");
                return checked.exitCode(0);
            }
            LetterSelection selection = which.named(checked, limit);
            printQueued(api, which);
            if (dryRun || limit.maxId != null) {
                long total = ResendCommand.plan(api, JobRequest.resend(selection, JobRequest.HOME, null, true))
                        .path("total")
                        .asLong();
                if (dryRun) {
                    remote.report(
                            Map.of("wouldDrop", total),
                            "Would drop " + count(total)
                                    + (which.group == null ? "." : ", except those that another group also failed."));
                    return 0;
                }
            }
            JsonNode reply = api.json(DeadLetterEndpoints.DROP.call().body(selection));
            long undo = reply.path("undo").asLong(0);
            String summary = "Dropped " + count(reply.path("dropped").asLong()) + ".";
            remote.report(reply, undo == 0 ? List.of(summary) : List.of(summary, Undo.hint(remote, "dls", undo)));
            if (which.group != null) {
                long kept = api.deadLetters(selection, "", 1, 0).total();
                if (kept > 0) {
                    Output.stderr()
                            .printNotice(
                                    "Kept " + count(kept)
                                            + " that another group also failed. Without --group, they are dropped for all groups.");
                }
            }
            return checked.exitCode(0);
        }
    }

    @Command(
            name = "undo",
            mixinStandardHelpOptions = true,
            description = "Restore dead letters that were dropped within the last hour.")
    int undo(
            @Mixin Remote remote,
            @Parameters(paramLabel = "UNDO_ID", description = "ID printed by 'dls drop'.") long undo) {
        return Undo.run(remote, undo);
    }

    @Command(
            name = "keep",
            mixinStandardHelpOptions = true,
            description = "Set how long dead letters are retained after their last failure.")
    int keep(
            @Mixin Remote remote,
            @Parameters(paramLabel = "DURATION", description = "Retention period, from 1h to 30d.") String time) {
        long hours = TypedValues.duration("DURATION", time, ChronoUnit.HOURS);
        if (hours < 1 || hours > RETENTION_HOURS_MAX) {
            throw ClusterException.wrongUsage("DURATION must be between 1h and 30d, but is " + time);
        }
        try (ApiClient api = remote.connect()) {
            JsonNode reply =
                    api.json(DeadLetterEndpoints.SET_RETENTION.call().body(new DeadLettersView.Keeping(hours)));
            remote.report(
                    reply,
                    "Dead letter retention set to " + TypedValues.formatDuration(TimeUnit.HOURS.toMillis(hours)) + ".");
        }
        return 0;
    }

    /// On standard error, so that scripts which read the table see no change.
    private static void printAwaitingAck(DeadLettersView view) {
        List<String> ids = view.deadLetters().stream()
                .filter(letter -> letter.resent() > 0)
                .map(letter -> String.valueOf(letter.id()))
                .toList();
        if (!ids.isEmpty()) {
            Output.stderr().printNotice(awaitingAckText(ids.size()) + ": " + String.join(" ", ids));
        }
    }

    private static void printCauses(DeadLettersView view, Output out) {
        if (view.causes().isEmpty()) {
            out.println("No dead letters.");
            return;
        }
        out.printf("%9s %-24s %-20s %s%n", "COUNT", "STATION", "LAST FAILURE", "CAUSE");
        for (DeadLettersView.Cause cause : view.causes()) {
            out.printf(
                    "%9d %-24s %-20s %s%n",
                    cause.count(),
                    StationName.queueLabel(cause.station()),
                    TypedValues.formatTime(cause.lastMillis()),
                    cause.cause().isEmpty() ? "(max deliveries reached; select with --cause='')" : cause.cause());
        }
    }

    private static void print(DeadLettersView.Whole whole, List<ResendAttemptsView.Attempt> attempts, Output out) {
        DeadLettersView.DeadLetter letter = whole.letter();
        field(out, "Station", StationName.queueLabel(letter.station()));
        field(
                out,
                "Message",
                letter.sequence() == 0
                        ? "not stored; partition " + partition(letter, "unknown")
                        : letter.partition() + "/" + letter.sequence());
        field(
                out,
                "Groups",
                letter.groups().isEmpty() ? "none (rejected by the schema)" : GroupLabel.ofAll(letter.groups()));
        field(out, "Reason", letter.reason().isEmpty() ? "max deliveries reached" : letter.reason());
        field(
                out,
                "Deliveries",
                letter.deliveries() == null ? "unknown" : letter.deliveries().toString());
        field(out, "Producer", StationName.inText(letter.producer()));
        field(out, "First failure", TypedValues.formatTime(letter.firstMillis()));
        field(out, "Last failure", TypedValues.formatTime(letter.lastMillis()));
        field(out, "Expires", TypedValues.formatTime(letter.expiresMillis()));
        if (letter.resentMillis() != null) {
            field(
                    out,
                    "Resent",
                    TypedValues.formatCount(letter.resent(), "time") + ", last at "
                            + TypedValues.formatTime(letter.resentMillis()) + "; not acknowledged yet");
        }
        whole.deliveries()
                .forEach(delivery -> field(
                        out,
                        "Delivered",
                        TypedValues.formatTime(delivery.atMillis()) + " to " + GroupLabel.of(delivery.group())
                                + client(delivery.client()) + ": " + outcome(delivery.outcome())));
        attempts.forEach(attempt ->
                field(out, "Attempt", TypedValues.formatTime(attempt.atMillis()) + " " + ResendText.attempt(attempt)));
        for (AmqpProperties.Row row : MessagesView.headerRows(whole.headers(), letter.amqp())) {
            field(
                    out,
                    "Header",
                    row.name() + ": " + row.value() + (row.type().isEmpty() ? "" : " (" + row.type() + ")"));
        }
        PayloadFields fields = whole.fields();
        if (fields != null) {
            field(out, "Schema", SchemaWords.readWith(fields));
        }
        out.println();
        out.printDocument(PayloadFields.readable(letter.payload(), fields));
    }

    /// An SDK names its connection `UUID::USER`.
    private static String client(String name) {
        return name.isEmpty() ? "" : " (" + name.replaceFirst("^[0-9a-f-]{36}::", "user ") + ")";
    }

    private static String outcome(String word) {
        return List.of("expired", "refused", "given up").contains(word)
                ? Texts.t("dead.outcome." + word.replace(' ', '_'))
                : word;
    }

    private static String partition(DeadLettersView.DeadLetter letter, String unknown) {
        return Boolean.FALSE.equals(letter.partitionKnown()) ? unknown : String.valueOf(letter.partition());
    }

    private static void field(Output out, String label, String value) {
        out.printf("%-15s%s%n", label + ":", value);
    }

    private static void print(DeadLettersView view, boolean isTotalExact, Output out) {
        if (view.deadLetters().isEmpty()) {
            out.println("No dead letters.");
            return;
        }
        out.printf(
                "%-8s %-24s %9s %10s %-20s %-20s %s%n",
                "ID", "STATION", "PARTITION", "SEQUENCE", "GROUPS", "LAST FAILURE", "REASON");
        for (DeadLettersView.DeadLetter letter : view.deadLetters()) {
            out.printf(
                    "%-8d %-24s %9s %10d %-20s %-20s %s%n",
                    letter.id(),
                    StationName.queueLabel(letter.station()),
                    partition(letter, "-"),
                    letter.sequence(),
                    String.join(
                            ",", letter.groups().stream().map(GroupLabel::of).toList()),
                    TypedValues.formatTime(letter.lastMillis()),
                    letter.reason().isEmpty() ? "max deliveries reached" : letter.reason());
        }
        if (view.total() > view.deadLetters().size()) {
            out.println("Showing " + view.deadLetters().size()
                    + (isTotalExact ? " of " + view.total() + " dead letters." : " dead letters; more may match."));
        }
    }
}
