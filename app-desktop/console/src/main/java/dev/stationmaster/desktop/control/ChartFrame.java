package dev.stationmaster.desktop.control;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.theme.Fonts;
import dev.stationmaster.desktop.theme.Palette;
import java.util.List;
import java.util.stream.DoubleStream;
import javafx.geometry.Rectangle2D;
import javafx.geometry.VPos;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.text.Font;
import javafx.scene.text.TextAlignment;

/// The geometry of a [LineChart] at one size, and everything around its lines: name, legend, axes and event markers.
final class ChartFrame {
    private static final double MARGIN = 12;
    private static final double ROW = 18;
    private static final double SWATCH = 9;
    private static final double GAP = 6;
    private static final double TICK_SPACING = 64;

    /// A chart of this height has room for event labels and a middle grid line.
    private static final double TALL = 130;

    /// The same for most values, so that stacked charts line up.
    private static final double GUTTER_MIN = 44;

    /// Even at half their height, for the middle grid line.
    private static final double[] CEILING_FACTORS = {1, 2, 3, 4, 6, 8, 10};

    private static final double[] CEILING_MILLIS = {
        100, 200, 1e3, 2e3, 4e3, 1e4, 2e4, 4e4, 6e4, 1e5, 2.4e5, 6e5, 1.2e6, 3.6e6, 1.44e7, 2.88e7, 8.64e7, 3.456e8
    };

    private final ChartData data;
    private final TimeAxis axis;
    private final double width;
    private final boolean isTall;
    private final boolean hasTimeLabels;
    private final ValueAxis values;
    private final Rectangle2D plot;

    /// @param gutter the width of the value labels; see [#gutter]
    ChartFrame(ChartData data, double width, double height, double gutter, boolean hasTimeLabels) {
        this.data = data;
        this.axis = data.axis();
        this.width = width;
        this.isTall = height >= TALL;
        this.hasTimeLabels = hasTimeLabels;
        this.values = valueAxis(data);
        double top = top(isTall && !data.hasBars());
        double left = MARGIN + gutter;
        double bottom = height - footer(hasTimeLabels);
        this.plot = new Rectangle2D(left, top, Math.max(1, width - left - MARGIN), Math.max(1, bottom - top));
    }

    /// The height above the plot.
    static double top(boolean hasEventLabels) {
        return ROW + GAP + (hasEventLabels ? ROW : GAP);
    }

    /// The height below the plot.
    static double footer(boolean hasTimeLabels) {
        return hasTimeLabels ? ROW + 2 : GAP;
    }

    /// The width that the value labels of a chart need.
    static double gutter(ChartData data) {
        ValueAxis values = valueAxis(data);
        double widest = DoubleStream.of(values.floor(), values.middle(), values.ceiling())
                .map(value -> Ellipsis.width(label(data, value), Fonts.mono(10)))
                .max()
                .orElse(0);
        return Math.max(GUTTER_MIN, widest + GAP);
    }

    private static String label(ChartData data, double value) {
        return value == 0 ? "0" : data.unit().format(value);
    }

    private static ValueAxis valueAxis(ChartData data) {
        return data.unit() == ChartData.Unit.VALUE
                ? ValueAxis.around(data.series().stream().flatMapToDouble(ChartData.Series::known))
                : new ValueAxis(0, ceiling(data));
    }

    /// A round value a little above the maximum.
    static double ceiling(ChartData data) {
        double wanted = Math.max(2, data.maximum() * 1.05);
        if (data.unit() == ChartData.Unit.MILLISECONDS) {
            for (double millis : CEILING_MILLIS) {
                if (millis >= wanted) {
                    return millis;
                }
            }
            double largest = CEILING_MILLIS[CEILING_MILLIS.length - 1];
            return Math.ceil(wanted / largest) * largest;
        }
        double power = Math.pow(10, Math.floor(Math.log10(wanted)));
        for (double factor : CEILING_FACTORS) {
            if (factor * power >= wanted && (factor * power) % 2 == 0) {
                return factor * power;
            }
        }
        return 10 * power;
    }

    Rectangle2D plot() {
        return plot;
    }

    double x(long atMillis) {
        return plot.getMinX() + axis.fraction(atMillis) * plot.getWidth();
    }

    double y(double value) {
        return plot.getMaxY() - values.fraction(value) * plot.getHeight();
    }

    long timeAt(double x) {
        return axis.timeAt((x - plot.getMinX()) / plot.getWidth());
    }

    /// How many samples share a width; at least one.
    int samplesIn(double pixels) {
        return (int) Math.max(1, (timeAt(pixels) - timeAt(0)) / data.times().stepMillis());
    }

    void draw(GraphicsContext graphics, Palette palette) {
        graphics.setLineWidth(1);
        graphics.setTextBaseline(VPos.CENTER);
        double legendLeft = data.hasBars() ? width - MARGIN : drawLegend(graphics, palette);
        style(graphics, palette, "muted", Fonts.medium(11), TextAlignment.LEFT);
        CanvasText.draw(graphics, data.name(), MARGIN, GAP + ROW / 2, legendLeft - MARGIN);
        if (data.samples() == 0) {
            style(graphics, palette, "faint", Fonts.text(12), TextAlignment.CENTER);
            CanvasText.draw(graphics, t("chart.nothing"), width / 2, y(values.middle()));
            return;
        }
        drawValueAxis(graphics, palette);
        drawTimeAxis(graphics, palette);
        drawEvents(graphics, palette);
    }

    /// Each series with its newest value. Returns the left edge.
    private double drawLegend(GraphicsContext graphics, Palette palette) {
        double x = width - MARGIN;
        double middle = GAP + ROW / 2;
        for (ChartData.Series series : data.series().reversed()) {
            String text = series.name() + " " + data.unit().format(series.value(0));
            style(graphics, palette, "muted", Fonts.text(11), TextAlignment.RIGHT);
            CanvasText.draw(graphics, text, x, middle);
            x -= Ellipsis.width(text, Fonts.text(11)) + SWATCH + 4;
            graphics.setFill(palette.get(series.color()));
            if (series.style() != ChartData.Style.LINE) {
                graphics.setGlobalAlpha(series.style() == ChartData.Style.PART ? 0.5 : 0.18);
                graphics.fillRect(x, middle - SWATCH / 2, SWATCH, SWATCH);
                graphics.setGlobalAlpha(1);
            }
            if (series.style() != ChartData.Style.PART) {
                graphics.fillRect(
                        x, series.style() == ChartData.Style.LINE ? middle - 1 : middle - SWATCH / 2, SWATCH, 2);
            }
            x -= 10;
        }
        return x;
    }

    private void drawValueAxis(GraphicsContext graphics, Palette palette) {
        style(graphics, palette, "muted", Fonts.mono(10), TextAlignment.RIGHT);
        graphics.setStroke(palette.get("border"));
        for (double value : isTall
                ? List.of(values.floor(), values.middle(), values.ceiling())
                : List.of(values.floor(), values.ceiling())) {
            graphics.strokeLine(plot.getMinX(), snap(y(value)), plot.getMaxX(), snap(y(value)));
            CanvasText.draw(graphics, label(data, value), plot.getMinX() - GAP, y(value));
        }
    }

    private void drawTimeAxis(GraphicsContext graphics, Palette palette) {
        style(graphics, palette, "muted", Fonts.mono(10), TextAlignment.CENTER);
        graphics.setStroke(palette.get("border-strong"));
        int countMax = Math.max(3, (int) (plot.getWidth() / TICK_SPACING));
        for (TimeAxis.Tick tick : axis.ticks(countMax, Figures.zone())) {
            double x = x(tick.atMillis());
            graphics.strokeLine(snap(x), plot.getMaxY(), snap(x), plot.getMaxY() + 4);
            if (hasTimeLabels) {
                double half = Ellipsis.width(tick.label(), Fonts.mono(10)) / 2;
                CanvasText.draw(graphics, tick.label(), Math.min(x, width - half - 2), plot.getMaxY() + 12);
            }
        }
    }

    /// A marker has one line, at its first event, and a bar above the plot up to its last. A label is drawn in full or
    /// not at all, the newest first. The crosshair shows every event.
    private void drawEvents(GraphicsContext graphics, Palette palette) {
        graphics.setStroke(palette.get("faint"));
        style(graphics, palette, "muted", Fonts.text(10), TextAlignment.LEFT);
        double free = plot.getMaxX();
        List<ChartData.Event> visible = data.events().stream()
                .filter(event -> snap(x(event.atMillis())) >= plot.getMinX())
                .toList();
        for (EventMarker marker : EventMarker.merge(visible, this::x).reversed()) {
            double x = snap(x(marker.firstMillis()));
            double top = plot.getMinY();
            graphics.setLineDashes(2, 3);
            graphics.strokeLine(x, top, x, plot.getMaxY());
            graphics.setLineDashes();
            graphics.fillPolygon(new double[] {x - 3, x + 3, x}, new double[] {top - 4, top - 4, top}, 3);
            graphics.fillRect(x, top - 4, snap(x(marker.lastMillis())) - x, 2);
            if (isTall && x <= free + 1) {
                String label = VisibleText.line(marker.label(data));
                double labelWidth = Ellipsis.width(label, Fonts.text(10));
                double left = Math.min(x - 3, free - labelWidth);
                if (left >= plot.getMinX()) {
                    CanvasText.draw(graphics, label, left, top - ROW / 2 - 2);
                    free = left - MARGIN;
                }
            }
        }
    }

    private static void style(GraphicsContext graphics, Palette palette, String color, Font font, TextAlignment align) {
        graphics.setFill(palette.get(color));
        graphics.setFont(font);
        graphics.setTextAlign(align);
    }

    private static double snap(double value) {
        return Math.floor(value) + 0.5;
    }
}
