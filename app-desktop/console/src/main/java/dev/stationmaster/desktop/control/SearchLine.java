package dev.stationmaster.desktop.control;

import java.util.ArrayList;
import java.util.List;
import javafx.scene.layout.Pane;
import javafx.scene.shape.Circle;
import javafx.scene.shape.Line;

/// How far a search is, as a line that stands for all messages, the newest at the right: what was looked at is solid,
/// its stop is where the search stands, and each find is a tick.
public final class SearchLine extends Pane {
    private static final double RADIUS = 4.5;
    private static final double TICK = 6;

    private final Line rest = new Line();
    private final Line looked = new Line();
    private final Circle stop = new Circle(RADIUS);
    private final List<Line> ticks = new ArrayList<>();
    private double part;
    private boolean isUpwards;
    private List<Double> finds = List.of();

    public SearchLine() {
        rest.setStyle("-fx-stroke: -sm-border-strong;");
        rest.setStrokeWidth(2.6);
        rest.getStrokeDashArray().setAll(List.of(0.5, 5.0));
        looked.setStyle("-fx-stroke: -sm-accent;");
        looked.setStrokeWidth(2.6);
        stop.setStyle("-fx-stroke: -sm-accent; -fx-fill: -sm-surface;");
        stop.setStrokeWidth(2.6);
        setMinHeight(2 * TICK + 4);
        setMouseTransparent(true);
    }

    /// @param next 0..1 of all messages were looked at
    /// @param upwards whether from the oldest on
    /// @param found where finds are in the part looked at, from 0 where it began to 1 where it stands
    public void show(double next, boolean upwards, List<Double> found) {
        part = Math.clamp(next, 0, 1);
        isUpwards = upwards;
        finds = List.copyOf(found);
        ticks.clear();
        for (int i = 0; i < finds.size(); i++) {
            Line tick = new Line();
            tick.setStyle("-fx-stroke: -sm-text;");
            tick.setStrokeWidth(1.4);
            ticks.add(tick);
        }
        getChildren().setAll(rest, looked);
        getChildren().addAll(ticks);
        getChildren().add(stop);
        requestLayout();
    }

    private double at(double place) {
        double room = Math.max(0, getWidth() - 2 * RADIUS - 4);
        return RADIUS + 2 + room * (isUpwards ? place : 1 - place);
    }

    @Override
    protected void layoutChildren() {
        double middle = getHeight() / 2;
        draw(looked, at(0), at(part), middle);
        draw(rest, at(part), at(1), middle);
        stop.setCenterX(at(part));
        stop.setCenterY(middle);
        for (int i = 0; i < ticks.size(); i++) {
            double x = at(finds.get(i) * part);
            ticks.get(i).setStartX(x);
            ticks.get(i).setEndX(x);
            ticks.get(i).setStartY(middle - TICK);
            ticks.get(i).setEndY(middle + TICK);
        }
    }

    private static void draw(Line line, double from, double to, double y) {
        line.setStartX(from);
        line.setEndX(to);
        line.setStartY(y);
        line.setEndY(y);
        line.setVisible(from != to);
    }
}
