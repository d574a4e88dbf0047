package dev.stationmaster.desktop.control;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.theme.Fonts;
import dev.stationmaster.desktop.theme.Palette;
import dev.stationmaster.desktop.theme.Theme;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import javafx.geometry.VPos;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.paint.Color;
import javafx.scene.text.Font;
import javafx.scene.text.TextAlignment;

/// The way of one message: a line from where it was stored that forks where the consumer groups begin, with a
/// stop for each thing that happened. Distances are not to scale; time runs from left to right.
public final class JourneyChart extends CanvasControl {
    /// One thing that happened.
    ///
    /// @param column its place from left to right, from 0
    /// @param above who or what, `below` when
    /// @param tone token of the colour of its stop
    /// @param isQuiet whether nothing happened between the stop before and this one: the line is dotted
    public record Stop(int column, String above, String below, String tone, boolean isQuiet) {}

    /// @param colour token of the group's colour
    public record Line(String name, String detail, String colour, List<Stop> stops) {
        public Line {
            stops = List.copyOf(stops);
        }
    }

    private static final double NAMES = 150;
    private static final double TOP = 60;
    private static final double FORK = 70;
    private static final double RIGHT = 70;
    private static final double RADIUS = 6.5;
    private static final double WIDTH = 4;

    /// For what stands above the first stop, where the lines still fork.
    private static final double FIRST_ROOM = 88;

    private List<Line> lines = List.of();
    private String source = "";
    private String stored = "";
    private String where = "";
    private int columns = 1;

    public JourneyChart(Lifetime life, Theme theme) {
        super(life, theme);
    }

    /// @param from who sent it
    /// @param when it was stored
    /// @param place where it was stored
    public void show(String from, String when, String place, List<Line> shown) {
        lines = List.copyOf(shown);
        source = from;
        stored = when;
        where = place;
        columns = 1
                + shown.stream()
                        .flatMap(line -> line.stops().stream())
                        .mapToInt(Stop::column)
                        .max()
                        .orElse(0);
        setAccessibleText(sentence());
        setMinHeight(TOP + 40 + 74.0 * shown.size());
        redraw();
    }

    /// Where it came from, and how it stands with each group now.
    private String sentence() {
        String now = lines.stream()
                .filter(line -> !line.stops().isEmpty())
                .map(line -> t(
                        "journey.summary.group",
                        line.name(),
                        line.stops().getLast().above(),
                        line.stops().getLast().below()))
                .collect(Collectors.joining("; "));
        return t("journey.summary", source, where, stored, now.isEmpty() ? t("map.no.groups") : now);
    }

    @Override
    public Facts facts() {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of(source, where, stored));
        for (Line line : lines) {
            line.stops().forEach(stop -> rows.add(List.of(line.name(), stop.above(), stop.below())));
        }
        return Facts.of(
                List.of(
                        Facts.Column.text(t("journey.who"), 180),
                        Facts.Column.text(t("journey.what"), 200),
                        Facts.Column.text(t("order.when"), 160)),
                rows);
    }

    @Override
    protected void draw(GraphicsContext graphics, Palette palette, double width, double height) {
        double first = NAMES + 44;
        double fork = first + FORK;
        double step = (width - fork - 70 - RIGHT) / Math.max(1, columns - 1);
        double pitch = (height - TOP - 20) / Math.max(1, lines.size());
        for (int i = lines.size() - 1; i >= 0; i--) {
            Line line = lines.get(i);
            line(graphics, palette, line, first, fork, fork + 70, step, TOP + pitch * i + pitch / 2 + 8);
        }
        Color accent = palette.get("accent");
        track(graphics, accent, NAMES - 10, fork, TOP - 14, false);
        stop(graphics, accent, palette.get("surface"), first, TOP - 14);
        text(graphics, Fonts.strong(13), palette.get("text"), source, 18, TOP - 14, TextAlignment.LEFT);
        text(graphics, Fonts.strong(13), palette.get("text"), where, first, TOP - 36, TextAlignment.CENTER);
        text(graphics, Fonts.text(12), palette.get("muted"), stored, first, TOP + 7, TextAlignment.CENTER);
    }

    private static void line(
            GraphicsContext graphics,
            Palette palette,
            Line line,
            double first,
            double fork,
            double begin,
            double step,
            double y) {
        Color colour = palette.get(line.colour());
        graphics.setFill(colour);
        graphics.fillRoundRect(18, y - 16, 4, 32, 3, 3);
        text(graphics, Fonts.strong(13), palette.get("text"), line.name(), 32, y - 8, TextAlignment.LEFT);
        text(graphics, Fonts.text(12), palette.get("muted"), line.detail(), 32, y + 10, TextAlignment.LEFT);
        if (line.stops().isEmpty()) {
            return;
        }
        style(graphics, colour, line.stops().getFirst().isQuiet());
        graphics.beginPath();
        graphics.moveTo(first, TOP - 14);
        graphics.lineTo(fork, TOP - 14);
        graphics.bezierCurveTo(fork + 34, TOP - 14, fork + 8, y, fork + 50, y);
        graphics.lineTo(begin + step * line.stops().getFirst().column(), y);
        graphics.stroke();
        double last = begin + step * line.stops().getFirst().column();
        for (Stop stop : line.stops()) {
            double x = begin + step * stop.column();
            if (x > last) {
                track(graphics, colour, last, x, y, stop.isQuiet());
            }
            last = x;
        }
        for (Stop stop : line.stops()) {
            double x = begin + step * stop.column();
            stop(graphics, palette.get(stop.tone()), palette.get("surface"), x, y);
            String tone = stop.tone().equals("warn") || stop.tone().equals("bad") ? stop.tone() : "text";
            double room = stop.column() == 0 ? FIRST_ROOM : step - 8;
            String above = Ellipsis.fit(stop.above(), Fonts.strong(12), room);
            text(graphics, Fonts.strong(12), palette.get(tone), above, x, y - 20, TextAlignment.CENTER);
            text(graphics, Fonts.text(12), palette.get("muted"), stop.below(), x, y + 20, TextAlignment.CENTER);
        }
    }

    private static void style(GraphicsContext graphics, Color colour, boolean isQuiet) {
        graphics.setStroke(colour);
        graphics.setLineWidth(WIDTH);
        graphics.setLineCap(javafx.scene.shape.StrokeLineCap.ROUND);
        if (isQuiet) {
            graphics.setLineDashes(0.1, 8);
        } else {
            graphics.setLineDashes();
        }
    }

    private static void track(
            GraphicsContext graphics, Color colour, double from, double to, double y, boolean isQuiet) {
        style(graphics, colour, isQuiet);
        graphics.strokeLine(from, y, to, y);
        graphics.setLineDashes();
    }

    private static void stop(GraphicsContext graphics, Color colour, Color ground, double x, double y) {
        graphics.setLineDashes();
        graphics.setFill(ground);
        graphics.fillOval(x - RADIUS, y - RADIUS, 2 * RADIUS, 2 * RADIUS);
        graphics.setStroke(colour);
        graphics.setLineWidth(3.2);
        graphics.strokeOval(x - RADIUS, y - RADIUS, 2 * RADIUS, 2 * RADIUS);
    }

    private static void text(
            GraphicsContext graphics,
            Font font,
            Color colour,
            String text,
            double x,
            double y,
            TextAlignment alignment) {
        graphics.setFont(font);
        graphics.setFill(colour);
        graphics.setTextAlign(alignment);
        graphics.setTextBaseline(VPos.CENTER);
        graphics.fillText(VisibleText.line(text), x, y);
    }
}
