package dev.stationmaster.gateway.notify;

import dev.stationmaster.gateway.contract.EventView;
import dev.stationmaster.gateway.contract.Notice;
import dev.stationmaster.gateway.contract.NoticeKind;
import dev.stationmaster.gateway.events.Events;
import java.util.List;
import java.util.Optional;

/// Failures and recoveries of nodes and quorums, and removals of unread messages, from the events. Confined to the
/// notifier's thread.
final class Happenings {
    private static final int EVENTS_MAX = 500;

    private final Events events;
    private long position;

    Happenings(Events events) {
        this.events = events;
        this.position = events.newestNumber();
    }

    /// Goes on where somebody stopped.
    void goOnAfter(long number) {
        position = number;
    }

    List<Notice> look() {
        long newest = events.newestNumber();
        List<EventView> found = events.newest(
                EVENTS_MAX,
                event -> event.number() > position
                        && event.number() <= newest
                        && notice(event).isPresent());
        position = newest;
        return found.stream().flatMap(event -> notice(event).stream()).toList();
    }

    private static Optional<Notice> notice(EventView event) {
        return switch (event.kind()) {
            case NODE_DOWN, NODE_DEGRADED, MESSAGES_LOST -> Optional.of(of(event, NoticeKind.NODES, false));
            case NODE_RECOVERED -> Optional.of(of(event, NoticeKind.NODES, true));
            // One that only joined was not lost.
            case NODE_UP ->
                event.durationMillis() == null ? Optional.empty() : Optional.of(of(event, NoticeKind.NODES, true));
            case QUORUM_LOST -> Optional.of(of(event, NoticeKind.MAJORITY, false));
            case QUORUM_BACK -> Optional.of(of(event, NoticeKind.MAJORITY, true));
            case UNREAD_EXPIRING, UNREAD_REMOVED -> Optional.of(Notices.unread(event));
            default -> Optional.empty();
        };
    }

    private static Notice of(EventView event, NoticeKind kind, boolean over) {
        return Notices.ofCluster(kind, event.text(), over, event.about().node(), event.atMillis());
    }

    long position() {
        return position;
    }
}
