package dev.stationmaster.desktop.feature.stations;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.gateway.contract.StationDefaultsView;
import java.util.List;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;

/// Shows the cluster's default retention, and lets a user who manages the cluster change it.
public final class DefaultRetentionField extends HBox {
    private static final List<String> TYPES = List.of(KeepingFields.BY_AGE, "messages", "bytes");

    private final Desk desk;

    public DefaultRetentionField(Desk desk) {
        super(12);
        this.desk = desk;
        setAlignment(Pos.CENTER_LEFT);
        load();
    }

    private void load() {
        getChildren().setAll(Labels.text(t("settings.retention.loading"), "muted"));
        ConsoleLink link = desk.session().link();
        desk.runner()
                .run(BackgroundTask.quiet("read the station defaults", _ -> link.stationDefaults())
                        .onSuccess(this::show)
                        .onFailure(_ -> getChildren()
                                .setAll(
                                        Labels.text(t("settings.retention.unknown"), "muted"),
                                        Labels.button("setting-retention-retry", t("state.retry"), this::load))));
    }

    private void show(StationDefaultsView defaults) {
        KeepingFields fields =
                new KeepingFields("setting", TYPES, defaults.retentionType(), defaults.retentionValue(), 0);
        Button save = Labels.button("setting-retention-save", t("settings.save"), () -> save(fields));
        save.setAccessibleText(t("settings.save.named", t("settings.retention")));
        getChildren().setAll(fields.retention(), save);
        setDisable(!desk.session().rights().manages());
    }

    private void save(KeepingFields fields) {
        StationDefaultsView.Update update;
        try {
            update = new StationDefaultsView.Update(fields.type(), fields.value(), null);
        } catch (InvalidInputException invalid) {
            desk.notices().warn(String.valueOf(invalid.getMessage()));
            return;
        }
        ConsoleLink link = desk.session().link();
        desk.runner()
                .run(BackgroundTask.quiet("save the default retention", _ -> link.setStationDefaults(update))
                        .onSuccess(_ -> desk.notices().done(t("settings.retention.saved")))
                        .onFailure(desk.notices()::failed));
    }
}
