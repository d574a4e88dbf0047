package dev.stationmaster.desktop.control;

import java.util.List;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.text.Font;

/// Text on a canvas. It is recorded as it is drawn, so that truncated text can have a tooltip.
///
/// @param text the full text
/// @param bounds where it is drawn, in the coordinates of the canvas
public record CanvasText(String text, boolean isTruncated, Bounds bounds) {
    /// The height above the baseline, as a share of the font size.
    private static final double ASCENT = 0.85;

    /// The texts that a canvas shows.
    public static List<CanvasText> on(Canvas canvas) {
        return canvas instanceof Sheet sheet ? List.copyOf(sheet.texts()) : List.of();
    }

    /// Draws one line with the current font, fill, alignment and baseline.
    static void draw(GraphicsContext graphics, String text, double x, double y) {
        draw(graphics, text, x, y, Double.POSITIVE_INFINITY);
    }

    /// Draws one line, truncated to `maxWidth`.
    static void draw(GraphicsContext graphics, String text, double x, double y, double maxWidth) {
        Font font = graphics.getFont();
        String full = VisibleText.line(text);
        String shown = Ellipsis.fit(full, font, maxWidth);
        graphics.fillText(shown, x, y);
        if (graphics.getCanvas() instanceof Sheet sheet && !full.isBlank()) {
            double width = Ellipsis.width(shown, font);
            double height = font.getSize();
            double left = switch (graphics.getTextAlign()) {
                case LEFT, JUSTIFY -> x;
                case CENTER -> x - width / 2;
                case RIGHT -> x - width;
            };
            double top = switch (graphics.getTextBaseline()) {
                case TOP -> y;
                case CENTER -> y - height / 2;
                case BASELINE -> y - height * ASCENT;
                case BOTTOM -> y - height;
            };
            Bounds bounds = graphics.getTransform().transform(new BoundingBox(left, top, width, height));
            sheet.texts().add(new CanvasText(full, !shown.equals(full), bounds));
        }
    }
}
