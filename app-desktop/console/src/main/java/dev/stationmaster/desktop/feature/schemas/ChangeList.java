package dev.stationmaster.desktop.feature.schemas;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Icon;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.gateway.contract.SchemaChange;
import dev.stationmaster.gateway.contract.SchemaView;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The differences between a version and the previous one. Texts wrap, so that they can be read in full at any width.
final class ChangeList extends VBox {
    private static final int ROWS_MAX = 200;

    ChangeList() {
        setId("schema-differences");
    }

    void show(SchemaView.Version version) {
        SchemaChange change = version.change();
        if (change == null || change.differences().isEmpty()) {
            String key =
                    change != null ? "schemas.same" : version.number() == 1 ? "schemas.first" : "schemas.incomparable";
            getChildren().setAll(note(t(key)));
            return;
        }
        getChildren()
                .setAll(change.differences().stream()
                        .limit(ROWS_MAX)
                        .map(ChangeList::row)
                        .toList());
        if (change.differences().size() > ROWS_MAX) {
            getChildren()
                    .add(note(t(
                            "schemas.changes.more",
                            Figures.count(change.differences().size() - ROWS_MAX))));
        }
    }

    /// What a version means for producers and consumers.
    static String verdict(SchemaChange change) {
        return verdict(change.backward(), change.forward());
    }

    private static String verdict(boolean isBackward, boolean isForward) {
        return t("schemas.change." + (isBackward ? isForward ? "none" : "forward" : isForward ? "backward" : "both"));
    }

    private static Node note(String text) {
        return Labels.paragraph(text, "faint", "card-body");
    }

    private static Node row(SchemaChange.Difference difference) {
        boolean isCompatible = !difference.breaksBackward() && !difference.breaksForward();
        String tone = isCompatible ? "ok" : "warn";
        Label verdict =
                Labels.text(verdict(!difference.breaksBackward(), !difference.breaksForward()), "tone-text-" + tone);
        verdict.setGraphic(new Icon(isCompatible ? Glyph.DOT : Glyph.TRIANGLE, 9, "tone-" + tone));
        verdict.setMinWidth(Region.USE_PREF_SIZE);
        Label field = Labels.paragraph(
                difference.field().isEmpty() ? t("schemas.change.root") : difference.field(), "mono-medium");
        VBox row = new VBox(
                3, Labels.row(8, field, Labels.spring(), verdict), Labels.paragraph(difference.text(), "muted"));
        row.getStyleClass().add("wrapped-row");
        if (!isCompatible) {
            row.getStyleClass().add("breaking");
        }
        return row;
    }
}
