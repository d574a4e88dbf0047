package dev.stationmaster.desktop.feature.attention;

import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Icon;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.feature.attention.Remedies.Remedy;
import dev.stationmaster.gateway.contract.AttentionView;
import java.util.List;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// One problem with its buttons. The row stays while its figures change, because a button may have the focus.
final class AttentionRow extends HBox {
    private static final PseudoClass LAST = PseudoClass.getPseudoClass("last");

    private final Label title = Labels.paragraph("", "strong");
    private final Label detail = Labels.paragraph("", "key-value");
    private final List<Button> buttons;

    /// @param id the start of the IDs of its buttons
    /// @param remedies the first gets a button at the right edge, and the others get links before it
    AttentionRow(String id, String severity, List<Remedy> remedies) {
        super(12);
        setAlignment(Pos.CENTER_LEFT);
        getStyleClass().add("attention-row");
        detail.managedProperty().bind(detail.textProperty().isNotEmpty());
        detail.visibleProperty().bind(detail.managedProperty());
        VBox texts = new VBox(title, detail);
        texts.setAlignment(Pos.CENTER_LEFT);
        texts.setMinWidth(0);
        HBox.setHgrow(texts, Priority.ALWAYS);
        buttons = buttons(id, remedies);
        getChildren().addAll(icon(severity), texts);
        getChildren().addAll(buttons.reversed());
    }

    /// A button for the first remedy, and links for the others.
    static List<Button> buttons(String id, List<Remedy> remedies) {
        List<Button> buttons = remedies.stream()
                .map(remedy -> Labels.button(id + "-" + remedy.id(), remedy.label(), remedy.run()))
                .toList();
        buttons.forEach(button -> button.setMinWidth(USE_PREF_SIZE));
        buttons.stream().skip(1).forEach(button -> button.getStyleClass().add("link"));
        return buttons;
    }

    void show(String titleText, String detailText) {
        title.setText(VisibleText.line(titleText));
        detail.setText(VisibleText.line(detailText));
        buttons.forEach(button -> button.setAccessibleText(button.getText() + ": " + title.getText()));
    }

    /// The last row of the card has no rule below it.
    void setLast(boolean isLast) {
        pseudoClassStateChanged(LAST, isLast);
    }

    static Icon icon(String severity) {
        return switch (severity) {
            case AttentionView.CRITICAL -> new Icon(Glyph.CROSS, 12, "tone-bad");
            case AttentionView.INFO -> new Icon(Glyph.RING, 12, "tone-muted");
            default -> new Icon(Glyph.TRIANGLE, 12, "tone-warn");
        };
    }
}
