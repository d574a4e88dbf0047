package dev.stationmaster.desktop.feature.stations;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.LossText;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.task.Problem;
import dev.stationmaster.engine.contract.StoredKind;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.gateway.contract.MessageLoss;
import dev.stationmaster.gateway.contract.StreamChange;
import dev.stationmaster.gateway.contract.StreamLimits;
import dev.stationmaster.gateway.contract.StreamLimits.Limit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.Observable;
import javafx.beans.binding.Bindings;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The dialog that changes the limits and replicas of a NATS stream, bucket or object store. If the change deletes
/// messages, it shows how many, and continues only when the button is pressed again.
final class ChangeStream {
    private static final double WIDTH = 560;
    private static final List<Unit> AGE_UNITS =
            List.of(Unit.MILLISECONDS, Unit.SECONDS, Unit.MINUTES, Unit.HOURS, Unit.DAYS);

    /// A change that deletes messages.
    private record Preview(StreamChange change, MessageLoss loss) {}

    private final Desk desk;
    private final StationsModel model;
    private final StreamLimits current;
    private final StoredKind kind;
    private final Map<Limit, AmountField> fields = new EnumMap<>(Limit.class);
    private final ComboBox<Integer> replicas = new ComboBox<>();
    private final Label problem = Labels.paragraph("", "tone-text-bad", "key-value");
    private final ObjectProperty<@Nullable Preview> preview = new SimpleObjectProperty<>();

    private ChangeStream(Desk desk, StationsModel model, StreamLimits current) {
        this.desk = desk;
        this.model = model;
        this.current = current;
        this.kind = StoredKind.ofName(current.name());
    }

    /// @param name `stream:NAME`
    static Deed action(Desk desk, StationsModel model, String name) {
        return Deed.of(Action.STREAM_EDIT, List.of(name), () -> {
            ConsoleLink link = desk.session().link();
            model.once(
                    "limits of " + name,
                    _ -> link.streamLimits(name),
                    limits -> new ChangeStream(desk, model, limits).show(),
                    desk.notices()::failed);
        });
    }

    private void show() {
        FlowPane form = form();
        List<Observable> inputs = new ArrayList<>(List.of(replicas.valueProperty(), preview));
        fields.values().forEach(field -> inputs.addAll(field.observed()));
        Observable[] observed = inputs.toArray(Observable[]::new);
        Label window = boundText("stream-window", this::windowNote, observed, "key-value");
        Label command = boundText("stream-command", this::command, observed, "mono", "tone-text-accent");
        Label loss = boundText("stream-loss", this::lossText, observed, "tone-text-warn", "strong");
        problem.setId("stream-problem");
        problem.managedProperty().bind(problem.textProperty().isNotEmpty());
        String note = current.sealed()
                ? t("stream.sealed")
                : t(current.discardsNew() ? "stream.discard.new" : "stream.discard.old");
        VBox body = new VBox(12, form, Labels.paragraph(note, "key-value"), window, command, loss, problem);
        body.setPrefWidth(WIDTH);
        Button cancel = Labels.button("dialog-cancel", t("cancel"), desk.dialogs()::close);
        Button act = Labels.button("dialog-act", "", this::submit, "main");
        act.textProperty()
                .bind(loss.textProperty().map(text -> t(text.isEmpty() ? "change.act" : "change.act.remove")));
        desk.dialogs()
                .show(
                        t("stream.title." + kind.name().toLowerCase(Locale.ROOT), shortName()),
                        body,
                        cancel,
                        cancel,
                        act);
    }

    private FlowPane form() {
        FlowPane form = new FlowPane(16, 12);
        form.setPrefWrapLength(WIDTH);
        for (Limit limit : Limit.values()) {
            if (limit.appliesTo(kind) && !current.sealed()) {
                String key = "stream." + limit.field();
                boolean hasBucketName = kind == StoredKind.BUCKET && limit != Limit.MAX_BYTES;
                String label = t(hasBucketName ? key + ".bucket" : key);
                AmountField field = new AmountField("stream-" + option(limit), label);
                long value = current.value(limit);
                switch (limit) {
                    case MAX_AGE -> field.showLimit(value, AGE_UNITS, Unit.DAYS);
                    case MAX_BYTES, MAX_MESSAGE_BYTES -> field.showLimit(value, Unit.of("bytes"), Unit.MEGABYTES);
                    case MAX_MESSAGES, MAX_MESSAGES_PER_SUBJECT ->
                        field.showLimit(value, Unit.of("messages"), Unit.MESSAGES);
                }
                fields.put(limit, field);
                form.getChildren().add(labeled(label, field.node()));
            }
        }
        replicas.setId("stream-replicas");
        replicas.setAccessibleText(t("change.replicas"));
        replicas.getItems().setAll(1, 3, 5);
        replicas.setValue(current.replicas());
        form.getChildren().add(labeled(t("change.replicas"), replicas));
        return form;
    }

    private static VBox labeled(String text, Node field) {
        VBox box = new VBox(4, Labels.text(text, "strong"), field);
        box.setMinWidth(Region.USE_PREF_SIZE);
        box.setPrefWidth(WIDTH / 2 - 10);
        return box;
    }

    private static Label boundText(String id, Supplier<String> text, Observable[] observed, String... styles) {
        Label label = Labels.paragraph("", styles);
        label.setId(id);
        label.textProperty().bind(Bindings.createStringBinding(text::get, observed));
        label.managedProperty().bind(label.textProperty().isNotEmpty());
        return label;
    }

    private String shortName() {
        return current.name().substring(kind.namePrefix().length());
    }

    /// Has only the fields that were changed.
    ///
    /// @throws InvalidInputException with what is wrong, for the user
    private StreamChange wanted() {
        Map<Limit, Long> changed = new EnumMap<>(Limit.class);
        fields.forEach((limit, field) -> {
            if (field.limit() != current.value(limit)) {
                changed.put(limit, field.limit());
            }
        });
        return StreamChange.of(changed, replicas.getValue() == current.replicas() ? null : replicas.getValue());
    }

    private Optional<StreamChange> wantedIfValid() {
        try {
            return Optional.of(wanted());
        } catch (InvalidInputException _) {
            return Optional.empty();
        }
    }

    private void submit() {
        problem.setText("");
        StreamChange change;
        try {
            change = wanted();
        } catch (InvalidInputException e) {
            problem.setText(e.getMessage());
            return;
        }
        if (change.changesNothing()) {
            desk.dialogs().close();
        } else if (change.limits().isEmpty() || !lossText().isEmpty()) {
            save(change);
        } else {
            send("preview ", change.asDryRun(), dryRun -> onPreview(change, Objects.requireNonNull(dryRun.loss())));
        }
    }

    private void onPreview(StreamChange change, MessageLoss loss) {
        if (loss.deleted() > 0) {
            preview.set(new Preview(change, loss));
        } else if (isOpen()) {
            save(change);
        }
    }

    private void save(StreamChange change) {
        send("change ", change, done -> {
            if (isOpen()) {
                desk.dialogs().close();
            }
            desk.notices().done(t(done.moves().isEmpty() ? "stream.changed" : "stream.changed.moving", shortName()));
        });
    }

    private void send(String task, StreamChange change, Consumer<StreamChange.Done> onDone) {
        ConsoleLink link = desk.session().link();
        model.once(task + current.name(), _ -> link.changeStream(current.name(), change), onDone, failure -> {
            if (isOpen()) {
                problem.setText(VisibleText.line(Problem.of(failure).message()));
            } else {
                desk.notices().failed(failure);
            }
        });
    }

    private boolean isOpen() {
        return problem.getScene() != null;
    }

    /// Empty unless the previewed change is still the one in the form.
    private String lossText() {
        Preview last = preview.get();
        return last == null || !wantedIfValid().equals(Optional.of(last.change()))
                ? ""
                : VisibleText.line(String.join(" ", LossText.ofLimits(last.loss())));
    }

    private String windowNote() {
        return wantedIfValid()
                .map(StreamChange::maxAgeMillis)
                .filter(age -> age > 0 && age < current.duplicateWindowMillis())
                .map(age -> t("stream.window", Figures.span(current.duplicateWindowMillis()), Figures.span(age)))
                .orElse("");
    }

    private String command() {
        return wantedIfValid()
                .flatMap(change -> desk.actions().command(Deed.of(Action.STREAM_EDIT, arguments(change), () -> {})))
                .orElse("");
    }

    private List<String> arguments(StreamChange change) {
        List<String> arguments = new ArrayList<>(List.of(current.name()));
        fields.forEach((limit, field) -> {
            if (change.limits().containsKey(limit)) {
                arguments.add("--" + option(limit) + "=" + (field.limit() == 0 ? "0" : field.words()));
            }
        });
        if (change.replicas() != null) {
            arguments.add("--replicas=" + change.replicas());
        }
        if (!lossText().isEmpty()) {
            arguments.add("--yes");
        }
        return arguments;
    }

    private static String option(Limit limit) {
        return switch (limit) {
            case MAX_AGE -> "max-age";
            case MAX_BYTES -> "max-bytes";
            case MAX_MESSAGES -> "max-messages";
            case MAX_MESSAGES_PER_SUBJECT -> "max-per-subject";
            case MAX_MESSAGE_BYTES -> "max-message-size";
        };
    }
}
