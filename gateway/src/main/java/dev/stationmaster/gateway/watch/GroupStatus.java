package dev.stationmaster.gateway.watch;

import dev.stationmaster.gateway.contract.CatchUp;
import dev.stationmaster.gateway.contract.Diagnosis;
import dev.stationmaster.gateway.contract.UnreadExpiry;
import dev.stationmaster.gateway.contract.UnreadRemovals;
import org.jspecify.annotations.Nullable;

/// What every view reports about the lag of a consumer group.
///
/// @param trendPerSecond null if it is not known
/// @param caughtUpInMillis null unless `catchUp` is an estimate
public record GroupStatus(
        @Nullable Double trendPerSecond, @Nullable Long caughtUpInMillis, CatchUp catchUp, Diagnosis diagnosis) {

    /// The range covers at least this fraction of the rate: an even past does not guarantee an even future.
    private static final double MARGIN_MIN = 0.2;

    /// The upper end of the range is at most five times the estimate.
    private static final double MARGIN_MAX = 0.8;

    static GroupStatus of(GroupFigures group, ConnectedMembers members, @Nullable LagTrend trend, long nowMillis) {
        LagState state = LagState.of(group, trend, nowMillis);
        Diagnosis diagnosis = new Diagnoses(group, members, state, nowMillis).diagnose();
        if (trend == null) {
            boolean isCaughtUp = group.lag() == 0 && !group.isPartial();
            return new GroupStatus(null, null, isCaughtUp ? CatchUp.NONE : CatchUp.UNKNOWN, diagnosis);
        }
        boolean isRead = switch (diagnosis.kind()) {
            case PAUSED, NO_MEMBER, NO_PULL -> false;
            default -> true;
        };
        if (!state.isDraining() || !isRead) {
            boolean isBehind = state.isBacklog() && diagnosis.kind().needsSomebody();
            CatchUp catchUp = isBehind || (!isRead && group.lag() > 0)
                    ? CatchUp.NOT_AT_THIS_RATE
                    : group.isPartial() ? CatchUp.UNKNOWN : CatchUp.NONE;
            return new GroupStatus(trend.perSecond(), null, catchUp, diagnosis);
        }
        double rate = -trend.perSecond();
        double margin = Math.clamp(trend.margin() / rate, MARGIN_MIN, MARGIN_MAX);
        long millis = Math.max(1, Math.round(1000 * trend.lag() / rate));
        return new GroupStatus(
                trend.perSecond(),
                millis,
                CatchUp.between(Math.round(millis / (1 + margin)), Math.round(millis / (1 - margin))),
                diagnosis.kind() == Diagnosis.Kind.CATCHING_UP ? diagnosis.time(millis) : diagnosis);
    }

    /// A kind that explains the lag stays, because it tells how to stop the loss. A healthy one is replaced.
    GroupStatus withUnread(@Nullable UnreadExpiry expiry, @Nullable UnreadRemovals removals) {
        Diagnosis next = diagnosis;
        if (!diagnosis.kind().needsSomebody()) {
            if (expiry != null) {
                next = Diagnosis.of(Diagnosis.Kind.EXPIRING_UNREAD).messages(expiry.messages());
            } else if (removals != null && removals.warning()) {
                next = Diagnosis.of(Diagnosis.Kind.REMOVED_UNREAD)
                        .messages(removals.counts().total());
            }
        }
        return new GroupStatus(
                trendPerSecond,
                caughtUpInMillis,
                catchUp,
                next.withExpiry(expiry).withRemovals(removals));
    }
}
