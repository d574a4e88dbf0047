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

    /// An SDK pulls on a timer, so its rate varies little. The range stays within a factor of two after rounding.
    private static final double IN_TURN_MARGIN_MAX = 0.25;

    /// @param total the trend of all readings
    /// @param drain the forecast from the steps of each partition; null if there is none
    /// @param isLeftBehind whether the total lag falls, but the members will not finish one of the partitions
    static GroupStatus of(
            GroupFigures group,
            ConnectedMembers members,
            @Nullable LagTrend total,
            DrainForecast.@Nullable Estimate drain,
            boolean isLeftBehind,
            long nowMillis) {
        LagTrend trend = total == null || drain == null ? total : total.falling(drain.perSecond(), group.lag());
        LagState state = LagState.of(group, trend, nowMillis);
        Diagnosis diagnosis = new Diagnoses(group, members, state, nowMillis).diagnose();
        if (trend == null) {
            boolean isCaughtUp = group.lag() == 0 && !group.isPartial();
            return new GroupStatus(null, null, isCaughtUp ? CatchUp.NONE : CatchUp.UNKNOWN, diagnosis);
        }
        boolean isRead = switch (diagnosis.kind()) {
            case PAUSED, NO_MEMBER, NO_PULL -> false;
            default -> !diagnosis.awaitsDeadLetters();
        };
        if (!state.isDraining() || !isRead) {
            boolean isBehind = state.isBacklog() && diagnosis.kind().needsSomebody();
            CatchUp catchUp = isBehind || (!isRead && group.lag() > 0)
                    ? CatchUp.NOT_AT_THIS_RATE
                    : group.isPartial() ? CatchUp.UNKNOWN : CatchUp.NONE;
            return new GroupStatus(trend.perSecond(), null, catchUp, diagnosis);
        }
        if (isLeftBehind) {
            return new GroupStatus(trend.perSecond(), null, CatchUp.NOT_AT_THIS_RATE, diagnosis);
        }
        DrainForecast.Estimate estimate = drain == null ? DrainForecast.Estimate.of(trend) : drain;
        double margin =
                Math.clamp(estimate.margin(), MARGIN_MIN, members.readInTurn() ? IN_TURN_MARGIN_MAX : MARGIN_MAX);
        long millis = millis(estimate.earliestSeconds());
        return new GroupStatus(
                trend.perSecond(),
                millis,
                CatchUp.between(
                        Math.round(millis / (1 + margin)), Math.round(millis(estimate.latestSeconds()) / (1 - margin))),
                diagnosis.kind() == Diagnosis.Kind.CATCHING_UP ? diagnosis.time(millis) : diagnosis);
    }

    private static long millis(double seconds) {
        return Math.max(1, Math.round(1000 * seconds));
    }

    /// A kind that explains the lag stays, because it tells how to stop the loss. A healthy one is replaced.
    GroupStatus withUnread(@Nullable UnreadExpiry expiry, @Nullable UnreadRemovals removals) {
        Diagnosis next = diagnosis;
        if (!diagnosis.kind().needsSomebody()) {
            if (expiry != null) {
                next = Diagnosis.of(Diagnosis.Kind.EXPIRING_UNREAD).messages(expiry.messages());
            } else if (removals != null && removals.warning()) {
                next = Diagnosis.of(Diagnosis.Kind.REMOVED_UNREAD)
                        .messages(removals.counts().unrequested().total());
            }
        }
        return new GroupStatus(
                trendPerSecond,
                caughtUpInMillis,
                catchUp,
                next.withExpiry(expiry).withRemovals(removals));
    }
}
