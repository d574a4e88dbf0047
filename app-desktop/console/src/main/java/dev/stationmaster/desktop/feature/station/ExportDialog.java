package dev.stationmaster.desktop.feature.station;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.TypedPath;
import dev.stationmaster.desktop.export.ExportFormat;
import dev.stationmaster.desktop.export.StationExport;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.link.ExportSpan;
import dev.stationmaster.desktop.link.MessageQuery;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.shell.Actions;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.engine.input.UserPaths;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.RadioButton;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.stage.FileChooser;

/// Asks where messages are to be written and how, and writes them in the background.
final class ExportDialog {
    private static final String FOLDER = "export.folder";
    private static final Pattern ENDING = Pattern.compile("\\.(jsonl|csv)$");

    private final Desk desk;
    private final MessagesModel model;

    ExportDialog(Desk desk, MessagesModel model) {
        this.desk = desk;
        this.model = model;
    }

    Deed deed() {
        return deed(fileName(ExportFormat.JSONL), ExportFormat.JSONL);
    }

    private Deed deed(String file, ExportFormat format) {
        List<String> words = new ArrayList<>(List.of(model.station(), "--to=" + file));
        if (format != ExportFormat.of(Path.of(file))) {
            words.add("--format=" + format);
        }
        words.addAll(chosen());
        return Deed.of(Action.MESSAGES_EXPORT, words, this::ask);
    }

    List<String> chosen() {
        var marked = model.marks().markedProperty().get();
        if (!marked.isEmpty()) {
            return List.of(marked.stream()
                    .map(message -> message.place().written())
                    .collect(Collectors.joining(",", "--only=", "")));
        }
        List<String> words = new ArrayList<>();
        MessageQuery query = model.queryProperty().get();
        if (query.partition() > 0) {
            words.add("--partition=" + query.partition());
        }
        if (query.from().startsWith("seq:")) {
            words.add("--from=" + query.from().substring(4));
        } else if (query.from().startsWith("time:")) {
            words.add(
                    "--from=" + Instant.ofEpochMilli(Long.parseLong(query.from().substring(5))));
        }
        if (query.isSearch()) {
            words.add("--where=" + query.where());
        }
        return words;
    }

    private String fileName(ExportFormat format) {
        String name = model.station().replaceAll("[^\\p{L}\\p{N}._-]+", "-");
        return format == ExportFormat.RAW ? name : name + "." + format;
    }

    private void ask() {
        List<ExportSpan> spans = model.spans();
        TextField path = new TextField();
        path.setId("export-path");
        path.setAccessibleText(t("export.path"));
        path.setPrefColumnCount(44);
        HBox.setHgrow(path, Priority.ALWAYS);
        Path folder = Path.of(desk.preferences().get(FOLDER, UserPaths.home().toString()));
        Label problem = Labels.paragraph("", "tone-text-warn", "small");
        problem.setId("export-problem");
        Label command = Labels.paragraph("", "mono", "tone-text-accent");
        command.setMaxWidth(520);
        ToggleGroup formats = new ToggleGroup();
        VBox choices = new VBox(6);
        for (ExportFormat format : ExportFormat.values()) {
            RadioButton choice = new RadioButton(t("export.format." + format));
            choice.setId("export-" + format);
            choice.setUserData(format);
            choice.setToggleGroup(formats);
            choices.getChildren().add(choice);
        }
        Lifetime life = desk.dialogs().nextLifetime();
        life.follow(formats.selectedToggleProperty(), choice -> {
            if (choice != null) {
                ExportFormat format = (ExportFormat) choice.getUserData();
                path.setText(
                        path.getText().isBlank()
                                ? folder.resolve(fileName(format)).toString()
                                : ENDING.matcher(path.getText()).replaceFirst("")
                                        + (format == ExportFormat.RAW ? "" : "." + format));
            }
        });
        formats.selectToggle(formats.getToggles().getFirst());
        life.follow(path.textProperty(), text -> {
            problem.setText("");
            command.setText(command(text, format(formats)));
        });
        Button choose = Labels.button("export-choose", t("export.choose"), () -> choose(path));
        Button cancel = Labels.button("dialog-cancel", t("cancel"), desk.dialogs()::close);
        Button act = Labels.button(
                "dialog-act", t("export.act"), () -> start(spans, format(formats), path.getText(), problem), "main");
        VBox form = new VBox(
                12, Labels.paragraph(what(), "dialog-text"), choices, Labels.row(8, path, choose), problem, command);
        desk.dialogs().show(t("export.title", StationName.queueLabel(model.station())), form, path, cancel, act);
    }

    private static ExportFormat format(ToggleGroup formats) {
        return (ExportFormat) formats.getSelectedToggle().getUserData();
    }

    private String command(String file, ExportFormat format) {
        try {
            return desk.actions()
                    .command(deed(file, format))
                    .map(Actions::shown)
                    .orElse("");
        } catch (InvalidPathException _) {
            return "";
        }
    }

    private String what() {
        int marked = model.marks().markedProperty().get().size();
        MessageQuery query = model.queryProperty().get();
        if (marked > 0) {
            return t("export.what.marked", marked);
        }
        boolean isAll = query.partition() == 0 && !query.from().contains(":");
        String which = t(isAll ? "export.what.all" : "export.what.some");
        return query.isSearch() ? t("export.what.where", which, query.where()) : which;
    }

    private void choose(TextField path) {
        FileChooser chooser = new FileChooser();
        File now = new File(path.getText());
        chooser.setInitialFileName(now.getName());
        if (now.getParentFile() != null && now.getParentFile().isDirectory()) {
            chooser.setInitialDirectory(now.getParentFile());
        }
        File chosen = chooser.showSaveDialog(path.getScene().getWindow());
        if (chosen != null) {
            path.setText(chosen.getPath());
        }
    }

    /// Where something is there already, it is said so; who presses again wants it replaced.
    private void start(List<ExportSpan> spans, ExportFormat format, String typed, Label problem) {
        boolean isWarned = !problem.getText().isEmpty();
        Path file;
        try {
            file = TypedPath.parse(typed);
        } catch (InvalidInputException wrong) {
            problem.setText(String.valueOf(wrong.getMessage()));
            return;
        }
        desk.runner()
                .run(BackgroundTask.quiet("look", progress -> Files.isRegularFile(file))
                        .onSuccess(isThere -> {
                            if (isThere && !isWarned) {
                                problem.setText(t("export.there", file.getFileName()));
                            } else {
                                desk.dialogs().close();
                                desk.preferences().put(FOLDER, String.valueOf(file.getParent()));
                                run(spans, format, file);
                            }
                        }));
    }

    private void run(List<ExportSpan> spans, ExportFormat format, Path file) {
        var read = model.exporter();
        BackgroundTask<StationExport.Done> task = BackgroundTask.shown(
                t("export.task", StationName.queueLabel(model.station())),
                progress -> new StationExport(
                                read,
                                (part, messages) ->
                                        progress.report(part, t("export.progress", Figures.count(messages))))
                        .run(spans, format, file));
        desk.runner()
                .run(task.onSuccess(done -> ended(done, file))
                        .onFailure(desk.notices()::failed)
                        .onFinished(() -> {
                            if (task.cancelled()) {
                                desk.notices().done(t("export.cancelled", file.getFileName()));
                            }
                        }));
    }

    private void ended(StationExport.Done done, Path file) {
        String text = t("export.done", Figures.count(done.messages()), file);
        if (done.damaged().isEmpty()) {
            desk.notices().done(text);
        } else {
            desk.notices()
                    .failed(new IllegalStateException(
                            text + " " + t("export.damaged", done.damaged().size())));
        }
    }
}
