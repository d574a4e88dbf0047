package dev.stationmaster.desktop.feature.order;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Icon;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PageHead;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.follow.Topology;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.FollowText;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.map.SystemMapModel;
import dev.stationmaster.desktop.ordering.JourneyStory;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.FollowLinks;
import dev.stationmaster.desktop.shell.Screen;
import dev.stationmaster.gateway.contract.JourneyView;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableView;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The way of one message: stored, delivered to each group, settled, sent again.
public final class JourneyScreen implements Screen {
    private final JourneyModel model;
    private final JourneyCard picture;
    private final TableView<JourneyStory.Row> steps = Tables.table("journey-steps");
    private final Label badge = Labels.pill("", "plain");
    private final Label origin = Labels.text("", "key-value");
    private final Button value;
    private final FollowLinks followLinks;
    private final VBox root;

    /// The only service that publishes to the station; `""` if there is none, or while that is unknown.
    private String publisher = "";

    public JourneyScreen(Desk desk, Lifetime life, JourneyModel model) {
        this.model = model;
        this.picture = new JourneyCard(desk, life, model.station(), t("journey.way"));
        String station = model.station();
        String message = t("messages.at", model.partition(), Figures.count(model.sequence()));
        PageHead head = new PageHead(
                t("journey.title", Figures.count(model.sequence())),
                List.of(
                        new PageHead.Crumb(
                                t("nav.stations"), () -> desk.navigator().go(new Place.Stations())),
                        new PageHead.Crumb(
                                StationName.of(station), () -> desk.navigator().go(new Place.Station(station))),
                        new PageHead.Crumb(
                                t("station.messages"), () -> desk.navigator().go(Place.Messages.newest(station))),
                        new PageHead.Crumb(message, () -> {})));
        value = Labels.button(
                "act-value",
                t("messages.value"),
                () -> desk.navigator().go(new Place.Messages(station, model.partition(), "seq:" + model.sequence())),
                "main");
        badge.visibleProperty().bind(badge.textProperty().isNotEmpty());
        badge.managedProperty().bind(badge.visibleProperty());
        head.beside(badge, origin);
        followLinks = new FollowLinks(desk);
        head.actions(
                followLinks.node(),
                Labels.button("act-previous", t("journey.previous"), () -> step(desk, -1)),
                Labels.button("act-next", t("journey.next"), () -> step(desk, 1)),
                value);
        columns();
        VBox.setVgrow(picture.node(), Priority.ALWAYS);
        Card facts = new Card().with(steps);
        facts.setMinHeight(140);
        facts.setPrefHeight(220);
        VBox.setVgrow(facts, Priority.ALWAYS);
        picture.node().setPrefHeight(340);
        StatePane<JourneyView> states = new StatePane<>(life, new VBox(12, picture.node(), facts), model, Map.of());
        VBox.setVgrow(states, Priority.ALWAYS);
        root = new VBox(12, head, states);
        root.setId("screen-journey");
        life.follow(model.stateProperty(), state -> state.best().ifPresent(this::show));
        SystemMapModel map = new SystemMapModel(desk.session()::link, desk.runner(), Clock.systemUTC());
        life.follow(
                map.stateProperty(),
                state -> state.best()
                        .flatMap(known -> new Topology(known).solePublisher(station))
                        .ifPresent(name -> {
                            publisher = t("followid.inferred", name);
                            model.state().best().ifPresent(this::show);
                        }));
        life.follow(desk.session().linkProperty(), link -> link.ifPresent(_ -> map.refresh()));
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
                                row -> row.group().isEmpty()
                                        ? Figures.UNKNOWN
                                        : FollowText.group(model.station(), row.group())),
                        Tables.column(t("journey.what"), 170, JourneyScreen::drawEvent, "strong"),
                        Tables.text(t("journey.how"), 420, row -> VisibleText.line(row.how())),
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
        JourneyStory story = new JourneyStory(model.station(), view, publisher);
        Optional<JourneyStory.Summary> trouble = story.summary();
        badge.setText(trouble.map(JourneyStory.Summary::badge).orElse(""));
        Labels.setPillTone(badge, trouble.map(JourneyStory.Summary::tone).orElse("plain"));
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
        picture.show(view, story);
        Tables.update(steps, story.rows(), row -> row);
    }
}
