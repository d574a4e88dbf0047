package dev.stationmaster.desktop.feature.settings;

import dev.stationmaster.desktop.control.Labels;
import javafx.geometry.Pos;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// One setting: its name and explanation, and its control at the right.
final class SettingRow extends HBox {
    SettingRow(String title, String detail, Region... controls) {
        super(12);
        VBox text = new VBox(2, Labels.text(title, "strong"), Labels.paragraph(detail, "key-value"));
        setHgrow(text, Priority.ALWAYS);
        setAlignment(Pos.CENTER_LEFT);
        getStyleClass().add("setting-row");
        getChildren().add(text);
        for (Region control : controls) {
            control.setMinWidth(USE_PREF_SIZE);
            getChildren().add(control);
        }
    }
}
