package dev.stationmaster.gateway.notify;

import dev.stationmaster.gateway.attention.AttentionList;
import dev.stationmaster.gateway.attention.ProblemTracker;
import dev.stationmaster.gateway.attention.ProblemTracker.Problem;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.Notice;
import dev.stationmaster.gateway.contract.NoticeKind;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.watch.StateFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/// Notices for the problems that began or ended. The open ones are kept in a file, so that the next gateway repeats
/// none. Confined to the notifier's thread.
final class ProblemNotices {
    /// Their notices count dead letters or removals, or follow a webhook's own lag threshold.
    private static final Set<String> CHECKS_WITH_OWN_NOTICES =
            Set.of(AttentionView.CHECK_GROUPS, AttentionView.CHECK_DEAD_LETTERS, AttentionView.CHECK_SCHEMAS);

    private record Stored(List<Problem> open) {
        Stored {
            open = List.copyOf(Objects.requireNonNullElse(open, List.of()));
        }
    }

    private final StateFile<Stored> file;
    private final ProblemTracker tracker;
    private List<Problem> saved;
    private List<AttentionView.Expected> expected = List.of();

    ProblemNotices(Path directory) {
        this.file = new StateFile<>(directory.resolve("problems.json"), Stored.class);
        this.saved = file.read().map(Stored::open).orElse(List.of());
        this.tracker = new ProblemTracker(saved);
    }

    List<Notice> poll(AttentionList list, long nowMillis) {
        AttentionView view =
                list.view(Integer.MAX_VALUE, Rights.ROOT, check -> !CHECKS_WITH_OWN_NOTICES.contains(check));
        expected = view.expected();
        return tracker.update(view).stream()
                .map(change -> notice(change, nowMillis))
                .toList();
    }

    /// Call it once the notices of the last poll are stored.
    void save() {
        if (!tracker.open().equals(saved)) {
            saved = tracker.open();
            file.write(new Stored(saved));
        }
    }

    /// Whether a notice from another source is about a problem that is marked as expected.
    boolean isExpected(Notice notice) {
        String station = Objects.requireNonNullElse(notice.station(), "");
        return switch (notice.kind()) {
            case DEAD_LETTERS -> isExpected(AttentionView.DEAD_LETTERS, station, "");
            case REFUSED -> isExpected(AttentionView.SCHEMA_REJECTIONS, station, "");
            case UNREAD ->
                notice.group() != null
                        && isExpected(
                                Notices.isLoss(notice) ? AttentionView.REMOVED_UNREAD : AttentionView.EXPIRING_BACKLOG,
                                station,
                                notice.group());
            case LAG, NODES, MAJORITY, TEST, DISCONNECTIONS -> false;
        };
    }

    boolean isLagExpected(String station, String group) {
        return isExpected(AttentionView.STUCK_GROUP, station, group)
                || isExpected(AttentionView.LAGGING_GROUP, station, group);
    }

    private boolean isExpected(String kind, String station, String group) {
        return expected.stream().anyMatch(mark -> mark.covers(kind, AttentionView.subjectOf(station, group), station));
    }

    /// Released clients fail on a new [NoticeKind], so `problem` names the kind.
    private static Notice notice(ProblemTracker.Change change, long nowMillis) {
        Problem problem = change.problem();
        String prefix = change.isExpected() ? "Marked as expected: " : change.hasEnded() ? "Cleared: " : "";
        NoticeKind kind = switch (problem.kind()) {
            case AttentionView.QUORUM_LOST -> NoticeKind.MAJORITY;
            case AttentionView.DROPPED_MESSAGES, AttentionView.STOPPED_ROUTE, AttentionView.DENIED_PUBLISHES ->
                NoticeKind.UNREAD;
            default -> NoticeKind.NODES;
        };
        return new Notice(
                kind,
                prefix + problem.text(),
                change.hasEnded(),
                nowMillis,
                problem.station().isEmpty() ? null : problem.station(),
                null,
                problem.node(),
                null,
                null,
                null,
                null,
                new Notice.Problem(problem.kind(), problem.subject()));
    }
}
