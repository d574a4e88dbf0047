package dev.stationmaster.desktop.feature.connections;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.place.Navigator;
import dev.stationmaster.desktop.place.Place;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;

/// Switches between the open, refused and closed connections and the MQTT sessions, each of which has its own address.
final class ConnectionTabs extends HBox {
    /// @param selected `open`, `refused`, `closed` or `sessions`
    ConnectionTabs(Navigator navigator, String selected) {
        getStyleClass().add("side-tabs");
        add(navigator, "open", new Place.Connections(), selected);
        add(navigator, "refused", new Place.RefusedConnections(), selected);
        add(navigator, "closed", new Place.ClosedConnections(), selected);
        add(navigator, "sessions", new Place.MqttSessions(""), selected);
    }

    private void add(Navigator navigator, String id, Place place, String selected) {
        boolean isSelected = id.equals(selected);
        ToggleButton button = new ToggleButton(t("connections.tab." + id));
        button.setId("tab-connections-" + id);
        button.getStyleClass().add("side-tab");
        button.setSelected(isSelected);
        button.setOnAction(_ -> {
            button.setSelected(isSelected);
            if (!isSelected) {
                navigator.go(place);
            }
        });
        getChildren().add(button);
    }
}
