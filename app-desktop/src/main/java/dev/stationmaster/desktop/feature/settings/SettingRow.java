package dev.stationmaster.desktop.feature.settings;

import dev.stationmaster.desktop.control.Labels;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
/// One setting: its name and explanation, and its control at the right.

final class SettingRow extends HBox {
    SettingRow(String title, String detail, Node... controls) {
        super(12);
        VBox text = new VBox(2, Labels.text(title, "strong"), Labels.paragraph(detail, "key-value"));
        text.setPrefWidth(0);
        setHgrow(text, Priority.ALWAYS);
        setAlignment(Pos.CENTER_LEFT);
        getStyleClass().add("setting-row");
        getChildren().add(text);
        getChildren().addAll(controls);
    }
}
