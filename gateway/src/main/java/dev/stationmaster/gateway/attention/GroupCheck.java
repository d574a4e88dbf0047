package dev.stationmaster.gateway.attention;

import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import dev.stationmaster.gateway.contract.Diagnosis;
import dev.stationmaster.gateway.contract.GroupsView;
import dev.stationmaster.gateway.contract.KeyBlock;
import dev.stationmaster.gateway.contract.RemovalCause;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.UnreadExpiry;
import dev.stationmaster.gateway.watch.Picture;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Finds the consumer groups that lose unread messages, are stuck or lag.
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
    public List<String> kinds() {
        return List.of(
                AttentionView.EXPIRING_BACKLOG,
                AttentionView.REMOVED_UNREAD,
                AttentionView.STUCK_GROUP,
                AttentionView.LAGGING_GROUP);
    }

    @Override
    public Result run(Picture picture, Rights rights) {
        if (!picture.isCurrent() || picture.sample().stations().isEmpty()) {
            return Result.UNKNOWN;
        }
        GroupsView view = groups.apply(rights);
        List<Item> items = view.groups().stream()
                .flatMap(row -> items(row, picture, rights))
                .sorted(Comparator.comparingLong(GroupCheck::expiryMillis)
                        .thenComparing(Item::count, Comparator.reverseOrder()))
                .toList();
        boolean isComplete =
                view.missing().isEmpty() && view.groups().stream().noneMatch(GroupsView.Row::hasLowerBounds);
        return new Result(items, isComplete);
    }

    private static Stream<Item> items(GroupsView.Row row, Picture picture, Rights rights) {
        String station = picture.queues().label(row.station());
        return Stream.of(
                        expiring(row, station),
                        removed(row, station, rights),
                        behind(row, station, isParked(row, picture)))
                .flatMap(Optional::stream)
                .map(Item.Builder::build);
    }

    private static Optional<Item.Builder> expiring(GroupsView.Row row, String station) {
        return Optional.ofNullable(row.diagnosis().expiry()).map(expiry -> {
            String problem = "is about to lose " + ItemText.count(expiry.messages(), "unread message");
            return item(
                            row,
                            station,
                            AttentionView.EXPIRING_BACKLOG,
                            AttentionView.CRITICAL,
                            problem,
                            expiry.messages())
                    .remedy("Consume the messages, or raise the retention.", groupInfo(row));
        });
    }

    private static Optional<Item.Builder> removed(GroupsView.Row row, String station, Rights rights) {
        return Optional.ofNullable(row.diagnosis().removals())
                .filter(removals -> !removals.counts().causes().stream().allMatch(RemovalCause::isRequested))
                .map(removals -> {
                    long lost = removals.counts().total();
                    String problem = "lost " + ItemText.count(lost, "unread message");
                    return item(row, station, AttentionView.REMOVED_UNREAD, AttentionView.CRITICAL, problem, lost)
                            .latestMillis(removals.lastMillis())
                            .remedy("Raise the retention, or consume faster.", groupInfo(row))
                            .dismissible(rights.mayWrite(row.station()));
                });
    }

    /// An AMQP queue that has never delivered a message only collects them, as a dead-letter queue does.
    private static boolean isParked(GroupsView.Row row, Picture picture) {
        return row.diagnosis().kind() == Diagnosis.Kind.NO_MEMBER
                && picture.queues().of(row.station()).isPresent()
                && picture.station(row.station()).stream()
                        .flatMap(station -> station.groups().stream())
                        .filter(group -> group.name().equals(row.group()))
                        .flatMap(group -> group.partitions().stream())
                        .allMatch(on -> Objects.equals(on.consumer().deliveredConsumerSeq(), 0L));
    }

    private static Optional<Item.Builder> behind(GroupsView.Row row, String station, boolean isParked) {
        Diagnosis diagnosis = row.diagnosis();
        if (row.lag() == 0 || isParked) {
            return Optional.empty();
        }
        String lag = ItemText.count(row.lag(), "message");
        KeyBlock block = diagnosis.keyBlock();
        if (block != null && !block.cause().equals(KeyBlock.HOT_KEY)) {
            return lagging(row, station, AttentionView.STUCK_GROUP, "has a blocked key and a lag of " + lag);
        }
        return switch (diagnosis.kind()) {
            case PAUSED, NO_MEMBER, NO_PULL, ALL_IN_HAND ->
                lagging(row, station, AttentionView.STUCK_GROUP, "is stuck with a lag of " + lag);
            case SLOW_ACKS, HOT_PARTITION, FALLING_BEHIND, BEHIND ->
                lagging(row, station, AttentionView.LAGGING_GROUP, "is behind by " + lag);
            case CATCHING_UP, REDELIVERING, IDLE, KEEPS_UP, UNKNOWN, EXPIRING_UNREAD, REMOVED_UNREAD ->
                Optional.empty();
        };
    }

    private static Optional<Item.Builder> lagging(GroupsView.Row row, String station, String kind, String problem) {
        return Optional.of(item(row, station, kind, AttentionView.WARNING, problem, row.lag())
                .remedy("Check the consumers of the group.", groupInfo(row)));
    }

    private static String[] groupInfo(GroupsView.Row row) {
        return new String[] {"group", "info", row.group(), "--station=" + row.station()};
    }

    private static Item.Builder item(
            GroupsView.Row row, String station, String kind, String severity, String problem, long count) {
        return Item.builder(kind, severity, "Group " + row.group() + " on " + station + " " + problem + ".")
                .station(row.station())
                .group(row.group())
                .diagnosis(row.diagnosis())
                .count(count);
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
