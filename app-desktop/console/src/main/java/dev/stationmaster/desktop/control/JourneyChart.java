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
    /// @param above who or what, `below` when
    /// @param tone token of the colour of its stop
    /// @param isQuiet whether nothing happened between the stop before and this one: the line is dotted
    public record Stop(String above, String below, String tone, boolean isQuiet) {}

    /// @param colour token of the group's colour
    public record Line(String name, String detail, String colour, List<Stop> stops) {
        public Line {
            stops = List.copyOf(stops);
        }
    }

    private static final double NAMES = 130;
    private static final double TOP = 60;
    private static final double FORK = 46;
    private static final double RIGHT = 62;
    private static final double RADIUS = 6.5;
    private static final double WIDTH = 4;

    private static final double STEP_MIN = 92;
    private static final double STEP_MAX = 220;

    /// The least room for the text at the first stop, where the lines still fork.
    private static final double FIRST_ROOM = 104;

    private List<Line> lines = List.of();
    private String source = "";
    private String stored = "";
    private String where = "";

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
        setAccessibleText(sentence());
        setMinHeight(TOP + 20 + 64.0 * shown.size());
        redrawIfChanged(List.of(source, stored, where, lines));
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
        double widestFirst = lines.stream()
                .filter(line -> line.stops().size() > 1)
                .mapToDouble(line -> Ellipsis.width(line.stops().getFirst().above(), Fonts.strong(12)))
                .max()
                .orElse(0);
        double begin = fork + 96 + (Math.clamp(widestFirst, FIRST_ROOM, STEP_MAX) - FIRST_ROOM) / 2;
        double widestEnd = lines.stream()
                .filter(line -> !line.stops().isEmpty())
                .mapToDouble(line -> Ellipsis.width(line.stops().getLast().above(), Fonts.strong(12)))
                .max()
                .orElse(0);
        double room = width - begin - Math.clamp(widestEnd - STEP_MIN / 2 + 12, RIGHT, STEP_MAX);
        int fitting = Math.max(3, 1 + (int) (room / STEP_MIN));
        int columns = Math.min(
                fitting,
                lines.stream().mapToInt(line -> line.stops().size()).max().orElse(1));
        double step = Math.min(STEP_MAX, room / Math.max(1, columns - 1));
        double pitch = Math.min(110, (height - TOP - 8) / Math.max(1, lines.size()));
        for (int i = lines.size() - 1; i >= 0; i--) {
            Line line = lines.get(i);
            double y = Math.floor(TOP + pitch * i + pitch / 2);
            List<Stop> stops = folded(line.stops(), fitting);
            drawName(graphics, palette, line, y);
            drawTrack(graphics, palette.get(line.colour()), stops, fork, begin, step, y);
            drawStops(graphics, palette, stops, begin, step, y, width);
        }
        Color accent = palette.get("accent");
        track(graphics, accent, NAMES + 6, fork, TOP - 14, false);
        stop(graphics, accent, palette.get("surface"), first, TOP - 14);
        setPen(graphics, Fonts.strong(13), palette.get("text"), TextAlignment.LEFT);
        CanvasText.draw(graphics, source, 18, TOP - 14, NAMES - 20);
        text(graphics, Fonts.strong(13), palette.get("text"), where, first, TOP - 36, TextAlignment.CENTER);
        text(graphics, Fonts.text(12), palette.get("muted"), stored, first, TOP + 7, TextAlignment.CENTER);
    }

    /// Replaces the middle of a line that has too many stops by their number.
    private static List<Stop> folded(List<Stop> stops, int max) {
        if (stops.size() <= max) {
            return stops;
        }
        int head = (max - 1) / 2;
        int tail = max - 1 - head;
        List<Stop> shown = new ArrayList<>(stops.subList(0, head));
        shown.add(new Stop(t("journey.more", stops.size() - head - tail), "", "faint", true));
        shown.addAll(stops.subList(stops.size() - tail, stops.size()));
        return shown;
    }

    private static void drawName(GraphicsContext graphics, Palette palette, Line line, double y) {
        graphics.setFill(palette.get(line.colour()));
        graphics.fillRoundRect(18, y - 16, 4, 32, 3, 3);
        setPen(graphics, Fonts.strong(13), palette.get("text"), TextAlignment.LEFT);
        CanvasText.draw(graphics, line.name(), 32, y - 8, NAMES + FORK + 10);
        text(graphics, Fonts.text(12), palette.get("muted"), line.detail(), 32, y + 10, TextAlignment.LEFT);
    }

    private static void drawTrack(
            GraphicsContext graphics, Color color, List<Stop> stops, double fork, double begin, double step, double y) {
        if (stops.isEmpty()) {
            return;
        }
        style(graphics, color, stops.getFirst().isQuiet());
        graphics.beginPath();
        graphics.moveTo(fork, TOP - 14);
        graphics.bezierCurveTo(fork + 34, TOP - 14, fork + 8, y, fork + 50, y);
        graphics.lineTo(begin, y);
        graphics.stroke();
        for (int i = 1; i < stops.size(); i++) {
            track(
                    graphics,
                    color,
                    begin + step * (i - 1),
                    begin + step * i,
                    y,
                    stops.get(i).isQuiet());
        }
    }

    private static void drawStops(
            GraphicsContext graphics,
            Palette palette,
            List<Stop> stops,
            double begin,
            double step,
            double y,
            double width) {
        for (int i = 0; i < stops.size(); i++) {
            Stop stop = stops.get(i);
            double x = begin + step * i;
            stop(graphics, palette.get(stop.tone()), palette.get("surface"), x, y);
            String tone = stop.tone().equals("warn") || stop.tone().equals("bad") ? stop.tone() : "text";
            double room = step - 8;
            setPen(graphics, Fonts.strong(12), palette.get(tone), TextAlignment.CENTER);
            double center = x;
            if (i == stops.size() - 1) {
                // The last label tells the outcome, and extends into the free space on its right.
                double left = x - (i == 0 ? Math.min(room, FIRST_ROOM) : room) / 2;
                room = width - left - 4;
                center = Math.max(x, left + Math.min(room, Ellipsis.width(stop.above(), Fonts.strong(12))) / 2);
            }
            CanvasText.draw(graphics, stop.above(), center, y - 20, room);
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
        setPen(graphics, font, colour, alignment);
        CanvasText.draw(graphics, text, x, y);
    }

    private static void setPen(GraphicsContext graphics, Font font, Color color, TextAlignment alignment) {
        graphics.setFont(font);
        graphics.setFill(color);
        graphics.setTextAlign(alignment);
        graphics.setTextBaseline(VPos.CENTER);
    }
}
