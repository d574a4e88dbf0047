package dev.stationmaster.desktop.feature.order;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.JourneyChart;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PageHead;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.Screen;
import dev.stationmaster.gateway.contract.JourneyView;
import java.util.List;
import java.util.Map;
import javafx.scene.control.Label;
import javafx.scene.control.TableView;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The way of one message: stored, delivered to each group, settled, sent again.
public final class JourneyScreen implements Screen {
    private final JourneyModel model;
    private final JourneyChart chart;
    private final Label known = Labels.paragraph("", "muted");
    private final TableView<JourneyModel.Row> steps = Tables.table("journey-steps");
    private final VBox root;

    public JourneyScreen(Desk desk, Lifetime life, JourneyModel model) {
        this.model = model;
        this.chart = new JourneyChart(life, desk.theme());
        String station = model.station();
        String message = t("messages.at", model.partition(), Figures.count(model.sequence()));
        PageHead head = new PageHead(
                t("journey.title", Figures.count(model.sequence())),
                List.of(
                        new PageHead.Crumb(
                                t("nav.stations"), () -> desk.navigator().go(new Place.Stations())),
                        new PageHead.Crumb(station, () -> desk.navigator().go(new Place.Station(station))),
                        new PageHead.Crumb(
                                t("station.messages"), () -> desk.navigator().go(Place.Messages.newest(station))),
                        new PageHead.Crumb(message, () -> {})));
        head.actions(
                Labels.button("act-previous", t("journey.previous"), () -> step(desk, -1)),
                Labels.button("act-next", t("journey.next"), () -> step(desk, 1)),
                Labels.button(
                        "act-value",
                        t("messages.value"),
                        () -> desk.navigator()
                                .go(new Place.Messages(station, model.partition(), "seq:" + model.sequence())),
                        "main"));
        columns();
        HBox foot = new HBox(known);
        foot.getStyleClass().add("card-foot");
        Card picture = Card.titled(
                        t("journey.way"),
                        Labels.text(t("journey.scale"), "key-value"),
                        chart.tableToggle("act-as-table"))
                .with(chart);
        picture.getChildren().add(foot);
        VBox.setVgrow(picture, Priority.ALWAYS);
        Card facts = new Card().with(steps);
        facts.setMinHeight(140);
        facts.setPrefHeight(250);
        StatePane<JourneyView> states = new StatePane<>(life, new VBox(12, picture, facts), model, Map.of());
        VBox.setVgrow(states, Priority.ALWAYS);
        root = new VBox(12, head, states);
        root.setId("screen-journey");
        life.follow(model.stateProperty(), state -> state.best().ifPresent(this::show));
    }

    private void step(Desk desk, int by) {
        long sequence = Math.max(1, model.sequence() + by);
        desk.navigator().go(new Place.Journey(model.station(), model.partition(), sequence));
    }

    @Override
    public Region node() {
        return root;
    }

    @Override
    public List<LiveModel<?>> live() {
        return List.of(model);
    }

    private void columns() {
        steps.getColumns()
                .setAll(List.of(
                        Tables.text(t("order.when"), 116, row -> Figures.timeMillis(row.atMillis()), "mono"),
                        Tables.text(
                                t("journey.group"), 120, row -> row.group().isEmpty() ? Figures.UNKNOWN : row.group()),
                        Tables.text(t("journey.what"), 150, JourneyModel.Row::what, "strong"),
                        Tables.text(t("journey.how"), 420, JourneyModel.Row::how),
                        Tables.text(
                                t("journey.by"),
                                110,
                                row -> row.node() == 0 ? "" : t("journey.node", row.node()),
                                "muted")));
    }

    private void show(JourneyView view) {
        String since = view.recordedSinceMillis() == null
                ? t("journey.record.off")
                : view.recordedSinceMillis() > view.message().storedMillis()
                        ? t("journey.record.since", Figures.time(view.recordedSinceMillis()))
                        : t("journey.record.whole");
        known.setText(since);
        chart.show(
                view.message().producer(),
                Figures.dayMillis(view.message().storedMillis()),
                t("messages.stored"),
                JourneyModel.lines(view));
        Tables.update(steps, JourneyModel.rows(view), row -> row);
    }
}
