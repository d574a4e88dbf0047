package dev.stationmaster.desktop.feature.schemas;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PageHead;
import dev.stationmaster.desktop.control.PlainScroll;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.control.TabStrip;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.Screen;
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
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.TextArea;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// All schemas; of the selected one its versions, what each changed and would reject, and its stations.
public final class SchemasScreen implements Screen {

    /// Stations that are validated when a version is only selected. The confirmation validates all.
    private static final int PREVIEWED_STATIONS_MAX = 3;

    private final Desk desk;
    private final Lifetime life;
    private final SchemasModel model;
    private final Supplier<List<String>> stationNames;
    private final ImpactModel impact;
    private final PageHead head =
            new PageHead(t("schemas.title"), List.of(new PageHead.Crumb(t("nav.schemas"), () -> {})));
    private final ListView<SchemasView.Row> schemas = new ListView<>();
    private final Label schemaCount = Labels.text("", "card-title");
    private final VersionLine versions;
    private final ChangeList changes = new ChangeList();
    private final Label compared = Labels.text("", "strong");
    private final Label command = Labels.paragraph("", "mono", "tone-text-accent", "card-foot");
    private final TextArea definition = new TextArea();
    private final PayloadTrialPane trial;
    private final VBox stations = new VBox();
    private final ObjectProperty<Deed> activating = new SimpleObjectProperty<>();
    private final ObjectProperty<Deed> removing = new SimpleObjectProperty<>();
    private final Button activate;
    private final VBox root;
    private @Nullable SchemaView shown;
    private boolean isUpdating;

    /// @param stationNames all that a schema can be attached to
    public SchemasScreen(Desk desk, Lifetime life, SchemasModel model, Supplier<List<String>> stationNames) {
        this.desk = desk;
        this.life = life;
        this.model = model;
        this.stationNames = stationNames;
        versions = new VersionLine(life);
        impact = new ImpactModel(desk.session()::link, desk.runner());
        trial = new PayloadTrialPane(desk, life, model, impact);
        activate = desk.actions().button(life, Action.SCHEMA_ACTIVATE, activating, "main");
        head.actions(
                desk.actions()
                        .leadingTo(
                                Action.SCHEMA_ACTIVATE,
                                Labels.button(
                                        "schema-version",
                                        t("schemas.version"),
                                        () -> form(Optional.ofNullable(shown)))),
                activate);
        StatePane.Offer none = new StatePane.Offer(
                Glyph.BRACES,
                t("schemas.none"),
                t("schemas.none.detail"),
                desk.actions().isOpen(Action.SCHEMA_ACTIVATE) ? t("schemas.new") : "",
                () -> form(Optional.empty()));
        StatePane<SchemasModel.Seen> states =
                new StatePane<>(life, content(), model, Map.of(ViewState.Reason.NONE_EXIST, none));
        VBox.setVgrow(states, Priority.ALWAYS);
        root = new VBox(12, head, states);
        root.setId("screen-schemas");
        life.follow(model.stateProperty(), state -> state.best().ifPresent(this::show));
        life.follow(schemas.getSelectionModel().selectedItemProperty(), row -> {
            if (row != null && !isUpdating) {
                model.choose(row.name());
            }
        });
        life.follow(versions.selectedProperty(), _ -> {
            if (!isUpdating) {
                showVersion();
            }
        });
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

    private Region content() {
        Card list = listCard();
        Card changed = changesCard();
        Region side = side();
        HBox lower = new HBox(12, changed, side);
        VBox right = new VBox(12, new Card(versions), lower);
        HBox content = new HBox(12, list, right);
        HBox.setHgrow(changed, Priority.ALWAYS);
        HBox.setHgrow(right, Priority.ALWAYS);
        VBox.setVgrow(lower, Priority.ALWAYS);
        changed.setPrefWidth(0);
        right.setPrefWidth(0);
        life.follow(content.widthProperty(), width -> {
            fixWidth(list, Math.clamp(width.doubleValue() * 0.22, 184, 260));
            fixWidth(side, Math.clamp(width.doubleValue() * 0.29, 236, 380));
        });
        return content;
    }

    private static void fixWidth(Region region, double width) {
        region.setMinWidth(Math.floor(width));
        region.setPrefWidth(Math.floor(width));
    }

    private Card listCard() {
        schemas.setId("schemas-list");
        schemas.getStyleClass().add("schema-list");
        schemas.setAccessibleText(t("schemas.title"));
        schemas.setCellFactory(_ -> new SchemaCell());
        desk.actions().menu(schemas, this::deeds);
        Button create = Labels.button("schema-new", t("schemas.new.short"), () -> form(Optional.empty()), "link");
        create.setAccessibleText(t("schemas.new"));
        HBox title =
                Labels.row(8, schemaCount, Labels.spring(), desk.actions().leadingTo(Action.SCHEMA_ACTIVATE, create));
        title.getStyleClass().add("card-head");
        return new Card(title).with(schemas);
    }

    private Card changesCard() {
        definition.setEditable(false);
        definition.setId("schema-shown");
        definition.setAccessibleText(t("schemas.text"));
        definition.getStyleClass().add("mono");
        ImpactPane rejected = new ImpactPane(life, impact);
        rejected.getStyleClass().add("card-body");
        StackPane body = new StackPane();
        TabStrip tabs = new TabStrip(body);
        tabs.add("schema-changes", t("schemas.changes"), new PlainScroll(new VBox(changes, rejected)));
        tabs.add("schema-source", t("schemas.text"), definition);
        tabs.select(0);
        tabs.getStyleClass().add("trailing-tabs");
        StackPane title = new StackPane(tabs, compared);
        StackPane.setAlignment(compared, Pos.CENTER_LEFT);
        StackPane.setMargin(compared, new Insets(0, 0, 0, 13));
        command.setMaxWidth(Double.MAX_VALUE);
        command.managedProperty().bind(command.visibleProperty());
        command.visibleProperty().bind(command.textProperty().isNotEmpty());
        Card card = new Card(title).with(body);
        card.getChildren().add(command);
        return card;
    }

    private Region side() {
        PlainScroll attached = new PlainScroll(stations);
        attached.minHeightProperty()
                .bind(stations.heightProperty().map(height -> Math.min(height.doubleValue() + 2, 130)));
        attached.prefHeightProperty().bind(attached.minHeightProperty());
        Button attach = Labels.button("schema-attach", t("schemas.attach"), this::attach, "link");
        Card used = Card.titled(t("schemas.stations"), desk.actions().leadingTo(Action.SCHEMA_ATTACH, attach))
                .with(attached);
        VBox.setVgrow(trial.node(), Priority.ALWAYS);
        return new VBox(12, trial.node(), used);
    }

    private void show(SchemasModel.Seen seen) {
        SchemaView chosen = seen.chosen();
        schemaCount.setText(t("schemas.count", seen.schemas().size()));
        isUpdating = true;
        if (!schemas.getItems().equals(seen.schemas())) {
            schemas.getItems().setAll(seen.schemas());
        }
        seen.schemas().stream()
                .filter(row -> chosen != null && row.name().equals(chosen.name()))
                .findFirst()
                .ifPresent(schemas.getSelectionModel()::select);
        boolean isChanged = !Objects.equals(chosen, shown);
        if (chosen != null && isChanged) {
            versions.show(
                    chosen.versions(),
                    shown != null
                            && shown.name().equals(chosen.name())
                            && shown.versions().size() == chosen.versions().size());
        }
        isUpdating = false;
        if (isChanged) {
            shown = chosen;
            showSchema(chosen);
            showVersion();
        }
    }

    private void showSchema(@Nullable SchemaView schema) {
        if (schema == null) {
            head.title().setText(t("schemas.title"));
            head.beside();
            removing.set(null);
            return;
        }
        head.title().setText(VisibleText.line(schema.name()));
        head.beside(
                Labels.pill(t("schemas.kind." + schema.kind()), "accent"),
                Labels.pill(Glyph.DOT, t("schemas.version.active", String.valueOf(activeVersion(schema))), "ok"),
                Labels.text(t("schemas.rule." + schema.rule().word()), "key-value"));
        stations.getChildren()
                .setAll(schema.stations().stream().map(this::station).toList());
        if (schema.stations().isEmpty()) {
            stations.getChildren().add(row(Labels.text(t("schemas.stations.none"), "faint")));
        }
        removing.set(Deed.of(Action.SCHEMA_REMOVE, List.of(schema.name()), () -> remove(schema.name()))
                .saying(Action.SCHEMA_REMOVE.text(
                        ".text", schema.name(), schema.versions().size()))
                .unless(schema.stations().isEmpty() ? "" : t("schemas.used")));
        trial.show(schema);
    }

    private static int activeVersion(SchemaView schema) {
        return schema.versions().stream()
                .filter(SchemaView.Version::active)
                .findFirst()
                .orElse(schema.versions().getFirst())
                .number();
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
                () -> change(
                        "detach",
                        t("schemas.detached", StationName.queueLabel(name)),
                        cluster -> Optional.ofNullable(cluster.setSchema(name, new StationSchema("", null))
                                .undo())));
        Button button = desk.actions().button(detach, "link");
        button.setMinWidth(Region.USE_PREF_SIZE);
        return row(Labels.text(StationName.queueLabel(name), "strong"), Labels.spring(), button);
    }

    private void showVersion() {
        SchemaView schema = shown;
        SchemaView.Version version = versions.selectedProperty().get();
        if (version == null || schema == null) {
            activating.set(null);
            return;
        }
        String number = String.valueOf(version.number());
        definition.setText(version.text());
        compared.setText(version.change() == null ? "v" + number : "v" + (version.number() - 1) + " → v" + number);
        changes.show(version);
        List<String> previewed = version.active()
                ? List.of()
                : schema.stations().stream().limit(PREVIEWED_STATIONS_MAX).toList();
        impact.validate(schema.name(), version.number(), previewed);
        Deed deed = Deed.of(
                        Action.SCHEMA_ACTIVATE,
                        List.of(schema.name(), number),
                        () -> confirmActivation(schema, version.number()))
                .unless(version.active() ? t("schemas.active.now") : "");
        activating.set(deed);
        activate.setText(t(schema.stations().isEmpty() ? "schemas.activate.now" : "schemas.activate.ask", number));
        command.setText(
                previewed.isEmpty()
                        ? ""
                        : desk.actions()
                                .command(deed)
                                .map(line -> line + " --dry-run")
                                .orElse(""));
    }

    private void confirmActivation(SchemaView schema, int version) {
        String number = String.valueOf(version);
        Runnable confirmed = () -> change(
                "activate",
                t("schemas.activated", number, schema.name()),
                cluster -> Optional.ofNullable(
                        cluster.activateSchema(schema.name(), version).undo()));
        if (schema.stations().isEmpty()) {
            confirmed.run();
            return;
        }
        ImpactDialog dialog = new ImpactDialog(desk, desk.dialogs().nextLifetime());
        dialog.impact().validate(schema.name(), version, schema.stations());
        dialog.show(
                t("schemas.activate.title", number, schema.name()),
                Labels.paragraph(t("schemas.activate.text")),
                null,
                Action.SCHEMA_ACTIVATE,
                confirmed);
    }

    private void attach() {
        SchemaView schema = shown;
        if (schema != null) {
            List<String> free = stationNames.get().stream()
                    .filter(name -> !schema.stations().contains(name))
                    .toList();
            new AttachForm(
                            desk,
                            desk.dialogs().nextLifetime(),
                            schema.name(),
                            activeVersion(schema),
                            free,
                            (station, wish) -> change(
                                    "attach",
                                    t("schemas.attached", StationName.queueLabel(station), schema.name()),
                                    cluster -> Optional.ofNullable(
                                            cluster.setSchema(station, wish).undo())))
                    .show();
        }
    }

    private void remove(String name) {
        change("remove", t("schemas.removed", name), cluster -> {
            cluster.removeSchema(name);
            return Optional.empty();
        });
    }

    /// Changes the cluster and reports that, with an Undo button if the call returns an undo ID.
    private void change(String task, String done, Function<ConsoleLink, Optional<Long>> call) {
        ConsoleLink cluster = model.link();
        model.once(
                task,
                _ -> call.apply(cluster),
                undo -> undo.ifPresentOrElse(
                        id -> desk.notices().undoable(done, () -> undo(id), () -> {}),
                        () -> desk.notices().done(done)),
                desk.notices()::failed);
    }

    private void undo(long id) {
        ConsoleLink cluster = model.link();
        model.once(
                "undo " + id,
                _ -> cluster.undo(id),
                undone -> desk.notices().done(t("schemas.undone", undone.what())),
                desk.notices()::failed);
    }

    private void form(Optional<SchemaView> schema) {
        new SchemaForm(desk, desk.dialogs().nextLifetime(), model, schema).show();
    }
}
