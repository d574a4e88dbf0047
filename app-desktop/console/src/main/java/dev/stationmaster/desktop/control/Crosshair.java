package dev.stationmaster.desktop.control;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.Figures;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.input.KeyEvent;

/// One position in time that a set of charts shares, and their values there. Confined to the FX thread.
public final class Crosshair {
    private static final int EVENTS_MAX = 3;
    private static final int FAST_STEPS = 10;

    /// @param owner the chart that shows the values
    /// @param byKeyboard whether screen readers should announce them
    record Position(long atMillis, LineChart owner, boolean byKeyboard) {}

    private final ObjectProperty<Optional<Position>> position = new SimpleObjectProperty<>(Optional.empty());
    private final List<LineChart> charts = new ArrayList<>();

    void add(LineChart chart) {
        charts.add(chart);
    }

    List<LineChart> charts() {
        return charts;
    }

    ObjectProperty<Optional<Position>> positionProperty() {
        return position;
    }

    public void hide() {
        position.set(Optional.empty());
    }

    /// Hides it if that chart placed it.
    void release(LineChart chart) {
        position.set(position.get().filter(now -> !now.owner().equals(chart)));
    }

    /// Of the samples under the pointer, picks the highest, so that a short peak can be read in a long range.
    void point(LineChart chart, ChartFrame frame, double x) {
        ChartData data = chart.data();
        if (data.samples() == 0 || x < frame.x(data.timeOf(data.samples() - 1)) - 4) {
            release(chart);
            return;
        }
        ChartData.Series series = data.series().getFirst();
        int best = data.stepsAgo(frame.timeAt(x));
        for (int step = data.stepsAgo(frame.timeAt(x + 0.5)); step <= data.stepsAgo(frame.timeAt(x - 0.5)); step++) {
            Double value = series.value(step);
            Double highest = series.value(best);
            if (value != null && highest != null && value > highest) {
                best = step;
            }
        }
        position.set(Optional.of(new Position(data.timeOf(best), chart, false)));
    }

    /// Moves it by keyboard; consumes the keys that it uses.
    void handleKey(LineChart chart, ChartFrame frame, KeyEvent key) {
        ChartData data = chart.data();
        if (data.samples() == 0 || key.isAltDown() || key.isShortcutDown()) {
            return;
        }
        int now = position.get().map(at -> data.stepsAgo(at.atMillis())).orElse(-1);
        int steps = frame.samplesIn(1) * (key.isShiftDown() ? FAST_STEPS : 1);
        Stream<Integer> events = data.events().stream().map(event -> data.stepsAgo(event.atMillis()));
        int next;
        switch (key.getCode()) {
            case LEFT -> next = now < 0 ? 0 : now + steps;
            case RIGHT -> next = now - steps;
            case HOME -> next = data.samples() - 1;
            case END -> next = 0;
            case PAGE_UP ->
                next = events.filter(at -> at > now).min(Integer::compare).orElse(now);
            case PAGE_DOWN ->
                next = events.filter(at -> at < now).max(Integer::compare).orElse(now);
            case ESCAPE -> {
                if (now >= 0) {
                    hide();
                    key.consume();
                }
                return;
            }
            default -> {
                return;
            }
        }
        position.set(Optional.of(new Position(data.timeOf(Math.clamp(next, 0, data.samples() - 1)), chart, true)));
        key.consume();
    }

    /// The time, the value of each series of all charts, and the events within `nearbySteps`; one on each line.
    String readout(Position at, int nearbySteps) {
        ChartData own = at.owner().data();
        int stepsAgo = own.stepsAgo(at.atMillis());
        List<String> lines = new ArrayList<>(List.of(own.timeText(own.timeOf(stepsAgo))));
        for (LineChart chart : charts) {
            ChartData data = chart.data();
            for (ChartData.Series series : data.series()) {
                Double value = series.value(stepsAgo);
                lines.add(t(
                        "chart.value",
                        series.name(),
                        value == null ? t("chart.gap") : data.unit().format(value)));
            }
        }
        List<ChartData.Event> events = own.eventsAt(stepsAgo - nearbySteps, stepsAgo + nearbySteps);
        events.stream()
                .limit(EVENTS_MAX)
                .forEach(event -> lines.add(Figures.time(event.atMillis()) + " · " + VisibleText.line(event.text())));
        if (events.size() > EVENTS_MAX) {
            lines.add(t("chart.events.more", events.size() - EVENTS_MAX));
        }
        return String.join("\n", lines);
    }
}
