package dev.stationmaster.desktop.feature.schemas;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.link.SchemaDefinitionFile;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.Problem;
import dev.stationmaster.gateway.contract.SchemaChange;
import dev.stationmaster.gateway.contract.SchemaRequest;
import dev.stationmaster.gateway.contract.SchemaView;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.input.TransferMode;
import javafx.scene.layout.VBox;
import javafx.stage.FileChooser;

/// A new schema, or a new version of one. The text is checked while it is written.
final class SchemaForm {
    private static final List<String> KINDS = List.of("json", "protobuf", "avro", "graphql");
    private static final int ROWS = 16;

    private final Desk desk;
    private final SchemasModel model;
    private final Optional<SchemaView> schema;
    private final TextField name = new TextField();
    private final ComboBox<String> kind = new ComboBox<>();
    private final TextArea text = new TextArea();
    private final Label verdict = Labels.paragraph("", "key-value");
    private final Button save;

    /// @param schema that gets a new version; empty for a new one
    SchemaForm(Desk desk, Lifetime life, SchemasModel model, Optional<SchemaView> schema) {
        this.desk = desk;
        this.model = model;
        this.schema = schema;
        this.save = Labels.button("dialog-act", t("schemas.save"), this::save, "main");
        name.setId("schema-name");
        kind.setId("schema-kind");
        kind.getItems().setAll(KINDS);
        kind.setConverter(Labels.choices(word -> t("schemas.kind." + word)));
        kind.setValue(schema.map(SchemaView::kind).orElse(KINDS.getFirst()));
        text.setId("schema-text");
        text.setAccessibleText(t("schemas.text"));
        text.getStyleClass().add("mono");
        text.setPrefRowCount(ROWS);
        verdict.setId("schema-verdict");
        schema.ifPresent(known -> {
            name.setText(known.name());
            text.setText(known.versions().getFirst().text());
        });
        life.follow(text.textProperty(), typed -> check());
        life.follow(kind.valueProperty(), chosen -> {
            if (KINDS.stream().map(SchemaExamples::of).anyMatch(text.getText()::equals)) {
                insertExample();
            }
            check();
        });
        text.setPromptText(t("schemas.text.prompt"));
        text.setOnDragOver(event -> {
            if (event.getDragboard().hasFiles()) {
                event.acceptTransferModes(TransferMode.COPY);
            }
        });
        text.setOnDragDropped(event -> {
            event.getDragboard().getFiles().stream().findFirst().ifPresent(file -> open(file.toPath()));
            event.setDropCompleted(true);
        });
        save.disableProperty()
                .bind(name.textProperty()
                        .map(String::isBlank)
                        .flatMap(isNameless -> text.textProperty().map(typed -> isNameless || typed.isBlank())));
    }

    void show() {
        VBox body = new VBox(10);
        if (schema.isEmpty()) {
            body.getChildren().add(Labels.row(10, line("schemas.name", name), line("schemas.kind", kind)));
        }
        body.getChildren()
                .addAll(
                        Labels.row(
                                14,
                                Labels.text(t("schemas.text"), "strong"),
                                Labels.spring(),
                                Labels.button("schema-example", t("schemas.example"), this::insertExample, "link"),
                                Labels.button("schema-open", t("schemas.open"), this::chooseFile, "link")),
                        text,
                        verdict);
        body.setPrefWidth(620);
        Button cancel = Labels.button("dialog-cancel", t("cancel"), desk.dialogs()::close);
        String title =
                schema.map(known -> t("schemas.version.title", known.name())).orElse(t("schemas.new.title"));
        desk.dialogs().show(title, body, schema.isEmpty() ? name : text, cancel, save);
    }

    /// Replaces the text as an edit, so that the editor's undo restores it.
    private void insertExample() {
        text.replaceText(0, text.getLength(), SchemaExamples.of(kind.getValue()));
    }

    private void chooseFile() {
        FileChooser chooser = new FileChooser();
        chooser.getExtensionFilters()
                .addAll(
                        new FileChooser.ExtensionFilter(t("schemas.title"), SchemaDefinitionFile.patterns()),
                        new FileChooser.ExtensionFilter(t("schemas.open.all"), "*"));
        File file = chooser.showOpenDialog(text.getScene().getWindow());
        if (file != null) {
            open(file.toPath());
        }
    }

    /// Loads a definition. A new schema gets its format, and a missing name, from the file's name.
    void open(Path file) {
        desk.runner()
                .run(BackgroundTask.quiet("read a schema file", _ -> SchemaDefinitionFile.read(file))
                        .onSuccess(definition -> {
                            String implied = SchemaDefinitionFile.kind(file);
                            if (schema.isEmpty() && implied != null) {
                                kind.setValue(implied);
                            }
                            if (name.getText().isBlank()) {
                                name.setText(String.valueOf(file.getFileName()).replaceFirst("\\.[^.]*$", ""));
                            }
                            text.replaceText(0, text.getLength(), definition);
                            text.home();
                        })
                        .onFailure(failure -> fail(Problem.of(failure).message())));
    }

    private static VBox line(String key, Node field) {
        Label label = Labels.text(t(key), "strong");
        label.setLabelFor(field);
        return new VBox(4, label, field);
    }

    private SchemaRequest request(boolean isDryRun) {
        String called = name.getText().isBlank() ? "new" : name.getText().strip();
        return new SchemaRequest(called, kind.getValue(), text.getText(), null, null, isDryRun);
    }

    private void check() {
        if (text.getText().isBlank()) {
            verdict.setText("");
            return;
        }
        String asked = text.getText();
        model.put(
                request(true),
                answer -> {
                    if (asked.equals(text.getText())) {
                        say(answer);
                    }
                },
                this::fail);
    }

    private void say(SchemaRequest.Answer answer) {
        SchemaRequest.Fault fault = answer.fault();
        if (fault != null) {
            fail(fault.line() == 0 ? fault.text() : t("schemas.fault", fault.line(), fault.text()));
            return;
        }
        verdict.getStyleClass().remove("tone-text-bad");
        verdict.setText(answer.change() == null ? t("schemas.fine") : ChangeList.verdict(answer.change()));
    }

    private void fail(String why) {
        if (!verdict.getStyleClass().contains("tone-text-bad")) {
            verdict.getStyleClass().add("tone-text-bad");
        }
        verdict.setText(why);
    }

    private void save() {
        model.put(
                request(false),
                answer -> {
                    if (answer.fault() != null) {
                        say(answer);
                        return;
                    }
                    desk.dialogs().close();
                    model.choose(name.getText().strip().toLowerCase(Locale.ROOT));
                    model.refresh();
                    SchemaChange change = answer.change();
                    desk.notices()
                            .done(
                                    answer.version() == 1 || change == null
                                            ? t("schemas.made", name.getText().strip())
                                            : t("schemas.added", String.valueOf(answer.version())));
                },
                this::fail);
    }
}
