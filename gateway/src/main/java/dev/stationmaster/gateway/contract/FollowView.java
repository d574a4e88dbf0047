package dev.stationmaster.gateway.contract;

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

    /// @param text the ID, in any case; it is not found as a part of a longer word or number
    /// @param from `next` of the previous page; empty or null to start
    public record Query(String text, @Nullable String from) {
        public static final int LENGTH_MAX = 256;
    }

    /// @param messages about how many messages and dead letters there are to search; null if unknown
    /// @param restricted whether the caller's role limits the stations
    public record Scope(int stations, @Nullable Long messages, boolean restricted, long startedMillis) {}

    /// @param message its sequence is 0 if the station never stored it, as after a schema violation
    /// @param stored false if it was found as a dead letter only
    /// @param dispositionMillis when each group's disposition came about, for those groups where that is recorded
    /// @param deadLetter null unless it was found as one
    public record Hit(
            String station,
            MessagesView.Message message,
            boolean stored,
            Map<String, Long> dispositionMillis,
            @Nullable Letter deadLetter) {
        public Hit {
            dispositionMillis = Map.copyOf(dispositionMillis);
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
                    letter.deadLetter);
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
