package dev.stationmaster.desktop.feature.buckets;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PageHead;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.ModelScreen;
import dev.stationmaster.gateway.contract.ObjectsView.StoredObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// The objects of one store.
final class ObjectStoreScreen extends ModelScreen<ObjectsModel> {
    private final ObjectActions actions;
    private final Deed editLimits;
    private final TableView<StoredObject> table = Tables.table("objects-table");
    private final TextField filter = BucketControls.filter(t("buckets.filter"));

    ObjectStoreScreen(Desk desk, Lifetime life, ObjectsModel model, Deed editLimits) {
        super("object-store", model);
        this.editLimits = editLimits;
        this.actions = new ObjectActions(desk, model);
        ObservableValue<StoredObject> selected = table.getSelectionModel().selectedItemProperty();
        PageHead head = BucketControls.head(desk, life, model, editLimits);
        head.actions(
                desk.actions().button(life, Action.OBJECT_DELETE, selected.map(actions::delete), "danger"),
                desk.actions().button(life, Action.OBJECT_DOWNLOAD, selected.map(actions::download)),
                desk.actions()
                        .button(
                                life,
                                Action.OBJECT_UPLOAD,
                                model.stateProperty().map(_ -> actions.upload()),
                                "main"));
        addColumns();
        desk.actions().menu(table, this::deeds);
        BucketControls.onActivate(table, object -> desk.actions().run(actions.download(object)));
        Node states = new StatePane<>(
                life,
                new Card().with(table),
                model,
                Map.of(
                        ViewState.Reason.NONE_EXIST,
                        BucketControls.empty(desk, "objects.none", actions::upload),
                        ViewState.Reason.NONE_MATCH,
                        BucketControls.noMatch(filter)));
        VBox.setVgrow(states, Priority.ALWAYS);
        root.getChildren()
                .addAll(head, Labels.row(12, filter), states, BucketControls.pager(life, model, "objects.count"));
        life.follow(filter.textProperty(), model::setFilter);
        life.follow(
                model.stateProperty(),
                state -> state.best()
                        .ifPresent(shown -> Tables.update(table, shown.page().rows(), StoredObject::name)));
    }

    private void addColumns() {
        TableColumn<StoredObject, StoredObject> digest =
                Tables.text(t("objects.column.digest"), 160, StoredObject::digest, "mono", "muted");
        table.getColumns()
                .setAll(List.of(
                        Tables.text(t("buckets.column.name"), 320, StoredObject::name, "mono"),
                        Tables.text(
                                t("buckets.column.size"),
                                90,
                                object -> object.link().isEmpty() ? Figures.bytes(object.size()) : Figures.UNKNOWN,
                                "figure"),
                        Tables.text(
                                t("buckets.column.changed"),
                                140,
                                object -> Figures.day(object.storedMillis()),
                                "figure"),
                        Tables.text(
                                t("objects.column.description"),
                                200,
                                object -> object.link().isEmpty()
                                        ? object.description()
                                        : t("objects.link", object.link())),
                        digest));
        Tables.makeRoom(table, List.of(digest));
        table.setPlaceholder(Labels.text(t("buckets.page.empty"), "faint"));
    }

    @Override
    public List<Deed> deeds() {
        StoredObject object = table.getSelectionModel().getSelectedItem();
        return object == null
                ? List.of(actions.upload(), editLimits)
                : List.of(actions.download(object), actions.delete(object), actions.upload(), editLimits);
    }

    @Override
    public Optional<TextInputControl> filterField() {
        return Optional.of(filter);
    }
}
