package dev.stationmaster.desktop.ordering;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.gateway.contract.KeyGuarantee;
import dev.stationmaster.gateway.contract.OrderFinding;
import dev.stationmaster.gateway.contract.OrderView;
import java.util.Map;

/// The texts that sum up the order of a consumer group, within partitions or within keys.
///
/// @param tone of the badge
/// @param findings without expected gaps
public record Verdict(String badge, String tone, long findings, String claim, String evidence) {
    public static Verdict of(OrderView view, long nowMillis) {
        if (view.keyGuarantee() != null && view.recording() != OrderView.Recording.OFF) {
            return of(view, view.keyGuarantee());
        }
        String word = FindingText.word(view.guarantee());
        String tone = switch (view.guarantee()) {
            case STRICT -> "ok";
            case FIRST_DELIVERY -> "warn";
            case BROKEN -> "bad";
            case UNKNOWN -> "plain";
        };
        long findings = view.counts().entrySet().stream()
                .filter(entry -> entry.getKey() != OrderFinding.Kind.GAP_EXPLAINED)
                .mapToLong(Map.Entry::getValue)
                .sum();
        boolean isOff = view.recording() == OrderView.Recording.OFF;
        return new Verdict(
                t("order.badge." + word),
                tone,
                findings,
                isOff ? t("order.claim.off") : t("order.claim." + word, view.members()),
                view.sinceMillis() == null
                        ? t("order.evidence.none")
                        : t(
                                "order.evidence",
                                Figures.count(view.deliveries()),
                                Figures.span(nowMillis - view.sinceMillis())));
    }

    private static Verdict of(OrderView view, KeyGuarantee keys) {
        long findings =
                view.counts().values().stream().mapToLong(Long::longValue).sum();
        String checked = Figures.count(view.deliveries());
        String evidence = keys.unchecked() == 0
                ? t("order.keys.evidence", checked)
                : t("order.keys.evidence.some", checked, Figures.count(view.deliveries() + keys.unchecked()));
        return switch (keys.result()) {
            case KeyGuarantee.IN_ORDER ->
                new Verdict(
                        t("order.by-key.badge"),
                        keys.inSeveralPartitions() > 0 ? "warn" : "ok",
                        findings,
                        t("order.by-key.claim", keys.keys()),
                        evidence);
            case KeyGuarantee.BROKEN ->
                new Verdict(t("order.badge.broken"), "bad", findings, t("order.claim.broken"), evidence);
            default ->
                new Verdict(
                        t("order.badge.unknown"),
                        "plain",
                        findings,
                        t(keys.unchecked() > 0 ? "order.by-key.claim.unread" : "order.claim.unknown"),
                        evidence);
        };
    }
}
