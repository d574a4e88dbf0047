package dev.stationmaster.gateway.watch;

import dev.stationmaster.gateway.contract.Diagnosis;
import dev.stationmaster.gateway.contract.Diagnosis.Kind;
import dev.stationmaster.gateway.contract.KeyBlock;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Diagnoses one consumer group. A group that is being consumed gets a warning only if its lag grows or is old; ack
/// times and the distribution over partitions then explain why.
final class Diagnoses {
    /// Clients pull at least this often.
    private static final long PULL_SILENCE_MILLIS = 35_000;

    /// The same for members with no unacknowledged messages, once the lag is a problem.
    private static final long IDLE_SILENCE_MILLIS = 10_000;

    /// A client without a row in the database counts as disconnected after this much silence.
    private static final long GONE_MILLIS = 5_000;

    private static final double SLOW_ACK_MILLIS = 250;

    /// A member that is this many times slower than another is the cause, wherever the lag is.
    private static final double OUTLIER_FACTOR = 3;

    private static final int HOT_LAG_MIN = 100;
    private static final double HOT_SHARE = 0.8;

    private final GroupFigures group;
    private final ConnectedMembers members;
    private final LagState lag;
    private final long nowMillis;

    /// @param member `""` for a client without a name
    private record AckTime(String member, double millis) {}

    Diagnoses(GroupFigures group, ConnectedMembers members, LagState lag, long nowMillis) {
        this.group = group;
        this.members = members;
        this.lag = lag;
        this.nowMillis = nowMillis;
    }

    Diagnosis diagnose() {
        if (group.pausedMillis() > 0) {
            return Diagnosis.of(Kind.PAUSED).messages(group.lag()).time(nowMillis + group.pausedMillis());
        }
        if (group.isDelaying()) {
            return Diagnosis.of(Kind.KEEPS_UP);
        }
        if (group.isOfflineSession()) {
            return group.isPartial()
                    ? Diagnosis.of(Kind.UNKNOWN)
                    : Diagnosis.of(Kind.IDLE).messages(group.lag()).time(group.offlineSinceMillis());
        }
        if (group.lag() > 0 && !isConsumed()) {
            return notConsumed();
        }
        if (group.isPartial()) {
            return Diagnosis.of(Kind.UNKNOWN);
        }
        if (awaitsDeadLetters()) {
            return Diagnosis.of(Kind.BEHIND)
                    .messages(group.lag())
                    .time(lag.ageMillis())
                    .withBrokerCause(Diagnosis.DEAD_LETTER_BACKLOG);
        }
        KeyDiagnoses keys = new KeyDiagnoses(group);
        Optional<KeyBlock> stuck = keys.stuck();
        if (stuck.isPresent()) {
            return behind().withKeyBlock(stuck.get());
        }
        if (isAtAckLimit() && (lag.isProblem() || isZero(group.settledPerSecond()))) {
            return Diagnosis.of(Kind.ALL_IN_HAND).messages(group.ackPending());
        }
        // A failing message is old until it becomes a dead letter, without delaying the others.
        boolean isOnlyRetrying = group.redelivered() > 0 && lag.isSmall();
        boolean isBehindLongJob = group.reportsProgress() && lag.isSmall();
        if (!lag.isProblem() || isOnlyRetrying || isBehindLongJob) {
            return healthy();
        }
        return keys.cause().map(behind()::withKeyBlock).orElseGet(this::cause);
    }

    /// Push consumers never pull, so deliveries and acks count too.
    private boolean isConsumed() {
        // The silence before a member connected is not that member's.
        if (members.areAllNew(nowMillis, IDLE_SILENCE_MILLIS)) {
            return true;
        }
        boolean isIdle = group.ackPending() == 0;
        long limit = PULL_SILENCE_MILLIS;
        if (members.count(group) == 0 && (isIdle || lag.isProblem())) {
            limit = GONE_MILLIS;
        } else if (isIdle && lag.isProblem()) {
            limit = IDLE_SILENCE_MILLIS;
        }
        return group.waiting() > 0 || group.reportsProgress() || nowMillis - group.lastSeenMillis() < limit;
    }

    private Diagnosis notConsumed() {
        if (members.count(group) == 0) {
            return Diagnosis.of(Kind.NO_MEMBER).messages(group.lag()).time(group.lastSeenMillis());
        }
        Diagnosis diagnosis = Diagnosis.of(Kind.NO_PULL).messages(group.lag()).time(group.lastPullMillis());
        return members.names().size() == 1 ? diagnosis.by(members.names().getFirst()) : diagnosis;
    }

    private boolean awaitsDeadLetters() {
        return group.partitions().stream()
                .map(GroupFigures.OnPartition::consumer)
                .filter(consumer -> consumer.undelivered() > 0)
                .anyMatch(consumer ->
                        consumer.delivery() != null && consumer.delivery().awaitsDeadLetters());
    }

    /// A limit of 1 is strict order, where reaching it is normal.
    private boolean isAtAckLimit() {
        long limit = group.maxAckPending();
        return group.partitions().stream()
                .map(GroupFigures.OnPartition::consumer)
                .filter(consumer -> consumer.undelivered() > 0)
                .anyMatch(consumer -> (limit > 1 && consumer.ackPending() >= limit)
                        || (consumer.delivery() != null && consumer.delivery().atRetryLimit()));
    }

    private Diagnosis cause() {
        List<AckTime> times = ackTimes();
        boolean isSlow = !times.isEmpty() && explainsLag(times.getLast());
        boolean isOutlier = isSlow
                && times.size() > 1
                && times.getLast().millis() >= OUTLIER_FACTOR * times.getFirst().millis();
        Optional<Diagnosis> hot = hotPartition();
        if (hot.isPresent() && !isOutlier) {
            return hot.get();
        }
        if (isSlow) {
            AckTime slowest = times.getLast();
            Diagnosis slow =
                    Diagnosis.of(Kind.SLOW_ACKS).messages(group.ackPending()).time(Math.round(slowest.millis()));
            return slowest.member().isEmpty() ? slow : slow.by(slowest.member());
        }
        return behind();
    }

    private Diagnosis behind() {
        return lag.isGrowing()
                ? Diagnosis.of(Kind.FALLING_BEHIND).messages(group.lag())
                : Diagnosis.of(Kind.BEHIND).messages(group.lag()).time(lag.ageMillis());
    }

    /// Ack times do not explain a few messages that have waited far longer than their processing needs.
    private boolean explainsLag(AckTime slowest) {
        return slowest.millis() >= SLOW_ACK_MILLIS
                && (lag.isGrowing() || 2 * slowest.millis() * group.lag() >= lag.ageMillis());
    }

    /// One for each connected member, the fastest first.
    private List<AckTime> ackTimes() {
        Map<String, Double> byMember = new HashMap<>();
        for (GroupFigures.OnPartition partition : group.partitions()) {
            for (GroupStats.ReaderAcks reader : partition.consumer().readerAckList()) {
                connectedName(reader).ifPresent(name -> byMember.merge(name, reader.ackMs(), Math::max));
            }
        }
        return byMember.entrySet().stream()
                .map(entry -> new AckTime(entry.getKey(), entry.getValue()))
                .sorted(Comparator.comparingDouble(AckTime::millis).thenComparing(AckTime::member))
                .toList();
    }

    /// A NATS client counts as connected while it keeps acknowledging at about its usual pace.
    private Optional<String> connectedName(GroupStats.ReaderAcks reader) {
        if (!reader.connection().isEmpty()) {
            return members.namesOn(reader.connection());
        }
        boolean isActive = reader.lastAckAgoMs() < GONE_MILLIS + 2 * reader.ackMs();
        return isActive ? Optional.of(reader.name()) : Optional.empty();
    }

    private Optional<Diagnosis> hotPartition() {
        if (group.partitions().size() < 2 || group.lag() < HOT_LAG_MIN) {
            return Optional.empty();
        }
        return group.partitions().stream()
                .filter(partition -> partition.consumer().lag() >= HOT_SHARE * group.lag())
                .findFirst()
                .map(hot -> Diagnosis.of(Kind.HOT_PARTITION)
                        .messages(hot.consumer().lag())
                        .at(hot.partition()));
    }

    private Diagnosis healthy() {
        if (lag.isDraining()) {
            return Diagnosis.of(Kind.CATCHING_UP).messages(group.lag());
        }
        if (group.redelivered() > 0) {
            return Diagnosis.of(Kind.REDELIVERING).messages(group.redelivered());
        }
        return group.lag() == 0 && isZero(group.outPerSecond())
                ? Diagnosis.of(Kind.IDLE).time(group.lastActiveMillis())
                : Diagnosis.of(Kind.KEEPS_UP);
    }

    private static boolean isZero(@Nullable Double rate) {
        return rate != null && rate == 0;
    }
}
