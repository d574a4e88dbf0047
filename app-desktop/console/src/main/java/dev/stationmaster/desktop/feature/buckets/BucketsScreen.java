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
import dev.stationmaster.gateway.contract.BucketKind;
import dev.stationmaster.gateway.contract.BucketsView;
import dev.stationmaster.gateway.contract.BucketsView.Bucket;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// All key-value buckets and object stores.
final class BucketsScreen extends ModelScreen<BucketsModel> {
    private final BucketActions actions;
    private final Function<Bucket, Deed> editLimits;
    private final TableView<Bucket> table = Tables.table("buckets-table");
    private final TextField filter = BucketControls.filter(t("buckets.filter"));

    BucketsScreen(Desk desk, Lifetime life, BucketsModel model, Function<String, Deed> edit) {
        super("buckets", model);
        this.editLimits = bucket -> edit.apply(bucket.kind().station(bucket.name()));
        this.actions = new BucketActions(desk, model);
        PageHead head = new PageHead(t("nav.buckets"), List.of(new PageHead.Crumb(t("nav.buckets"), () -> {})));
        head.actions(
                desk.actions()
                        .button(
                                life,
                                Action.BUCKET_REMOVE,
                                table.getSelectionModel().selectedItemProperty().map(actions::remove),
                                "danger"),
                desk.actions()
                        .button(
                                life,
                                Action.STREAM_EDIT,
                                table.getSelectionModel().selectedItemProperty().map(editLimits)),
                desk.actions().button(actions.create(BucketKind.OBJECT_STORE)),
                desk.actions().button(actions.create(BucketKind.KEY_VALUE), "main"));
        addColumns();
        desk.actions().menu(table, this::deeds);
        BucketControls.onActivate(table, actions::open);
        StatePane<BucketsView> states = new StatePane<>(
                life,
                new Card().with(table),
                model,
                Map.of(
                        ViewState.Reason.NONE_EXIST,
                        BucketControls.empty(desk, "buckets.none", () -> actions.create(BucketKind.KEY_VALUE)),
                        ViewState.Reason.NONE_MATCH,
                        BucketControls.noMatch(filter)));
        VBox.setVgrow(states, Priority.ALWAYS);
        root.getChildren().addAll(head, Labels.row(12, filter), states);
        life.follow(filter.textProperty(), model::setFilter);
        life.follow(
                model.stateProperty(),
                state -> state.best()
                        .ifPresent(view ->
                                Tables.update(table, model.rows(view), bucket -> bucket.kind().stream(bucket.name()))));
    }

    private void addColumns() {
        TableColumn<Bucket, Bucket> ttl = figure(
                "ttl", bucket -> bucket.ttlMillis() == 0 ? t("buckets.ttl.none") : Figures.span(bucket.ttlMillis()));
        TableColumn<Bucket, Bucket> replicas = figure("replicas", bucket -> Figures.count(bucket.replicas()));
        table.getColumns()
                .setAll(List.of(
                        Tables.text(t("buckets.column.name"), 240, Bucket::name, "strong", Tables.NAME),
                        Tables.text(
                                t("buckets.column.kind"),
                                110,
                                bucket -> t("buckets.kind." + bucket.kind().word()),
                                "muted"),
                        figure("keys", bucket -> Figures.count(bucket.keys())),
                        figure("size", bucket -> Figures.bytes(bucket.bytes())),
                        figure("history", bucket -> Objects.toString(bucket.history(), Figures.UNKNOWN)),
                        ttl,
                        replicas,
                        figure(
                                "changed",
                                bucket -> bucket.changedMillis() == null
                                        ? Figures.UNKNOWN
                                        : Figures.day(bucket.changedMillis()))));
        Tables.makeRoom(table, List.of(replicas, ttl));
    }

    private static TableColumn<Bucket, Bucket> figure(String name, Function<Bucket, String> text) {
        return Tables.text(t("buckets.column." + name), 90, text, "figure");
    }

    @Override
    public List<Deed> deeds() {
        return Stream.concat(
                        Stream.ofNullable(table.getSelectionModel().getSelectedItem())
                                .flatMap(bucket -> Stream.of(editLimits.apply(bucket), actions.remove(bucket))),
                        Stream.of(BucketKind.values()).map(actions::create))
                .toList();
    }

    @Override
    public Optional<TextInputControl> filterField() {
        return Optional.of(filter);
    }
}
