package dev.stationmaster.gateway.attention;

import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import dev.stationmaster.gateway.contract.Diagnosis;
import dev.stationmaster.gateway.contract.GroupsView;
import dev.stationmaster.gateway.contract.KeyBlock;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.UnreadExpiry;
import dev.stationmaster.gateway.contract.UnreadRemovals;
import dev.stationmaster.gateway.watch.Picture;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Finds the consumer groups that lose unread messages, are stuck or lag. A group gets one item, for the worst of
/// these.
public final class GroupCheck implements AttentionCheck {
    private final Function<Rights, GroupsView> groups;

    /// @param groups returns the groups that a user may read
    public GroupCheck(Function<Rights, GroupsView> groups) {
        this.groups = groups;
    }

    @Override
    public String name() {
        return AttentionView.CHECK_GROUPS;
    }

    @Override
    public Result run(Picture picture, Rights rights) {
        if (!picture.isCurrent() || picture.sample().stations().isEmpty()) {
            return Result.UNKNOWN;
        }
        GroupsView view = groups.apply(rights);
        List<Item> items = view.groups().stream()
                .flatMap(row -> item(row, picture.queues().label(row.station())).stream())
                .sorted(Comparator.comparingLong(GroupCheck::expiryMillis)
                        .thenComparing(Item::count, Comparator.reverseOrder()))
                .toList();
        boolean isComplete =
                view.missing().isEmpty() && view.groups().stream().noneMatch(GroupsView.Row::hasLowerBounds);
        return new Result(items, isComplete);
    }

    private static Optional<Item> item(GroupsView.Row row, String station) {
        Diagnosis diagnosis = row.diagnosis();
        UnreadExpiry expiry = diagnosis.expiry();
        if (expiry != null) {
            String problem = "is about to lose " + ItemText.count(expiry.messages(), "unread message");
            return item(
                    row, station, AttentionView.EXPIRING_BACKLOG, AttentionView.CRITICAL, problem, expiry.messages());
        }
        UnreadRemovals removals = diagnosis.removals();
        if (removals != null && removals.warning()) {
            long lost = removals.counts().total();
            String problem = "lost " + ItemText.count(lost, "unread message");
            return item(row, station, AttentionView.REMOVED_UNREAD, AttentionView.CRITICAL, problem, lost);
        }
        if (row.lag() == 0) {
            return Optional.empty();
        }
        String lag = ItemText.count(row.lag(), "message");
        KeyBlock block = diagnosis.keyBlock();
        if (block != null && !block.cause().equals(KeyBlock.HOT_KEY)) {
            String problem = "has a blocked key and a lag of " + lag;
            return item(row, station, AttentionView.STUCK_GROUP, AttentionView.WARNING, problem, row.lag());
        }
        return switch (diagnosis.kind()) {
            case PAUSED, NO_MEMBER, NO_PULL, ALL_IN_HAND ->
                item(
                        row,
                        station,
                        AttentionView.STUCK_GROUP,
                        AttentionView.WARNING,
                        "is stuck with a lag of " + lag,
                        row.lag());
            case SLOW_ACKS, HOT_PARTITION, FALLING_BEHIND, BEHIND ->
                item(
                        row,
                        station,
                        AttentionView.LAGGING_GROUP,
                        AttentionView.WARNING,
                        "is behind by " + lag,
                        row.lag());
            case CATCHING_UP, REDELIVERING, IDLE, KEEPS_UP, UNKNOWN, EXPIRING_UNREAD, REMOVED_UNREAD ->
                Optional.empty();
        };
    }

    private static Optional<Item> item(
            GroupsView.Row row, String station, String kind, String severity, String problem, long count) {
        return Optional.of(Item.builder(kind, severity, "Group " + row.group() + " on " + station + " " + problem + ".")
                .station(row.station())
                .group(row.group())
                .diagnosis(row.diagnosis())
                .count(count)
                .build());
    }

    /// In whole minutes, so that forecasts which fluctuate do not reorder the list each second.
    private static long expiryMillis(Item item) {
        return Optional.ofNullable(item.diagnosis())
                .map(Diagnosis::expiry)
                .map(UnreadExpiry::startMillis)
                .map(millis -> millis - millis % 60_000)
                .orElse(Long.MAX_VALUE);
    }
}
