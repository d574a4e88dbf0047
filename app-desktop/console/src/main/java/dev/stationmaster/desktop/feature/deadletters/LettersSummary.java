package dev.stationmaster.desktop.feature.deadletters;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.SummaryBanner;
import dev.stationmaster.desktop.i18n.AttentionText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.shell.ShellModel;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.DeadLetterQueuesView;
import dev.stationmaster.gateway.contract.IncidentKinds;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// The sentence that Dead letters opens with: how many there are, and whom the problem list blames.
final class LettersSummary {
    private static final Set<String> BLAMING_KINDS = Set.of(IncidentKinds.REJECTIONS, AttentionView.SCHEMA_REJECTIONS);

    private LettersSummary() {}

    static SummaryBanner.Sentence of(DeadLettersModel model, DeadLettersModel.Board board, AttentionView problems) {
        QueuedLettersModel queues = model.queues();
        List<String> rest = new ArrayList<>();
        queues.view().unreadable().forEach(queue -> rest.add(t("dead.queues.unreadable", StationName.of(queue))));
        if (!ShellModel.isCurrent(queues.state())) {
            rest.add(t("dead.queues.failed"));
        }
        String tone = rest.isEmpty() ? "plain" : "warn";
        long stored = board.view().total();
        String lead;
        if (board.text().isEmpty()) {
            long all = stored + queues.count();
            boolean isExact = queues.isComplete()
                    && queues.view().causes().stream().noneMatch(DeadLetterQueuesView.Cause::isPartial);
            lead = t(isExact ? "dead.summary" : "dead.summary.partial", Figures.count(all), all);
            problems.items().stream()
                    .filter(item -> BLAMING_KINDS.contains(item.kind()))
                    .filter(item -> model.station().isEmpty() || item.station().equals(model.station()))
                    .findFirst()
                    .ifPresent(item -> rest.add(
                            GroupLabel.inText(AttentionText.title(item)).replaceFirst("\\.?$", ".")));
        } else {
            int shown = board.view().deadLetters().size();
            lead = stored > shown
                    ? t("dead.found.many", Figures.count(shown))
                    : t("dead.found", Figures.count(stored), stored);
            if (queues.count() > 0) {
                rest.add(t("dead.queues.unsearched"));
            }
        }
        return new SummaryBanner.Sentence(lead, String.join(" ", rest), tone);
    }
}
