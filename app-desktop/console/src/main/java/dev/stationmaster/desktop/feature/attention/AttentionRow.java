package dev.stationmaster.desktop.feature.attention;

import dev.stationmaster.desktop.control.Icon;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.Severity;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.control.WrappingRow;
import dev.stationmaster.desktop.feature.attention.Remedies.Remedy;
import dev.stationmaster.desktop.i18n.GroupLabel;
import java.util.List;
import javafx.css.PseudoClass;
import javafx.geometry.Insets;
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
        this(id, Severity.icon(severity), remedies, false);
    }

    /// @param isStacked whether the buttons are below the texts, which then have the whole width
    AttentionRow(String id, Icon icon, List<Remedy> remedies, boolean isStacked) {
        super(12);
        setAlignment(isStacked ? Pos.TOP_LEFT : Pos.CENTER_LEFT);
        getStyleClass().add("attention-row");
        detail.managedProperty().bind(detail.textProperty().isNotEmpty());
        detail.visibleProperty().bind(detail.managedProperty());
        VBox texts = new VBox(isStacked ? 5 : 0, title, detail);
        texts.setAlignment(Pos.CENTER_LEFT);
        texts.setMinWidth(0);
        HBox.setHgrow(texts, Priority.ALWAYS);
        buttons = remedies.stream()
                .map(remedy -> Labels.button(id + "-" + remedy.id(), remedy.label(), remedy.run()))
                .toList();
        buttons.forEach(button -> button.setMinWidth(USE_PREF_SIZE));
        buttons.stream().skip(1).forEach(button -> button.getStyleClass().add("link"));
        getChildren().addAll(icon, texts);
        if (isStacked) {
            HBox.setMargin(icon, new Insets(3, 0, 0, 0));
            detail.getStyleClass().remove("key-value");
            texts.getChildren().add(new WrappingRow(14, buttons.toArray(Button[]::new)));
        } else {
            getChildren().addAll(buttons.reversed());
        }
    }

    void show(String titleText, String detailText) {
        title.setText(VisibleText.line(GroupLabel.inText(titleText)));
        detail.setText(VisibleText.line(GroupLabel.inText(detailText)));
        buttons.forEach(button -> button.setAccessibleText(button.getText() + ": " + title.getText()));
    }

    /// The last row of the card has no rule below it.
    void setLast(boolean isLast) {
        pseudoClassStateChanged(LAST, isLast);
    }
}
