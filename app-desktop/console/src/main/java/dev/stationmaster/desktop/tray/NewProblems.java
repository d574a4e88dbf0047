package dev.stationmaster.desktop.tray;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.gateway.contract.EventKind;
import dev.stationmaster.gateway.contract.EventView;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Collects the problems among a cluster's new events, so that a burst becomes one notification.
final class NewProblems {
    /// The most severe first.
    private static final List<EventKind> PROBLEMS = List.of(
            EventKind.MESSAGES_LOST,
            EventKind.QUORUM_LOST,
            EventKind.UNREAD_REMOVED,
            EventKind.NODE_DOWN,
            EventKind.NODE_DEGRADED,
            EventKind.UNREAD_EXPIRING,
            EventKind.DEAD_LETTERS);

    /// Of the newest event seen; negative until the first list, which is history.
    private long newestNumber = -1;

    private @Nullable EventView worst;
    private int count;

    /// @param events the newest first
    void add(List<EventView> events) {
        long before = newestNumber;
        newestNumber = events.isEmpty() ? 0 : events.getFirst().number();
        if (before < 0) {
            return;
        }
        for (EventView event : events) {
            if (event.number() > before && PROBLEMS.contains(event.kind())) {
                count++;
                if (worst == null || PROBLEMS.indexOf(event.kind()) < PROBLEMS.indexOf(worst.kind())) {
                    worst = event;
                }
            }
        }
    }

    /// The text for the problems since the last call.
    Optional<String> take() {
        Optional<String> text =
                Optional.ofNullable(worst).map(event -> t("tray.problems", StationName.textOf(event), count - 1));
        worst = null;
        count = 0;
        return text;
    }
}
