package dev.stationmaster.desktop.feature.connections;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.MqttSessionText;
import dev.stationmaster.desktop.place.Navigator;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.engine.contract.MqttSessionDetails;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;

/// The user, expiry, backlog and will of an MQTT session.
final class MqttSessionSummary {
    private static final int GROUPS_SHOWN_MAX = 3;
    private static final int PAYLOAD_CHARS_MAX = 200;

    private final Navigator navigator;
    private final GridPane grid = new GridPane(16, 6);
    private final Label user = Labels.text("");
    private final Label expiry = Labels.text("");
    private final Label backlog = Labels.text("", "strong");
    private final HBox groups = Labels.row(12);
    private final Label remainder = Labels.text("", "muted");
    private final Label will = Labels.text("");
    private final Label payload = Labels.text("", "mono", "muted");
    private final Card card = new Card(grid);
    private List<String> linkedStations = List.of();

    MqttSessionSummary(Navigator navigator) {
        this.navigator = navigator;
        grid.setId("session-summary");
        grid.setPadding(new Insets(12, 16, 12, 16));
        backlog.setMinWidth(Region.USE_PREF_SIZE);
        addRow("sessions.user", user);
        addRow("sessions.expires", expiry);
        addRow("sessions.backlog", Labels.row(12, backlog, groups, remainder));
        addRow("sessions.will", Labels.row(12, will, payload));
        card.setMinHeight(Region.USE_PREF_SIZE);
    }

    Node node() {
        return card;
    }

    private void addRow(String key, Node value) {
        Label name = Labels.text(t(key), "muted");
        name.setMinWidth(Region.USE_PREF_SIZE);
        grid.addRow(grid.getRowCount(), name, value);
    }

    void show(MqttSessionDetails details, long nowMillis) {
        user.setText(details.session().user());
        expiry.setText(MqttSessionText.expiry(details.session(), nowMillis));
        backlog.setText(Figures.count(details.backlog()));
        showGroups(details);
        MqttSessionDetails.Will stored = details.will();
        will.setText(stored == null ? t("sessions.will.none") : VisibleText.line(MqttSessionText.will(stored)));
        String text = stored == null ? "" : MqttSessionText.payload(stored);
        payload.setText(VisibleText.line(
                text.length() > PAYLOAD_CHARS_MAX ? text.substring(0, PAYLOAD_CHARS_MAX) + "…" : text));
    }

    private void showGroups(MqttSessionDetails details) {
        List<MqttSessionDetails.Group> shown = details.groups().stream()
                .sorted(Comparator.comparing(group -> Long.valueOf(0).equals(group.lag())))
                .limit(GROUPS_SHOWN_MAX)
                .toList();
        List<String> stations =
                shown.stream().map(MqttSessionDetails.Group::station).toList();
        // A new button would lose the focus.
        if (!stations.equals(linkedStations)) {
            linkedStations = stations;
            groups.getChildren().clear();
            for (String station : stations) {
                Place group = new Place.Group(station, details.session().group());
                groups.getChildren()
                        .add(Labels.button(
                                "act-session-group-" + groups.getChildren().size(),
                                "",
                                () -> navigator.go(group),
                                "link"));
            }
        }
        for (int i = 0; i < shown.size(); i++) {
            ((Button) groups.getChildren().get(i))
                    .setText(t(
                            "sessions.backlog.station",
                            Figures.count(shown.get(i).lag()),
                            stations.get(i)));
        }
        List<String> parts = new ArrayList<>();
        if (details.groups().size() > shown.size()) {
            parts.add(t("sessions.backlog.more", details.groups().size() - shown.size()));
        }
        if (!Long.valueOf(0).equals(details.savedCopies())) {
            parts.add(t("sessions.backlog.copies", Figures.count(details.savedCopies())));
        }
        remainder.setText(String.join(" · ", parts));
    }
}
