package dev.stationmaster.desktop.feature.buckets;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.link.BucketLink;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.gateway.contract.KeyRevision;
import dev.stationmaster.gateway.contract.KeyUpdate;
import java.util.Arrays;
import java.util.Optional;
import javafx.beans.binding.Bindings;
import javafx.scene.Node;
import javafx.scene.TraversalDirection;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.stage.FileChooser;

/// The dialog that creates or edits a key. After a conflict it keeps the input, shows the other value, and overwrites
/// that only on request.
final class KeyEditor {
    /// @param conflict the current revision, if it was not the expected one and nothing was saved
    private record Outcome(long revision, Optional<KeyRevision> conflict) {}

    private static final int CONFLICT_PREVIEW_LENGTH = 120;

    private final Desk desk;
    private final KeysModel model;
    private final TextField key = new TextField();
    private final ComboBox<ValueFormat> format = new ComboBox<>();
    private final TextArea value = new TextArea();
    private final TextField ttl = new TextField();
    private final Button overwrite = Labels.button("kv-overwrite", t("kv.overwrite"), () -> {}, "danger");
    private ValueFormat valueFormat = ValueFormat.TEXT;
    private boolean isValueHidden;

    KeyEditor(Desk desk, KeysModel model) {
        this.desk = desk;
        this.model = model;
    }

    void create() {
        BucketForm form = new BucketForm(desk, t("kv.create.text"));
        form.add("kv-key", t("kv.key"), key);
        if (model.state().best().map(shown -> shown.bucket().allowsKeyTtl()).orElse(false)) {
            form.add("kv-ttl", t("kv.ttl"), ttl);
        }
        show(form, Action.KEY_CREATE.text("", model.bucket()), key, 0);
    }

    /// @param current with its full value
    void edit(KeyRevision current) {
        byte[] stored = current.decodeValue();
        boolean isLarge = stored.length > ValueFormat.EDITABLE_BYTES_MAX;
        isValueHidden =
                isLarge || !Arrays.equals(ValueMask.apply(desk.session().mask(), current.key(), stored), stored);
        if (!isValueHidden) {
            valueFormat = ValueFormat.TEXT.format(stored).isPresent() ? ValueFormat.TEXT : ValueFormat.HEX;
            value.setText(valueFormat.format(stored).orElseThrow());
        }
        key.setText(current.key());
        String introduction = isLarge ? "kv.edit.large" : isValueHidden ? "kv.edit.masked" : "kv.edit.text";
        BucketForm form = new BucketForm(
                desk, t(introduction, Figures.count(current.revision()), Figures.bytes((long) stored.length)));
        if (current.hasValue() && current.expiresMillis() != null) {
            form.addNote(t("kv.edit.ttl"));
        }
        show(form, Action.KEY_EDIT.text("", model.bucket(), current.key()), value, current.revision());
    }

    private void show(BucketForm form, String title, Node focus, long expected) {
        format.getItems().setAll(ValueFormat.values());
        format.setConverter(Labels.choices(ValueFormat::label));
        format.setValue(valueFormat);
        form.add("kv-format", t("kv.format"), format);
        form.add("kv-value", t("kv.value"), value);
        TextField file = form.addFile("", FileChooser::showOpenDialog);
        value.getStyleClass().add("mono");
        value.setWrapText(true);
        value.setPrefRowCount(9);
        value.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.TAB) {
                event.consume();
                value.requestFocusTraversal(
                        event.isShiftDown() ? TraversalDirection.PREVIOUS : TraversalDirection.NEXT);
            }
        });
        desk.dialogs().nextLifetime().follow(format.valueProperty(), chosen -> {
            value.setVisible(chosen != ValueFormat.FILE);
            file.setVisible(chosen == ValueFormat.FILE);
            form.showProblem("");
            convertTo(chosen, form);
        });
        overwrite.setVisible(false);
        overwrite.managedProperty().bind(overwrite.visibleProperty());
        form.show(title, focus, t("kv.save"), () -> save(form, file, expected), overwrite);
    }

    /// Text that cannot be converted stays as it is, and so does the format in which it is read.
    private void convertTo(ValueFormat chosen, BucketForm form) {
        if (chosen == ValueFormat.FILE || chosen == valueFormat) {
            return;
        }
        try {
            value.setText(chosen.format(valueFormat.parse(value.getText()))
                    .orElseThrow(() -> new IllegalArgumentException(t("kv.format.lossy", chosen.label()))));
            valueFormat = chosen;
        } catch (IllegalArgumentException e) {
            // A combo box cannot be changed while it reports a change.
            desk.runner().later(() -> {
                format.setValue(valueFormat);
                form.showFailure(e);
            });
        }
    }

    private void save(BucketForm form, TextField file, long expected) {
        String name = key.getText().strip();
        ValueFormat source = format.getValue() == ValueFormat.FILE ? ValueFormat.FILE : valueFormat;
        String input = source == ValueFormat.FILE ? file.getText() : value.getText();
        if (name.isEmpty() || (input.isEmpty() && (isValueHidden || source == ValueFormat.FILE))) {
            form.showProblem(t(name.isEmpty() ? "kv.key.required" : "kv.value.required"));
            return;
        }
        String duration = ttl.getText().isBlank() ? null : ttl.getText().strip();
        BucketLink link = desk.session().link().buckets();
        model.once(
                "save " + name,
                _ -> put(link, name, KeyUpdate.of(source.parse(input), expected).withTtl(duration)),
                outcome -> outcome.conflict().ifPresentOrElse(current -> showConflict(form, file, current), () -> {
                    form.close();
                    desk.notices().done(t("kv.saved", name, Figures.count(outcome.revision())));
                }),
                form::showFailure);
    }

    private Outcome put(BucketLink link, String name, KeyUpdate update) {
        try {
            return new Outcome(link.put(model.bucket(), name, update).revision(), Optional.empty());
        } catch (LinkException e) {
            if (!e.problem().code().equals("SM-REVISION-CONFLICT")) {
                throw e;
            }
            return new Outcome(
                    0,
                    Optional.of(link.history(model.bucket(), name).revisions().stream()
                            .findFirst()
                            .orElseThrow(() -> e)));
        }
    }

    private void showConflict(BucketForm form, TextField file, KeyRevision current) {
        String preview = KeyColumns.preview(current, desk.session().mask());
        String shown = preview.length() <= CONFLICT_PREVIEW_LENGTH
                ? preview
                : preview.substring(0, CONFLICT_PREVIEW_LENGTH) + "…";
        form.showFailure(new IllegalStateException(t(
                current.hasValue() ? "kv.conflict" : "kv.conflict.deleted",
                current.key(),
                Figures.count(current.revision()),
                shown)));
        overwrite.setOnAction(_ -> save(form, file, current.revision()));
        // Only a new key can have a TTL.
        overwrite
                .visibleProperty()
                .bind(Bindings.createBooleanBinding(
                        () -> key.getText().strip().equals(current.key())
                                && ttl.getText().isBlank(),
                        key.textProperty(),
                        ttl.textProperty()));
    }
}
