package dev.stationmaster.desktop.feature.station;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.FormKeys;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.Payload;
import dev.stationmaster.desktop.i18n.TypedNumbers;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.task.Problem;
import dev.stationmaster.desktop.traffic.MessageDraft;
import dev.stationmaster.desktop.traffic.Sending;
import java.time.Clock;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.TextField;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.VBox;

/// The producer: a message, how often it is sent, and the messages that are kept for this station.
final class SendDialog {
    private static final int PREVIEW = 60;

    private final Desk desk;
    private final SavedMessages saved;
    private final Consumer<Sending> typed;
    private final MessageFields fields;
    private final CheckBox template = new CheckBox(t("station.send.template"));
    private final TextField times = number("send-times", "1", t("station.send.times"));
    private final TextField perSecond = number("send-rate", "10", t("station.send.rate"));
    private final Label problem = Labels.paragraph("", "tone-text-warn", "small");
    private final Label refusal = Labels.paragraph("", "tone-text-bad");
    private final Button act;

    /// @param typed hears what would be sent now, as often as that changes
    /// @param send what the user wants to be sent, and who hears that it failed
    SendDialog(
            Desk desk,
            Lifetime life,
            SavedMessages saved,
            MessageFields fields,
            Consumer<Sending> typed,
            BiConsumer<Sending, Consumer<Throwable>> send) {
        this.desk = desk;
        this.saved = saved;
        this.fields = fields;
        this.typed = typed;
        template.setId("send-template");
        problem.setId("send-problem");
        refusal.setId("send-refusal");
        refusal.managedProperty().bind(refusal.textProperty().isNotEmpty());
        act = Labels.button("dialog-act", t("station.send.act"), () -> send.accept(sending(), this::failed), "main");
        fields.onChange(life, this::check);
        life.follow(template.selectedProperty(), now -> check());
        life.follow(times.textProperty(), now -> check());
        life.follow(perSecond.textProperty(), now -> check());
    }

    /// @param isTemplate whether gaps are filled in unless the user says otherwise
    /// @param note what stands below
    void show(String title, boolean isTemplate, Node note) {
        template.setSelected(isTemplate);
        Button kept = Labels.button("send-kept", t("station.send.kept"), () -> {}, "link");
        kept.setOnAction(event -> menu().show(kept, Side.BOTTOM, 0, 4));
        VBox form = new VBox(
                8,
                Labels.row(8, Labels.text(t("station.send.body"), "strong"), Labels.spring(), kept),
                fields.body(),
                fields.attributes(),
                moreOptions(),
                problem,
                refusal,
                note);
        form.setPrefWidth(600);
        Button cancel = Labels.button("dialog-cancel", t("cancel"), desk.dialogs()::close);
        act.setTooltip(new Tooltip(t("station.send.shortcut")));
        List.of(form, cancel, act).forEach(part -> FormKeys.install(part, act));
        desk.dialogs().show(title, form, fields.body(), cancel, act);
    }

    private Node moreOptions() {
        VBox options = new VBox(
                8,
                fields.rare(),
                template,
                Labels.row(
                        8,
                        times,
                        Labels.text(t("station.send.times")),
                        perSecond,
                        Labels.text(t("station.send.rate"))));
        options.visibleProperty().bind(fields.unfoldedProperty());
        options.managedProperty().bind(options.visibleProperty());
        Button more = Labels.button("send-advanced", t("station.send.more"), fields::unfold, "link");
        more.visibleProperty().bind(options.visibleProperty().not());
        more.managedProperty().bind(more.visibleProperty());
        return new VBox(more, options);
    }

    private void failed(Throwable failure) {
        if (refusal.getScene() == null) {
            desk.notices().failed(failure);
        } else {
            refusal.setText(Problem.of(failure).message());
        }
    }

    private Sending sending() {
        return new Sending(
                fields.draft(), template.isSelected(), (int) count(times), (int) count(perSecond), fields.timing());
    }

    /// A wrong number has to be set right first; text that is no JSON may be sent.
    private void check() {
        refusal.setText("");
        String wrong = Stream.of(
                        fields.problem(),
                        wrong(times, "station.send.times", Sending.TIMES_MAX),
                        wrong(perSecond, "station.send.rate", Sending.PER_SECOND_MAX),
                        repeatedId(sending()))
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
        act.setDisable(!wrong.isEmpty());
        if (wrong.isEmpty()) {
            typed.accept(sending());
            String message = sending().message(1, Clock.systemUTC()).text();
            String json = Payload.looksLikeJson(message) ? Payload.problem(message) : "";
            wrong = json.isEmpty() ? "" : t("station.send.problem", json);
        }
        problem.setText(wrong);
    }

    private static String repeatedId(Sending sending) {
        String id = sending.draft().messageId();
        return sending.times() > 1 && !id.isEmpty() && !sending.expands(id) ? t("station.send.id.repeated") : "";
    }

    /// 0 when the text is not a whole number.
    private static long count(TextField field) {
        return TypedNumbers.whole(field.getText()).orElse(0);
    }

    private static String wrong(TextField field, String key, int most) {
        String text = field.getText().strip();
        boolean isFine = count(field) >= 1 && count(field) <= most;
        return isFine ? "" : t("station.send.number", t(key), text, most);
    }

    private ContextMenu menu() {
        ContextMenu menu = new ContextMenu();
        List<MessageDraft> all = saved.kept();
        for (MessageDraft message : all) {
            menu.getItems().add(item(preview(message), () -> fields.set(message)));
        }
        if (!all.isEmpty()) {
            menu.getItems().add(new SeparatorMenuItem());
        }
        MessageDraft now = fields.draft();
        boolean isKept = all.contains(now);
        MenuItem change = item(t(isKept ? "station.send.forget" : "station.send.keep"), () -> {
            if (isKept) {
                saved.forget(now);
            } else {
                saved.keep(now);
            }
        });
        change.setDisable(now.equals(MessageDraft.of(""))
                || !SavedMessages.canSave(now)
                || !fields.problem().isEmpty());
        menu.getItems().add(change);
        return menu;
    }

    private static MenuItem item(String text, Runnable run) {
        MenuItem item = new MenuItem(text);
        item.setMnemonicParsing(false);
        item.setOnAction(event -> run.run());
        return item;
    }

    /// Starts with what distinguishes messages of the same payload.
    private static String preview(MessageDraft message) {
        String partition = message.partition() == 0 ? "" : t("station.send.kept.partition", message.partition());
        String line = Stream.of(
                        message.subject(),
                        message.topic(),
                        message.key(),
                        partition,
                        message.text(),
                        HeaderLines.format(message.headers()),
                        message.messageId())
                .filter(part -> !part.isBlank())
                .map(part -> part.strip().replaceAll("\\s+", " "))
                .collect(Collectors.joining(" · "));
        return line.length() <= PREVIEW ? line : line.substring(0, PREVIEW) + "…";
    }

    private static TextField number(String id, String text, String name) {
        TextField field = new TextField(text);
        field.setId(id);
        field.setPrefColumnCount(5);
        field.setAccessibleText(name);
        return field;
    }
}
