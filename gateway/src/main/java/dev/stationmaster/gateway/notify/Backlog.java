package dev.stationmaster.gateway.notify;

import dev.stationmaster.gateway.contract.Notice;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Notices that one target has not had yet. It never grows beyond [#WAITING_MAX]: what is alike becomes one notice.
///
/// ```
///   12 dead letters, 30 more ──► one notice of 42     told at once, the next of this cause a minute later
///   node 3 is away, is back  ──► nothing              nobody was told, so nobody has to worry
/// ```
/// Knows no clock. Guarded by its outlet.
final class Backlog {
    /// Between two notices of the same cause.
    static final long QUIET_MILLIS = 60_000;

    /// Between two of any kind: services refuse more.
    static final long PAUSE_MILLIS = 1_000;

    static final int WAITING_MAX = 20;

    /// What outlives the gateway.
    ///
    /// @param told when a cause was told last
    record Kept(List<Notice> waiting, Map<String, Long> told) {
        static final Kept NOTHING = new Kept(List.of(), Map.of());

        @SuppressWarnings("NullAway") // JSON may leave anything out.
        Kept {
            waiting = waiting == null ? List.of() : List.copyOf(waiting);
            told = told == null ? Map.of() : Map.copyOf(told);
        }
    }

    /// In the order in which they are told, by what they are about.
    private final LinkedHashMap<String, Notice> waiting = new LinkedHashMap<>();

    private final Map<String, Long> told;
    private long lastMillis;

    Backlog(Kept kept) {
        kept.waiting().forEach(notice -> waiting.put(Notices.about(notice), notice));
        told = new HashMap<>(kept.told());
    }

    void add(Notice notice) {
        String about = Notices.about(notice);
        Notice former = waiting.get(about);
        if (former != null && former.over() != notice.over()) {
            if (Notices.isLoss(notice)) {
                waiting.put(about, notice);
            } else if (!Notices.isLoss(former)) {
                waiting.remove(about);
            }
            return;
        }
        boolean isTooMuch = former == null && waiting.size() >= WAITING_MAX;
        Notice one = isTooMuch ? Notices.ofMany(notice) : notice;
        waiting.merge(Notices.about(one), one, Notices::merged);
    }

    /// Takes out what is to be told now, if anything is.
    Optional<Notice> take(long nowMillis) {
        told.values().removeIf(at -> !isWithin(QUIET_MILLIS, at, nowMillis));
        if (isWithin(PAUSE_MILLIS, lastMillis, nowMillis)) {
            return Optional.empty();
        }
        Iterator<Notice> notices = waiting.values().iterator();
        while (notices.hasNext()) {
            Notice notice = notices.next();
            if (!told.containsKey(cause(notice))) {
                notices.remove();
                told.put(cause(notice), nowMillis);
                lastMillis = nowMillis;
                return Optional.of(notice);
            }
        }
        return Optional.empty();
    }

    /// A notice that was taken out and did not arrive is the next one again, with what came meanwhile. A loss
    /// goes last: it is never dropped, and would hold up the others if the receiver rejected only this one.
    void giveBack(Notice notice) {
        told.remove(cause(notice));
        List<Notice> others = List.copyOf(waiting.values());
        waiting.clear();
        waiting.put(Notices.about(notice), notice);
        others.forEach(this::add);
        if (Notices.isLoss(notice)) {
            waiting.putLast(Notices.about(notice), waiting.getOrDefault(Notices.about(notice), notice));
        }
    }

    /// A clock that was set back holds up nothing.
    private static boolean isWithin(long millis, long at, long now) {
        return now >= at && now - at < millis;
    }

    private static String cause(Notice notice) {
        return Notices.about(notice) + (notice.over() ? "\nover" : "");
    }

    int size() {
        return waiting.size();
    }

    /// Drops all notices but those of losses.
    ///
    /// @return how many notices nobody will get
    int clear() {
        int size = waiting.size();
        waiting.values().removeIf(notice -> !Notices.isLoss(notice));
        return size - waiting.size();
    }

    /// @param onItsWay one that was taken out and has not arrived yet
    Kept kept(Optional<Notice> onItsWay) {
        Backlog copy = new Backlog(new Kept(List.copyOf(waiting.values()), told));
        onItsWay.ifPresent(copy::giveBack);
        return new Kept(List.copyOf(copy.waiting.values()), copy.told);
    }
}
