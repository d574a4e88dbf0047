package dev.stationmaster.gateway.attention;

import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Turns successive lists into the problems that began and ended, for webhooks and the tray. Not thread-safe.
///
/// A subject whose problem changes its kind, or that suffers another loss, begins again without having ended. A
/// problem does not end while its check is incomplete.
public final class ProblemTracker {
    /// An item as it was when it began.
    ///
    /// @param lossMillis of the latest occurrence of a loss; 0 for other kinds
    public record Problem(
            String check,
            String kind,
            String subject,
            String text,
            String station,
            @Nullable Integer node,
            long lossMillis) {
        private static Problem of(Item item) {
            boolean isLoss = AttentionView.isLoss(item.kind());
            return new Problem(
                    item.details().check(),
                    item.kind(),
                    item.details().subject(),
                    item.text(),
                    item.station(),
                    item.nodes().size() == 1 ? item.nodes().getFirst() : null,
                    isLoss ? Objects.requireNonNullElse(item.latestMillis(), 0L) : 0);
        }

        private List<String> key() {
            return AttentionList.slot(check, kind, subject);
        }
    }

    /// @param isExpected whether it left the list because of a mark, and may be going on
    public record Change(Problem problem, boolean hasEnded, boolean isExpected) {}

    private final Map<List<String>, Problem> open = new LinkedHashMap<>();

    /// @param open the result of an earlier tracker's [#open]
    public ProblemTracker(List<Problem> open) {
        open.forEach(problem -> this.open.put(problem.key(), problem));
    }

    /// Those that began come first, the worst first. Items of severity `info` are left out.
    ///
    /// @param view with all items of each kind
    public List<Change> update(AttentionView view) {
        List<Change> changes = new ArrayList<>();
        Set<List<String>> listed = new HashSet<>();
        for (Item item : view.items()) {
            Problem problem = Problem.of(item);
            if (!item.severity().equals(AttentionView.INFO) && listed.add(problem.key())) {
                Problem known = open.get(problem.key());
                if (known == null
                        || !known.kind().equals(problem.kind())
                        || known.lossMillis() < problem.lossMillis()) {
                    open.put(problem.key(), problem);
                    changes.add(new Change(problem, false, false));
                }
            }
        }
        for (Problem problem : open()) {
            if (!listed.contains(problem.key()) && !view.unchecked().contains(problem.check())) {
                open.remove(problem.key());
                boolean isExpected = view.expected().stream()
                        .anyMatch(mark -> mark.covers(problem.kind(), problem.subject(), problem.station()));
                changes.add(new Change(problem, true, isExpected));
            }
        }
        return changes;
    }

    public List<Problem> open() {
        return List.copyOf(open.values());
    }
}
