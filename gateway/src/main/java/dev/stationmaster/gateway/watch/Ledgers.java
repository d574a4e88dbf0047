package dev.stationmaster.gateway.watch;

import dev.stationmaster.gateway.contract.DispositionCounts;
import dev.stationmaster.gateway.contract.GroupLedger;
import dev.stationmaster.gateway.contract.RemovalCause;
import dev.stationmaster.gateway.contract.RemovalCounts;
import dev.stationmaster.gateway.contract.UnreadRemovals;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToLongFunction;

/// Combines the ledgers of a consumer group's partitions.
public final class Ledgers {
    /// How long a removal is a warning for a group that has read since.
    private static final long WARNING_MILLIS = Duration.ofHours(1).toMillis();

    /// The same for any other group, so that a backlog that expired at night is still reported in the morning.
    static final long UNATTENDED_WARNING_MILLIS = Duration.ofDays(1).toMillis();

    private Ledgers() {}

    /// Empty if no partition reports a ledger.
    public static Optional<GroupLedger> sum(GroupFigures group) {
        List<GroupStats.Ledger> known = group.partitions().stream()
                .map(on -> on.consumer().ledger())
                .filter(Objects::nonNull)
                .toList();
        if (known.isEmpty()) {
            return Optional.empty();
        }
        long lastRemoved = max(known, GroupStats.Ledger::lastRemovedTs);
        return Optional.of(new GroupLedger(
                max(known, GroupStats.Ledger::sinceTs),
                known.stream().allMatch(GroupStats.Ledger::sinceCreation),
                total(known, GroupStats.Ledger::offered),
                total(known, GroupStats.Ledger::acknowledged),
                total(known, GroupStats.Ledger::waiting),
                total(known, GroupStats.Ledger::inFlight),
                total(known, GroupStats.Ledger::deadLettered),
                known.stream().map(GroupStats.Ledger::removed).reduce(RemovalCounts.NONE, RemovalCounts::plus),
                lastRemoved == 0 ? null : (Long) lastRemoved,
                group.isPartial() || known.size() < group.partitions().size(),
                known.stream()
                        .map(GroupStats.Ledger::dispositions)
                        .filter(Objects::nonNull)
                        .reduce(DispositionCounts::plus)
                        .orElse(null)));
    }

    /// Empty if none are known.
    static Optional<UnreadRemovals> removals(GroupFigures group, long nowMillis) {
        return sum(group).filter(ledger -> ledger.removed().total() > 0).map(ledger -> {
            long last = Objects.requireNonNullElse(ledger.lastRemovedMillis(), ledger.sinceMillis());
            long duration = group.lastActiveMillis() > last ? WARNING_MILLIS : UNATTENDED_WARNING_MILLIS;
            boolean isRequested = ledger.removed().causes().stream().allMatch(RemovalCause::isRequested);
            return new UnreadRemovals(ledger.removed(), last, !isRequested && nowMillis - last < duration);
        });
    }

    private static long total(List<GroupStats.Ledger> ledgers, ToLongFunction<GroupStats.Ledger> count) {
        return ledgers.stream().mapToLong(count).sum();
    }

    private static long max(List<GroupStats.Ledger> ledgers, ToLongFunction<GroupStats.Ledger> time) {
        return ledgers.stream().mapToLong(time).max().orElse(0);
    }
}
