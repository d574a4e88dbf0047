package dev.stationmaster.desktop.feature.cluster;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.gateway.contract.EventView;
import java.util.Optional;
import javafx.beans.binding.Bindings;
import javafx.scene.control.Button;
import javafx.scene.control.TableView;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/// Leads from a node or an event to its log records.
record LogLinks(Desk desk) {
    Button ofNode(int node) {
        String text = t("cluster.logs.node", node);
        Button button = Labels.iconButton(
                "logs-of-node-" + node, Glyph.LOGS, text, () -> desk.navigator().go(new Place.Logs("node-" + node, 0)));
        button.getStyleClass().add("node-logs");
        button.setTooltip(new Tooltip(text));
        return button;
    }

    /// Opens the selected event, or else the first. Enter and a double click on the table do the same.
    Button ofEvents(TableView<EventView> events) {
        Runnable open = () -> Optional.ofNullable(events.getSelectionModel().getSelectedItem())
                .or(() -> events.getItems().stream().findFirst())
                .ifPresent(event -> desk.navigator().go(new Place.Logs("", event.atMillis())));
        events.addEventHandler(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ENTER) {
                open.run();
            }
        });
        events.setOnMouseClicked(event -> {
            if (event.getClickCount() == 2) {
                open.run();
            }
        });
        Button button = Labels.button("logs-of-event", t("cluster.logs"), open, "link");
        button.disableProperty().bind(Bindings.isEmpty(events.getItems()));
        return button;
    }
}
