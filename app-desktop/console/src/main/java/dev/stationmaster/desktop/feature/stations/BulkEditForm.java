package dev.stationmaster.desktop.feature.stations;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.gateway.contract.StationChange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import javafx.beans.Observable;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TextField;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Settings for several stations. Each has a check box, and only the checked ones are changed.
final class BulkEditForm implements ChangeForm {
    private static final long WINDOW_MILLIS = Duration.ofMinutes(2).toMillis();

    private final GridPane grid = new GridPane(16, 10);
    private final VBox node = new VBox(12, Labels.paragraph(t("bulk.edit.hint")), grid);
    private final List<Observable> observed = new ArrayList<>();
    private final KeepingFields keeping = new KeepingFields(
            "bulk",
            List.of(KeepingFields.BY_AGE, "messages", "bytes"),
            KeepingFields.BY_AGE,
            KeepingFields.WEEK_SECONDS,
            WINDOW_MILLIS);
    private final ComboBox<String> deadLetters =
            choice("bulk-letters", List.of("all", "poison", "schema", "none"), kind -> t("bulk.letters." + kind));
    private final TextField dlsStation = CreateStation.field("bulk-dls", t("change.dls.none"));
    private final ComboBox<String> recording =
            choice("bulk-recording", StationChange.RECORDING_MODES, mode -> t("change.recording." + mode));
    private final ComboBox<Integer> replicas = choice("bulk-replicas", List.of(1, 3, 5), String::valueOf);
    private final CheckBox setsRetention = addRow("retention", t("create.retention"), keeping.retention());
    private final CheckBox setsWindow = addRow("window", t("create.window"), keeping.window());
    private final CheckBox setsDeadLetters = addRow("letters", t("change.letters"), deadLetters);
    private final CheckBox setsDlsStation = addRow("dls", t("change.dls"), dlsStation);
    private final CheckBox setsRecording = addRow("recording", t("change.recording"), recording);
    private final CheckBox setsReplicas = addRow("replicas", t("change.replicas"), replicas);

    BulkEditForm() {
        observed.addAll(keeping.observed());
        observed.add(dlsStation.textProperty());
    }

    @Override
    public Node node() {
        return node;
    }

    @Override
    public Node firstField() {
        return setsRetention;
    }

    @Override
    public List<Observable> observed() {
        return observed;
    }

    @Override
    public Edit edit() {
        Long retention = setsRetention.isSelected() ? (Long) keeping.value() : null;
        Long window = setsWindow.isSelected() ? (Long) keeping.windowMillis() : null;
        if (retention != null
                && window != null
                && keeping.type().equals(KeepingFields.BY_AGE)
                && window > Duration.ofSeconds(retention).toMillis()) {
            throw new InvalidInputException(t("change.window.long"));
        }
        String kinds = setsDeadLetters.isSelected() ? deadLetters.getValue() : null;
        StationChange change = new StationChange(
                retention == null ? null : keeping.type(),
                retention,
                window,
                kinds == null ? null : (Boolean) List.of("all", "poison").contains(kinds),
                kinds == null ? null : (Boolean) List.of("all", "schema").contains(kinds),
                setsDlsStation.isSelected() ? dlsStation.getText().strip().toLowerCase(Locale.ROOT) : null,
                null,
                null,
                null,
                setsRecording.isSelected() ? recording.getValue() : null,
                setsReplicas.isSelected() ? replicas.getValue() : null);
        return new Edit(change, options(change));
    }

    private List<String> options(StationChange change) {
        List<String> options = new ArrayList<>();
        if (change.retentionType() != null) {
            options.add("--retention=" + keeping.words());
        }
        if (change.idempotencyWindowMillis() != null) {
            options.add("--idempotency-window=" + keeping.windowWords());
        }
        if (change.dlsPoison() != null) {
            options.add("--dead-letters=" + deadLetters.getValue());
        }
        if (change.dlsStation() != null) {
            options.add("--dls-station=" + change.dlsStation());
        }
        if (change.recording() != null) {
            options.add("--recording=" + change.recording());
        }
        if (change.replicas() != null) {
            options.add("--replicas=" + change.replicas());
        }
        return options;
    }

    private CheckBox addRow(String id, String name, Node field) {
        CheckBox box = new CheckBox(name);
        box.setId("bulk-sets-" + id);
        box.setMinWidth(Region.USE_PREF_SIZE);
        field.setAccessibleText(name);
        field.disableProperty().bind(box.selectedProperty().not());
        grid.addRow(grid.getRowCount(), box, field);
        observed.add(box.selectedProperty());
        return box;
    }

    private static <T> ComboBox<T> choice(String id, List<T> values, Function<T, String> names) {
        ComboBox<T> box = new ComboBox<>();
        box.setId(id);
        box.setConverter(Labels.choices(names));
        box.getItems().setAll(values);
        box.setValue(values.getFirst());
        return box;
    }
}
