package dev.stationmaster.gateway.contract;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// `GET /api/console/groups/{station}/{group}/order`: the deliveries to a consumer group, and what they say of
/// its order.
/// In the mode `WATCHED`, a request starts the recording.
///
/// @param recording whether deliveries are on record at all
/// @param sinceMillis when the record begins, since 1970; null while there is none
/// @param deliveries that the guarantee rests on
/// @param members that got them
/// @param maxAckPending how many messages of a partition may be out; -1 for any number
/// @param counts findings by kind
/// @param findings the newest thousand, oldest first
/// @param otherGroups that read the station too: order holds in each of them, not between them
/// @param keys null unless a key was requested or the group is ordered by one, and from an earlier release
/// @param keyGuarantee null unless the group is ordered by key. `guarantee`, which is about whole partitions, is then
///     `UNKNOWN` or `BROKEN`, and the findings compare the messages of one key
public record OrderView(
        Recording recording,
        @Nullable Long sinceMillis,
        Guarantee guarantee,
        long deliveries,
        int members,
        long maxAckPending,
        Map<OrderFinding.Kind, Long> counts,
        List<OrderFinding> findings,
        List<Lane> lanes,
        List<Hole> holes,
        List<String> otherGroups,
        @Nullable KeySample keys,
        @Nullable KeyGuarantee keyGuarantee) {

    /// Marks of each lane, unless the request asks for another number.
    public static final int MARKS_DEFAULT = 400;

    /// Marks of all lanes together.
    public static final int MARKS_MAX = 20_000;

    /// Without keys, which [#toBuilder] sets.
    public OrderView(
            Recording recording,
            @Nullable Long sinceMillis,
            Guarantee guarantee,
            long deliveries,
            int members,
            long maxAckPending,
            Map<OrderFinding.Kind, Long> counts,
            List<OrderFinding> findings,
            List<Lane> lanes,
            List<Hole> holes,
            List<String> otherGroups) {
        this(
                recording,
                sinceMillis,
                guarantee,
                deliveries,
                members,
                maxAckPending,
                counts,
                findings,
                lanes,
                holes,
                otherGroups,
                null,
                null);
    }

    public Builder toBuilder() {
        return new Builder(this);
    }

    /// Changes fields of a view.
    public static final class Builder {
        private final OrderView base;
        private List<OrderFinding> findings;
        private List<Lane> lanes;
        private @Nullable KeySample keys;
        private @Nullable KeyGuarantee keyGuarantee;

        private Builder(OrderView base) {
            this.base = base;
            this.findings = base.findings;
            this.lanes = base.lanes;
            this.keys = base.keys;
            this.keyGuarantee = base.keyGuarantee;
        }

        public Builder findings(List<OrderFinding> value) {
            findings = value;
            return this;
        }

        public Builder lanes(List<Lane> value) {
            lanes = value;
            return this;
        }

        public Builder keys(@Nullable KeySample value) {
            keys = value;
            return this;
        }

        public Builder keyGuarantee(@Nullable KeyGuarantee value) {
            keyGuarantee = value;
            return this;
        }

        public OrderView build() {
            return new OrderView(
                    base.recording,
                    base.sinceMillis,
                    base.guarantee,
                    base.deliveries,
                    base.members,
                    base.maxAckPending,
                    base.counts,
                    findings,
                    lanes,
                    base.holes,
                    base.otherGroups,
                    keys,
                    keyGuarantee);
        }
    }

    /// When a station's deliveries are recorded.
    public enum Recording {
        OFF,
        /// While somebody looks, and a little longer.
        WATCHED,
        /// The default.
        ALWAYS
    }

    /// One partition.
    ///
    /// @param marks the newest deliveries, old to new
    /// @param waiting messages that are not delivered yet
    /// @param earlier recorded deliveries before the first mark
    public record Lane(int partition, List<Mark> marks, long waiting, long earlier) {
        public Lane(int partition, List<Mark> marks, long waiting) {
            this(partition, marks, waiting, 0);
        }

        public Lane {
            marks = List.copyOf(marks);
        }
    }

    /// One delivery.
    ///
    /// @param settlement null unless the outcome is `SETTLED` or `GIVEN_UP`, and from an earlier release
    /// @param key of the message, `""` if it has none; null if it was not read
    public record Mark(
            long sequence,
            int deliveries,
            String member,
            long atMillis,
            Outcome outcome,
            @Nullable Settlement settlement,
            @Nullable String key) {
        /// A delivery without a key. New code uses [#builder].
        public Mark(
                long sequence,
                int deliveries,
                String member,
                long atMillis,
                Outcome outcome,
                @Nullable Settlement settlement) {
            this(sequence, deliveries, member, atMillis, outcome, settlement, null);
        }

        /// A delivery without a settlement. New code uses [#builder].
        public Mark(long sequence, int deliveries, String member, long atMillis, Outcome outcome) {
            this(sequence, deliveries, member, atMillis, outcome, null);
        }

        public static Builder builder(long sequence, int deliveries, String member, long atMillis) {
            return new Builder(new Mark(sequence, deliveries, member, atMillis, Outcome.IN_HAND, null));
        }

        public Builder toBuilder() {
            return new Builder(this).outcome(outcome).settlement(settlement).key(key);
        }

        /// The delivery is unacknowledged unless an outcome is set.
        public static final class Builder {
            private final Mark delivery;
            private Outcome outcome = Outcome.IN_HAND;
            private @Nullable Settlement settlement;
            private @Nullable String key;

            private Builder(Mark delivery) {
                this.delivery = delivery;
            }

            public Builder outcome(Outcome value) {
                outcome = value;
                return this;
            }

            public Builder settlement(@Nullable Settlement value) {
                settlement = value;
                return this;
            }

            public Builder key(@Nullable String value) {
                key = value;
                return this;
            }

            public Mark build() {
                return new Mark(
                        delivery.sequence,
                        delivery.deliveries,
                        delivery.member,
                        delivery.atMillis,
                        outcome,
                        settlement,
                        key);
            }
        }
    }

    /// When a message was acknowledged or given up.
    ///
    /// @param order ascends with the settlements of one lane in one response, also within a millisecond
    public record Settlement(long atMillis, int order) {}

    public enum Outcome {
        IN_HAND,
        SETTLED,
        /// The member gave it back, or did not answer in time, and it was or will be delivered again.
        AGAIN,
        /// It became a dead letter, or was given up where there are none.
        GIVEN_UP
    }

    /// A time of which nothing is known.
    ///
    /// @param fromNode that had the record before, as far as it was read
    /// @param toNode whose record begins after it; the same one when it had no room for all
    public record Hole(int partition, long fromMillis, long untilMillis, int fromNode, int toNode) {}

    public OrderView {
        findings = List.copyOf(findings);
        lanes = List.copyOf(lanes);
        holes = List.copyOf(holes);
        otherGroups = List.copyOf(otherGroups);
    }
}
