package dev.stationmaster.desktop.feature.deadletters;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.feature.deadletters.DeadLettersModel.Chosen;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.shell.Actions;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.gateway.contract.DeadLettersView;
import dev.stationmaster.gateway.contract.GroupsView;
import dev.stationmaster.gateway.contract.JobRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;

/// Asks which station dead letters go to, and shows which partitions they will be in and who will receive them.
final class MoveLetters {

    /// Longer commands, which list many IDs, are truncated.
    private static final int COMMAND_LENGTH_MAX = 300;

    private final Desk desk;
    private final Lifetime life;
    private final DeadLettersModel model;
    private final Chosen letters;
    private final List<String> edits;
    private final Consumer<DeadLettersView.Resent> sent;
    private final PlacementModel placement;
    private final TextField target = new TextField();
    private final ComboBox<String> key = new ComboBox<>();
    private final Label warning = Labels.paragraph("", "tone-text-warn");
    private final Label partitions = Labels.paragraph("", "muted");
    private final Label readers = Labels.paragraph("", "muted");
    private final Label command = Labels.paragraph("", "mono", "tone-text-accent");
    private final ObjectProperty<List<GroupsView.Row>> groups = new SimpleObjectProperty<>(List.of());

    /// @param edits of the payloads, as in [JobRequest]
    MoveLetters(
            Desk desk,
            Lifetime life,
            DeadLettersModel model,
            Chosen letters,
            List<String> edits,
            Consumer<DeadLettersView.Resent> sent) {
        this.desk = desk;
        this.life = life;
        this.model = model;
        this.letters = letters;
        this.edits = edits;
        this.sent = sent;
        this.placement = new PlacementModel(desk.session()::link, desk.runner());
        target.setText(StationName.queueLabel(letters.station()));
        key.setEditable(true);
    }

    /// Sends the dead letters to their own station at once, unless there is something to warn about.
    void sendOrShow() {
        PlacementModel once = new PlacementModel(desk.session()::link, desk.runner());
        Lifetime waiting = life.child();
        waiting.follow(once.previewProperty(), preview -> {
            if (!preview.isPending()) {
                waiting.end();
                if (preview.warning().isEmpty()) {
                    send();
                } else {
                    show();
                }
            }
        });
        once.preview(request());
    }

    void show() {
        target.setId("move-target");
        target.setAccessibleText(t("dead.move.target"));
        target.setPromptText(t("dead.move.home"));
        key.setId("move-key");
        key.setAccessibleText(t("dead.move.key"));
        key.getEditor().setAccessibleText(t("dead.move.key"));
        key.setPromptText(t("dead.move.key.prompt"));
        key.setMaxWidth(Double.MAX_VALUE);
        key.getItems().setAll(keyCandidates());
        warning.setId("move-warning");
        partitions.setId("move-partitions");
        readers.setId("move-readers");
        command.setId("move-command");
        warning.managedProperty().bind(warning.textProperty().isNotEmpty());
        VBox keyField = new VBox(6, Labels.text(t("dead.move.key"), "strong"), key);
        keyField.managedProperty().bind(keyField.visibleProperty());
        Button cancel = Labels.button("dialog-cancel", t("cancel"), desk.dialogs()::close);
        Button act = Labels.button(
                "dialog-act",
                "",
                () -> {
                    desk.dialogs().close();
                    send();
                },
                "main");
        Lifetime dialog = desk.dialogs().nextLifetime();
        dialog.follow(target.textProperty(), _ -> onEdit());
        dialog.onChange(key.getEditor().textProperty(), this::onEdit);
        dialog.follow(groups, _ -> showReaders());
        dialog.follow(placement.previewProperty(), preview -> {
            warning.setText(VisibleText.line(preview.warning()));
            partitions.setText(preview.summary());
            keyField.setVisible(preview.needsKey() || !keyFrom().isEmpty());
            act.setDisable(preview.isPending());
            act.setText(t(preview.warning().isEmpty() ? "dead.move.act" : "dead.move.anyway", letters.count()));
        });
        model.groups(groups::set);
        VBox body = new VBox(
                12,
                Labels.paragraph(t("dead.move.text"), "muted"),
                new VBox(6, Labels.text(t("dead.move.target"), "strong"), target),
                warning,
                keyField,
                partitions,
                readers,
                command);
        body.setPrefWidth(520);
        desk.dialogs().show(t("dead.move.title", letters.count()), body, target, cancel, act);
    }

    /// The payload fields and headers of the dead letter in the inspector.
    private List<String> keyCandidates() {
        DeadLettersView.Whole inspected = model.inspectedProperty().get();
        if (inspected == null) {
            return List.of();
        }
        return Stream.concat(
                        MendModel.fields(inspected.letter()).stream(),
                        inspected.letter().headers().keySet().stream().map(name -> "headers." + name))
                .toList();
    }

    /// A station's name, or [JobRequest#HOME].
    private String station() {
        String text = target.getText();
        if (text.equals(StationName.queueLabel(letters.station()))) {
            return JobRequest.HOME;
        }
        String typed = StationName.ofQueue(text.strip()).orElse(text.strip().toLowerCase(Locale.ROOT));
        return typed.isEmpty() || typed.equals(letters.station()) ? JobRequest.HOME : typed;
    }

    private String keyFrom() {
        return Objects.requireNonNullElse(key.getEditor().getText(), "").strip();
    }

    private JobRequest request() {
        return JobRequest.resend(letters.which(), station(), null, null)
                .edited(edits)
                .withKeyFrom(keyFrom().isEmpty() ? null : keyFrom());
    }

    private void onEdit() {
        showReaders();
        List<String> arguments = new ArrayList<>(letters.words());
        arguments.add("--to-station=" + station());
        if (!keyFrom().isEmpty()) {
            arguments.add("--key-from=" + keyFrom());
        }
        edits.forEach(edit -> arguments.add("--set=" + edit));
        command.setText(desk.actions()
                .command(Deed.of(Action.LETTERS_MOVE, arguments, () -> {}))
                .map(line -> line.length() <= COMMAND_LENGTH_MAX ? line : Actions.shown(line))
                .orElse(""));
        placement.preview(request());
    }

    private void showReaders() {
        String name = station().equals(JobRequest.HOME) ? letters.station() : station();
        List<String> names = groups.get().stream()
                .filter(row -> row.station().equals(name))
                .map(row -> GroupLabel.of(row.group()))
                .toList();
        readers.setText(
                name.isEmpty()
                        ? t("dead.move.readers.home")
                        : names.isEmpty()
                                ? t("dead.move.readers.none", name)
                                : t("dead.move.readers", name, String.join(", ", names)));
    }

    private void send() {
        new ResendConfirmation(desk, model, sent).resend(request(), letters.count());
    }
}
