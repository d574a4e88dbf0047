package dev.stationmaster.desktop.control;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Plot.Point;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.theme.Fonts;
import dev.stationmaster.desktop.theme.Palette;
import dev.stationmaster.desktop.theme.Theme;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Collectors;
import javafx.geometry.Rectangle2D;
import javafx.geometry.VPos;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.text.TextAlignment;
import org.jspecify.annotations.Nullable;

/// A live line chart: time left to right, newest at the right edge, the axis from 0, gaps left open.
public final class LineChart extends CanvasControl {
    /// One line.
    ///
    /// @param colour token of its colour
    /// @param values from old to new; null is a gap
    /// @param filled whether the area below is shaded
    public record Series(String name, String colour, List<@Nullable Double> values, boolean filled) {
        public Series {
            values = java.util.Collections.unmodifiableList(new ArrayList<>(values));
        }
    }

    /// An event, as a tick over the whole height, `stepsAgo` samples before the newest.
    public record Event(double stepsAgo, String text) {}

    /// When the samples were taken: the newest at `endMillis`, one each `stepMillis`.
    public record Times(long endMillis, long stepMillis) {}

    private static final long DAY = 86_400_000;
    private static final double TOP = 16;
    private static final double BOTTOM = 14;
    private static final double FIGURE_ROOM = 50;
    private static final double TEXT_LEAST = 40;
    private static final double THICKNESS = 1.8;
    /// Room for the thickness of a line that runs along an axis.
    private static final double EDGE = 2;

    private List<Series> series = List.of();
    private List<Event> events = List.of();
    private String unit = "";
    private Times times = new Times(0, 0);
    private double ceiling = nice(0);
    /// How often something was shown.
    private long shown;

    private final Drawing groundDrawing = new Drawing();
    private final Drawing linesDrawing = new Drawing();
    private final PlotView picture = new PlotView();

    public LineChart(Lifetime life, Theme theme) {
        super(life, theme);
        overlay(picture);
        setMinHeight(60);
        setPrefHeight(100);
    }

    /// Replaces what is drawn, and says it in a sentence for each line.
    public void show(List<Series> lines, List<Event> ticks, String unitText, Times taken) {
        series = List.copyOf(lines);
        events = List.copyOf(ticks);
        unit = unitText;
        times = taken;
        shown++;
        setAccessibleText(
                lines.isEmpty()
                        ? t("chart.nothing")
                        : lines.stream().map(this::sentence).collect(Collectors.joining(" ")));
        ceiling = nice(lines.stream().mapToDouble(LineChart::highest).max().orElse(0));
        if (tabularProperty().get()) {
            redraw();
        }
        groundDrawing.of(List.of(ceiling, unit, events, events.isEmpty() ? 0 : samples()), this::redraw);
        requestLayout();
    }

    private int samples() {
        return series.stream().mapToInt(line -> line.values().size()).max().orElse(0);
    }

    private String sentence(Series line) {
        List<@Nullable Double> values = line.values();
        int first = 0;
        int last = values.size() - 1;
        while (first <= last && values.get(first) == null) {
            first++;
        }
        while (last >= first && values.get(last) == null) {
            last--;
        }
        if (first > last) {
            return t("chart.unknown", line.name());
        }
        return t(
                "chart.went",
                line.name(),
                figure(values.get(first)),
                time(values.size() - 1 - first),
                figure(values.get(last)),
                time(values.size() - 1 - last),
                figure(highest(line)));
    }

    private String figure(@Nullable Double value) {
        return Figures.rate(value) + (value == null ? "" : unit);
    }

    private String time(int stepsAgo) {
        long at = times.endMillis() - stepsAgo * times.stepMillis();
        return samples() * times.stepMillis() >= DAY ? Figures.day(at) : Figures.time(at);
    }

    /// The newest first.
    @Override
    public Facts facts() {
        List<Facts.Column> columns = new ArrayList<>();
        columns.add(Facts.Column.text(t("chart.time"), 110));
        series.forEach(line -> columns.add(Facts.Column.figure(line.name(), 90)));
        if (!events.isEmpty()) {
            columns.add(Facts.Column.text(t("chart.events"), 220));
        }
        return new Facts(columns, samples(), this::row);
    }

    private List<String> row(int stepsAgo) {
        List<String> row = new ArrayList<>();
        row.add(time(stepsAgo));
        for (Series line : series) {
            int at = line.values().size() - 1 - stepsAgo;
            row.add(figure(at < 0 ? null : line.values().get(at)));
        }
        if (!events.isEmpty()) {
            row.add(events.stream()
                    .filter(event -> Math.max(0, Math.round(event.stepsAgo())) == stepsAgo)
                    .map(Event::text)
                    .collect(Collectors.joining(", ")));
        }
        return row;
    }

    @Override
    protected void draw(GraphicsContext graphics, Palette palette, double width, double height) {
        axis(graphics, palette, width, height);
        if (samples() >= 2) {
            ticks(graphics, palette, width / (samples() - 1), width, height);
        }
    }

    @Override
    void layOver(Theme theme, double width, double height) {
        double scale = theme.scale() * PlotView.finestScreen();
        Rectangle2D place = new Rectangle2D(0, TOP - EDGE, width, Math.max(1, height - TOP - BOTTOM + 2 * EDGE));
        linesDrawing.of(
                List.of(shown, place, scale, theme.tone()),
                () -> picture.show(place, scale, plot -> plot(plot, theme.palette(), place, scale)));
    }

    private void plot(Plot plot, Palette palette, Rectangle2D place, double scale) {
        double floor = (place.getHeight() - EDGE) * scale;
        double rise = (floor - EDGE * scale) / ceiling;
        int samples = samples();
        for (Series line : samples < 2 ? List.<Series>of() : series) {
            for (List<Point> run : runs(line, samples, place.getWidth() * scale, value -> floor - value * rise)) {
                plot.line(run, THICKNESS * scale);
                if (line.filled()) {
                    plot.shade(run, floor);
                }
            }
            plot.paint(palette.get(line.colour()));
        }
    }

    private void axis(GraphicsContext graphics, Palette palette, double width, double height) {
        graphics.setStroke(palette.get("border"));
        graphics.setLineWidth(1);
        graphics.setLineDashes();
        graphics.strokeLine(0, snap(TOP), width, snap(TOP));
        graphics.setFill(palette.get("faint"));
        graphics.setFont(Fonts.mono(10));
        graphics.setTextBaseline(VPos.BOTTOM);
        graphics.setTextAlign(TextAlignment.RIGHT);
        graphics.fillText(Figures.rate(ceiling) + unit, width - 8, TOP - 2);
        graphics.fillText("0", width - 8, height - 1);
        graphics.strokeLine(0, snap(height - BOTTOM), width, snap(height - BOTTOM));
    }

    /// Each text ends before the next tick, and before the figure at the right. What has just happened has no room
    /// there, and is written before its tick.
    private void ticks(GraphicsContext graphics, Palette palette, double step, double width, double height) {
        List<Event> fromLeft = events.stream()
                .filter(event -> event.stepsAgo() * step <= width)
                .sorted(Comparator.comparingDouble(Event::stepsAgo).reversed())
                .toList();
        double end = width - FIGURE_ROOM;
        for (Event event : fromLeft.reversed()) {
            double x = Math.min(width - 1, width - event.stepsAgo() * step);
            double whole = Ellipsis.width(event.text(), Fonts.text(10)) + 11;
            boolean isBefore = (x > width - FIGURE_ROOM || event.equals(fromLeft.getLast())) && x + whole > end;
            double begin = isBefore ? Math.max(0, Math.min(x, end) - whole) : x;
            tick(graphics, palette, event, x, begin, end - begin - 10, height);
            end = Math.min(end, begin);
        }
    }

    private static void tick(
            GraphicsContext graphics,
            Palette palette,
            Event event,
            double x,
            double begin,
            double room,
            double height) {
        graphics.setStroke(palette.get("faint"));
        graphics.setLineWidth(1);
        graphics.setLineDashes(3, 3);
        graphics.strokeLine(snap(x), 2, snap(x), height - BOTTOM);
        graphics.setLineDashes();
        graphics.setFill(palette.get("muted"));
        graphics.setFont(Fonts.text(10));
        graphics.setTextAlign(TextAlignment.LEFT);
        graphics.setTextBaseline(VPos.TOP);
        if (room >= TEXT_LEAST) {
            graphics.fillText(Ellipsis.fit(event.text(), Fonts.text(10), room), begin + 5, 2);
        }
    }

    /// The stretches of a line between its gaps.
    private static List<List<Point>> runs(Series line, int samples, double width, DoubleUnaryOperator height) {
        double step = width / (samples - 1);
        double x = (samples - line.values().size()) * step;
        List<List<Point>> runs = new ArrayList<>();
        List<Point> run = new ArrayList<>();
        for (Double value : line.values()) {
            if (value != null) {
                run.add(new Point(x, height.applyAsDouble(value)));
            } else if (!run.isEmpty()) {
                runs.add(run);
                run = new ArrayList<>();
            }
            x += step;
        }
        runs.add(run);
        return runs;
    }

    private static double highest(Series line) {
        double highest = 0;
        for (Double value : line.values()) {
            if (value != null && value > highest) {
                highest = value;
            }
        }
        return highest;
    }

    /// The next of 1, 2, 5, 10, 20, 50 … that leaves a little air above the highest value.
    static double nice(double top) {
        double wanted = Math.max(1, top * 1.08);
        double power = Math.pow(10, Math.floor(Math.log10(wanted)));
        for (double factor : new double[] {1, 1.5, 2, 3, 4, 5, 6, 8, 10}) {
            if (factor * power >= wanted) {
                return factor * power;
            }
        }
        return 10 * power;
    }

    private static double snap(double value) {
        return Math.floor(value) + 0.5;
    }
}
