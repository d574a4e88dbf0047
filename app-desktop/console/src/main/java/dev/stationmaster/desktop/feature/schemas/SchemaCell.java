package dev.stationmaster.desktop.feature.schemas;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.gateway.contract.SchemasView;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// A schema in the list: name and active version, and below them its format and stations.
final class SchemaCell extends ListCell<SchemasView.Row> {

    SchemaCell() {
        // The width of the list, not of the texts.
        setPrefWidth(0);
    }

    @Override
    protected void updateItem(SchemasView.@Nullable Row row, boolean empty) {
        super.updateItem(row, empty);
        if (empty || row == null) {
            setGraphic(null);
            setAccessibleText(null);
            return;
        }
        String stations = row.stations().isEmpty() ? t("schemas.unattached") : String.join(", ", row.stations());
        Label version = Labels.text("v" + row.active(), "mono");
        Label kind = Labels.text(t("schemas.kind." + row.kind()), "key-value");
        version.setMinWidth(USE_PREF_SIZE);
        kind.setMinWidth(USE_PREF_SIZE);
        setGraphic(new VBox(
                3,
                Labels.row(4, Labels.text(row.name(), "strong"), Labels.spring(), version),
                Labels.row(4, kind, Labels.spring(), Labels.text(stations, "key-value"))));
        setAccessibleText(String.join(", ", row.name(), version.getText(), kind.getText(), stations));
    }
}
