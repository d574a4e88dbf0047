package dev.stationmaster.gateway.notify;

import dev.stationmaster.gateway.contract.Notice;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/// The recent notices of a gateway that is not the primary. It sends them if it takes over, because the primary
/// may have failed together with the node that they are about. Confined to the notifier's thread.
final class StandbyNotices {
    /// Longer than a takeover.
    private static final long KEPT_MILLIS = 20_000;

    private record Round(long atMillis, List<Notice> notices) {}

    private final ArrayDeque<Round> rounds = new ArrayDeque<>();

    void keep(List<Notice> notices, long nowMillis) {
        rounds.removeIf(round -> nowMillis - round.atMillis() > KEPT_MILLIS);
        rounds.add(new Round(nowMillis, List.copyOf(notices)));
    }

    /// The kept notices, followed by `latest`.
    List<Notice> drain(List<Notice> latest) {
        List<Notice> all = new ArrayList<>();
        rounds.forEach(round -> all.addAll(round.notices()));
        rounds.clear();
        all.addAll(latest);
        return all;
    }
}
