package dev.stationmaster.desktop.control;

import dev.stationmaster.desktop.theme.Palette;
import javafx.scene.canvas.GraphicsContext;

/// Draws series of the style [ChartData.Style#BAR].
final class StackedBars {
    private static final double GAP = 2;

    /// Keeps a small count visible beside large ones.
    private static final double HEIGHT_MIN = 2;

    private StackedBars() {}

    static void draw(GraphicsContext graphics, Palette palette, ChartData data, ChartFrame frame) {
        for (int stepsAgo = 0; stepsAgo < data.samples(); stepsAgo++) {
            double left = Math.rint(frame.x(data.timeOf(stepsAgo)));
            double width = Math.max(1, Math.rint(frame.x(data.timeOf(stepsAgo - 1))) - left - GAP);
            double bottom = Math.rint(frame.y(0));
            double sum = 0;
            for (ChartData.Series series : data.series()) {
                Double value = series.value(stepsAgo);
                if (value != null && value > 0) {
                    sum += value;
                    double top = Math.min(Math.rint(frame.y(sum)), bottom - HEIGHT_MIN);
                    graphics.setFill(palette.get(series.color()));
                    graphics.fillRect(left + GAP / 2, top, width, bottom - top);
                    bottom = top;
                }
            }
        }
    }
}
