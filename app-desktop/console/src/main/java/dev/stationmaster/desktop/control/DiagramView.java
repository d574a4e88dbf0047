package dev.stationmaster.desktop.control;

import dev.stationmaster.desktop.export.Diagram;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.theme.Fonts;
import dev.stationmaster.desktop.theme.Palette;
import dev.stationmaster.desktop.theme.Theme;
import java.util.List;
import java.util.function.BiFunction;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.shape.StrokeLineJoin;
import javafx.scene.text.TextAlignment;

/// Draws a [Diagram] in the colors of the theme.
public final class DiagramView extends CanvasControl {
    private BiFunction<Double, Double, Diagram> layout = (_, _) -> new Diagram();
    private Facts facts = Facts.NONE;

    public DiagramView(Lifetime life, Theme theme) {
        super(life, theme);
    }

    /// @param layout makes the diagram for a width and a height
    public void show(BiFunction<Double, Double, Diagram> layout, Facts facts) {
        this.layout = layout;
        this.facts = facts;
        redraw();
    }

    @Override
    public Facts facts() {
        return facts;
    }

    @Override
    protected void draw(GraphicsContext graphics, Palette palette, double width, double height) {
        graphics.setLineWidth(1.5);
        graphics.setLineJoin(StrokeLineJoin.ROUND);
        for (Diagram.Shape shape : layout.apply(width, height).shapes()) {
            switch (shape) {
                case Diagram.Box box -> {
                    graphics.setFill(palette.get(box.ink().token()));
                    graphics.fillRect(box.x(), box.y(), box.width(), box.height());
                }
                case Diagram.Line line -> {
                    graphics.setStroke(palette.get(line.ink().token()));
                    graphics.strokePolyline(
                            array(line.xs()), array(line.ys()), line.xs().size());
                }
                case Diagram.Text text -> {
                    graphics.setFill(palette.get(text.ink().token()));
                    graphics.setFont(Fonts.text(text.size()));
                    graphics.setTextAlign(
                            switch (text.anchor()) {
                                case START -> TextAlignment.LEFT;
                                case MIDDLE -> TextAlignment.CENTER;
                                case END -> TextAlignment.RIGHT;
                            });
                    CanvasText.draw(graphics, text.text(), text.x(), text.y());
                }
            }
        }
    }

    private static double[] array(List<Double> values) {
        return values.stream().mapToDouble(Double::doubleValue).toArray();
    }
}
