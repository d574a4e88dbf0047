package dev.stationmaster.desktop.feature.station;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.ChartData;
import dev.stationmaster.desktop.control.ChartData.Series;
import dev.stationmaster.desktop.control.ChartData.Style;
import dev.stationmaster.desktop.control.ChartData.Unit;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.LineChart;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.HistoryCard;
import dev.stationmaster.desktop.shell.HistoryModel;
import dev.stationmaster.desktop.theme.Palette;
import java.time.Clock;
import java.util.List;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import org.jspecify.annotations.Nullable;

/// The rates of a station and the lag of one of its groups over time.
final class StationCharts {
    private final HistoryCard history;
    private final LineChart rates;
    private final LineChart lag;
    private final Card card;
    private HistoryModel.@Nullable Snapshot snapshot;
    private String group = "";
    private int groupIndex;

    StationCharts(Desk desk, Lifetime life, String station, Clock clock) {
        history = new HistoryCard(desk, life, station, clock);
        rates = history.addChart(true);
        lag = history.addChart(true);
        for (LineChart chart : List.of(rates, lag)) {
            chart.setPrefWidth(1);
            HBox.setHgrow(chart, Priority.ALWAYS);
        }
        card = history.build(
                        Labels.text(t("overview.history"), "card-title"),
                        new HBox(rates, lag),
                        station + "-history",
                        "act-history-as-table")
                .live();
        history.onHistory(next -> {
            snapshot = next;
            draw();
        });
    }

    Card card() {
        return card;
    }

    /// @param chosen the group whose lag is shown; `""` if the station has none
    /// @param index its position in the station's list, which determines its color
    void refresh(String chosen, int index) {
        if (!chosen.equals(group) || index != groupIndex) {
            group = chosen;
            groupIndex = index;
            draw();
        }
        history.refresh();
    }

    private void draw() {
        if (snapshot == null) {
            return;
        }
        List<ChartData.Event> events = snapshot.events(group);
        Series in = new Series(t("overview.in"), "accent", snapshot.view().in(), Style.LINE);
        Series out = new Series(t("overview.out"), "group-3", snapshot.view().out(), Style.LINE);
        rates.show(new ChartData(t("overview.rates"), Unit.PER_SECOND, List.of(in, out), events, snapshot.times()));
        Series total = new Series(t("groups.lag"), Palette.groupToken(groupIndex), snapshot.lag(group), Style.AREA);
        lag.show(new ChartData(
                group.isEmpty() ? t("overview.lag") : t("overview.lag.of", GroupLabel.ofConsumers(group)),
                Unit.MESSAGES,
                group.isEmpty() ? List.of() : List.of(total),
                snapshot.groupEvents(group),
                snapshot.times()));
    }
}
