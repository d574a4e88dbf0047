package dev.stationmaster.desktop.control;

import static dev.stationmaster.desktop.i18n.Texts.t;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongToDoubleFunction;

/// One marker on a [LineChart]: an event, or a run of events whose own markers would hide the curve.
///
/// @param events from old to new; at least one
record EventMarker(List<ChartData.Event> events) {
    /// Events that are closer than this many pixels share a marker.
    private static final double SPACING_MIN = 32;

    /// @param events from old to new
    /// @param x the position of a time, in pixels
    static List<EventMarker> merge(List<ChartData.Event> events, LongToDoubleFunction x) {
        List<EventMarker> markers = new ArrayList<>();
        int from = 0;
        for (int next = 1; next <= events.size(); next++) {
            double previous = x.applyAsDouble(events.get(next - 1).atMillis());
            if (next == events.size() || x.applyAsDouble(events.get(next).atMillis()) - previous >= SPACING_MIN) {
                markers.add(new EventMarker(events.subList(from, next)));
                from = next;
            }
        }
        return markers;
    }

    long firstMillis() {
        return events.getFirst().atMillis();
    }

    long lastMillis() {
        return events.getLast().atMillis();
    }

    String label(ChartData data) {
        String time = data.timeText(firstMillis());
        String text = events.getLast().text();
        return events.size() == 1 ? time + " · " + text : t("chart.events.merged", events.size(), time, text);
    }
}
