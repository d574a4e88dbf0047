package dev.stationmaster.gateway.contract;

import org.jspecify.annotations.Nullable;

/// What is going on with a consumer group, with the evidence for it.
///
/// @param count messages that the kind speaks of; null where it speaks of none
/// @param millis a duration, or for [Kind#NO_MEMBER], [Kind#NO_PULL], [Kind#IDLE] and [Kind#PAUSED] a time since
/// 1970
/// @param partition for [Kind#HOT_PARTITION]
/// @param member the connected member that is slow, is not pulling or holds most unacknowledged messages, if known
/// @param expiry with any kind; null unless retention is about to remove unread messages
/// @param removals with any kind; null unless messages are known to have been removed unread
/// @param keyBlock null unless order by key explains the lag; the kind is then [Kind#BEHIND] or [Kind#FALLING_BEHIND]
/// @param brokerCause null unless the broker itself holds messages back, as for [#DEAD_LETTER_BACKLOG]; the kind is
/// then [Kind#BEHIND]. Later releases may add causes.
public record Diagnosis(
        Kind kind,
        @Nullable Long count,
        @Nullable Long millis,
        @Nullable Integer partition,
        @Nullable String member,
        @Nullable UnreadExpiry expiry,
        @Nullable UnreadRemovals removals,
        @Nullable KeyBlock keyBlock,
        @Nullable String brokerCause) {
    /// The group makes dead letters faster than they are stored.
    public static final String DEAD_LETTER_BACKLOG = "dead-letter-backlog";

    /// Without `brokerCause`. New code starts with [#of].
    public Diagnosis(
            Kind kind,
            @Nullable Long count,
            @Nullable Long millis,
            @Nullable Integer partition,
            @Nullable String member,
            @Nullable UnreadExpiry expiry,
            @Nullable UnreadRemovals removals,
            @Nullable KeyBlock keyBlock) {
        this(kind, count, millis, partition, member, expiry, removals, keyBlock, null);
    }

    /// Without `keyBlock`. New code starts with [#of].
    public Diagnosis(
            Kind kind,
            @Nullable Long count,
            @Nullable Long millis,
            @Nullable Integer partition,
            @Nullable String member,
            @Nullable UnreadExpiry expiry,
            @Nullable UnreadRemovals removals) {
        this(kind, count, millis, partition, member, expiry, removals, null);
    }

    /// Without `expiry` and `removals`. New code starts with [#of].
    public Diagnosis(
            Kind kind,
            @Nullable Long count,
            @Nullable Long millis,
            @Nullable Integer partition,
            @Nullable String member) {
        this(kind, count, millis, partition, member, null, null);
    }

    /// A group that is being consumed gets a warning only if its lag grows or is old.
    public enum Kind {
        /// Nothing is delivered on purpose, until `millis`.
        PAUSED(true),
        /// `count` messages wait and nobody is there to read them, since `millis` as far as that is known.
        NO_MEMBER(true),
        /// Members are connected and ask for nothing, since `millis`.
        NO_PULL(true),
        /// As many messages are out as the group may have: nothing comes before one of the `count` is settled.
        ALL_IN_HAND(true),
        /// The slowest connected member needs `millis` for an ack; the group has `count` unacknowledged messages.
        SLOW_ACKS(true),
        /// One partition has `count` of the waiting messages, most of them.
        HOT_PARTITION(true),
        /// More arrives than is settled.
        FALLING_BEHIND(true),
        /// More is settled than arrives; it takes `millis` at this rate.
        CATCHING_UP(false),
        /// `count` messages are out for the second time or more.
        REDELIVERING(false),
        /// There has been nothing to read since `millis`. With a `count`, that many messages wait for an MQTT session
        /// that has been offline since then.
        IDLE(false),
        KEEPS_UP(false),
        /// The lag of `count` is not falling, and its oldest message has waited for `millis`.
        BEHIND(true),
        /// A partition did not respond.
        UNKNOWN(true),
        /// The group has no other problem, but retention is about to remove `count` unread messages; see `expiry`.
        EXPIRING_UNREAD(true),
        /// The group has no other problem, but `count` messages were removed unread, some recently; see `removals`.
        REMOVED_UNREAD(true);

        private final boolean needsSomebody;

        Kind(boolean needsSomebody) {
            this.needsSomebody = needsSomebody;
        }

        /// Whether it does not pass by itself.
        public boolean needsSomebody() {
            return needsSomebody;
        }
    }

    public static Diagnosis of(Kind kind) {
        return new Diagnosis(kind, null, null, null, null);
    }

    /// Whether the group is that of an MQTT session whose client is away, which is no problem.
    public boolean awaitsSession() {
        return kind == Kind.IDLE && count != null;
    }

    public boolean awaitsDeadLetters() {
        return DEAD_LETTER_BACKLOG.equals(brokerCause);
    }

    public Diagnosis messages(long number) {
        return new Diagnosis(kind, number, millis, partition, member, expiry, removals, keyBlock, brokerCause);
    }

    /// @param value as the kind has it; 0 for what is not known
    public Diagnosis time(long value) {
        return new Diagnosis(
                kind,
                count,
                value == 0 ? null : (Long) value,
                partition,
                member,
                expiry,
                removals,
                keyBlock,
                brokerCause);
    }

    public Diagnosis at(int number) {
        return new Diagnosis(kind, count, millis, number, member, expiry, removals, keyBlock, brokerCause);
    }

    public Diagnosis by(String name) {
        return new Diagnosis(kind, count, millis, partition, name, expiry, removals, keyBlock, brokerCause);
    }

    public Diagnosis withExpiry(@Nullable UnreadExpiry forecast) {
        return new Diagnosis(kind, count, millis, partition, member, forecast, removals, keyBlock, brokerCause);
    }

    public Diagnosis withRemovals(@Nullable UnreadRemovals removed) {
        return new Diagnosis(kind, count, millis, partition, member, expiry, removed, keyBlock, brokerCause);
    }

    public Diagnosis withKeyBlock(@Nullable KeyBlock block) {
        return new Diagnosis(kind, count, millis, partition, member, expiry, removals, block, brokerCause);
    }

    public Diagnosis withBrokerCause(String cause) {
        return new Diagnosis(kind, count, millis, partition, member, expiry, removals, keyBlock, cause);
    }
}
