package dev.stationmaster.gateway.notify;

import dev.stationmaster.gateway.contract.Notice;
import dev.stationmaster.gateway.watch.GroupFigures;
import dev.stationmaster.gateway.watch.Phrases;
import dev.stationmaster.gateway.watch.Picture;
import dev.stationmaster.gateway.watch.StationFigures;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Which consumer groups are too far behind for too long, as one target means it. Guarded by its outlet.
final class Lags {
    /// Who is behind by no more than this part of what counts as lag has caught up; else a group at the limit would be
    /// told of all the time.
    private static final int CAUGHT_UP_PART = 10;

    /// After a longer gap between readings, the machine slept or its clock was set.
    private static final long GAP_MILLIS_MAX = 120_000;

    /// Every consumer group of a cluster.
    ///
    /// @param silent stations of which not everybody answered: their groups look better than they
    ///     are, or are not seen
    record Look(List<Reading> groups, Set<String> silent) {}

    /// @param lag null where it is meant to grow
    record Reading(String station, String group, @Nullable Long lag) {
        private String key() {
            return station + "\n" + group;
        }
    }

    private final Map<String, Long> behindSince = new HashMap<>();
    private final TreeSet<String> told;
    private long lastMillis;

    /// @param told groups whose lag was told before
    Lags(List<String> told) {
        this.told = new TreeSet<>(told);
    }

    /// @param isExpected tests a station and a group
    static Look of(Picture picture, BiPredicate<String, String> isExpected) {
        List<Reading> groups = new ArrayList<>();
        Set<String> silent = new HashSet<>();
        for (StationFigures station : picture.all()) {
            if (!station.isComplete()) {
                silent.add(station.name());
                continue;
            }
            for (GroupFigures group : station.groups()) {
                // It is treated as gone, so its lag counts from when its client returns.
                if (group.isOfflineSession()) {
                    continue;
                }
                groups.add(new Reading(
                        station.name(),
                        group.name(),
                        group.pausedMillis() == 0
                                        && !group.isDelaying()
                                        && !isExpected.test(station.name(), group.name())
                                ? (Long) group.lag()
                                : null));
            }
        }
        return new Look(groups, silent);
    }

    List<Notice> take(Look look, long messages, long seconds, long nowMillis) {
        if (nowMillis < lastMillis || nowMillis - lastMillis > GAP_MILLIS_MAX) {
            behindSince.clear();
        }
        lastMillis = nowMillis;
        List<Notice> notices = new ArrayList<>();
        Set<String> there = new HashSet<>();
        for (Reading reading : look.groups()) {
            there.add(reading.key());
            Long lag = reading.lag();
            if (lag != null) {
                take(reading, lag, messages, seconds, nowMillis, notices);
            }
        }
        Predicate<String> isGone =
                key -> !there.contains(key) && !look.silent().contains(key.substring(0, key.indexOf('\n')));
        behindSince.keySet().removeIf(isGone);
        told.removeIf(isGone);
        return notices;
    }

    private void take(Reading reading, long lag, long messages, long seconds, long nowMillis, List<Notice> notices) {
        String key = reading.key();
        if (lag <= messages) {
            behindSince.remove(key);
            if (lag <= messages / CAUGHT_UP_PART && told.remove(key)) {
                notices.add(Notices.hasCaughtUp(reading.station(), reading.group(), lag, nowMillis));
            }
            return;
        }
        long behindMillis = nowMillis - behindSince.computeIfAbsent(key, _ -> nowMillis);
        if (behindMillis >= seconds * 1000 && told.add(key)) {
            notices.add(Notices.lags(reading.station(), reading.group(), lag, Phrases.span(behindMillis), nowMillis));
        }
    }

    List<String> told() {
        return List.copyOf(told);
    }
}
