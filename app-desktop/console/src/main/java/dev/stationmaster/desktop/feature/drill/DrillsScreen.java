package dev.stationmaster.desktop.feature.drill;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PageHead;
import dev.stationmaster.desktop.control.PlainScroll;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.control.WrappedColumn;
import dev.stationmaster.desktop.drill.DrillReport;
import dev.stationmaster.desktop.drill.DrillReports;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.ChartExport;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.Screen;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.geometry.Insets;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TableView;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Failure drills: the running one or a saved report, its events, and the earlier drills.
public final class DrillsScreen implements Screen {
    private static final double TABLES_HEIGHT = 200;

    private final Desk desk;
    private final DrillsModel model;
    private final ReportPane report;
    private final TableView<DrillReport.Event> events = Tables.table("drill-events");
    private final TableView<DrillReport> history = Tables.table("drill-history");
    private final Label findings = Labels.paragraph("", "muted");
    private final Button undo;
    private final Button run;
    private final MenuButton export;
    private final VBox root;

    public DrillsScreen(Desk desk, Lifetime life, DrillsModel model) {
        this.desk = desk;
        this.model = model;
        report = new ReportPane(life, desk.theme());
        undo = Labels.button("drill-undo", t("drills.undo"), model::undo, "main");
        undo.managedProperty().bind(undo.visibleProperty());
        run = Labels.button("act-drill", Action.DRILL.text(".button"), this::ask, "main");
        export = exportMenu();
        PageHead head = new PageHead(
                t("drills.title"),
                List.of(
                        new PageHead.Crumb(
                                t("nav.cluster"), () -> desk.navigator().go(new Place.Cluster())),
                        new PageHead.Crumb(t("drills.title"), () -> {})));
        head.actions(export, undo, run);
        VBox.setVgrow(report, Priority.ALWAYS);
        PlainScroll page = new PlainScroll(new VBox(12, report, tables()) {
            /// A scroll pane that fits the height omits the width, so wrapped text would be cut off without a scroll
            /// bar.
            @Override
            protected double computeMinHeight(double width) {
                return super.computeMinHeight(width < 0 && getWidth() > 0 ? getWidth() : width);
            }
        });
        page.setFitToHeight(true);
        StatePane<DrillsModel.Data> states =
                new StatePane<>(life, page, model, Map.of(ViewState.Reason.NONE_EXIST, offer()));
        VBox.setVgrow(states, Priority.ALWAYS);
        root = new VBox(12, head, states);
        root.setId("screen-drills");
        life.follow(
                model.stateProperty(),
                state -> state.best().ifPresent(data -> Tables.update(history, data.reports(), DrillReport::station)));
        life.follow(model.shownProperty(), this::show);
        life.onChange(model.runningProperty(), this::onRunningChanged);
        life.follow(
                history.getSelectionModel().selectedItemProperty(),
                selected -> Optional.ofNullable(selected).ifPresent(model::select));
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
        return List.of(Deed.of(Action.DRILL, List.of("kill-leader"), this::ask).unless(refusal()));
    }

    private String refusal() {
        if (!model.isAvailable()) {
            return t("cluster.local.only");
        }
        if (!desk.actions().isOpen(Action.DRILL)) {
            return t("rights.none");
        }
        return model.runningProperty().get() ? t("drills.running") : "";
    }

    private StatePane.Offer offer() {
        return new StatePane.Offer(
                Glyph.CLUSTER,
                t("drills.empty"),
                refusal().isEmpty() ? t("drills.empty.detail") : refusal(),
                refusal().isEmpty() ? Action.DRILL.text(".button") : "",
                this::ask);
    }

    private void ask() {
        new DrillDialog(desk, model).show(desk.dialogs().nextLifetime());
    }

    private void onRunningChanged() {
        boolean hadFocus = root.isFocusWithin();
        show(model.shownProperty().get());
        if (model.runningProperty().get()) {
            undo.requestFocus();
        } else if (hadFocus) {
            run.requestFocus();
        }
    }

    private void show(Optional<DrillReport> shown) {
        boolean isRunning = model.runningProperty().get();
        report.show(shown);
        Tables.update(events, shown.map(DrillReport::events).orElse(List.of()), DrillReport.Event::atMillis);
        findings.setText(
                shown.map(DrillReport::outcome).map(DrillFindings::describe).orElse(t("drills.findings.pending")));
        undo.setVisible(isRunning);
        undo.setDisable(shown.filter(soFar -> soFar.undoneAtMillis() != 0).isPresent());
        run.setDisable(!refusal().isEmpty());
        export.setDisable(isRunning || shown.isEmpty());
        history.setDisable(isRunning);
        if (isRunning) {
            history.getSelectionModel().clearSelection();
        }
    }

    private MenuButton exportMenu() {
        ChartExport files = new ChartExport(desk);
        MenuItem picture = new MenuItem(t("drills.export.png"));
        picture.setOnAction(_ -> model.shownProperty()
                .get()
                .flatMap(shown -> ChartExport.showSaveDialog(report, DrillReports.fileName(shown), "png"))
                .ifPresent(file -> files.savePng(report, file)));
        MenuItem json = new MenuItem(t("drills.export.json"));
        json.setOnAction(_ -> model.shownProperty()
                .get()
                .ifPresent(shown -> ChartExport.showSaveDialog(report, DrillReports.fileName(shown), "json")
                        .ifPresent(file -> files.saveText(DrillReports.json(shown), file))));
        MenuButton menu = new MenuButton(t("drills.export"), null, picture, json);
        menu.setId("drill-export");
        return menu;
    }

    private Region tables() {
        events.getColumns()
                .add(Tables.text(
                        t("cluster.column.time"), 86, event -> Figures.clock(event.atMillis()), "mono", "faint"));
        WrappedColumn.addTo(events, t("cluster.column.event"), 200, DrillReport.Event::text, _ -> null);
        events.setPlaceholder(Labels.text(t("drill.phase.baseline"), "faint"));
        events.getStyleClass().add("headless");
        history.getColumns().add(Tables.text(t("drills.when"), 130, one -> Figures.day(one.startedAtMillis())));
        history.getColumns().add(Tables.text(t("drills.drill"), 170, DrillReport::title));
        history.getColumns().add(Tables.text(t("drills.pause"), 80, one -> Figures.span(one.pauseMillis()), "figure"));
        history.getColumns()
                .add(Tables.text(
                        t("drills.result"), 70, one -> t(one.passed() ? "drills.passed" : "drills.not.passed")));
        findings.setId("drill-findings");
        findings.setPadding(new Insets(10, 13, 10, 13));
        Card findingsCard = Card.titled(t("drills.findings")).with(new PlainScroll(findings));
        findingsCard.setPrefWidth(220);
        findingsCard.setMinWidth(150);
        Card eventCard = Card.titled(t("cluster.events")).with(events);
        Card historyCard = Card.titled(t("drills.history")).with(history);
        eventCard.setPrefWidth(350);
        historyCard.setPrefWidth(450);
        historyCard.setMinWidth(400);
        HBox.setHgrow(eventCard, Priority.ALWAYS);
        HBox.setHgrow(historyCard, Priority.ALWAYS);
        HBox row = new HBox(12, eventCard, findingsCard, historyCard);
        row.setMinHeight(TABLES_HEIGHT);
        row.setPrefHeight(TABLES_HEIGHT);
        return row;
    }
}
