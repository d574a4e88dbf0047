package dev.stationmaster.desktop.control;

import java.util.ArrayList;
import java.util.List;
import javafx.scene.layout.Pane;
import javafx.scene.shape.Polyline;
import javafx.scene.shape.StrokeLineJoin;
import org.jspecify.annotations.Nullable;

/// A figure over time as a small line without axes, from 0 to its highest value; gaps are left open.
public final class Sparkline extends Pane {
    private static final double MARGIN = 6;

    private final List<@Nullable Double> values;
    private final String colour;
    private double drawnWidth = -1;

    /// @param colour token of its colour
    public Sparkline(List<@Nullable Double> values, String colour) {
        this.values = new ArrayList<>(values);
        this.colour = colour;
        setMouseTransparent(true);
    }

    @Override
    protected void layoutChildren() {
        double width = getWidth();
        double height = getHeight() - 2 * MARGIN;
        if (width == drawnWidth || values.size() < 2 || height <= 0) {
            return;
        }
        drawnWidth = width;
        double top = values.stream()
                .mapToDouble(value -> value == null ? 0 : value)
                .max()
                .orElse(0);
        getChildren().clear();
        Polyline run = null;
        for (int i = 0; i < values.size(); i++) {
            Double value = values.get(i);
            if (value == null) {
                run = null;
                continue;
            }
            if (run == null) {
                run = new Polyline();
                run.setStyle("-fx-stroke: -sm-" + colour + ";");
                run.setStrokeWidth(1.3);
                run.setStrokeLineJoin(StrokeLineJoin.ROUND);
                getChildren().add(run);
            }
            double x = width * i / (values.size() - 1);
            // The line of a small lag lies low, whatever its highest value.
            run.getPoints().addAll(x, MARGIN + height - height * value / Math.max(20, top));
        }
    }
}
