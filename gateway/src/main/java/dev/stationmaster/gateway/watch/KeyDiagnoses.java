package dev.stationmaster.gateway.watch;

import dev.stationmaster.engine.contract.KeyOrderStatus;
import dev.stationmaster.engine.contract.KeyOrderStatus.BlockedKey;
import dev.stationmaster.gateway.contract.KeyBlock;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/// Finds the key that explains the lag of a consumer group that is ordered by key.
final class KeyDiagnoses {
    private static final int HOT_BACKLOG_MIN = 20;

    /// A hot key has this part of the waiting messages.
    private static final double HOT_SHARE = 0.2;

    private final GroupFigures group;

    KeyDiagnoses(GroupFigures group) {
        this.group = group;
    }

    /// A block that does not end by itself, and so deserves a warning before the lag is old.
    Optional<KeyBlock> stuck() {
        return longest(
                        KeyBlock.DEAD_LETTER,
                        key -> key.state() == KeyOrderStatus.State.DEAD_LETTER && key.backlog() > 0)
                .or(() -> fullLookAhead((on, _) -> on.settledPerSecond() != null && on.settledPerSecond() == 0));
    }

    /// The cause of a lag that is a problem. Many keys with equal backlogs are no cause: the members are too slow.
    Optional<KeyBlock> cause() {
        long blocked = group.partitions().stream()
                .flatMap(on -> on.consumer().keyOrder().stream())
                .mapToLong(KeyOrderStatus::blockedMessages)
                .sum();
        boolean isMostlyBlocked = 2 * blocked >= group.lag();
        return fullLookAhead(
                        (_, status) -> status.blocked().stream().anyMatch(key -> isHot(key, status.blockedMessages())))
                .or(() -> longest(KeyBlock.HOT_KEY, key -> isMostlyBlocked && isHot(key, group.lag())));
    }

    private static boolean isHot(BlockedKey key, long messages) {
        return key.backlog() >= HOT_BACKLOG_MIN && key.backlog() >= HOT_SHARE * messages;
    }

    private Optional<KeyBlock> longest(String cause, Predicate<BlockedKey> condition) {
        return group.partitions().stream()
                .flatMap(on -> on.consumer().keyOrder().stream()
                        .flatMap(status -> status.blocked().stream())
                        .filter(condition)
                        .map(key -> new KeyBlock(cause, on.partition(), key.sequence(), key.backlog())))
                .max(Comparator.comparingLong(KeyBlock::backlog));
    }

    private Optional<KeyBlock> fullLookAhead(BiPredicate<GroupFigures.OnPartition, KeyOrderStatus> condition) {
        return group.partitions().stream()
                .flatMap(on -> on.consumer().keyOrder().stream()
                        .filter(status -> status.isLookAheadFull() && condition.test(on, status))
                        .map(status -> fullLookAhead(on.partition(), status)))
                .max(Comparator.comparingLong(KeyBlock::backlog));
    }

    private static KeyBlock fullLookAhead(int partition, KeyOrderStatus status) {
        return status.blocked().stream()
                .findFirst()
                .map(key -> new KeyBlock(KeyBlock.LOOK_AHEAD_FULL, partition, key.sequence(), key.backlog()))
                .orElseGet(() -> new KeyBlock(KeyBlock.LOOK_AHEAD_FULL, partition, 0, 0));
    }
}
