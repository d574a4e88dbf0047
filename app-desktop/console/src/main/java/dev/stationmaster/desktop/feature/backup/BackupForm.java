package dev.stationmaster.desktop.feature.backup;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.TypedPath;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.engine.input.UserPaths;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.stage.FileChooser;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/// The fields that both dialogs have: the file, the stations, and a line for a problem.
final class BackupForm {

    static final String DEFAULT_NAME = "stationmaster.smbackup";
    static final double WIDTH = 540;

    private static final int WARNINGS_MAX = 3;
    private static final String LAST_FILE = "backup.file";

    private final Desk desk;
    private final TextField path = new TextField();
    private final TextField stations = new TextField();
    private final Label problem = Labels.paragraph("", "tone-text-warn");

    BackupForm(Desk desk) {
        this.desk = desk;
        String fallback = UserPaths.home().resolve(DEFAULT_NAME).toString();
        path.setId("backup-path");
        path.setAccessibleText(t("backup.path"));
        path.setText(desk.preferences().get(LAST_FILE, fallback));
        HBox.setHgrow(path, Priority.ALWAYS);
        stations.setId("backup-stations");
        stations.setAccessibleText(t("backup.stations"));
        stations.setPromptText(t("backup.stations.all"));
        problem.setId("backup-problem");
        problem.managedProperty().bind(problem.textProperty().isNotEmpty());
    }

    /// @param chooser opens the system's file dialog
    /// @param submit pressed by Enter in a field
    /// @param more controls below the stations
    VBox form(
            String introduction, BiFunction<FileChooser, Window, @Nullable File> chooser, Button submit, Node... more) {
        path.setOnAction(_ -> submit.fire());
        stations.setOnAction(_ -> submit.fire());
        Button browse = Labels.button("backup-browse", t("export.choose"), () -> {
            File chosen = chooser.apply(new FileChooser(), path.getScene().getWindow());
            if (chosen != null) {
                path.setText(chosen.getPath());
            }
        });
        browse.setMinWidth(Region.USE_PREF_SIZE);
        VBox form = new VBox(
                12,
                Labels.paragraph(introduction, "dialog-text"),
                new VBox(4, Labels.text(t("backup.path"), "muted"), Labels.row(8, path, browse)),
                new VBox(4, Labels.text(t("backup.stations"), "muted"), stations));
        form.getChildren().addAll(more);
        form.getChildren().add(problem);
        form.setPrefWidth(WIDTH);
        return form;
    }

    Node focus() {
        return path;
    }

    /// Empty, with a problem shown, if the text is not a file name.
    Optional<Path> file() {
        try {
            Path file = TypedPath.parse(path.getText());
            desk.preferences().put(LAST_FILE, file.toString());
            return Optional.of(file);
        } catch (InvalidInputException e) {
            showProblem(String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    List<String> stations() {
        return Stream.of(stations.getText().split("[,\\s]+"))
                .filter(name -> !name.isEmpty())
                .toList();
    }

    void select(List<String> names) {
        stations.setText(String.join(", ", names));
    }

    /// The first warnings of a backup, and how many more there are.
    static String summarize(List<String> warnings) {
        int shown = Math.min(warnings.size(), WARNINGS_MAX);
        return String.join(" ", warnings.subList(0, shown))
                + (shown == warnings.size() ? "" : " " + t("backup.warnings.more", warnings.size() - shown));
    }

    void showProblem(String text) {
        problem.setText(text);
    }

    /// False once the dialog is closed.
    boolean isShown() {
        return path.getScene() != null;
    }
}
