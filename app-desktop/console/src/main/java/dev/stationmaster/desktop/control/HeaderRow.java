package dev.stationmaster.desktop.control;

import dev.stationmaster.engine.contract.AmqpProperties;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;

/// A header or an AMQP property of a message: its name, its value, and its type unless it is text.
public final class HeaderRow extends HBox {
    private static final double NAME_WIDTH = 150;
    private static final double VALUE_WIDTH_MIN = 48;

    public HeaderRow(AmqpProperties.Row row) {
        super(10);
        setAlignment(Pos.CENTER_LEFT);
        getStyleClass().add("pair-row");
        Label name = Labels.text(row.name(), "mono", "muted");
        name.setMinWidth(NAME_WIDTH);
        Label value = Labels.paragraph(row.value(), "mono");
        value.setMinWidth(VALUE_WIDTH_MIN);
        getChildren().addAll(name, value);
        if (!row.type().isEmpty()) {
            Label type = Labels.text(row.type(), "faint", "small");
            type.setMinWidth(USE_PREF_SIZE);
            getChildren().add(type);
        }
    }
}
