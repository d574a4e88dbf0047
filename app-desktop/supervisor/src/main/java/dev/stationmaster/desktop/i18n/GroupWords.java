package dev.stationmaster.desktop.i18n;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.engine.contract.MemberCounts;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.CatchUp;
import dev.stationmaster.gateway.contract.Diagnosis;
import dev.stationmaster.gateway.contract.GroupView;
import dev.stationmaster.gateway.contract.GroupsView;
import dev.stationmaster.gateway.contract.IncidentKinds;
import dev.stationmaster.gateway.contract.KeyBlock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// How a consumer group stands, in words: the same in the console and on the command line.
public final class GroupWords {
    /// Nobody waits for the end of a pause that is this far away.
    private static final long FOREVER_MILLIS = 365L * 24 * 3_600_000;

    private static final int SKIPPED_SHOWN_MAX = 10;

    private static final Set<Diagnosis.Kind> PACES =
            Set.of(Diagnosis.Kind.KEEPS_UP, Diagnosis.Kind.BEHIND, Diagnosis.Kind.FALLING_BEHIND);

    private GroupWords() {}

    /// What is going on, with its evidence, in a few words.
    public static String diagnosis(Diagnosis found, long nowMillis) {
        if (found.awaitsDeadLetters()) {
            return t("diagnosis.dead-letter-backlog");
        }
        Optional<KeyBlock> block = KeyOrderText.known(found.keyBlock());
        if (block.isPresent()) {
            return KeyOrderText.diagnosis(block.get());
        }
        String key = "diagnosis." + found.kind().name().toLowerCase(Locale.ROOT).replace('_', '-');
        String count = Figures.count(found.count());
        if (found.awaitsSession() && found.millis() != null) {
            return t("diagnosis.offline-session", Figures.span(nowMillis - found.millis()));
        }
        return switch (found.kind()) {
            case PAUSED ->
                found.millis() == null || found.millis() - nowMillis > FOREVER_MILLIS
                        ? t(key)
                        : t(key + ".until", Figures.span(found.millis() - nowMillis));
            case NO_MEMBER, NO_PULL, IDLE -> {
                if (found.millis() == null) {
                    yield t(key);
                }
                String span = Figures.span(nowMillis - found.millis());
                yield found.kind() != Diagnosis.Kind.NO_PULL || found.member() == null
                        ? t(key + ".since", span)
                        : t(key + ".by", span, GroupLabel.ofProducer(found.member()));
            }
            case ALL_IN_HAND ->
                found.member() == null ? t(key, count) : t(key + ".by", count, GroupLabel.ofProducer(found.member()));
            case SLOW_ACKS ->
                found.member() == null
                        ? t(key, Figures.span(found.millis()))
                        : t(key + ".by", Figures.span(found.millis()), GroupLabel.ofProducer(found.member()));
            case HOT_PARTITION -> t(key, String.valueOf(found.partition()), count);
            case BEHIND -> t(key, Figures.span(found.millis()));
            case CATCHING_UP, FALLING_BEHIND, REDELIVERING, KEEPS_UP, UNKNOWN -> t(key, count);
            case EXPIRING_UNREAD, REMOVED_UNREAD -> UnreadText.mark(found, nowMillis);
        };
    }

    /// The diagnosis of a group, given its members.
    public static String diagnosis(GroupsView.Row row, long nowMillis) {
        return isBetweenMembers(row) ? t("diagnosis.no-member") : diagnosis(row.diagnosis(), nowMillis);
    }

    /// Whether messages wait and no member is there or holds any, although the gateway still judges the group by its
    /// pace, as it does for 5 s after the last member has left. An AMQP queue that only delays messages needs none.
    static boolean isBetweenMembers(GroupsView.Row row) {
        return PACES.contains(row.diagnosis().kind())
                && row.members() == 0
                && row.lag() > 0
                && row.ackPending() == 0
                && !GroupLabel.isOfQueue(row.station(), row.group());
    }

    /// The diagnosis, preceded by a warning about unread messages if there is one.
    public static String status(GroupsView.Row row, long nowMillis) {
        String mark = UnreadText.mark(row.diagnosis(), nowMillis);
        String diagnosis = diagnosis(row, nowMillis);
        return mark.isEmpty() || mark.equals(diagnosis) ? diagnosis : mark + "; " + diagnosis;
    }

    /// As the other `status`, but a group with a member at fault does not read as healthy.
    public static String status(GroupView view, long nowMillis) {
        return isOnlyAtFault(view) ? t("diagnosis.member-at-fault") : status(view.summary(), nowMillis);
    }

    /// A few words for a group that has this listed problem.
    public static String status(GroupsView.Row row, AttentionView.Item problem, long nowMillis) {
        AttentionView.Service service = problem.details().service();
        return switch (problem.kind()) {
            case AttentionView.EXPIRING_BACKLOG, AttentionView.REMOVED_UNREAD -> {
                String mark = UnreadText.mark(row.diagnosis(), nowMillis);
                yield mark.isEmpty() ? t("diagnosis.lost-messages") : mark;
            }
            case AttentionView.DEAD_LETTERS ->
                t("diagnosis.dead-letters", Objects.requireNonNullElse(row.deadLetters(), 0L));
            case AttentionView.DROPPED_BACKLOG -> t("diagnosis.lost-messages");
            case IncidentKinds.DUPLICATE_WORK,
                    IncidentKinds.NO_ACKS,
                    IncidentKinds.RETRY_LOOP,
                    IncidentKinds.CRASH_LOOP,
                    IncidentKinds.REJECTIONS,
                    IncidentKinds.HOARDING -> t("diagnosis." + problem.kind(), culprit(service));
            default -> service == null ? diagnosis(row.diagnosis(), nowMillis) : t("diagnosis.member-at-fault");
        };
    }

    private static String culprit(AttentionView.@Nullable Service service) {
        if (service == null || service.instances().isEmpty()) {
            return t("diagnosis.member");
        }
        return service.instances().size() == 1 ? service.instances().getFirst() : service.name();
    }

    /// Whether a member is at fault, although the lag shows nothing wrong.
    private static boolean isOnlyAtFault(GroupView view) {
        return !view.causes().isEmpty() && !view.summary().diagnosis().kind().needsSomebody();
    }

    /// Such as `37 late acks, 2 rejections`; a dash if they are unknown.
    public static String failures(@Nullable MemberCounts counts) {
        if (counts == null) {
            return Figures.UNKNOWN;
        }
        String text = Stream.of(
                        Map.entry("late", counts.lateAcks()),
                        Map.entry("rejected", counts.rejections()),
                        Map.entry("disconnected", counts.disconnections()),
                        Map.entry("repeated", counts.repeatedDeliveries()))
                .filter(count -> count.getValue() > 0)
                .map(count -> t("group.failures." + count.getKey(), Figures.count(count.getValue()), count.getValue()))
                .collect(Collectors.joining(", "));
        return text.isEmpty() ? t("group.failures.none") : text;
    }

    /// The lag, marked as a lower bound if a partition did not respond.
    public static String lag(GroupsView.Row row) {
        return (row.hasLowerBounds() ? "≥ " : "") + Figures.count(row.lag());
    }

    /// The trend, followed by the time to catch up if there is a backlog.
    public static String outlook(GroupsView.Row row) {
        if (row.trendPerSecond() == null) {
            return t("group.outlook.unknown");
        }
        if (row.caughtUpInMillis() != null) {
            return t("group.outlook.estimate", trend(row), catchUp(row));
        }
        return CatchUp.NOT_AT_THIS_RATE.equals(row.catchUp()) ? t("group.outlook.never", trend(row)) : trend(row);
    }

    /// `≈ 40 s (33–50 s)`, `not at this rate`, or a dash if there is no backlog or no estimate.
    public static String catchUp(GroupsView.Row row) {
        CatchUp range = row.catchUp();
        if (row.caughtUpInMillis() == null) {
            return CatchUp.NOT_AT_THIS_RATE.equals(range) ? t("group.catch-up.never") : Figures.UNKNOWN;
        }
        EstimateUnit unit = EstimateUnit.of(row.caughtUpInMillis());
        String estimate = unit.format(row.caughtUpInMillis());
        if (range == null
                || range.lowMillis() == null
                || range.highMillis() == null
                || unit.number(range.lowMillis()).equals(unit.number(range.highMillis()))) {
            return t("group.catch-up.about", estimate);
        }
        return t("group.catch-up.range", estimate, unit.number(range.lowMillis()), unit.format(range.highMillis()));
    }

    /// Where the lag is going.
    public static String trend(GroupsView.Row row) {
        Double trend = row.trendPerSecond();
        if (trend == null) {
            return Figures.UNKNOWN;
        }
        if (direction(row) == 0) {
            return t(row.lag() == 0 && !row.hasLowerBounds() ? "group.trend.none" : "group.trend.steady");
        }
        if (trend > 0) {
            return t("group.trend.rising", Figures.rate(trend));
        }
        return t("group.trend.falling", Figures.rate(-trend));
    }

    /// 1 for a lag that grows, -1 for one that shrinks, 0 for neither or when it is not known.
    public static int direction(GroupsView.Row row) {
        Double trend = row.trendPerSecond();
        return trend == null ? 0 : (int) Math.signum(trend);
    }

    /// What damaged messages mean for the group; empty if there are none.
    public static String damage(List<GroupView.Damage> partitions) {
        List<String> sentences = new ArrayList<>();
        for (GroupView.Damage damage : partitions) {
            if (damage.skippedCount() > 0) {
                List<Long> all = damage.skipped();
                List<Long> latest = all.subList(Math.max(0, all.size() - SKIPPED_SHOWN_MAX), all.size());
                String sequences = latest.stream().map(String::valueOf).collect(Collectors.joining(", "));
                String more = damage.skippedCount() > latest.size() ? "…, " : "";
                sentences.add(t("group.skipped", damage.partition(), damage.skippedCount(), more + sequences));
            }
            if (damage.awaitingRepair() > 0) {
                sentences.add(t("group.awaiting.repair", damage.partition(), String.valueOf(damage.awaitingRepair())));
            }
        }
        return String.join(" ", sentences);
    }

    /// The group's filter subjects, and how many more it has.
    public static String filters(GroupView.Settings settings) {
        String listed = String.join(", ", settings.filters());
        int more = settings.filterCount() - settings.filters().size();
        return more > 0 ? t("group.filters.more", listed, more) : listed;
    }
}
