package dev.stationmaster.desktop.control;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.theme.Fonts;
import dev.stationmaster.desktop.theme.Palette;
import dev.stationmaster.desktop.theme.Theme;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import javafx.geometry.VPos;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.paint.Color;
import javafx.scene.shape.StrokeLineCap;
import javafx.scene.shape.StrokeLineJoin;
import javafx.scene.text.TextAlignment;
import org.jspecify.annotations.Nullable;

/// A live line chart: time left to right, newest at the right edge, the axis from 0, gaps left open.
///
/// More samples than pixels are thinned to the lowest and highest of each pixel column.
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

    private List<Series> series = List.of();
    private List<Event> events = List.of();
    private String unit = "";
    private Times times = new Times(0, 0);

    public LineChart(Lifetime life, Theme theme) {
        super(life, theme);
        setMinHeight(60);
        setPrefHeight(100);
    }

    /// Replaces what is drawn, and says it in a sentence for each line.
    public void show(List<Series> lines, List<Event> ticks, String unitText, Times taken) {
        series = List.copyOf(lines);
        events = List.copyOf(ticks);
        unit = unitText;
        times = taken;
        setAccessibleText(
                lines.isEmpty()
                        ? t("chart.nothing")
                        : lines.stream().map(this::sentence).collect(Collectors.joining(" ")));
        redraw();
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
        double highest = values.stream()
                .mapToDouble(value -> value == null ? 0 : value)
                .max()
                .orElse(0);
        return t(
                "chart.went",
                line.name(),
                figure(values.get(first)),
                time(values.size() - 1 - first),
                figure(values.get(last)),
                time(values.size() - 1 - last),
                figure(highest));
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
        int samples = samples();
        double top = series.stream()
                .flatMap(line -> line.values().stream())
                .mapToDouble(value -> value == null ? 0 : value)
                .max()
                .orElse(0);
        double ceiling = nice(top);
        double plot = height - TOP - BOTTOM;
        axis(graphics, palette, width, height, ceiling);
        if (samples < 2) {
            return;
        }
        double step = width / (samples - 1);
        ticks(graphics, palette, step, width, height);
        for (Series line : series) {
            line(
                    graphics,
                    palette.get(line.colour()),
                    line,
                    samples,
                    step,
                    value -> TOP + plot - plot * value / ceiling,
                    height);
        }
    }

    private void axis(GraphicsContext graphics, Palette palette, double width, double height, double ceiling) {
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

    private interface Scale {
        double y(double value);
    }

    private static void line(
            GraphicsContext graphics, Color colour, Series line, int samples, double step, Scale scale, double height) {
        double x = (samples - line.values().size()) * step;
        List<double[]> run = new ArrayList<>();
        double column = Double.NaN;
        for (Double value : line.values()) {
            if (value == null) {
                stroke(graphics, colour, run, line.filled(), height);
                run = new ArrayList<>();
                column = Double.NaN;
            } else if (Math.floor(x) == column && run.size() > 1) {
                thin(run, x, scale.y(value));
            } else {
                column = Math.floor(x);
                run.add(new double[] {x, scale.y(value)});
            }
            x += step;
        }
        stroke(graphics, colour, run, line.filled(), height);
    }

    /// Keeps of one pixel column only what reaches higher or lower than its last point.
    private static void thin(List<double[]> run, double x, double y) {
        double[] last = run.getLast();
        double[] before = run.get(run.size() - 2);
        if (Math.floor(before[0]) == Math.floor(x)) {
            before[1] = Math.min(before[1], Math.min(last[1], y));
            last[1] = Math.max(last[1], y);
        } else {
            run.add(new double[] {x, y});
        }
    }

    private static void stroke(
            GraphicsContext graphics, Color colour, List<double[]> run, boolean filled, double height) {
        if (run.size() < 2) {
            return;
        }
        graphics.beginPath();
        graphics.moveTo(run.getFirst()[0], run.getFirst()[1]);
        for (double[] point : run.subList(1, run.size())) {
            graphics.lineTo(point[0], point[1]);
        }
        graphics.setStroke(colour);
        graphics.setLineWidth(1.8);
        // At this width round joins look the same, and each is a curve to paint.
        graphics.setLineJoin(StrokeLineJoin.BEVEL);
        graphics.setLineCap(StrokeLineCap.ROUND);
        graphics.stroke();
        if (filled) {
            graphics.lineTo(run.getLast()[0], height - BOTTOM);
            graphics.lineTo(run.getFirst()[0], height - BOTTOM);
            graphics.closePath();
            graphics.setFill(Color.color(colour.getRed(), colour.getGreen(), colour.getBlue(), 0.18));
            graphics.fill();
        }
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
