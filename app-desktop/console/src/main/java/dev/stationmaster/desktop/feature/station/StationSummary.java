package dev.stationmaster.desktop.feature.station;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.SummaryBanner;
import dev.stationmaster.desktop.i18n.AttentionText;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.gateway.contract.AttentionView;
import java.util.List;
import java.util.Set;

/// The sentence that a station's overview opens with, from the problem list.
final class StationSummary {
    private static final Set<String> NODE_KINDS =
            Set.of(AttentionView.QUORUM_LOST, AttentionView.NODE_DOWN, AttentionView.NODE_DEGRADED);

    private StationSummary() {}

    /// @param isImpaired whether a partition lacks a leader, a replica, space or a response
    /// @return the worst first
    static List<AttentionView.Item> problems(String station, boolean isImpaired, AttentionView list) {
        return list.items().stream()
                .filter(item -> !item.severity().equals(AttentionView.INFO))
                .filter(item -> item.station().equals(station)
                        || item.stations().contains(station)
                        || (isImpaired && NODE_KINDS.contains(item.kind())))
                .toList();
    }

    static SummaryBanner.Sentence of(String station, boolean isImpaired, AttentionView list, long nowMillis) {
        List<AttentionView.Item> problems = problems(station, isImpaired, list);
        if (!problems.isEmpty()) {
            AttentionView.Item worst = problems.getFirst();
            return new SummaryBanner.Sentence(
                    GroupLabel.inText(AttentionText.title(worst)).replaceFirst("\\.?$", "."),
                    GroupLabel.inText(AttentionText.detail(worst, nowMillis)),
                    worst.severity().equals(AttentionView.CRITICAL) ? "bad" : "warn");
        }
        String name = StationName.of(station);
        if (!list.unchecked().isEmpty()) {
            return new SummaryBanner.Sentence(
                    t("station.summary.unknown", name), AttentionText.unchecked(list.unchecked()), "plain");
        }
        return list.more().isEmpty() && !isImpaired
                ? new SummaryBanner.Sentence(t("station.summary.none", name), "", "plain")
                : new SummaryBanner.Sentence(
                        t("station.summary.unknown", name),
                        t(isImpaired ? "station.summary.impaired" : "station.summary.cut"),
                        "plain");
    }
}
