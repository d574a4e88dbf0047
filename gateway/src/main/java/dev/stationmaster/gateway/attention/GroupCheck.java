package dev.stationmaster.gateway.attention;

import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import dev.stationmaster.gateway.contract.Diagnosis;
import dev.stationmaster.gateway.contract.GroupsView;
import dev.stationmaster.gateway.contract.KeyBlock;
import dev.stationmaster.gateway.contract.RemovalCause;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.UnreadExpiry;
import dev.stationmaster.gateway.contract.UnreadRemovals;
import dev.stationmaster.gateway.watch.GroupFigures;
import dev.stationmaster.gateway.watch.Picture;
import dev.stationmaster.gateway.watch.QueuedLetters;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the consumer groups that lose unread messages, are stuck or lag. Temporary groups are owed nothing.
public final class GroupCheck implements AttentionCheck {
    /// The dead letters in a queue are counted a moment after they arrive.
    private static final long COUNTING_MILLIS = 5_000;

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
        Set<String> temporary = temporaryGroups(picture);
        Set<String> deadLetterQueues = picture.queuedLetters().holders().stream()
                .map(queue -> AttentionView.subjectOf(queue.station(), queue.group()))
                .collect(Collectors.toSet());
        List<Item> items = view.groups().stream()
                .filter(row -> !temporary.contains(subject(row)))
                .flatMap(row -> items(row, picture, isParked(row, picture, deadLetterQueues), rights))
                .sorted(Comparator.comparingLong(GroupCheck::expiryMillis)
                        .thenComparing(Item::count, Comparator.reverseOrder()))
                .toList();
        boolean isComplete =
                view.missing().isEmpty() && view.groups().stream().noneMatch(GroupsView.Row::hasLowerBounds);
        return new Result(items, isComplete);
    }

    private static Set<String> temporaryGroups(Picture picture) {
        return picture.all().stream()
                .flatMap(station -> station.groups().stream()
                        .filter(GroupFigures::isTemporary)
                        .map(group -> AttentionView.subjectOf(station.name(), group.name())))
                .collect(Collectors.toSet());
    }

    private static String subject(GroupsView.Row row) {
        return AttentionView.subjectOf(row.station(), row.group());
    }

    private static Stream<Item> items(GroupsView.Row row, Picture picture, boolean isParked, Rights rights) {
        String station = picture.queues().label(row.station());
        return Stream.of(expiring(row, station), removed(row, station, rights), behind(row, station, isParked))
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
                .flatMap(UnreadRemovals::losses)
                .map(losses -> {
                    long lost = losses.counts().total();
                    String problem = "lost " + ItemText.count(lost, "unread message");
                    return item(row, station, AttentionView.REMOVED_UNREAD, AttentionView.CRITICAL, problem, lost)
                            .diagnosis(row.diagnosis().withRemovals(losses))
                            .latestMillis(losses.lastMillis())
                            .remedy(remedy(losses.counts().causes().getFirst()), groupInfo(row))
                            .dismissible(rights.mayWrite(row.station()));
                });
    }

    private static String remedy(RemovalCause cause) {
        return switch (cause) {
            case TTL -> "Raise the time to live of the messages, or consume faster.";
            case LOST -> "Check the disks, and publish the messages again.";
            case AGE, SIZE, PURGE, DELETE, RESET -> "Raise the retention, or consume faster.";
        };
    }

    /// An AMQP queue without consumers only collects messages if it holds dead letters, which have an item of their
    /// own, or has never delivered one.
    private static boolean isParked(GroupsView.Row row, Picture picture, Set<String> deadLetterQueues) {
        Diagnosis.Kind kind = row.diagnosis().kind();
        // A client that has fetched a message to look at it stays a member, and a new one is known before its pull.
        boolean isUnattended =
                kind == Diagnosis.Kind.NO_MEMBER || (kind == Diagnosis.Kind.NO_PULL && row.ackPending() == 0);
        if (!isUnattended || picture.queues().of(row.station()).isEmpty()) {
            return false;
        }
        QueuedLetters letters = picture.queuedLetters();
        Long oldest = row.oldestMillis();
        boolean isUncounted = !letters.isListed()
                || letters.unreadable().contains(row.station())
                || (oldest != null && Math.abs(picture.sample().atMillis() - oldest) < COUNTING_MILLIS);
        return isUncounted || deadLetterQueues.contains(subject(row)) || hasNeverDelivered(row, picture);
    }

    private static boolean hasNeverDelivered(GroupsView.Row row, Picture picture) {
        List<GroupFigures.OnPartition> partitions = picture.station(row.station()).stream()
                .flatMap(station -> station.groups().stream())
                .filter(group -> group.name().equals(row.group()))
                .flatMap(group -> group.partitions().stream())
                .toList();
        return !partitions.isEmpty()
                && partitions.stream()
                        .allMatch(on -> Objects.equals(on.consumer().deliveredConsumerSeq(), 0L));
    }

    private static Optional<Item.Builder> behind(GroupsView.Row row, String station, boolean isParked) {
        Diagnosis diagnosis = row.diagnosis();
        if (row.lag() == 0 || isParked) {
            return Optional.empty();
        }
        String lag = ItemText.count(row.lag(), "message");
        if (diagnosis.awaitsDeadLetters()) {
            String problem = "waits until its dead letters are stored, with a lag of " + lag;
            return Optional.of(
                    item(row, station, AttentionView.LAGGING_GROUP, AttentionView.WARNING, problem, row.lag())
                            .remedy("Check PostgreSQL, and the dead-letter station if there is one.", groupInfo(row)));
        }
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
