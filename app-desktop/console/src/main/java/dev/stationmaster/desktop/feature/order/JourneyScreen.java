package dev.stationmaster.desktop.feature.order;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Icon;
import dev.stationmaster.desktop.control.JourneyChart;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PageHead;
import dev.stationmaster.desktop.control.PlainScroll;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.FollowLinks;
import dev.stationmaster.desktop.shell.Screen;
import dev.stationmaster.gateway.contract.JourneyView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TableCell;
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
    private final TableView<JourneyStory.Row> steps = Tables.table("journey-steps");
    private final Label badge = Labels.pill("", "plain");
    private final Label origin = Labels.text("", "key-value");
    private final Label summary = Labels.paragraph("", "strong");
    private final Label scale = Labels.text("", "key-value");
    private final Button value;
    private final FollowLinks followLinks;
    private final Button ordering;
    private final VBox root;

    /// The group that the summary is about, `""` for none.
    private String group = "";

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
        value = Labels.button(
                "act-value",
                t("messages.value"),
                () -> desk.navigator().go(new Place.Messages(station, model.partition(), "seq:" + model.sequence())),
                "main");
        ordering = Labels.button(
                "act-order",
                t("journey.ordering"),
                () -> desk.navigator().go(new Place.Ordering(station, group)),
                "link");
        ordering.setMinWidth(Region.USE_PREF_SIZE);
        summary.setId("journey-summary");
        known.setId("journey-coverage");
        for (Label optional : List.of(badge, summary)) {
            optional.visibleProperty().bind(optional.textProperty().isNotEmpty());
            optional.managedProperty().bind(optional.visibleProperty());
        }
        head.beside(badge, origin);
        followLinks = new FollowLinks(desk);
        head.actions(
                followLinks.node(),
                Labels.button("act-previous", t("journey.previous"), () -> step(desk, -1)),
                Labels.button("act-next", t("journey.next"), () -> step(desk, 1)),
                value);
        columns();
        HBox foot = new HBox(new VBox(2, summary, known), Labels.spring(), ordering);
        foot.setMinHeight(Region.USE_PREF_SIZE);
        // A station can have more groups than the window has room for.
        ScrollPane lines = new PlainScroll(chart);
        lines.setFitToHeight(true);
        foot.getStyleClass().add("card-foot");
        Card picture = Card.titled(t("journey.way"), scale, chart.tableToggle("act-as-table"))
                .with(lines);
        picture.getChildren().add(foot);
        VBox.setVgrow(picture, Priority.ALWAYS);
        Card facts = new Card().with(steps);
        facts.setMinHeight(140);
        facts.setPrefHeight(220);
        VBox.setVgrow(facts, Priority.ALWAYS);
        picture.setPrefHeight(340);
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
                                t("journey.group"),
                                120,
                                row -> row.group().isEmpty() ? Figures.UNKNOWN : GroupLabel.of(row.group())),
                        Tables.column(t("journey.what"), 170, JourneyScreen::drawEvent, "strong"),
                        Tables.text(t("journey.how"), 420, JourneyStory.Row::how),
                        Tables.text(
                                t("journey.by"),
                                110,
                                row -> row.node() == 0 ? "" : t("journey.node", row.node()),
                                "muted")));
    }

    private static void drawEvent(TableCell<JourneyStory.Row, JourneyStory.Row> cell, JourneyStory.Row row) {
        cell.setText(row.what());
        cell.setGraphic(new Icon(Glyph.RING, 9, "tone-" + row.tone()));
    }

    private void show(JourneyView view) {
        JourneyStory story = new JourneyStory(view);
        Optional<JourneyStory.Summary> trouble = story.summary();
        group = trouble.map(JourneyStory.Summary::group).orElse("");
        badge.setText(trouble.map(JourneyStory.Summary::badge).orElse(""));
        Labels.setPillTone(badge, trouble.map(JourneyStory.Summary::tone).orElse("plain"));
        summary.setText(VisibleText.line(trouble.map(JourneyStory.Summary::text).orElse("")));
        known.setText(story.coverage());
        value.setDisable(view.deleted());
        followLinks.show(view.message());
        boolean isStored = story.isStoredTimeKnown();
        origin.setText(
                isStored
                        ? t(
                                "journey.origin",
                                model.partition(),
                                Figures.bytes(view.message().size()))
                        : "");
        scale.setText(t(isStored ? "journey.scale" : "journey.scale.delivered"));
        chart.show(
                story.producer(),
                isStored ? Figures.timeMillis(view.message().storedMillis()) : t("journey.not.recorded"),
                t("messages.stored"),
                story.lines());
        Tables.update(steps, story.rows(), row -> row);
    }
}
