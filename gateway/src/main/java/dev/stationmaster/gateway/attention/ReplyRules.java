package dev.stationmaster.gateway.attention;

import dev.stationmaster.engine.contract.AmqpReplay;
import dev.stationmaster.engine.contract.ClientInfo;
import dev.stationmaster.engine.contract.MemberEvidence.Episode;
import dev.stationmaster.engine.contract.MemberEvidence.MemberState;
import dev.stationmaster.gateway.attention.ObservedGroup.Member;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import dev.stationmaster.gateway.contract.IncidentKinds;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.watch.Phrases;
import dev.stationmaster.gateway.watch.QueuedLetters;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the services that acknowledge too late, or reject their messages.
///
/// @param storedLetters the dead letters of the group's station in the database
record ReplyRules(ObservedGroup group, long storedLetters, QueuedLetters queuedLetters, Rights rights) {
    private static final int OCCURRENCES_MIN = 3;

    /// One pause, such as the machine's sleep, makes many acks late at once. A fault lasts.
    private static final long LATE_FOR_MILLIS_MIN = 10_000;

    /// Rejections that leave no dead letter are listed from this many, if they are half of the replies.
    private static final int DISCARDS_MIN = 10;

    /// The sum of the episodes of a service's connections.
    private record Total(
            List<Member> members,
            long count,
            long queued,
            long retried,
            long replies,
            long firstMillis,
            long lastMillis,
            long longestMillis) {
        ClientInfo client() {
            return members.getFirst().client();
        }
    }

    Stream<Item> items() {
        return Stream.concat(
                        totals(MemberState::lateAcks).filter(this::isLate).map(this::duplicateWork),
                        totals(MemberState::rejections)
                                .filter(this::isRejecting)
                                .map(this::rejections))
                .map(Item.Builder::build);
    }

    private Stream<Total> totals(Function<MemberState, @Nullable Episode> part) {
        return ObservedGroup.byService(
                        group.members().stream().filter(member -> part.apply(member.state()) != null), Member::client)
                .stream()
                .map(members -> {
                    List<Episode> all = members.stream()
                            .map(member -> Objects.requireNonNull(part.apply(member.state())))
                            .toList();
                    return new Total(
                            members,
                            all.stream().mapToLong(Episode::count).sum(),
                            all.stream().mapToLong(Episode::queued).sum(),
                            all.stream().mapToLong(Episode::retried).sum(),
                            all.stream().mapToLong(Episode::replies).sum(),
                            all.stream().mapToLong(Episode::firstMillis).min().orElse(0),
                            all.stream().mapToLong(Episode::lastMillis).max().orElse(0),
                            all.stream().mapToLong(Episode::longestMillis).max().orElse(0));
                })
                .filter(total -> total.count >= OCCURRENCES_MIN);
    }

    /// An ack wait that has been lengthened enough ends the problem.
    private boolean isLate(Total late) {
        return MemberRemedies.hasAckWait(late.client())
                && late.longestMillis >= group.ackWaitMillis()
                && late.lastMillis - late.firstMillis >= Math.min(group.ackWaitMillis(), LATE_FOR_MILLIS_MIN);
    }

    private Item.Builder duplicateWork(Total late) {
        long ackWait = group.ackWaitMillis();
        long workMillis = late.members.stream()
                .mapToLong(member -> member.state().workMillis())
                .max()
                .orElse(0);
        String predicate =
                "acknowledges too late: " + ItemText.count(late.count, "message") + " of " + group.place(late.client())
                        + " had been delivered again by then, to be processed twice. It took up to "
                        + Phrases.span(late.longestMillis)
                        + ", and the ack wait is " + Phrases.span(ackWait) + ".";
        long enoughSeconds = Math.ceilDiv(2 * late.longestMillis, 1_000);
        boolean isPush = !late.members.getFirst().consumer().pushSubject().isEmpty();
        Item.Builder item = item(IncidentKinds.DUPLICATE_WORK, late, predicate);
        // Otherwise single messages or pauses take too long, which a smaller batch would not change.
        boolean isBatchTooLarge = late.queued == late.count && workMillis < ackWait;
        boolean isRare = 2 * late.count < late.replies;
        return isBatchTooLarge
                ? item.remedy(
                        MemberRemedies.forLargeBatch(
                                late.client(), Math.max(1, ackWait / Math.max(2, 2 * workMillis)), isPush),
                        group.command("info"))
                : item.remedy(
                        MemberRemedies.forSlowWork(late.client(), enoughSeconds)
                                + (isRare ? MemberRemedies.UNLESS_PAUSED : ""),
                        group.command("edit", "--ack-wait=" + enoughSeconds + "s"));
    }

    /// Dead letters that are gone have been dealt with, or a retry queue has taken them. A service may discard messages
    /// on purpose, but does not retry them first.
    private boolean isRejecting(Total rejected) {
        boolean discardsMost = rejected.count >= DISCARDS_MIN && 2 * rejected.count >= rejected.replies;
        return storedLetters + queued() >= OCCURRENCES_MIN
                || (!group.keepsDeadLetters() && (discardsMost || rejected.retried >= OCCURRENCES_MIN));
    }

    private long queued() {
        return queuedLetters.count(group.station(), group.figures().name());
    }

    private Item.Builder rejections(Total rejected) {
        List<String> queues = queuedLetters.causes(group.station()).stream()
                .map(QueuedLetters.Cause::holder)
                .filter(holder -> rights.mayRead(holder.station()))
                .map(AmqpReplay.Queue::name)
                .distinct()
                .toList();
        String predicate = "rejected " + ItemText.count(rejected.count, "message") + " of "
                + group.place(rejected.client()) + (queues.isEmpty() ? "" : " into " + Phrases.some(queues))
                + (rejected.retried == rejected.count ? ", each after several deliveries." : ".");
        Item.Builder item = item(IncidentKinds.REJECTIONS, rejected, predicate);
        if (storedLetters + queued() == 0) {
            return item.remedy(
                    "No dead letters are kept of them, so look for the reason in the service's log.",
                    group.command("info"));
        }
        return item.remedy(
                "Inspect the dead letters, then resend them.", "dls", "ls", "--station=" + group.station(), "--causes");
    }

    private Item.Builder item(String kind, Total total, String predicate) {
        return group.item(kind, total.members.stream().map(Member::client).toList(), predicate, rights)
                .count(total.count)
                .sinceMillis(total.firstMillis)
                .latestMillis(total.lastMillis)
                .dismissible(rights.mayWrite(group.station()));
    }
}
