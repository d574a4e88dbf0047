package dev.stationmaster.desktop.feature.schemas;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.Meter;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.gateway.contract.SchemaTrial;
import javafx.scene.Node;
import javafx.scene.layout.VBox;

/// Shows for each station how many of its latest messages a version would reject, why, and from which producers.
final class ImpactPane extends VBox {
    private static final int REASONS_MAX = 3;

    ImpactPane(Lifetime life, ImpactModel model) {
        super(14);
        getStyleClass().add("schema-impact");
        life.follow(
                model.resultsProperty(),
                results -> getChildren()
                        .setAll(results.stream().map(ImpactPane::station).toList()));
    }

    private static Node station(ImpactModel.Result result) {
        SchemaTrial trial = result.trial();
        if (trial == null) {
            return result.isPending()
                    ? Labels.paragraph(t("schemas.impact.pending", StationName.queueLabel(result.station())), "muted")
                    : Labels.paragraph(
                            t("schemas.impact.failed", StationName.queueLabel(result.station()), result.error()),
                            "tone-text-warn");
        }
        VBox box = new VBox(6, Labels.paragraph(headline(StationName.queueLabel(result.station()), trial), "strong"));
        if (trial.looked() > 0) {
            Meter bar = new Meter();
            bar.getStyleClass().add("valid-share");
            bar.set(1 - (double) trial.failed() / trial.looked());
            box.getChildren().add(bar);
        }
        trial.failures().stream()
                .map(SchemaTrial.Failure::text)
                .distinct()
                .limit(REASONS_MAX)
                .forEach(reason -> box.getChildren().add(Labels.paragraph(reason, "key-value", "tone-text-bad")));
        if (!trial.producers().isEmpty()) {
            box.getChildren()
                    .add(Labels.paragraph(
                            t("schemas.impact.producers", String.join(", ", trial.producers())), "key-value"));
        }
        if (Boolean.FALSE.equals(trial.keepsDeadLetters())) {
            box.getChildren()
                    .add(Labels.paragraph(
                            t("schemas.impact.discarded", StationName.queueLabel(result.station())),
                            "key-value",
                            "tone-text-warn"));
        } else if (trial.keepsDeadLetters() != null) {
            box.getChildren().add(Labels.paragraph(t("schemas.impact.kept"), "key-value"));
        }
        return box;
    }

    private static String headline(String station, SchemaTrial trial) {
        if (trial.looked() == 0) {
            return t("schemas.impact.empty", station);
        }
        return t(
                "schemas.impact",
                String.valueOf(trial.version()),
                Figures.count(trial.failed()),
                Figures.count(trial.looked()),
                trial.looked(),
                station);
    }
}
