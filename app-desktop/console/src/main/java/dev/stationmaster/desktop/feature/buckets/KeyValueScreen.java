package dev.stationmaster.desktop.feature.buckets;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Inspected;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PageHead;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.control.TabStrip;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.Screen;
import dev.stationmaster.gateway.contract.KeyRevision;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/// One key-value bucket: its keys or its changes, and beside them the selected key.
final class KeyValueScreen implements Screen {
    private final KeysModel keys;
    private final KeyWatchModel watch;
    private final KeyHistoryModel history;
    private final KeyActions actions;
    private final Deed editLimits;
    private final TableView<KeyRevision> keysTable = Tables.table("kv-keys");
    private final TableView<KeyRevision> changesTable = Tables.table("kv-changes");
    private final TextField filter = BucketControls.filter(t("kv.filter"));
    private final Node watchPane;
    private final VBox root;

    /// An update moves the selection before it restores it.
    private boolean isUpdating;

    KeyValueScreen(
            Desk desk, Lifetime life, KeysModel keys, KeyWatchModel watch, KeyHistoryModel history, Deed editLimits) {
        this.editLimits = editLimits;
        this.keys = keys;
        this.watch = watch;
        this.history = history;
        this.actions = new KeyActions(desk, keys);
        this.watchPane = watchPane(desk, life);
        StackPane body = new StackPane();
        TabStrip tabs = new TabStrip(body);
        tabs.add("kv-tab-keys", t("kv.tab.keys"), keysPane(desk, life));
        tabs.add("kv-tab-watch", t("kv.tab.watch"), watchPane);
        tabs.select(0);
        CheckBox deleted = new CheckBox(t("kv.show.deleted"));
        deleted.setId("kv-show-deleted");
        deleted.visibleProperty().bind(watchPane.parentProperty().isNull());
        Inspected split = new Inspected(body, new KeyInspector(desk, life, history).node(), 0.6);
        VBox.setVgrow(split, Priority.ALWAYS);
        root = new VBox(12, head(desk, life), tabs, Labels.row(12, filter, deleted), split);
        root.setId("screen-key-value");

        life.follow(deleted.selectedProperty(), keys::setIncludesDeleted);
        life.follow(filter.textProperty(), text -> {
            keys.setFilter(text);
            restartWatch();
        });
        life.follow(watchPane.parentProperty(), _ -> {
            restartWatch();
            inspectSelection();
        });
        life.follow(
                keys.stateProperty().map(state -> state.best().map(BucketPageModel.Snapshot::bucket)),
                _ -> history.onBucketChanged());
    }

    private PageHead head(Desk desk, Lifetime life) {
        ObservableValue<List<KeyRevision>> revisions = history.stateProperty()
                .map(state -> state.best().filter(all -> !all.isEmpty()).orElse(null));
        PageHead head = BucketControls.head(desk, life, keys, editLimits);
        head.actions(
                desk.actions().button(life, Action.KEY_PURGE, revisions.map(actions::purge), "danger"),
                desk.actions()
                        .button(
                                life,
                                Action.KEY_DELETE,
                                revisions.map(all -> actions.delete(all.getFirst())),
                                "danger"),
                desk.actions().button(life, Action.KEY_EDIT, revisions.map(all -> actions.edit(all.getFirst()))),
                desk.actions()
                        .button(life, Action.KEY_CREATE, keys.stateProperty().map(_ -> actions.create()), "main"));
        return head;
    }

    private Node keysPane(Desk desk, Lifetime life) {
        TableColumn<KeyRevision, KeyRevision> revision = KeyColumns.revision();
        TableColumn<KeyRevision, KeyRevision> changed = KeyColumns.changed(Figures::day);
        keysTable
                .getColumns()
                .setAll(List.of(
                        KeyColumns.key(), KeyColumns.value(desk.session().mask()), revision, changed));
        Tables.makeRoom(keysTable, List.of(changed, revision));
        keysTable.setPlaceholder(Labels.text(t("buckets.page.empty"), "faint"));
        connect(desk, life, keysTable);
        life.follow(
                keys.stateProperty(),
                state -> state.best()
                        .ifPresent(shown -> update(keysTable, shown.page().rows(), KeyRevision::key)));
        Node states = new StatePane<>(
                life,
                new Card().with(keysTable),
                keys,
                Map.of(
                        ViewState.Reason.NONE_EXIST,
                        BucketControls.empty(desk, "kv.none", actions::create),
                        ViewState.Reason.NONE_MATCH,
                        BucketControls.noMatch(filter)));
        VBox.setVgrow(states, Priority.ALWAYS);
        return new VBox(8, states, BucketControls.pager(life, keys, "kv.count"));
    }

    private Node watchPane(Desk desk, Lifetime life) {
        TableColumn<KeyRevision, KeyRevision> revision = KeyColumns.revision();
        changesTable
                .getColumns()
                .setAll(List.of(
                        KeyColumns.changed(Figures::timeMillis),
                        revision,
                        KeyColumns.key(),
                        KeyColumns.value(desk.session().mask())));
        Tables.makeRoom(changesTable, List.of(revision));
        connect(desk, life, changesTable);
        Label note = Labels.paragraph("", "muted");
        note.setId("kv-watch-note");
        life.follow(
                watch.stateProperty(),
                state -> state.best().ifPresent(changes -> {
                    update(changesTable, changes.rows(), KeyRevision::revision);
                    note.setText(t("kv.watch.note", changes.skipped(), Figures.count(changes.skipped())));
                }));
        Node states = new StatePane<>(
                life,
                new Card().with(changesTable),
                watch,
                Map.of(
                        ViewState.Reason.NONE_EXIST,
                        new StatePane.Offer(Glyph.LIVE, t("kv.watch.none"), "", "", () -> {})));
        VBox.setVgrow(states, Priority.ALWAYS);
        return new VBox(8, states, note);
    }

    private void connect(Desk desk, Lifetime life, TableView<KeyRevision> table) {
        desk.actions().menu(table, this::deeds);
        BucketControls.onActivate(table, row -> desk.actions().run(actions.edit(row)));
        life.onChange(table.getSelectionModel().selectedItemProperty(), this::inspectSelection);
    }

    private void update(TableView<KeyRevision> table, List<KeyRevision> rows, Function<KeyRevision, ?> identity) {
        isUpdating = true;
        Tables.update(table, rows, identity);
        isUpdating = false;
        inspectSelection();
    }

    private void inspectSelection() {
        if (!isUpdating) {
            KeyRevision selected = (isWatching() ? changesTable : keysTable)
                    .getSelectionModel()
                    .getSelectedItem();
            history.select(selected == null ? "" : selected.key());
        }
    }

    private void restartWatch() {
        if (isWatching()) {
            watch.watch(filter.getText());
        }
    }

    private boolean isWatching() {
        return watchPane.getParent() != null;
    }

    @Override
    public Region node() {
        return root;
    }

    @Override
    public List<LiveModel<?>> live() {
        return isWatching() ? List.of(keys, watch) : List.of(keys);
    }

    @Override
    public List<Deed> deeds() {
        List<KeyRevision> revisions = history.state().best().orElse(List.of());
        return revisions.isEmpty()
                ? List.of(actions.create(), editLimits)
                : List.of(
                        actions.edit(revisions.getFirst()),
                        actions.delete(revisions.getFirst()),
                        actions.purge(revisions),
                        actions.create(),
                        editLimits);
    }

    @Override
    public Optional<TextInputControl> filterField() {
        return Optional.of(filter);
    }
}
