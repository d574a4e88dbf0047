package dev.stationmaster.desktop.control;

import dev.stationmaster.desktop.control.LanesChart.Stop;
import dev.stationmaster.desktop.theme.Fonts;
import dev.stationmaster.desktop.theme.Palette;
import javafx.geometry.VPos;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.paint.Color;
import javafx.scene.shape.ArcType;
import javafx.scene.text.Font;
import javafx.scene.text.TextAlignment;

/// Draws the symbols of a [LanesChart], for the chart and for its legend.
///
/// @param groupToken the color of the consumer group
/// @param disorderToken the color of acks that are out of order
record LanePainter(GraphicsContext graphics, Palette palette, String groupToken, String disorderToken) {
    static final double SIGN_RADIUS = 8;
    private static final double DOT_RADIUS = 4.5;

    Color color(Stop stop) {
        return palette.get(
                switch (stop) {
                    case SETTLED, IN_HAND -> groupToken;
                    case WAITING -> "faint";
                    case AGAIN, LATE -> "warn";
                    case OUT_OF_ORDER -> disorderToken;
                    case GIVEN_UP -> "bad";
                });
    }

    void mark(Stop stop, double x, double y) {
        Color color = color(stop);
        Color ground = palette.get("surface");
        switch (stop) {
            case SETTLED -> dot(color, color, x, y);
            case IN_HAND -> {
                dot(color, ground, x, y);
                graphics.setFill(color);
                graphics.fillArc(
                        x - DOT_RADIUS, y - DOT_RADIUS, 2 * DOT_RADIUS, 2 * DOT_RADIUS, 90, 180, ArcType.CHORD);
            }
            case WAITING -> dot(color, ground, x, y);
            case AGAIN -> {
                // A diamond, so that it differs from an undelivered message by more than its color.
                double[] xs = {x - 6, x, x + 6, x};
                double[] ys = {y, y - 6, y, y + 6};
                graphics.setFill(ground);
                graphics.fillPolygon(xs, ys, 4);
                graphics.setStroke(color);
                graphics.setLineWidth(2);
                graphics.strokePolygon(xs, ys, 4);
            }
            case GIVEN_UP -> sign(color, "×", x, y);
            case LATE -> sign(color, "↻", x, y);
            case OUT_OF_ORDER -> sign(color, "⇄", x, y);
        }
    }

    /// A mark where there is no room for its symbol; those that need attention are taller.
    void tick(Stop stop, double x, double y) {
        double reach = stop == Stop.SETTLED || stop == Stop.IN_HAND ? 4 : 9;
        graphics.setFill(color(stop));
        graphics.fillRect(Math.floor(x) - 1, y - reach, 2, 2 * reach);
    }

    void focusRing(double x, double y) {
        graphics.setStroke(palette.get("text"));
        graphics.setLineWidth(1.5);
        graphics.strokeOval(x - 12, y - 12, 24, 24);
    }

    void eventLine(double x, double top, double bottom) {
        graphics.setLineDashes(3, 3);
        line("faint", 1.5, x, top, x, bottom);
        graphics.setLineDashes();
    }

    void line(String token, double width, double fromX, double fromY, double toX, double toY) {
        graphics.setStroke(palette.get(token));
        graphics.setLineWidth(width);
        graphics.strokeLine(fromX, fromY, toX, toY);
    }

    void text(String text, Font font, Color color, double x, double y, TextAlignment alignment) {
        text(text, font, color, x, y, alignment, Double.POSITIVE_INFINITY);
    }

    void text(String text, Font font, Color color, double x, double y, TextAlignment alignment, double widthMax) {
        graphics.setFont(font);
        graphics.setFill(color);
        graphics.setTextAlign(alignment);
        graphics.setTextBaseline(VPos.CENTER);
        CanvasText.draw(graphics, text, x, y, widthMax);
    }

    private void dot(Color edge, Color fill, double x, double y) {
        graphics.setFill(fill);
        graphics.fillOval(x - DOT_RADIUS, y - DOT_RADIUS, 2 * DOT_RADIUS, 2 * DOT_RADIUS);
        graphics.setStroke(edge);
        graphics.setLineWidth(2);
        graphics.strokeOval(x - DOT_RADIUS, y - DOT_RADIUS, 2 * DOT_RADIUS, 2 * DOT_RADIUS);
    }

    private void sign(Color fill, String sign, double x, double y) {
        graphics.setFill(fill);
        graphics.fillRoundRect(x - SIGN_RADIUS, y - SIGN_RADIUS, 2 * SIGN_RADIUS, 2 * SIGN_RADIUS, 7, 7);
        text(sign, Fonts.strong(11), palette.get("surface"), x, y, TextAlignment.CENTER);
    }
}
