package dev.stationmaster.gateway.contract;

import dev.stationmaster.engine.contract.AmqpDeath;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// `POST /api/console/follow`: one page of the search for an ID in all stations that the caller may read.
///
/// @param hits newest first. A message and its dead letter are two hits, which [#plus] joins
/// @param next pass it as `from` to continue; null when the search is complete
/// @param searched messages and dead letters that this page looked at
/// @param scope only on the first page
/// @param gaps what could not be searched. Removed messages are reported on the last page
public record FollowView(
        List<Hit> hits,
        @Nullable String next,
        long searched,
        @Nullable Scope scope,
        List<Gap> gaps) {
    /// A search before its first page.
    public static final FollowView START = new FollowView(List.of(), "", 0, null, List.of());

    /// @param text the ID, in any case; it is not found as a part of a longer word or number. A whole `traceparent`
    ///     stands for its trace ID
    /// @param from `next` of the previous page; empty or null to start
    public record Query(String text, @Nullable String from) {
        public static final int LENGTH_MAX = 256;
    }

    /// @param messages about how many messages and dead letters there are to search; null if unknown
    /// @param restricted whether the caller's role limits the stations
    /// @param received how many messages each station has ever stored, where that is known
    public record Scope(
            int stations, @Nullable Long messages, boolean restricted, long startedMillis, Map<String, Long> received) {
        public Scope {
            // Absent in the JSON of release 0.5.0.
            received = received == null ? Map.of() : Map.copyOf(received);
        }

        /// Without `received`.
        public Scope(int stations, @Nullable Long messages, boolean restricted, long startedMillis) {
            this(stations, messages, restricted, startedMillis, Map.of());
        }

        public Scope withReceived(Map<String, Long> counts) {
            return new Scope(stations, messages, restricted, startedMillis, counts);
        }
    }

    /// The recorded deliveries of a message to one group.
    ///
    /// @param rejected those that a member rejected or acknowledged negatively
    public record Deliveries(int count, int rejected) {}

    /// @param message its sequence is 0 if the station never stored it, as after a schema violation
    /// @param stored false if it was found as a dead letter only
    /// @param dispositionMillis when each group's disposition came about, for those groups where that is recorded
    /// @param deadLetter null unless it was found as one
    /// @param deliveries by group, for those groups where they are recorded
    /// @param resends of its dead letter, oldest first
    /// @param death null unless an AMQP queue has dead-lettered it
    public record Hit(
            String station,
            MessagesView.Message message,
            boolean stored,
            Map<String, Long> dispositionMillis,
            @Nullable Letter deadLetter,
            Map<String, Deliveries> deliveries,
            List<ResendAttemptsView.Attempt> resends,
            @Nullable AmqpDeath death) {
        public Hit {
            dispositionMillis = Map.copyOf(dispositionMillis);
            // Absent in the JSON of release 0.5.0.
            deliveries = deliveries == null ? Map.of() : Map.copyOf(deliveries);
            resends = resends == null ? List.of() : List.copyOf(resends);
        }

        /// Without `deliveries`, `resends` and `death`.
        public Hit(
                String station,
                MessagesView.Message message,
                boolean stored,
                Map<String, Long> dispositionMillis,
                @Nullable Letter deadLetter) {
            this(station, message, stored, dispositionMillis, deadLetter, Map.of(), List.of(), null);
        }

        public Builder toBuilder() {
            return new Builder(this);
        }

        /// Changes fields of a hit.
        public static final class Builder {
            private final Hit base;
            private MessagesView.Message message;
            private Map<String, Deliveries> deliveries;
            private List<ResendAttemptsView.Attempt> resends;
            private @Nullable AmqpDeath death;

            private Builder(Hit base) {
                this.base = base;
                this.message = base.message;
                this.deliveries = base.deliveries;
                this.resends = base.resends;
                this.death = base.death;
            }

            public Builder message(MessagesView.Message value) {
                message = value;
                return this;
            }

            public Builder deliveries(Map<String, Deliveries> value) {
                deliveries = value;
                return this;
            }

            public Builder resends(List<ResendAttemptsView.Attempt> value) {
                resends = value;
                return this;
            }

            public Builder death(@Nullable AmqpDeath value) {
                death = value;
                return this;
            }

            public Hit build() {
                return new Hit(
                        base.station,
                        message,
                        base.stored,
                        base.dispositionMillis,
                        base.deadLetter,
                        deliveries,
                        resends,
                        death);
            }
        }

        /// Equal for a message and its dead letter.
        public String key() {
            return deadLetter != null && message.sequence() == 0
                    ? "letter " + deadLetter.id()
                    : station + " " + message.partition() + ":" + message.sequence();
        }

        private Hit join(Hit other) {
            Hit letter = stored ? other : this;
            Hit original = stored ? this : other;
            Map<String, Long> times = new HashMap<>(letter.dispositionMillis);
            times.putAll(original.dispositionMillis);
            Map<String, Deliveries> counts = new HashMap<>(original.deliveries);
            counts.putAll(letter.deliveries);
            Map<String, MessagesView.Delivery> groups = new LinkedHashMap<>();
            Stream.concat(original.message.delivery().stream(), letter.message.delivery().stream())
                    .forEach(delivery -> groups.put(delivery.group(), delivery));
            return new Hit(
                    station,
                    original.message.toBuilder()
                            .delivery(List.copyOf(groups.values()))
                            .build(),
                    original.stored,
                    times,
                    letter.deadLetter,
                    counts,
                    letter.resends,
                    original.death);
        }
    }

    /// @param reason `""` if none was given
    public record Letter(long id, String reason) {}

    /// @param cause `unavailable`, `damaged`, `consumed` (removed once acknowledged), `removed` (by retention or by a
    ///     user), `compressed` (only the headers were searched) or `dead-letters` (they could not be read); later
    ///     releases may add others
    /// @param station `""` for all
    /// @param partition 0 for any
    /// @param beforeMillis only messages stored before this time are affected; null if any may be
    public record Gap(
            String cause,
            String station,
            int partition,
            @Nullable Long beforeMillis) {
        public static final String UNAVAILABLE = "unavailable";
        public static final String DAMAGED = "damaged";
        public static final String CONSUMED = "consumed";
        public static final String REMOVED = "removed";
        public static final String DEAD_LETTERS = "dead-letters";
        public static final String COMPRESSED = "compressed";

        private Gap wider(Gap other) {
            return beforeMillis == null || (other.beforeMillis != null && beforeMillis >= other.beforeMillis)
                    ? this
                    : other;
        }
    }

    public FollowView {
        hits = hits.stream()
                .sorted(Comparator.comparingLong((Hit hit) -> hit.message().storedMillis())
                        .thenComparingLong(hit -> hit.message().sequence())
                        .reversed())
                .toList();
        Map<Gap, Gap> byPlace = new LinkedHashMap<>();
        gaps.forEach(gap -> byPlace.merge(new Gap(gap.cause, gap.station, gap.partition, null), gap, Gap::wider));
        gaps = List.copyOf(byPlace.values());
    }

    /// The result so far, after the next page.
    public FollowView plus(FollowView page) {
        Map<String, Hit> all = new LinkedHashMap<>();
        Stream.concat(hits.stream(), page.hits.stream()).forEach(hit -> all.merge(hit.key(), hit, Hit::join));
        return new FollowView(
                List.copyOf(all.values()),
                page.next,
                searched + page.searched,
                scope == null ? page.scope : scope,
                Stream.concat(gaps.stream(), page.gaps.stream()).toList());
    }

    /// Whether a message after the newest hit, or any message if there is no hit, may have been missed.
    public boolean mayMissLater() {
        long lastMillis = hits.isEmpty() ? 0 : hits.getFirst().message().storedMillis();
        return next != null
                || gaps.stream().anyMatch(gap -> gap.beforeMillis() == null || gap.beforeMillis() > lastMillis);
    }
}
