package dev.stationmaster.desktop.feature.station;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Drawing;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.LineChart;
import dev.stationmaster.desktop.control.PlainScroll;
import dev.stationmaster.desktop.control.RailwayMap;
import dev.stationmaster.desktop.i18n.CauseText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.theme.Palette;
import dev.stationmaster.desktop.theme.Theme;
import dev.stationmaster.gateway.contract.StationView;
import java.time.Clock;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/// The overview of a station: its railway map or the same as a table, rates, lag, and dead letters by cause.
final class OverviewPane {
    private static final double CHARTS = 140;

    private final StationModel model;
    private final Clock clock;
    private final RailwayMap map;
    private final LineChart rates;
    private final LineChart lag;
    private final Label rateFigures = Labels.text("", "mono");
    private final Label lagTitle;
    private final Label lagFigures = Labels.text("", "mono");
    private final Label deadCount = Labels.text("", "mono", "tone-text-bad");
    private final VBox causes = new VBox();
    private final Drawing chartsDrawing = new Drawing();
    private final Drawing causesDrawing = new Drawing();
    private final Runnable openDeadLetters;
    private final ScrollPane root;

    OverviewPane(Lifetime life, StationModel model, Theme theme, Clock clock, Runnable openDeadLetters) {
        this.model = model;
        this.clock = clock;
        this.openDeadLetters = openDeadLetters;
        map = new RailwayMap(life, theme);
        map.onGroup(group -> model.chosenGroupProperty().set(group));
        rates = new LineChart(life, theme);
        lag = new LineChart(life, theme);
        Card lagCard = Card.titled(t("overview.lag"), lagFigures, lag.tableToggle("act-lag-as-table"))
                .with(lag)
                .live();
        lagTitle = (Label) lagCard.head().getChildren().getFirst();
        HBox charts = new HBox(
                12,
                sized(Card.titled(t("overview.rates"), rateFigures, rates.tableToggle("act-rates-as-table"))
                        .with(rates)
                        .live()),
                sized(lagCard),
                sized(deadLetters()));
        charts.setMinHeight(CHARTS);
        charts.setPrefHeight(CHARTS);
        Node picture = mapCard();
        VBox.setVgrow(picture, Priority.ALWAYS);
        root = new PlainScroll(new VBox(12, picture, charts));
        root.setFitToHeight(true);
        life.follow(model.stateProperty(), state -> state.best().ifPresent(this::show));
    }

    Node node() {
        return root;
    }

    private void show(StationView view) {
        long now = clock.millis();
        int chosen = Math.clamp(
                model.chosenGroupProperty().get(), 0, Math.max(0, view.groups().size() - 1));
        map.show(
                StationMap.plan(view, now),
                view.groups().size() > 1 && model.chosenGroupProperty().get() > 0 ? chosen : -1,
                StationMap.summary(view),
                StationTable.facts(view, now));
        figures(view, chosen);
        String group = view.groups().isEmpty() ? "" : view.groups().get(chosen).name();
        chartsDrawing.of(List.of(view.history(), group, chosen), () -> charts(view.history(), group, chosen));
        causesDrawing.of(List.of(view.deadLetterCauses(), String.valueOf(view.deadLetters())), () -> causes(view));
    }

    private Node mapCard() {
        ToggleButton asTable = map.tableToggle("act-as-table");
        asTable.setContentDisplay(ContentDisplay.TEXT_ONLY);
        StackPane.setAlignment(asTable, javafx.geometry.Pos.BOTTOM_RIGHT);
        StackPane both = new StackPane(map, asTable);
        VBox.setVgrow(both, Priority.ALWAYS);
        Card card = new Card(both).live();
        card.maxHeightProperty().bind(map.maxHeightProperty().add(2));
        return card;
    }

    private Card deadLetters() {
        Card card = Card.titled(t("overview.dead"), deadCount).with(causes);
        card.setOnMouseClicked(event -> openDeadLetters.run());
        return card;
    }

    private static Card sized(Card card) {
        HBox.setHgrow(card, Priority.ALWAYS);
        card.setMinWidth(200);
        card.setPrefWidth(340);
        return card;
    }

    private void figures(StationView view, int chosen) {
        rateFigures.setText(t(
                "overview.rate.figures",
                Figures.rate(StationMap.inbound(view)),
                Figures.rate(StationMap.outbound(view))));
        if (view.groups().isEmpty()) {
            lagTitle.setText(t("overview.lag"));
            lagFigures.setText(Figures.UNKNOWN);
            return;
        }
        StationView.Group group = view.groups().get(chosen);
        lagTitle.setText(t("overview.lag.of", group.name()));
        lagFigures.setText(Figures.count(group.lag()));
    }

    /// @param group the chosen one, `""` where there is none
    private void charts(StationView.History history, String group, int chosen) {
        LineChart.Times times = new LineChart.Times(history.endMillis(), history.stepMillis());
        rates.show(
                List.of(
                        new LineChart.Series(t("overview.in"), "accent", history.in(), false),
                        new LineChart.Series(t("overview.out"), "group-3", history.out(), false)),
                List.of(),
                "/s",
                times);
        LineChart.Series behind = new LineChart.Series(
                group, Palette.groupToken(chosen), history.lag().getOrDefault(group, List.of()), true);
        lag.show(group.isEmpty() ? List.of() : List.of(behind), List.of(), "", times);
    }

    private void causes(StationView view) {
        deadCount.setText(Figures.count(view.deadLetters()));
        deadCount.setVisible(view.deadLetters() == null || view.deadLetters() > 0);
        causes.getChildren().clear();
        if (view.deadLetterCauses().isEmpty()) {
            Label none = Labels.text(t("overview.dead.none"), "faint");
            none.getStyleClass().add("cause-row");
            none.setMaxWidth(Double.MAX_VALUE);
            causes.getChildren().add(none);
        }
        for (StationView.Cause cause : view.deadLetterCauses().stream().limit(3).toList()) {
            Label text = Labels.text(cause.cause().isEmpty() ? t("dead.kind.poison") : CauseText.of(cause.cause()));
            text.setMinWidth(0);
            Label count = Labels.text(Figures.count(cause.count()));
            count.setMinWidth(Region.USE_PREF_SIZE);
            HBox row = Labels.row(10, text, Labels.spring(), count);
            row.getStyleClass().add("cause-row");
            causes.getChildren().add(row);
        }
    }
}
