package dev.stationmaster.desktop.feature.buckets;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.TypedPath;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.task.Problem;
import dev.stationmaster.engine.input.InvalidInputException;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Control;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.stage.FileChooser;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/// A dialog with labeled fields that stays open until its request has succeeded. Enter in a text field, or Ctrl+Enter
/// anywhere, submits it.
final class BucketForm {
    private static final double WIDTH = 540;

    private final Desk desk;
    private final VBox body = new VBox(12);
    private final Label problem = Labels.paragraph("", "tone-text-bad");

    BucketForm(Desk desk, String introduction) {
        this.desk = desk;
        body.setPrefWidth(WIDTH);
        body.getChildren().add(Labels.paragraph(introduction, "dialog-text"));
        problem.setId("bucket-problem");
        problem.managedProperty().bind(problem.textProperty().isNotEmpty());
    }

    void addNote(String text) {
        body.getChildren().add(Labels.paragraph(text, "dialog-text", "tone-text-warn"));
    }

    /// @param beside shown to the right of the field
    <T extends Control> T add(String id, String label, T field, Node... beside) {
        field.setId(id);
        field.setAccessibleText(label);
        HBox row = Labels.row(8, field);
        row.getChildren().addAll(beside);
        HBox.setHgrow(field, Priority.ALWAYS);
        VBox group = new VBox(4, Labels.text(label, "muted"), row);
        group.visibleProperty().bind(field.visibleProperty());
        group.managedProperty().bind(field.visibleProperty());
        body.getChildren().add(group);
        return field;
    }

    /// @param chooser opens the system's file dialog
    TextField addFile(String initial, BiFunction<FileChooser, Window, @Nullable File> chooser) {
        TextField path = new TextField(initial);
        Button browse = Labels.button("bucket-browse", t("export.choose"), () -> {
            File chosen = chooser.apply(new FileChooser(), path.getScene().getWindow());
            if (chosen != null) {
                path.setText(chosen.getPath());
            }
        });
        browse.setMinWidth(Region.USE_PREF_SIZE);
        return add("bucket-file", t("buckets.file"), path, browse);
    }

    /// Empty, with a problem shown, if the text is not a path.
    Optional<Path> path(TextField field) {
        try {
            return Optional.of(TypedPath.parse(field.getText()));
        } catch (InvalidInputException e) {
            showProblem(String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    /// @param otherButtons placed between Cancel and the main button
    void show(String title, Node focus, String verb, Runnable submit, Button... otherButtons) {
        body.getChildren().add(problem);
        body.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ENTER
                    && (event.isShortcutDown() || event.getTarget() instanceof TextField)) {
                event.consume();
                submit.run();
            }
        });
        List<Node> buttons = new ArrayList<>(List.of(otherButtons));
        buttons.addFirst(Labels.button("dialog-cancel", t("cancel"), desk.dialogs()::close));
        buttons.add(Labels.button("dialog-act", verb, submit, "main"));
        desk.dialogs().show(title, body, focus, buttons.toArray(Node[]::new));
    }

    boolean isOpen() {
        return body.getScene() != null;
    }

    /// Leaves any dialog alone that has replaced this one.
    void close() {
        if (isOpen()) {
            desk.dialogs().close();
        }
    }

    void showProblem(String text) {
        problem.setText(text);
    }

    void showFailure(Exception failure) {
        if (isOpen()) {
            showProblem(VisibleText.line(Problem.of(failure).message()));
        } else {
            desk.notices().failed(failure);
        }
    }
}
