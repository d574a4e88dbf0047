package dev.stationmaster.desktop.feature.schemas;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Icon;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PageHead;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.control.TabStrip;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.Screen;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.gateway.contract.SchemaChange;
import dev.stationmaster.gateway.contract.SchemaView;
import dev.stationmaster.gateway.contract.SchemasView;
import dev.stationmaster.gateway.contract.StationSchema;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableView;
import javafx.scene.control.TextArea;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// All schemas; of the chosen one its versions, what each changed, who uses it, and a message to try.
public final class SchemasScreen implements Screen {
    private final Desk desk;
    private final Lifetime life;
    private final SchemasModel model;
    private final Supplier<List<String>> stationNames;
    private final TableView<SchemasView.Row> schemas = Tables.table("schemas-table");
    private final TableView<SchemaView.Version> versions = Tables.table("versions-table");
    private final TableView<SchemaChange.Difference> differences = Tables.table("differences-table");
    private final TextArea text = new TextArea();
    private final TextArea message = new TextArea();
    private final VBox verdicts = new VBox();
    private final VBox stations = new VBox();
    private final ObjectProperty<Deed> activating = new SimpleObjectProperty<>();
    private final ObjectProperty<Deed> removing = new SimpleObjectProperty<>();
    private final VBox root;
    private @Nullable SchemaView shown;

    /// @param stationNames all that a schema can be attached to
    public SchemasScreen(Desk desk, Lifetime life, SchemasModel model, Supplier<List<String>> stationNames) {
        this.desk = desk;
        this.life = life;
        this.model = model;
        this.stationNames = stationNames;
        PageHead head = new PageHead(t("schemas.title"), List.of(new PageHead.Crumb(t("nav.schemas"), () -> {})));
        head.actions(
                desk.actions()
                        .leadingTo(
                                Action.SCHEMA_ACTIVATE,
                                Labels.button("schema-new", t("schemas.new"), () -> form(Optional.empty()))),
                desk.actions()
                        .leadingTo(
                                Action.SCHEMA_ACTIVATE,
                                Labels.button(
                                        "schema-version",
                                        t("schemas.version"),
                                        () -> form(Optional.ofNullable(shown)))),
                desk.actions().button(life, Action.SCHEMA_ACTIVATE, activating, "main"));
        columns();
        desk.actions().menu(schemas, this::deeds);
        text.setEditable(false);
        text.setId("schema-shown");
        text.setAccessibleText(t("schemas.text"));
        text.getStyleClass().add("mono");
        message.setId("schema-message");
        message.setPromptText(t("schemas.try.prompt"));
        message.setAccessibleText(t("schemas.try"));
        message.getStyleClass().add("mono");
        Card list = new Card().with(schemas);
        list.setMinWidth(254);
        list.setPrefWidth(254);
        HBox content = new HBox(12, list, middle(), side());
        StatePane.Offer none = new StatePane.Offer(
                Glyph.BRACES,
                t("schemas.none"),
                t("schemas.none.detail"),
                desk.actions().isOpen(Action.SCHEMA_ACTIVATE) ? t("schemas.new") : "",
                () -> form(Optional.empty()));
        StatePane<SchemasModel.Seen> states =
                new StatePane<>(life, content, model, Map.of(ViewState.Reason.NONE_EXIST, none));
        VBox.setVgrow(states, Priority.ALWAYS);
        root = new VBox(12, head, states);
        root.setId("screen-schemas");
        life.follow(model.stateProperty(), state -> state.best().ifPresent(this::show));
        life.follow(schemas.getSelectionModel().selectedItemProperty(), this::choose);
        life.follow(versions.getSelectionModel().selectedItemProperty(), this::look);
        life.follow(message.textProperty(), typed -> attempt());
        life.follow(model.verdictsProperty(), this::judge);
    }

    @Override
    public Region node() {
        return root;
    }

    @Override
    public List<LiveModel<?>> live() {
        return List.of(model);
    }

    @Override
    public List<Deed> deeds() {
        return Stream.of(activating.get(), removing.get())
                .filter(Objects::nonNull)
                .toList();
    }

    private void columns() {
        schemas.getColumns()
                .setAll(List.of(
                        Tables.text(t("schemas.column.name"), 106, SchemasView.Row::name, "strong"),
                        Tables.text(t("schemas.column.kind"), 104, row -> t("schemas.kind." + row.kind()), "muted"),
                        Tables.text(t("schemas.column.active"), 40, row -> "v" + row.active(), "figure")));
        versions.getColumns()
                .setAll(List.of(
                        Tables.column(t("schemas.column.version"), 92, SchemasScreen::version),
                        Tables.text(
                                t("schemas.column.made"), 136, version -> Figures.day(version.createdMillis()), "mono"),
                        Tables.text(t("schemas.column.by"), 64, SchemaView.Version::createdBy, "muted"),
                        Tables.column(t("schemas.column.verdict"), 190, SchemasScreen::verdict)));
        differences
                .getColumns()
                .setAll(List.of(
                        Tables.text(t("schemas.column.field"), 130, SchemaChange.Difference::field, "mono"),
                        Tables.column(t("schemas.column.verdict"), 180, SchemasScreen::effect),
                        Tables.text(t("schemas.column.change"), 250, SchemaChange.Difference::text)));
        differences.setPlaceholder(Labels.text(t("schemas.same"), "faint"));
    }

    private Node middle() {
        versions.setPrefHeight(170);
        StackPane body = new StackPane();
        VBox.setVgrow(body, Priority.ALWAYS);
        TabStrip tabs = new TabStrip(body);
        tabs.add("schema-changes", t("schemas.changes"), differences);
        tabs.add("schema-source", t("schemas.text"), text);
        tabs.select(0);
        Card whole = new Card(tabs, body);
        VBox.setVgrow(whole, Priority.ALWAYS);
        VBox middle = new VBox(12, new Card().with(versions), whole);
        HBox.setHgrow(middle, Priority.ALWAYS);
        return middle;
    }

    private Node side() {
        message.setPrefRowCount(9);
        Card trial = Card.titled(t("schemas.try")).with(new VBox(message, verdicts));
        VBox.setVgrow(trial, Priority.ALWAYS);
        Card used = Card.titled(
                        t("schemas.stations"),
                        desk.actions()
                                .leadingTo(
                                        Action.SCHEMA_ATTACH,
                                        Labels.button("schema-attach", t("schemas.attach"), this::attach)))
                .with(stations);
        VBox side = new VBox(12, trial, used);
        side.setMinWidth(280);
        side.setPrefWidth(280);
        return side;
    }

    private static void version(TableCell<SchemaView.Version, SchemaView.Version> cell, SchemaView.Version version) {
        cell.setText("v" + version.number());
        if (version.active()) {
            cell.setGraphic(Labels.pill(t("schemas.active"), "ok"));
        }
    }

    private static void verdict(TableCell<SchemaView.Version, SchemaView.Version> cell, SchemaView.Version version) {
        SchemaChange change = version.change();
        cell.setText(change == null ? "" : words(change));
        if (change != null) {
            cell.setGraphic(mark(change.backward() && change.forward()));
        }
    }

    private static void effect(
            TableCell<SchemaChange.Difference, SchemaChange.Difference> cell, SchemaChange.Difference difference) {
        cell.setText(words(!difference.breaksBackward(), !difference.breaksForward()));
        cell.setGraphic(mark(!difference.breaksBackward() && !difference.breaksForward()));
    }

    private static Icon mark(boolean isFine) {
        return new Icon(isFine ? Glyph.CHECK : Glyph.TRIANGLE, 11, isFine ? "tone-ok" : "tone-warn");
    }

    /// What a version means for who writes and who reads.
    static String words(SchemaChange change) {
        return words(change.backward(), change.forward());
    }

    private static String words(boolean isBackward, boolean isForward) {
        return t("schemas.change." + (isBackward ? isForward ? "none" : "forward" : isForward ? "backward" : "both"));
    }

    private void show(SchemasModel.Seen seen) {
        Tables.update(schemas, seen.schemas(), SchemasView.Row::name);
        SchemaView chosen = seen.chosen();
        if (chosen == null || chosen.equals(shown)) {
            return;
        }
        boolean isOther = shown == null || !shown.name().equals(chosen.name());
        shown = chosen;
        Tables.select(schemas, chosen.name(), SchemasView.Row::name);
        Tables.update(versions, chosen.versions(), SchemaView.Version::number);
        if (isOther || versions.getSelectionModel().isEmpty()) {
            versions.getSelectionModel().select(0);
        }
        look(versions.getSelectionModel().getSelectedItem());
        stations.getChildren()
                .setAll(chosen.stations().stream().map(this::station).toList());
        if (chosen.stations().isEmpty()) {
            stations.getChildren().add(row(Labels.text(t("schemas.stations.none"), "faint")));
        }
        removing.set(Deed.of(
                        Action.SCHEMA_REMOVE,
                        List.of(chosen.name()),
                        () -> once("remove", cluster -> {
                            cluster.removeSchema(chosen.name());
                            return t("schemas.removed", chosen.name());
                        }))
                .saying(Action.SCHEMA_REMOVE.text(
                        ".text", chosen.name(), chosen.versions().size()))
                .unless(chosen.stations().isEmpty() ? "" : t("schemas.used")));
        attempt();
    }

    private static Node row(Node... nodes) {
        HBox row = Labels.row(8, nodes);
        row.getStyleClass().add("cause-row");
        return row;
    }

    private Node station(String name) {
        Deed detach = Deed.of(
                Action.SCHEMA_DETACH,
                List.of(name),
                () -> once("detach", cluster -> {
                    cluster.setSchema(name, new StationSchema("", null));
                    return t("schemas.detached", name);
                }));
        return row(Labels.text(name, "strong"), Labels.spring(), desk.actions().button(detach));
    }

    private void choose(SchemasView.@Nullable Row row) {
        if (row != null) {
            model.choose(row.name());
        }
    }

    private void look(SchemaView.@Nullable Version version) {
        SchemaView schema = shown;
        if (version == null || schema == null) {
            activating.set(null);
            return;
        }
        text.setText(version.text());
        SchemaChange change = version.change();
        Tables.update(differences, change == null ? List.of() : change.differences(), difference -> difference);
        String number = String.valueOf(version.number());
        activating.set(Deed.of(Action.SCHEMA_ACTIVATE, List.of(schema.name(), number), () -> activate(schema, version))
                .unless(version.active() ? t("schemas.active.now") : ""));
    }

    private void activate(SchemaView schema, SchemaView.Version version) {
        once("activate", cluster -> {
            cluster.activateSchema(schema.name(), version.number());
            return t("schemas.activated", String.valueOf(version.number()), schema.name());
        });
    }

    /// Does something to the cluster, and says what came of it.
    private void once(String what, Function<ConsoleLink, String> deed) {
        ConsoleLink cluster = model.link();
        BackgroundTask.Work<String> work = progress -> deed.apply(cluster);
        model.once(what, work, desk.notices()::done, desk.notices()::failed);
    }

    private void attach() {
        SchemaView schema = shown;
        if (schema != null) {
            List<String> free = stationNames.get().stream()
                    .filter(name -> !schema.stations().contains(name))
                    .toList();
            new AttachForm(desk, schema.name(), free, this::attached).show();
        }
    }

    private void attached(String station, StationSchema wish) {
        once("attach", cluster -> {
            cluster.setSchema(station, wish);
            return t("schemas.attached", station, String.valueOf(wish.schema()));
        });
    }

    private void form(Optional<SchemaView> schema) {
        new SchemaForm(desk, life, model, schema).show();
    }

    private void attempt() {
        if (shown != null) {
            model.attempt(shown, message.getText());
        }
    }

    private void judge(List<SchemasModel.Verdict> all) {
        verdicts.getChildren()
                .setAll(all.stream()
                        .map(one -> row(
                                Labels.text("v" + one.version(), "mono"),
                                new Icon(
                                        one.text().isEmpty() ? Glyph.CHECK : Glyph.CROSS,
                                        11,
                                        one.text().isEmpty() ? "tone-ok" : "tone-bad"),
                                Labels.paragraph(one.text().orElse(t("schemas.takes")))))
                        .toList());
    }
}
