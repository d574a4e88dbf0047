package dev.stationmaster.desktop.feature.station;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.i18n.Figures;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;

/// Says how many messages are seen and how new ones come, and has the list stand still.
final class FollowLine {
    private final MessagesModel model;
    private final Runnable goOn;
    private final Label text = Labels.text("", "key-value");
    private final Button act;
    private final HBox row;

    /// @param goOn has the list go on
    FollowLine(MessagesModel model, Runnable goOn) {
        this.model = model;
        this.goOn = goOn;
        text.setId("messages-follow");
        act = Labels.button("act-follow", "", this::toggle, "link");
        act.setTooltip(new Tooltip(t("follow.key")));
        act.managedProperty().bind(act.visibleProperty());
        row = Labels.row(12, text, act);
        row.setMinWidth(Region.USE_PREF_SIZE);
    }

    HBox node() {
        return row;
    }

    /// Stops the list, or has it go on; false where it has an end.
    boolean toggle() {
        if (!model.isLive()) {
            return false;
        }
        if (model.follows()) {
            model.pause();
        } else {
            goOn.run();
        }
        return true;
    }

    void show(int rows) {
        text.setText(words(Figures.count((long) rows), model.pace()));
        act.setText(t(model.follows() ? "follow.pause" : "follow.on"));
        act.setVisible(model.isLive());
    }

    private String words(String shown, Following.Pace pace) {
        if (!model.isLive()) {
            return t("messages.count", shown);
        }
        if (!model.follows()) {
            return pace.waiting() == 0
                    ? t("follow.stopped", shown)
                    : t("follow.still", shown, Figures.count(pace.waiting()));
        }
        if (pace.behind() > 0) {
            return t("follow.behind", shown, Figures.count(pace.behind()));
        }
        String rate = Figures.count(pace.perSecond());
        if (pace.oneIn() > 1) {
            return t("follow.sample", shown, rate, Figures.count(pace.oneIn()));
        }
        return t(pace.perSecond() > 0 ? "follow.rate" : "follow.newest", shown, rate);
    }
}
