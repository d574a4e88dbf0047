package dev.stationmaster.desktop.i18n;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.Diagnosis;
import dev.stationmaster.gateway.contract.GroupView;
import dev.stationmaster.gateway.contract.GroupsView;
import dev.stationmaster.gateway.contract.KeyBlock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// What a diagnosis means and what to do about it: the same in the console and on the command line.
public final class GroupAdvice {
    /// A `stationmaster` command.
    ///
    /// @param options each `--name` or `--name=value`
    public record Command(List<String> subcommand, List<String> operands, List<String> options) {
        /// Whether it only shows the group, which is no help to a user who is looking at it.
        public boolean showsGroup() {
            return subcommand.equals(List.of("group", "info"));
        }

        public List<String> arguments() {
            List<String> all = new ArrayList<>(subcommand);
            all.addAll(operands);
            all.addAll(options);
            return all;
        }
    }

    private GroupAdvice() {}

    public static String text(GroupsView.Row row, long nowMillis) {
        return (UnreadText.sentences(row.diagnosis(), nowMillis) + " " + lagText(row, nowMillis)).strip();
    }

    /// Whether a member is at fault, so that advice about the lag would mislead.
    public static boolean isReplacedByCause(GroupView view) {
        Diagnosis diagnosis = view.summary().diagnosis();
        return !view.causes().isEmpty()
                && diagnosis.kind() != Diagnosis.Kind.PAUSED
                && !diagnosis.awaitsDeadLetters()
                && diagnosis.expiry() == null
                && diagnosis.keyBlock() == null;
    }

    /// The command that helps with a problem of a group's member.
    public static Optional<Command> command(AttentionView.Item cause) {
        List<String> arguments = cause.details().command();
        if (arguments.size() < 2) {
            return Optional.empty();
        }
        Map<Boolean, List<String>> rest =
                arguments.stream().skip(2).collect(Collectors.partitioningBy(argument -> argument.startsWith("--")));
        return Optional.of(new Command(
                arguments.subList(0, 2), rest.getOrDefault(false, List.of()), rest.getOrDefault(true, List.of())));
    }

    private static String lagText(GroupsView.Row row, long nowMillis) {
        Diagnosis diagnosis = row.diagnosis();
        if (diagnosis.awaitsDeadLetters()) {
            return t("group.sentence.dead-letter-backlog");
        }
        Optional<KeyBlock> block = KeyOrderText.known(diagnosis.keyBlock());
        if (block.isPresent()) {
            return KeyOrderText.advice(block.get());
        }
        String lag = GroupWords.lag(row);
        String age = Figures.span(row.oldestMillis() == null ? null : (Long) (nowMillis - row.oldestMillis()));
        if (diagnosis.awaitsSession()) {
            return t("group.sentence.offline-session", lag);
        }
        return switch (GroupWords.isBetweenMembers(row) ? Diagnosis.Kind.NO_MEMBER : diagnosis.kind()) {
            case NO_MEMBER -> t("group.sentence.no-member", age, StationName.of(row.station()));
            case NO_PULL -> t("group.sentence.no-pull", lag, row.members());
            case PAUSED -> t("group.sentence.paused", lag);
            case ALL_IN_HAND -> t("group.sentence.all-in-hand", Figures.count(row.ackPending()));
            case SLOW_ACKS ->
                diagnosis.member() == null
                        ? t("group.sentence.slow-acks", Figures.span(diagnosis.millis()))
                        : t(
                                "group.sentence.slow-acks.by",
                                Figures.span(diagnosis.millis()),
                                GroupLabel.ofProducer(diagnosis.member()));
            case HOT_PARTITION ->
                t(
                        "group.sentence.hot-partition",
                        String.valueOf(diagnosis.partition()),
                        Figures.count(diagnosis.count()),
                        lag);
            case FALLING_BEHIND -> t("group.sentence.falling-behind");
            case BEHIND -> t("group.sentence.behind", age);
            case UNKNOWN -> t("group.sentence.unknown");
            case CATCHING_UP -> t("group.sentence.catching-up", lag, GroupWords.outlook(row));
            case REDELIVERING -> t("group.sentence.redelivering");
            case EXPIRING_UNREAD, REMOVED_UNREAD -> "";
            case IDLE, KEEPS_UP ->
                row.lag() == 0
                        ? t("group.sentence.done", StationName.of(row.station()))
                        : t("group.sentence.keeps-up", lag, age);
        };
    }

    /// The command that fixes the problem or shows its cause; empty if there is nothing to do.
    /// It never consumes, skips or deletes messages.
    public static Optional<Command> command(GroupsView.Row row) {
        String station = "--station=" + row.station();
        String group = "--group=" + row.group();
        if (row.diagnosis().awaitsDeadLetters()) {
            return Optional.of(new Command(List.of("doctor"), List.of(), List.of()));
        }
        KeyBlock block = row.diagnosis().keyBlock();
        if (block != null) {
            return block.cause().equals(KeyBlock.DEAD_LETTER)
                    ? Optional.of(new Command(List.of("dls", "ls"), List.of(), List.of(station, group)))
                    : command("group info", row.group(), station);
        }
        return switch (row.diagnosis().kind()) {
            case PAUSED -> command("group resume", row.group(), station);
            case NO_MEMBER, FALLING_BEHIND, BEHIND -> command("peek", row.station(), group);
            case NO_PULL, ALL_IN_HAND, SLOW_ACKS -> command("group info", row.group(), station);
            case HOT_PARTITION ->
                command("tail", row.station(), "--partition=" + row.diagnosis().partition(), "--count=20");
            case REDELIVERING -> Optional.of(new Command(List.of("dls", "ls"), List.of(), List.of(station, group)));
            case EXPIRING_UNREAD, REMOVED_UNREAD -> command("group info", row.group(), station);
            case UNKNOWN -> command("station info", row.station());
            case CATCHING_UP, IDLE, KEEPS_UP -> Optional.empty();
        };
    }

    private static Optional<Command> command(String subcommand, String operand, String... options) {
        return Optional.of(new Command(List.of(subcommand.split(" ")), List.of(operand), List.of(options)));
    }
}
