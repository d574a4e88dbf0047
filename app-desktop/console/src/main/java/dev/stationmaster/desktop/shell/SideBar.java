package dev.stationmaster.desktop.shell;

import dev.stationmaster.desktop.control.Icon;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.Texts;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.gateway.contract.AttentionView;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import javafx.css.PseudoClass;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// The places of the console; the one we are at is lit.
final class SideBar extends VBox {
    private static final PseudoClass HERE = PseudoClass.getPseudoClass("here");

    private final Map<Place.Entry, Button> entries = new EnumMap<>(Place.Entry.class);
    private final Label dead = Labels.text("", "count-bad");
    private final Label groups = Labels.text("", "count-warn");

    SideBar(Desk desk, ShellModel model, AttentionModel attention) {
        getStyleClass().add("side-bar");
        dead.setVisible(false);
        for (Place.Entry entry : Place.Entry.values()) {
            Label name = Labels.text(entry.label());
            name.setMaxWidth(Double.MAX_VALUE);
            HBox.setHgrow(name, Priority.ALWAYS);
            HBox content = Labels.row(11, new Icon(entry.glyph(), 15), name);
            if (entry == Place.Entry.DEAD_LETTERS) {
                content.getChildren().add(dead);
            } else if (entry == Place.Entry.GROUPS) {
                content.getChildren().add(groups);
            }
            Button button = new Button();
            button.setGraphic(content);
            content.prefWidthProperty().bind(button.widthProperty().subtract(20));
            button.setId("nav-" + entry.id());
            button.setAccessibleText(entry.label());
            button.getStyleClass().setAll("place");
            button.setMaxWidth(Double.MAX_VALUE);
            button.setOnAction(event -> desk.navigator().go(entry.place()));
            button.disableProperty()
                    .bind(desk.session()
                            .linkProperty()
                            .map(link -> link.isEmpty()
                                    && entry != Place.Entry.CLUSTER
                                    && entry != Place.Entry.SETTINGS
                                    && (entry != Place.Entry.LOGS
                                            || desk.session().dataDirectory().isEmpty())));
            entries.put(entry, button);
            getChildren().add(button);
        }
        desk.navigator()
                .placeProperty()
                .subscribe(place -> entries.forEach(
                        (entry, button) -> button.pseudoClassStateChanged(HERE, entry == place.entry())));
        model.letters().subscribe(letters -> {
            dead.setVisible(letters.orElse(0L) > 0);
            dead.setText(Figures.count(letters.orElse(0L)));
        });
        attention
                .stateProperty()
                .subscribe(_ -> showGroups(
                        attention.current().map(AttentionView::groupCount).orElse(0)));
    }

    private void showGroups(int count) {
        groups.setVisible(count > 0);
        groups.setText(Figures.count(count));
        Objects.requireNonNull(entries.get(Place.Entry.GROUPS))
                .setAccessibleHelp(count > 0 ? Texts.t("attention.groups", count) : "");
    }
}
