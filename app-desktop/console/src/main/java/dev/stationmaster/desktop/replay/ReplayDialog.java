package dev.stationmaster.desktop.replay;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.TypedPath;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.export.ImportFile;
import dev.stationmaster.desktop.export.ImportFormat;
import dev.stationmaster.desktop.export.ImportSummary;
import dev.stationmaster.desktop.export.StationImport;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.masking.FieldMask;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.Problem;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.gateway.contract.JobRequest;
import dev.stationmaster.gateway.contract.PayloadEdit;
import dev.stationmaster.gateway.contract.ReplayRequest;
import dev.stationmaster.gateway.contract.StationsView;
import java.io.File;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.animation.PauseTransition;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Control;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.stage.FileChooser;
import org.jspecify.annotations.Nullable;

/// Asks where to resend stored messages, dead letters or a file, and previews that. Confined to the FX thread.
public final class ReplayDialog {
    private static final javafx.util.Duration TYPING_PAUSE = javafx.util.Duration.millis(300);
    private static final int RATE_MAX = 10_000;

    private final Desk desk;
    private final ReplayInput input;
    private final ConsoleLink cluster;
    private final ComboBox<ReplayChoice> target = new ComboBox<>();
    private final TextField file = new TextField();
    private final ComboBox<Optional<ImportFormat>> format = new ComboBox<>();
    private final TextField name = new TextField();
    private final TextField address = new TextField();
    private final TextField vhost = new TextField();
    private final TextField rate = new TextField();
    private final TextArea edits = new TextArea();
    private final ComboBox<String> key = new ComboBox<>();
    private final VBox keyField = field("key", key);
    private final Label preview = Labels.paragraph("", "muted");
    private final Label contents = Labels.paragraph("", "muted");
    private final Label problem = Labels.paragraph("", "tone-text-warn");
    private final Button act = Labels.button("dialog-act", t("replay.act"), this::start, "main");
    private final PauseTransition typing = new PauseTransition(TYPING_PAUSE);
    private @Nullable BackgroundTask<ResendPreview> previewing;

    /// The file that was last found valid; set by the thread of its preview.
    private volatile @Nullable Validated validated;

    private record Validated(ImportFile file, long modifiedMillis, ImportSummary summary) {}

    public ReplayDialog(Desk desk, ReplayInput input) {
        this.desk = desk;
        this.input = input;
        this.cluster = desk.session().link();
    }

    /// @param alternatives links to other ways to resend, beside the description
    public void show(Node... alternatives) {
        Lifetime life = desk.dialogs().nextLifetime();
        target.setConverter(Labels.choices(choice -> choice == null ? "" : choice.label()));
        target.setPromptText(t("replay.to.prompt"));
        target.setMaxWidth(Double.MAX_VALUE);
        edits.setPrefRowCount(2);
        edits.setPromptText(t("replay.edits.prompt"));
        address.setPromptText(t("replay.address.prompt"));
        vhost.setPromptText("/");
        preview.setId("replay-preview");
        contents.setId("replay-contents");
        contents.managedProperty().bind(contents.textProperty().isNotEmpty());
        problem.setId("replay-problem");
        problem.managedProperty().bind(problem.textProperty().isNotEmpty());
        preview.managedProperty().bind(preview.textProperty().isNotEmpty());
        act.setDisable(true);

        VBox nameField = field("name", name);
        VBox addressField = field("address", address);
        VBox vhostField = field("vhost", vhost);
        VBox options = new VBox(10, field("rate", rate), addressField, vhostField);
        options.managedProperty().bind(options.visibleProperty());
        options.setVisible(false);
        Button more =
                Labels.button("replay-more", t("replay.more"), () -> options.setVisible(!options.isVisible()), "link");
        VBox source = new VBox(
                4, input.source() == null ? fileFields(life) : Labels.paragraph(input.description(), "dialog-text"));
        source.getChildren().addAll(alternatives);
        VBox form = new VBox(12, source, field("target", target), nameField, keyField);
        keyField.setVisible(false);
        ReplayInput.Letters letters = input.letters();
        if (letters == null) {
            options.getChildren().addFirst(field("edits", edits));
        } else {
            form.getChildren().add(new EditsPane(life, letters.edits()));
            life.onChange(letters.edits().stateProperty(), this::refresh);
            offerKeys(letters.edits());
        }
        form.getChildren().addAll(more, options, preview, contents, problem);
        form.setPrefWidth(600);

        life.follow(target.valueProperty(), choice -> {
            boolean isExchange = choice != null && choice.kind() == ReplayChoice.Kind.EXCHANGE;
            nameField.setVisible(choice != null && choice.needsName());
            vhostField.setVisible(isExchange);
            addressField.setVisible(isExchange
                    || (choice != null
                            && choice.kind() != ReplayChoice.Kind.FAILED_GROUPS
                            && (choice.kind() == ReplayChoice.Kind.STATION
                                    || StationsView.isStream(choice.station()))));
            if (!addressField.isVisible()) {
                address.clear();
            }
            key.getEditor().clear();
            keyField.setVisible(false);
            refresh();
        });
        typing.setOnFinished(_ -> refresh());
        Stream.of(file, name, address, vhost, rate, edits, key.getEditor())
                .forEach(text -> life.onChange(text.textProperty(), () -> {
                    cancelPreview();
                    typing.playFromStart();
                }));
        life.onEnd(() -> {
            typing.stop();
            cancelPreview();
        });
        loadTargets();
        Button cancel = Labels.button("dialog-cancel", t("cancel"), desk.dialogs()::close);
        desk.dialogs().show(t("replay.title"), form, input.source() == null ? file : target, cancel, act);
    }

    /// The payload fields and headers of a dead letter.
    private void offerKeys(MendModel letters) {
        key.setEditable(true);
        key.getEditor().setAccessibleText(t("replay.field.key"));
        key.setPromptText(t("replay.key.prompt"));
        key.setMaxWidth(Double.MAX_VALUE);
        key.getItems().setAll(letters.fields());
        letters.samples()
                .getFirst()
                .headers()
                .keySet()
                .forEach(header -> key.getItems().add("headers." + header));
    }

    private static VBox field(String key, Control control) {
        String label = t("replay.field." + key);
        control.setId("replay-" + key);
        control.setAccessibleText(label);
        VBox field = new VBox(6, Labels.text(label, "strong"), control);
        field.managedProperty().bind(field.visibleProperty());
        return field;
    }

    private Node fileFields(Lifetime life) {
        format.getItems().add(Optional.empty());
        Stream.of(ImportFormat.values()).map(Optional::of).forEach(format.getItems()::add);
        format.setConverter(Labels.choices(choice ->
                choice == null ? "" : choice.map(ImportFormat::describe).orElse(t("replay.format.auto"))));
        format.setValue(Optional.empty());
        format.setMaxWidth(Double.MAX_VALUE);
        life.onChange(format.valueProperty(), this::refresh);
        VBox field = field("file", file);
        HBox.setHgrow(file, Priority.ALWAYS);
        field.getChildren().remove(file);
        field.getChildren().add(Labels.row(8, file, Labels.button("replay-choose", t("export.choose"), () -> {
            File chosen = new FileChooser().showOpenDialog(file.getScene().getWindow());
            if (chosen != null) {
                file.setText(chosen.getPath());
            }
        })));
        return new VBox(12, field, field("format", format));
    }

    private ImportFile chosenFile() {
        Path path = TypedPath.parse(file.getText());
        return new ImportFile(path, path.toString(), format.getValue().orElse(null), t("replay.format.option"));
    }

    private void loadTargets() {
        desk.runner()
                .run(BackgroundTask.quiet("replay-targets", _ -> ReplayChoice.of(input, cluster))
                        .onSuccess(choices -> {
                            target.getItems().setAll(choices);
                            // The user chooses among several groups.
                            boolean isClear = choices.getFirst().kind() != ReplayChoice.Kind.GROUP
                                    || choices.get(1).kind() != ReplayChoice.Kind.GROUP;
                            target.setValue(isClear ? choices.getFirst() : null);
                        })
                        .onFailure(this::showProblem));
    }

    /// Empty while an input is missing.
    ///
    /// @throws InvalidInputException if one is invalid
    private Optional<ReplayRequest> request() {
        ReplayChoice choice = target.getValue();
        String limit = rate.getText().strip();
        if (!limit.isEmpty() && (!limit.matches("[1-9]\\d{0,4}") || Integer.parseInt(limit) > RATE_MAX)) {
            throw new InvalidInputException(t("replay.rate.invalid", limit, Figures.count(RATE_MAX)));
        }
        ReplayInput.Letters letters = input.letters();
        if (choice == null
                || (choice.needsName() && name.getText().isBlank())
                || (letters != null
                        && !letters.edits().stateProperty().get().obstacle().isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(new ReplayRequest(
                input.source(),
                choice.target(
                        name.getText().strip(),
                        address.getText().strip(),
                        vhost.getText().strip()),
                letters == null
                        ? edits.getText()
                                .lines()
                                .filter(line -> !line.isBlank())
                                .toList()
                        : letters.edits().edits().stream()
                                .map(PayloadEdit::toString)
                                .toList(),
                limit.isEmpty() ? null : Integer.valueOf(limit),
                null));
    }

    /// Empty unless the request sends dead letters to the groups that failed them or to a station.
    private Optional<JobRequest> asResend(ReplayRequest request) {
        String keyFrom =
                Objects.requireNonNullElse(key.getEditor().getText(), "").strip();
        return Optional.ofNullable(input.letters())
                .flatMap(letters -> target.getValue().resend(letters.which(), request))
                .map(job -> job.edited(Objects.requireNonNull(request.edits()))
                        .withKeyFrom(keyFrom.isEmpty() ? null : keyFrom));
    }

    private void cancelPreview() {
        Optional.ofNullable(previewing).ifPresent(BackgroundTask::cancel);
        previewing = null;
        act.setDisable(true);
    }

    private void refresh() {
        cancelPreview();
        preview.setText("");
        contents.setText("");
        problem.setText("");
        try {
            Optional<ReplayRequest> request = request();
            if (request.isPresent() && input.source() != null) {
                Optional<JobRequest> resend = asResend(request.get());
                runPreview(_ -> resend.isPresent()
                        ? ResendPreview.ofDeadLetters(cluster, resend.get(), input.station())
                        : ResendPreview.ofReplay(cluster.replays()
                                .start(request.get().asDryRun())
                                .note()));
            } else if (request.isPresent() && !file.getText().isBlank()) {
                previewFile(chosenFile(), request.get());
            }
        } catch (InvalidInputException invalid) {
            showProblem(invalid);
        }
    }

    private void previewFile(ImportFile chosen, ReplayRequest request) {
        Validated known = validated;
        FieldMask mask = desk.session().mask();
        runPreview(_ -> {
            long modifiedMillis = chosen.path().toFile().lastModified();
            ImportSummary summary =
                    known != null && known.file().equals(chosen) && known.modifiedMillis() == modifiedMillis
                            ? known.summary()
                            : StationImport.validate(chosen);
            validated = new Validated(chosen, modifiedMillis, summary);
            return ResendPreview.ofReplay(new StationImport(cluster.replays()::upload)
                            .preview(chosen, summary.messages(), request, cluster.replays()::start))
                    .withContents(t(
                            "replay.contents",
                            summary.format().describe(),
                            VisibleText.line(summary.firstMessage(mask::payload))));
        });
    }

    private void runPreview(BackgroundTask.Work<ResendPreview> work) {
        BackgroundTask<ResendPreview> task = BackgroundTask.quiet("replay-preview", work);
        previewing = task;
        preview.setText(t("replay.counting"));
        desk.runner()
                .run(task.onSuccess(result -> {
                            if (task.equals(previewing)) {
                                showPreview(result);
                            }
                        })
                        .onFailure(failure -> {
                            if (task.equals(previewing)) {
                                showProblem(failure);
                            }
                        }));
    }

    private void showPreview(ResendPreview result) {
        preview.setText(VisibleText.line(result.text()));
        contents.setText(result.contents());
        problem.setText(VisibleText.line(result.warning()));
        keyField.setVisible(keyField.isVisible() || result.needsKey());
        act.setText(t(result.warning().isEmpty() ? "replay.act" : "replay.act.anyway"));
        act.setDisable(false);
    }

    private void showProblem(Exception failure) {
        preview.setText("");
        problem.setText(VisibleText.line(GroupLabel.inText(Problem.of(failure).message())));
    }

    private void start() {
        ImportFile chosen = input.source() == null ? chosenFile() : null;
        request().ifPresent(request -> {
            Optional<JobRequest> resend = asResend(request);
            desk.dialogs().close();
            resend.ifPresentOrElse(
                    job -> Objects.requireNonNull(input.letters()).resend().accept(job),
                    () -> new ReplayRun(desk, cluster.replays()).start(request, chosen));
        });
    }
}
