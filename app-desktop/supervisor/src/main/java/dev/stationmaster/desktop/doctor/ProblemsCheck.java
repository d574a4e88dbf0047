package dev.stationmaster.desktop.doctor;

import dev.stationmaster.gateway.contract.AttentionView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Presents the gateway's list of problems. It warns and never fails, so the doctor's exit code depends on the other
/// checks alone.
final class ProblemsCheck {
    private ProblemsCheck() {}

    /// @param list empty if the gateway did not return it
    static Finding of(Optional<AttentionView> list) {
        if (list.isEmpty()) {
            return Check.PROBLEMS.unknown("The gateway did not list the problems that need attention.");
        }
        AttentionView view = list.get();
        String text = view.items().stream().map(AttentionView.Item::text).collect(Collectors.joining(" "));
        int more = view.total() - view.items().size();
        if (view.items().stream().anyMatch(item -> !item.severity().equals(AttentionView.INFO))) {
            return Check.PROBLEMS.warning(
                    text + (more == 0 ? "" : " And " + more + " more."),
                    Remedy.manual("To see the remedy for each problem:", List.of(List.of("status"))));
        }
        return view.unchecked().isEmpty()
                ? Check.PROBLEMS.ok(text.isEmpty() ? "Nothing needs attention." : text)
                : Check.PROBLEMS.unknown("Could not fully check: " + String.join(", ", view.unchecked()) + ".");
    }
}
