package dev.stationmaster.desktop.feature.stations;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.LossText;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.task.Problem;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.gateway.contract.MessageLoss;
import dev.stationmaster.gateway.contract.StationChange;
import dev.stationmaster.gateway.contract.StationView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import javafx.beans.Observable;
import javafx.beans.binding.Bindings;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The dialog that changes a station: it offers what can be changed. Where messages would go it says so, and goes on
/// only when the button is pressed again.
final class ChangeStation {
    private static final String ACKED = "ack_based";
    private static final double WIDTH = 560;

    /// What was asked about, and what it removes.
    private record Asked(StationChange change, StationChange.Removal removal, List<String> details) {}

    private final Desk desk;
    private final StationsModel model;
    private final StationView.Settings now;
    private final Consumer<StationChange.Done> changed;
    private final KeepingFields keeping;
    private final CheckBox poison = new CheckBox(t("create.poison"));
    private final CheckBox schema = new CheckBox(t("change.schema"));
    private final TextField dlsStation = CreateStation.field("change-dls-station", t("change.dls.none"));
    private final TextField tags = CreateStation.field("change-tags", t("change.tags.prompt"));
    private final ComboBox<String> recording = new ComboBox<>();
    private final ComboBox<Integer> replicas = new ComboBox<>();
    private final Label problem = Labels.paragraph("", "tone-text-bad", "key-value");
    private final ObjectProperty<@Nullable Asked> asked = new SimpleObjectProperty<>();

    private ChangeStation(
            Desk desk,
            StationsModel model,
            StationView.Settings now,
            long retentionValue,
            Consumer<StationChange.Done> changed) {
        this.desk = desk;
        this.model = model;
        this.now = now;
        this.changed = changed;
        // To become ack-based would remove at once what all groups have read.
        List<String> types = new ArrayList<>(List.of(KeepingFields.BY_AGE, "messages", "bytes"));
        if (now.retentionType().equals(ACKED)) {
            types.add(ACKED);
        }
        keeping =
                new KeepingFields("change", types, now.retentionType(), retentionValue, now.idempotencyWindowMillis());
        poison.setId("change-poison");
        poison.setSelected(now.dlsPoison());
        schema.setId("change-schema");
        schema.setSelected(now.dlsSchemaverse());
        dlsStation.setText(now.dlsStation());
        tags.setText(String.join(", ", now.tags()));
        recording.setId("change-recording");
        recording.getItems().setAll(StationChange.RECORDING_MODES);
        recording.setConverter(Labels.choices(mode -> t("change.recording." + mode)));
        recording.setPromptText(Figures.UNKNOWN);
        recording.setValue(now.recording());
        replicas.setId("change-replicas");
        replicas.getItems().setAll(1, 3, 5);
        replicas.setValue(now.replicas());
        problem.setId("change-problem");
    }

    /// @param retentionValue what the retention field starts with
    static void open(
            Desk desk,
            StationsModel model,
            StationView.Settings now,
            long retentionValue,
            Consumer<StationChange.Done> changed) {
        new ChangeStation(desk, model, now, retentionValue, changed).show();
    }

    private void show() {
        Observable[] typed = typed();
        Label removal = Labels.paragraph("", "tone-text-warn", "strong");
        removal.setId("change-removal");
        removal.textProperty().bind(Bindings.createStringBinding(this::removal, typed));
        Label command = Labels.paragraph("", "mono", "tone-text-accent");
        command.setId("change-command");
        command.textProperty().bind(Bindings.createStringBinding(this::command, typed));
        VBox body = new VBox(
                12,
                CreateStation.line("create.retention", keeping.retention()),
                sideBySide(
                        CreateStation.line("create.window", keeping.window()),
                        CreateStation.line("change.recording", recording)),
                new VBox(6, Labels.text(t("change.letters"), "strong"), poison, schema),
                CreateStation.line("change.dls", dlsStation),
                sideBySide(CreateStation.line("change.tags", tags), CreateStation.line("change.replicas", replicas)),
                Labels.paragraph(t("change.fixed"), "key-value"),
                command,
                removal,
                problem);
        body.setPrefWidth(WIDTH);
        for (Label label : List.of(removal, problem)) {
            label.managedProperty().bind(label.textProperty().isNotEmpty());
        }
        Button cancel = Labels.button("dialog-cancel", t("cancel"), desk.dialogs()::close);
        Button act = Labels.button("dialog-act", "", this::act, "main");
        act.textProperty()
                .bind(Bindings.createStringBinding(
                        () -> t(removal().isEmpty() ? "change.act" : "change.act.remove"), typed));
        desk.dialogs().show(t("change.title", StationName.queueLabel(now.name())), body, cancel, cancel, act);
    }

    private static HBox sideBySide(VBox left, VBox right) {
        left.setPrefWidth(WIDTH / 2);
        right.setPrefWidth(WIDTH / 2);
        return new HBox(16, left, right);
    }

    /// All that the texts of the dialog follow from.
    private Observable[] typed() {
        List<Observable> all = new ArrayList<>(keeping.observed());
        all.addAll(List.of(
                poison.selectedProperty(),
                schema.selectedProperty(),
                dlsStation.textProperty(),
                tags.textProperty(),
                recording.valueProperty(),
                replicas.valueProperty(),
                asked));
        return all.toArray(Observable[]::new);
    }

    /// @throws InvalidInputException with what is wrong, for the user
    private StationChange wanted() {
        String type = keeping.type();
        long value = type.equals(ACKED) ? now.retentionValue() : keeping.value();
        boolean isKeptOtherwise = !type.equals(now.retentionType()) || value != now.retentionValue();
        long window = keeping.windowMillis();
        if (type.equals(KeepingFields.BY_AGE)
                && window > Duration.ofSeconds(value).toMillis()) {
            throw new InvalidInputException(t("change.window.long"));
        }
        String copiedTo = dlsStation.getText().strip().toLowerCase(Locale.ROOT);
        List<String> wantedTags = TagForm.parse(tags.getText());
        return new StationChange(
                isKeptOtherwise ? type : null,
                isKeptOtherwise ? (Long) value : null,
                window == now.idempotencyWindowMillis() ? null : (Long) window,
                poison.isSelected() == now.dlsPoison() ? null : (Boolean) poison.isSelected(),
                schema.isSelected() == now.dlsSchemaverse() ? null : (Boolean) schema.isSelected(),
                copiedTo.equals(now.dlsStation()) ? null : copiedTo,
                without(wantedTags, now.tags()),
                without(now.tags(), wantedTags),
                null,
                Objects.equals(recording.getValue(), now.recording()) ? null : recording.getValue(),
                replicas.getValue() == now.replicas() ? null : replicas.getValue());
    }

    /// Those of `some` that are not in `others`; null for none.
    private static @Nullable List<String> without(List<String> some, List<String> others) {
        List<String> left = some.stream().filter(each -> !others.contains(each)).toList();
        return left.isEmpty() ? null : left;
    }

    private void act() {
        problem.setText("");
        StationChange change;
        try {
            change = wanted();
        } catch (InvalidInputException wrong) {
            problem.setText(wrong.getMessage());
            return;
        }
        if (change.changesNothing()) {
            desk.dialogs().close();
        } else if (change.retentionValue() == null || isAsked(change)) {
            change(change);
        } else {
            model.change(
                    now.name(),
                    change.tried(true),
                    would -> {
                        StationChange.Removal removal = would.removal();
                        if (removal == null || removal.messages() == 0) {
                            change(change);
                        } else {
                            MessageLoss loss = would.loss();
                            asked.set(new Asked(change, removal, loss == null ? List.of() : LossText.details(loss)));
                        }
                    },
                    this::failed);
        }
    }

    private void change(StationChange change) {
        model.change(
                now.name(),
                change,
                done -> {
                    desk.dialogs().close();
                    changed.accept(done);
                },
                this::failed);
    }

    private void failed(Throwable failure) {
        problem.setText(Problem.of(failure).message());
    }

    private boolean isAsked(StationChange change) {
        Asked last = asked.get();
        return last != null && last.change().equals(change);
    }

    /// What is removed by the change that was asked about, empty when another one is typed.
    private String removal() {
        Asked last = asked.get();
        try {
            if (last == null || !last.change().equals(wanted())) {
                return "";
            }
        } catch (InvalidInputException _) {
            return "";
        }
        StationChange.Removal removal = last.removal();
        String count = (removal.isExact() ? "" : "≈ ") + Figures.count(removal.messages());
        Long before = removal.storedBeforeMillis();
        String headline =
                before == null ? t("change.removes", count) : t("change.removes.before", count, Figures.day(before));
        return last.details().isEmpty()
                ? headline
                : headline + " " + VisibleText.line(String.join(" ", last.details()));
    }

    private String command() {
        StationChange change;
        try {
            change = wanted();
        } catch (InvalidInputException _) {
            return "";
        }
        List<String> words = new ArrayList<>(List.of(now.name()));
        if (change.retentionType() != null) {
            words.add("--retention=" + keeping.words());
        }
        if (change.idempotencyWindowMillis() != null) {
            words.add("--idempotency-window=" + keeping.windowWords());
        }
        if (change.dlsPoison() != null || change.dlsSchemaverse() != null) {
            words.add("--dead-letters="
                    + (poison.isSelected()
                            ? schema.isSelected() ? "all" : "poison"
                            : schema.isSelected() ? "schema" : "none"));
        }
        if (change.dlsStation() != null) {
            words.add("--dls-station=" + change.dlsStation());
        }
        if (change.recording() != null) {
            words.add("--recording=" + change.recording());
        }
        if (change.replicas() != null) {
            words.add("--replicas=" + change.replicas());
        }
        added(words, "--add-tag=", change.addTags());
        added(words, "--remove-tag=", change.removeTags());
        if (!removal().isEmpty()) {
            words.add("--yes");
        }
        return desk.actions()
                .command(Deed.of(Action.STATION_EDIT, words, () -> {}))
                .orElse("");
    }

    private static void added(List<String> words, String option, @Nullable List<String> tags) {
        if (tags != null) {
            tags.forEach(tag -> words.add(option + tag));
        }
    }
}
