package dev.stationmaster.desktop.feature.topics;

import dev.stationmaster.desktop.control.ChartData;
import dev.stationmaster.gateway.contract.TopicSeries;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Turns the values of irregular messages into the even samples of a chart.
final class TopicSamples {
    private static final int SAMPLES = 300;
    private static final long STEP_MILLIS_MIN = 400;

    private TopicSamples() {}

    /// The time axis ends now, and begins with the first point. A value holds until the next message. Of several in one
    /// step, the furthest from the step before is shown, so that peaks stay visible; the newest step has the last.
    static ChartData chart(String name, List<TopicSeries.Point> points, long nowMillis) {
        if (points.isEmpty()) {
            return ChartData.NONE;
        }
        long newest = Math.max(nowMillis, points.getLast().storedMillis());
        long span =
                Math.max(SAMPLES * STEP_MILLIS_MIN, newest - points.getFirst().storedMillis());
        // Steps on a fixed grid keep their values from one refresh to the next.
        long step = Long.highestOneBit(span / SAMPLES / STEP_MILLIS_MIN) * STEP_MILLIS_MIN;
        long end = Math.ceilDiv(newest, step) * step;
        List<@Nullable Double> values = new ArrayList<>();
        double held = points.getFirst().value();
        int next = 0;
        for (long at = Math.ceilDiv(points.getFirst().storedMillis(), step) * step; at <= end; at += step) {
            double before = held;
            double peak = held;
            for (; next < points.size() && points.get(next).storedMillis() <= at; next++) {
                held = points.get(next).value();
                peak = Math.abs(held - before) > Math.abs(peak - before) ? held : peak;
            }
            values.add(at == end ? held : peak);
        }
        return new ChartData(
                "",
                ChartData.Unit.VALUE,
                List.of(new ChartData.Series(name, "accent", values, ChartData.Style.LINE)),
                List.of(),
                new ChartData.Times(end, step, Math.max(span, (values.size() - 1) * step)));
    }
}
