package dev.stationmaster.desktop.control;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.Problem;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.PayloadFields;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.geometry.Side;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.image.Image;
import javafx.scene.image.ImageView;
import javafx.scene.input.Clipboard;
import javafx.scene.input.ClipboardContent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.TransferMode;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The bytes of a message as text: the form is guessed, shown as such, and can be switched. Large ones are prepared on
/// another thread; until then their beginning is shown.
///
/// Protobuf and Avro are shown as fields: by the version that they were written with, or by another one or a dropped
/// file, which then counts for the next messages of that station too.
public final class PayloadView extends VBox {
    private static final int SMALL = 32 * 1024;
    private static final int HITS_MAX = 1_000;
    private static final KeyCombination FIND = new KeyCodeCombination(KeyCode.F, KeyCombination.SHORTCUT_DOWN);

    private final TaskRunner runner;
    private final CodeText text = new CodeText("payload-lines", t("messages.value"));
    private final Label empty = Labels.text(t("payload.empty"), "faint");
    private final ImageView picture = new ImageView();
    private final ComboBox<Payload.Form> form = new ComboBox<>();
    private final Label about = Labels.paragraph("", "key-value");
    private final Label problem = Labels.paragraph("", "tone-text-warn", "small");
    private final Label note = Labels.text("", "faint", "small");
    private final TextField find = new TextField();
    private final Button readWith = Labels.iconButton("payload-schema", Glyph.BRACES, t("payload.schema"), this::offer);
    private @Nullable PayloadSchemas schemas;
    private Optional<SchemaChoice> choice = Optional.empty();

    /// By the version that the bytes were written with.
    private @Nullable PayloadFields written;

    /// Those, or by the choice.
    private @Nullable PayloadFields fields;

    private byte[] bytes = new byte[0];
    private boolean isTruncated;
    private boolean isGuessed;
    private boolean isTelling;
    private Reading reading = Reading.of(bytes, false, Optional.empty());
    private int shown;
    private int searches;
    private int hits;
    private int hit;

    public PayloadView(TaskRunner runner) {
        this.runner = runner;
        form.setId("payload-form");
        form.setMinWidth(USE_PREF_SIZE);
        form.setAccessibleText(t("payload.form"));
        form.setConverter(Labels.choices(one -> t("payload." + one)));
        form.setOnAction(event -> {
            if (!isTelling && form.getValue() != null) {
                read(Optional.of(form.getValue()));
            }
        });
        find.setId("payload-find");
        find.setPromptText(t("payload.find"));
        find.setAccessibleText(t("payload.find"));
        find.setPrefWidth(90);
        find.setMinWidth(60);
        find.textProperty().subscribe(wanted -> search());
        find.setOnAction(event -> next(1));
        find.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ESCAPE && !find.getText().isEmpty()) {
                find.clear();
                event.consume();
            }
        });
        addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (FIND.match(event)) {
                find.requestFocus();
                event.consume();
            }
        });
        HBox.setHgrow(find, Priority.ALWAYS);
        note.setId("payload-note");
        note.setMinWidth(USE_PREF_SIZE);
        Button copy = Labels.iconButton("payload-copy", Glyph.COPY, t("payload.copy"), this::copy);
        setOnDragOver(event -> schemaAmong(event.getDragboard().getFiles())
                .ifPresent(_ -> event.acceptTransferModes(TransferMode.COPY)));
        setOnDragDropped(
                event -> event.setDropCompleted(drop(event.getDragboard().getFiles())));
        HBox foot = Labels.row(8, form, readWith, find, note, copy);
        foot.getStyleClass().add("payload-foot");
        picture.setPreserveRatio(true);
        StackPane shown = new StackPane(picture);
        shown.setMinSize(0, 0);
        picture.setManaged(false);
        StackPane body = new StackPane(text, empty, shown);
        shown.visibleProperty().bind(picture.imageProperty().isNotNull());
        shown.layoutBoundsProperty().subscribe(this::place);
        picture.imageProperty().subscribe(image -> place(shown.getLayoutBounds()));
        VBox.setVgrow(body, Priority.ALWAYS);
        about.setId("payload-about");
        problem.setId("payload-problem");
        VBox told = new VBox(2, about, problem);
        told.getStyleClass().add("payload-told");
        told.managedProperty().bind(told.visibleProperty());
        told.visibleProperty()
                .bind(about.textProperty()
                        .isNotEmpty()
                        .or(problem.textProperty().isNotEmpty()));
        for (Label line : List.of(about, problem)) {
            line.managedProperty().bind(line.textProperty().isNotEmpty());
        }
        getChildren().addAll(told, body, foot);
    }

    /// A picture is never larger than it is, nor than the room for it.
    private void place(Bounds room) {
        Image image = picture.getImage();
        if (image != null) {
            double scale =
                    Math.min(1, Math.min(room.getWidth() / image.getWidth(), room.getHeight() / image.getHeight()));
            picture.setFitWidth(Math.max(1, scale * image.getWidth()));
            picture.relocate(
                    (room.getWidth() - scale * image.getWidth()) / 2,
                    (room.getHeight() - scale * image.getHeight()) / 2);
        }
    }

    /// Shows other bytes, in the form that fits them best.
    public void show(byte[] next, boolean truncated) {
        show(next, truncated, null, null);
    }

    /// Shows a payload of a station.
    ///
    /// @param own its fields by the version that it was written with, null where there was none
    /// @param others what else it can be read with
    public void show(byte[] next, boolean truncated, @Nullable PayloadFields own, @Nullable PayloadSchemas others) {
        boolean isSameStation = others != null && others.equals(schemas);
        bytes = next;
        isTruncated = truncated;
        written = own;
        schemas = others;
        readWith.setDisable(others == null);
        choose(isSameStation ? choice : Optional.empty());
    }

    /// Reads with the first of these that is a schema; returns whether there is one.
    boolean drop(List<File> files) {
        Optional<SchemaChoice> file = schemaAmong(files);
        if (file.isPresent()) {
            choose(file);
        }
        return file.isPresent();
    }

    private static Optional<SchemaChoice> schemaAmong(List<File> files) {
        return files.stream()
                .map(File::toPath)
                .filter(SchemaChoice.OfFile::isOne)
                .findFirst()
                .map(file -> new SchemaChoice.OfFile(file, ""));
    }

    private void offer() {
        PayloadSchemas source = schemas;
        if (source != null) {
            runner.run(BackgroundTask.quiet("schemas", progress -> source.all())
                    .onSuccess(all -> {
                        if (getScene() != null) {
                            new SchemaMenu(all, choice, fields == null ? List.of() : fields.messages(), this::choose)
                                    .show(readWith, Side.TOP, 0, -4);
                        }
                    })
                    .onFailure(failure -> problem.setText(Problem.of(failure).message())));
        }
    }

    private void choose(Optional<SchemaChoice> next) {
        choice = next;
        PayloadSchemas source = schemas;
        if (next.isEmpty() || source == null) {
            read(written);
            return;
        }
        if (isTruncated) {
            read(PayloadFields.unread("", 0, t("payload.schema.head")));
            return;
        }
        byte[] stored = bytes;
        fields = null;
        int turn = ++shown;
        Consumer<PayloadFields> done = read -> {
            if (turn == shown) {
                read(read);
            }
        };
        showMeanwhile(new TextRows("", false));
        runner.run(BackgroundTask.quiet(
                        "fields",
                        progress -> source.read(
                                next.get().request(Base64.getEncoder().encodeToString(stored))))
                .onSuccess(done)
                .onFailure(failure -> done.accept(
                        PayloadFields.unread("", 0, Problem.of(failure).message()))));
    }

    private void read(@Nullable PayloadFields next) {
        fields = next;
        read(next == null ? Optional.<Payload.Form>empty() : Optional.of(Payload.Form.FIELDS));
    }

    private void read(Optional<Payload.Form> wanted) {
        byte[] stored = bytes;
        boolean isHead = isTruncated;
        shown++;
        int turn = shown;
        PayloadFields known = wanted.equals(Optional.of(Payload.Form.FIELDS)) ? fields : null;
        Optional<SchemaChoice> chosen = choice;
        Supplier<Reading> work = () -> known == null
                ? Reading.of(stored, isHead, wanted)
                : Reading.of(
                        stored,
                        isHead,
                        known,
                        chosen.orElse(new SchemaChoice.Version(known.schema(), known.version()))
                                .name());
        int size = known == null || known.json() == null
                ? stored.length
                : known.json().length();
        if (size <= SMALL && !Reading.isSlow(stored)) {
            show(work.get(), wanted.isEmpty());
            return;
        }
        showMeanwhile(known != null || Reading.isSlow(stored) ? new TextRows("", false) : Payload.head(stored));
        runner.run(BackgroundTask.quiet("payload", progress -> work.get())
                .onSuccess(done -> {
                    if (turn == shown) {
                        show(done, wanted.isEmpty());
                    }
                })
                .onFailure(failure -> {
                    if (turn == shown) {
                        show(Reading.of(stored, isHead, Optional.of(Payload.Form.STORED)), false);
                        problem.setText(Problem.of(failure).message());
                    }
                }));
    }

    private void showMeanwhile(CodeRows rows) {
        about.setText("");
        problem.setText("");
        show(rows, null);
        note.setText(t("payload.preparing"));
    }

    private void show(Reading next, boolean guessed) {
        reading = next;
        isGuessed = guessed;
        isTelling = true;
        form.getItems()
                .setAll(Stream.of(Payload.Form.values())
                        .filter(one -> one != Payload.Form.STORED || next.isPacked())
                        .filter(one -> one != Payload.Form.FIELDS || fields != null)
                        .toList());
        form.setValue(next.form());
        isTelling = false;
        about.setText(next.about());
        problem.setText(next.problem());
        show(next.rows(), next.picture() == null ? null : next.picture().image());
        tell();
        if (!find.getText().isEmpty()) {
            search();
        }
    }

    private void show(CodeRows rows, @Nullable Image image) {
        hits = 0;
        text.show(rows);
        text.setVisible(image == null);
        picture.setImage(image);
        empty.setVisible(bytes.length == 0);
    }

    private void tell() {
        note.setText(
                find.getText().isEmpty()
                        ? isTruncated ? t("payload.truncated") : isGuessed ? t("payload.guessed") : ""
                        : hits == 0
                                ? t("payload.no.hit")
                                : t(
                                        "payload.hit",
                                        hit + 1,
                                        Figures.count((long) hits) + (hits == HITS_MAX ? "+" : "")));
    }

    private void search() {
        String wanted = find.getText();
        CodeRows searched = reading.rows();
        searches++;
        int search = searches;
        if (wanted.isEmpty()) {
            hits = 0;
            text.mark(List.of(), 0);
            tell();
            return;
        }
        Consumer<List<CodeRows.Place>> done = places -> {
            if (search == searches) {
                hits = places.size();
                hit = 0;
                text.mark(places, wanted.length());
                next(0);
            }
        };
        if (reading.inside().length <= SMALL) {
            done.accept(searched.find(wanted, HITS_MAX));
        } else {
            runner.run(BackgroundTask.quiet("find", progress -> searched.find(wanted, HITS_MAX))
                    .onSuccess(done));
        }
    }

    private void next(int step) {
        if (hits > 0) {
            hit = (hit + step) % hits;
            text.select(hit);
        }
        tell();
    }

    /// What is inside, as it was written; of what is no text, the rows that are seen, or the picture.
    private void copy() {
        ClipboardContent clip = new ClipboardContent();
        CodeRows rows = reading.rows();
        if (picture.getImage() != null) {
            clip.putImage(picture.getImage());
        } else if (reading.form() == Payload.Form.JSON || reading.form() == Payload.Form.TEXT) {
            clip.putString(new String(reading.inside(), StandardCharsets.UTF_8));
        } else {
            int last = rows.size() - 1;
            clip.putString(rows.copy(
                    new CodeRows.Place(0, 0),
                    new CodeRows.Place(last, rows.row(last).length())));
        }
        Clipboard.getSystemClipboard().setContent(clip);
    }

    /// What is shown, as text.
    public List<String> shown() {
        return text.shown();
    }
}
