package dev.stationmaster.desktop.feature.station;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.MessageQuery;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.contract.MessagesView.Message;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/// Puts messages on top of a list as they are stored. Where more come than a person can follow, some of them are shown,
/// and it is counted how many there were: nothing is kept for that, as the station has them all. Owned by the runner's
/// thread.
final class Following {
    /// The oldest rows leave when there are more.
    static final int ROWS_MAX = 10_000;

    private static final int ROWS_PER_SECOND = 200;
    private static final int SECONDS_MAX = 5;

    /// Pages of one answer, while none has a match: each takes a tenth of a second.
    private static final int PAGES_MAX = 8;

    /// What came with the last answer.
    ///
    /// @param perSecond 0 where it is not known yet
    /// @param oneIn of how many messages one is shown
    /// @param waiting came while the list stands still
    /// @param behind stored messages that a search has yet to look through
    record Pace(long perSecond, long oneIn, long waiting, long behind) {
        static final Pace UNKNOWN = new Pace(0, 1, 0, 0);
    }

    private final Clock clock;
    private Map<Integer, Long> ends = Map.of();
    private String next = "";
    /// Stored, but not looked through yet.
    private long behind;
    private long answeredMillis;
    /// How many messages the last question had room for.
    private int room;
    private Pace pace = Pace.UNKNOWN;
    private boolean isPartitionSilent;

    Following(Clock clock) {
        this.clock = clock;
    }

    Pace pace() {
        return pace;
    }

    /// Whether the last response lacked a partition.
    boolean isPartitionSilent() {
        return isPartitionSilent;
    }

    /// Whether it is known which messages are new.
    boolean hasBegun() {
        return !ends.isEmpty();
    }

    /// Takes what is stored later than this page as new.
    void begin(MessagesView page) {
        ends = page.ends();
        isPartitionSilent = !page.missing().isEmpty();
        next = page.later();
        answeredMillis = clock.millis();
    }

    /// The newest messages, as their deliveries go on; in a search, only those that came since the last answer.
    BackgroundTask.Work<MessagesView> ask(ConsoleLink cluster, String station, MessageQuery query) {
        long seconds = hasBegun() ? Math.round((clock.millis() - answeredMillis) / 1000.0) : 1;
        room = ROWS_PER_SECOND * Math.clamp(seconds, 1, SECONDS_MAX);
        MessageQuery first = query.atMost(room);
        if (query.isSearch()) {
            MessageQuery from = first.after(next);
            return progress -> later(cluster, station, from);
        }
        return progress -> {
            MessagesView page = cluster.watchMessages(station, first);
            while (page.messages().isEmpty() && page.next() != null) {
                // Nothing in this stretch does not mean that there is nothing.
                page = cluster.watchMessages(station, first.after(page.next())).alsoMissing(page.missing());
            }
            return page;
        };
    }

    private static MessagesView later(ConsoleLink cluster, String station, MessageQuery query) {
        MessagesView page = cluster.watchMessages(station, query);
        List<Message> found = new ArrayList<>(page.messages());
        long looked = looked(page);
        for (int pages = 1; pages < PAGES_MAX && page.next() != null && found.size() < query.limit(); pages++) {
            page = cluster.watchMessages(station, query.after(page.next()).atMost(query.limit() - found.size()))
                    .alsoMissing(page.missing());
            found.addAll(page.messages());
            looked += looked(page);
        }
        return new MessagesView(
                found.reversed(), page.next(), new MessagesView.Searched(looked, null), page.ends(), page.missing());
    }

    private static long looked(MessagesView page) {
        return page.searched() == null ? 0 : page.searched().looked();
    }

    /// Puts an answer on top of the list.
    ///
    /// @param isStill whether the list that is seen stands still meanwhile
    MessagesView take(MessagesView list, MessagesView answer, boolean isStill) {
        Set<MessagesModel.Key> known = new HashSet<>();
        list.messages().forEach(message -> known.add(MessagesModel.Key.of(message)));
        long fresh = answer.messages().stream()
                .filter(message -> !known.contains(MessagesModel.Key.of(message)))
                .filter(message -> answer.searched() != null || isStoredSinceLastResponse(message, answer))
                .count();
        long came = hasBegun() ? Math.max(fresh, came(answer, fresh)) : 0;
        long millis = Math.max(1, clock.millis() - answeredMillis);
        pace = new Pace(
                hasBegun() ? Math.round(came * 1000.0 / millis) : 0,
                fresh == 0 ? 1 : Math.max(1, Math.round((double) came / fresh)),
                isStill ? pace.waiting + came : 0,
                behind);
        begin(answer);
        if (goesOnWhereItStopped(answer)) {
            next = Objects.requireNonNull(answer.next());
        }
        boolean hasRecovered = answer.searched() == null && !answer.missing().containsAll(list.missing());
        // The older rows lack the messages of a partition that is back, so the list starts over.
        return hasRecovered && !isStill
                ? answer
                : merged(list, answer).alsoMissing(list.missing()).alsoMissing(answer.missing());
    }

    /// A late refresh has room for more rows, and fills it with older messages. A recreated station starts over.
    private boolean isStoredSinceLastResponse(Message message, MessagesView response) {
        long before = ends.getOrDefault(message.partition(), 0L);
        return message.sequence() > before || response.ends().getOrDefault(message.partition(), before) < before;
    }

    /// Where time ran out, but not where there are too many matches to show.
    private boolean goesOnWhereItStopped(MessagesView answer) {
        return answer.searched() != null
                && answer.next() != null
                && answer.messages().size() < room;
    }

    /// How many messages were stored since the last answer; in a search, how many of them match. Where not all were
    /// looked at, as many of the others as of those.
    private long came(MessagesView answer, long fresh) {
        long stored = behind;
        for (Map.Entry<Integer, Long> end : answer.ends().entrySet()) {
            long before = ends.getOrDefault(end.getKey(), end.getValue());
            // A station that was made anew begins with the first message.
            stored += end.getValue() - (before > end.getValue() ? 0 : before);
        }
        long looked = looked(answer);
        behind = goesOnWhereItStopped(answer) ? Math.max(0, stored - looked) : 0;
        if (answer.searched() == null) {
            return stored;
        }
        return answer.messages().size() < room || looked == 0 ? fresh : Math.round((double) fresh * stored / looked);
    }

    /// The same rows, as their deliveries stand now.
    static MessagesView renewed(MessagesView list, MessagesView answer) {
        Map<MessagesModel.Key, Message> now = new HashMap<>();
        answer.messages().forEach(message -> now.put(MessagesModel.Key.of(message), message));
        return new MessagesView(
                        list.messages().stream()
                                .map(message -> now.getOrDefault(MessagesModel.Key.of(message), message))
                                .toList(),
                        list.next())
                .alsoMissing(list.missing());
    }

    private static MessagesView merged(MessagesView list, MessagesView answer) {
        List<Message> top = answer.messages();
        boolean isSearch = answer.searched() != null;
        if (!isSearch && answer.next() == null) {
            // That is all there is.
            return answer;
        }
        Set<MessagesModel.Key> above = new HashSet<>();
        top.forEach(message -> above.add(MessagesModel.Key.of(message)));
        long oldest = isSearch || top.isEmpty() ? Long.MAX_VALUE : top.getLast().storedMillis();
        List<Message> below = list.messages().stream()
                // What is newer and not there any more was removed.
                .filter(message -> message.storedMillis() <= oldest && !above.contains(MessagesModel.Key.of(message)))
                .toList();
        List<Message> all =
                Stream.concat(top.stream(), below.stream()).limit(ROWS_MAX).toList();
        boolean isWhole = all.size() == top.size() + below.size();
        String older = below.isEmpty() && !isSearch ? answer.next() : list.next();
        return new MessagesView(all, isWhole ? older : null);
    }
}
