package dev.stationmaster.desktop.control;

import java.util.List;
import javafx.scene.Node;
import javafx.scene.layout.Pane;
import javafx.scene.shape.Circle;
import javafx.scene.shape.Line;
import org.jspecify.annotations.Nullable;

/// How far behind a reader is, as a line that ends now: its stop is at the age of the first message that waits.
/// All lines of one width have the same scale, from ten milliseconds to seven days.
public final class LagLine extends Pane {
    private static final double RADIUS = 4.5;
    private static final double SCALE_HEIGHT = 14;
    private static final double DECADES = Math.log10(7 * 86_400_000.0) - 1;

    private final Line line = new Line();
    private final Circle stop = new Circle(RADIUS);
    private final double place;

    /// @param ageMillis of the first message that waits, null when none does
    /// @param isRead false draws it dotted: nobody reads
    /// @param colour token of the group's colour
    public LagLine(@Nullable Long ageMillis, boolean isRead, String colour) {
        place = ageMillis == null ? 0 : place(ageMillis);
        String stroke = "-fx-stroke: -sm-" + (ageMillis == null ? "faint" : colour) + ";";
        line.setStyle(stroke);
        line.setStrokeWidth(2.6);
        if (!isRead) {
            line.getStrokeDashArray().setAll(List.of(0.5, 5.0));
        }
        stop.setStyle(stroke + "-fx-fill: -sm-surface;");
        stop.setStrokeWidth(2.6);
        getChildren().setAll(line, stop);
        setMinHeight(2 * RADIUS + 4);
        setMouseTransparent(true);
    }

    /// Where an age lies: 0 for now, 1 for seven days and more.
    static double place(long ageMillis) {
        return Math.clamp((Math.log10((double) Math.max(1, ageMillis)) - 1) / DECADES, 0, 1);
    }

    /// The scale, for the head of a column of such lines.
    ///
    /// @param labels in the order of `ages`
    public static Pane scale(List<Long> ages, List<String> labels) {
        Pane scale = new Pane() {
            @Override
            protected void layoutChildren() {
                List<Node> all = getChildren();
                for (int i = 0; i < all.size(); i++) {
                    Node label = all.get(i);
                    label.autosize();
                    double width = label.getLayoutBounds().getWidth();
                    double x = at(getWidth(), place(ages.get(i))) - width / 2;
                    label.relocate(Math.clamp(x, 0, Math.max(0, getWidth() - width)), 0);
                }
            }
        };
        labels.forEach(text -> scale.getChildren().add(Labels.text(text)));
        scale.setMinHeight(SCALE_HEIGHT);
        scale.setPrefHeight(SCALE_HEIGHT);
        scale.setMaxHeight(SCALE_HEIGHT);
        return scale;
    }

    private static double at(double width, double place) {
        double room = Math.max(0, width - 2 * RADIUS - 4);
        return RADIUS + 2 + room * (1 - place);
    }

    @Override
    protected void layoutChildren() {
        double middle = getHeight() / 2;
        double x = at(getWidth(), place);
        line.setStartX(x + RADIUS);
        line.setEndX(Math.max(x + RADIUS, at(getWidth(), 0)));
        line.setStartY(middle);
        line.setEndY(middle);
        line.setVisible(place > 0);
        stop.setCenterX(x);
        stop.setCenterY(middle);
    }
}
