package dev.stationmaster.desktop.feature.station;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Icon;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.gateway.contract.DeleteMessages;
import dev.stationmaster.gateway.contract.MessagesView.Message;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.control.Button;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import org.jspecify.annotations.Nullable;

/// Marks in the table of messages, and what can be done to the marked ones: take them along, copy them, delete them.
/// Without a mark, the chosen message is copied or deleted, and all that are asked for are taken along.
final class MessageDeeds {
    private static final int NAMED_MAX = 5;
    private static final long COPIED_BYTES_MAX = 16 * 1024 * 1024;

    private final Desk desk;
    private final MessagesModel model;
    private final TableView<Message> table;
    private final ExportDialog export;
    private final MessageReplays replays;
    private final ObjectProperty<@Nullable Deed> exporting = new SimpleObjectProperty<>();
    private final ObjectProperty<@Nullable Deed> deleting = new SimpleObjectProperty<>();
    private final Button take;
    private final Button delete;

    MessageDeeds(Desk desk, Lifetime life, MessagesModel model, TableView<Message> table) {
        this.desk = desk;
        this.model = model;
        this.table = table;
        export = new ExportDialog(desk, model);
        replays = new MessageReplays(desk, life, model);
        take = desk.actions().button(life, Action.MESSAGES_EXPORT, exporting, "link");
        delete = desk.actions().button(life, Action.MESSAGES_DELETE, deleting, "link");
        take.setMinWidth(Region.USE_PREF_SIZE);
        delete.setMinWidth(Region.USE_PREF_SIZE);
        delete.managedProperty().bind(delete.visibleProperty());
        desk.actions().menu(table, this::all);
        table.addEventFilter(KeyEvent.KEY_PRESSED, this::key);
        life.follow(model.marks().markedProperty(), marked -> {
            table.refresh();
            show();
        });
        life.follow(table.getSelectionModel().selectedItemProperty(), chosen -> show());
        life.follow(model.queryProperty(), query -> show());
    }

    Button take() {
        return take;
    }

    Button replay() {
        return replays.button();
    }

    Button delete() {
        return delete;
    }

    List<Deed> all() {
        return Stream.concat(Stream.of(exporting.get(), deleting.get()), replays.deeds())
                .filter(Objects::nonNull)
                .toList();
    }

    /// Where a click marks a row, and with Shift all up to it.
    TableColumn<Message, Message> column() {
        TableColumn<Message, Message> column = Tables.column("", 26, this::mark);
        column.setMaxWidth(26);
        return column;
    }

    private void mark(TableCell<Message, Message> cell, Message message) {
        MessagesModel.Key key = MessagesModel.Key.of(message);
        boolean isMarked = model.marks().has(key);
        // It keeps the click from the row, which would be chosen by it.
        StackPane box = new StackPane(
                isMarked ? new Icon(Glyph.CHECKED, 13, "tone-accent") : new Icon(Glyph.UNCHECKED, 13, "tone-faint"));
        box.setMinHeight(Tables.ROW - 2);
        box.getStyleClass().add("mark");
        box.setOnMousePressed(event -> {
            if (event.getButton() == MouseButton.PRIMARY) {
                table.requestFocus();
                mark(key, event.isShiftDown());
                event.consume();
            }
        });
        cell.setGraphic(box);
        cell.setAccessibleText(t(isMarked ? "messages.marked" : "messages.unmarked"));
    }

    private void mark(MessagesModel.Key key, boolean isRange) {
        if (isRange) {
            model.marks()
                    .extendTo(
                            key,
                            table.getItems().stream().map(MessagesModel.Key::of).toList());
        } else {
            model.marks().toggle(key);
        }
    }

    private void key(KeyEvent event) {
        Message chosen = table.getSelectionModel().getSelectedItem();
        if (event.getCode() == KeyCode.X && !event.isShortcutDown() && chosen != null) {
            mark(MessagesModel.Key.of(chosen), event.isShiftDown());
            event.consume();
        } else if (event.getCode() == KeyCode.C && event.isShortcutDown() && !event.isShiftDown()) {
            copy();
            event.consume();
        }
    }

    /// The marked messages, or the chosen one.
    private Set<MessagesModel.Key> meant() {
        Set<MessagesModel.Key> marked = model.marks().markedProperty().get();
        Message chosen = table.getSelectionModel().getSelectedItem();
        return !marked.isEmpty() || chosen == null ? marked : Set.of(MessagesModel.Key.of(chosen));
    }

    private void show() {
        int marked = model.marks().markedProperty().get().size();
        take.setText(marked == 0 ? t("action.messages-export.button") : t("messages.export", Figures.count(marked)));
        exporting.set(export.deed());
        replays.update(export.chosen());
        Set<MessagesModel.Key> meant = meant();
        delete.setVisible(!meant.isEmpty());
        delete.setText(t("messages.delete", Figures.count(meant.size())));
        deleting.set(meant.isEmpty() ? null : deletion(meant));
    }

    private Deed deletion(Set<MessagesModel.Key> messages) {
        List<String> on = new ArrayList<>(List.of(model.station(), Figures.count(messages.size())));
        messages.forEach(message -> on.add(message.place().written()));
        String some = on.stream().skip(2).limit(NAMED_MAX).collect(Collectors.joining(", "));
        String named = messages.size() > NAMED_MAX
                ? t("messages.more.named", some, Figures.count(messages.size() - NAMED_MAX))
                : some;
        return Deed.of(Action.MESSAGES_DELETE, on, () -> model.delete(messages, this::deleted, desk.notices()::failed))
                .saying(Action.MESSAGES_DELETE.text(".text", named, messages.size()));
    }

    private void deleted(DeleteMessages.Done done) {
        String text = t("messages.deleted", done.deleted());
        if (!done.gone().isEmpty()) {
            text += " " + t("messages.deleted.gone", done.gone().size());
        }
        if (done.left().isEmpty()) {
            desk.notices().done(text);
        } else {
            desk.notices()
                    .failed(new IllegalStateException(
                            text + " " + t("messages.deleted.left", done.left().size())));
        }
    }

    /// What the messages say, one below the other.
    private void copy() {
        Set<MessagesModel.Key> meant = meant();
        List<Message> messages = table.getItems().stream()
                .filter(message -> meant.contains(MessagesModel.Key.of(message)))
                .toList();
        long bytes = messages.stream().mapToLong(Message::size).sum();
        if (messages.isEmpty() || bytes > COPIED_BYTES_MAX) {
            if (bytes > COPIED_BYTES_MAX) {
                desk.notices()
                        .failed(new IllegalArgumentException(
                                t("messages.copy.large", Figures.bytes(bytes), Figures.bytes(COPIED_BYTES_MAX))));
            }
            return;
        }
        desk.runner()
                .run(BackgroundTask.quiet(
                                "copy",
                                progress -> messages.stream()
                                        .map(model.wholeReader())
                                        .map(whole -> new String(
                                                Base64.getDecoder().decode(whole.payload()), StandardCharsets.UTF_8))
                                        .collect(Collectors.joining("\n")))
                        .onSuccess(desk.actions()::copy)
                        .onFailure(desk.notices()::failed));
    }
}
