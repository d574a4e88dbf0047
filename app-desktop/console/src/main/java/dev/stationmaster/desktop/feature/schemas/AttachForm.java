package dev.stationmaster.desktop.feature.schemas;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.gateway.contract.StationSchema;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.layout.VBox;

/// Asks which station gets a schema and who validates, and shows what the schema would reject there.
final class AttachForm {

    private final Desk desk;
    private final String schema;
    private final BiConsumer<String, StationSchema> attach;
    private final ImpactDialog dialog;
    private final ComboBox<String> station = new ComboBox<>();
    private final CheckBox enforced = new CheckBox(t("schemas.enforced"));

    /// @param version the active one
    /// @param stations that it can be attached to
    AttachForm(
            Desk desk,
            Lifetime life,
            String schema,
            int version,
            List<String> stations,
            BiConsumer<String, StationSchema> attach) {
        this.desk = desk;
        this.schema = schema;
        this.attach = attach;
        this.dialog = new ImpactDialog(desk, life);
        station.setId("schema-station");
        station.setAccessibleText(t("schemas.attach.station"));
        station.setPromptText(t("schemas.attach.station"));
        station.setConverter(Labels.choices(StationName::queueLabel));
        station.getItems().setAll(stations);
        enforced.setId("schema-enforced");
        life.onChange(
                station.valueProperty(),
                () -> dialog.impact()
                        .validate(
                                schema,
                                version,
                                Stream.ofNullable(station.getValue()).toList()));
    }

    void show() {
        VBox form = new VBox(
                10,
                Labels.paragraph(t("schemas.attach.text")),
                station,
                enforced,
                Labels.paragraph(t("schemas.enforced.hint"), "key-value"));
        dialog.show(t("schemas.attach.title", schema), form, station, Action.SCHEMA_ATTACH, this::done);
    }

    private void done() {
        String name = station.getValue();
        boolean isEnforced = enforced.isSelected();
        desk.actions()
                .run(Deed.of(
                        Action.SCHEMA_ATTACH,
                        List.of(name, schema, "--enforced=" + isEnforced),
                        () -> attach.accept(name, new StationSchema(schema, isEnforced))));
    }
}
