package dev.stationmaster.desktop.export;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A picture as a list of shapes, which the console draws on a canvas and the command line writes as SVG.
public final class Diagram {
    /// A color of the theme, with its value in the light one.
    public enum Ink {
        TEXT("#17202a"),
        MUTED("#566371"),
        BORDER("#dce2e8"),
        ACCENT("#0a6ed1"),
        OK("#197a43"),
        BAD("#c5362c"),
        WARN_GROUND("#fdf2d8");

        private final String light;

        Ink(String light) {
            this.light = light;
        }

        public String token() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public enum Anchor {
        START,
        MIDDLE,
        END
    }

    public sealed interface Shape {}

    public record Box(double x, double y, double width, double height, Ink ink) implements Shape {}

    public record Line(List<Double> xs, List<Double> ys, Ink ink) implements Shape {}

    /// @param y of the baseline
    public record Text(String text, double x, double y, double size, Anchor anchor, Ink ink) implements Shape {}

    private final List<Shape> shapes = new ArrayList<>();

    public void add(Shape shape) {
        shapes.add(shape);
    }

    public List<Shape> shapes() {
        return List.copyOf(shapes);
    }

    public String toSvg(int width, int height) {
        return format("""
                <svg xmlns='http://www.w3.org/2000/svg' width='%d' height='%d' font-family='Inter, sans-serif'>
                <rect width='100%%' height='100%%' fill='white'/>
                %s
                </svg>
                """, width, height, shapes.stream().map(Diagram::svg).collect(Collectors.joining("\n")));
    }

    private static String svg(Shape shape) {
        return switch (shape) {
            case Box box ->
                format(
                        "<rect x='%.1f' y='%.1f' width='%.1f' height='%.1f' fill='%s'/>",
                        box.x, box.y, box.width, box.height, box.ink.light);
            case Line line ->
                format(
                        "<polyline points='%s' fill='none' stroke='%s' stroke-width='1.5' stroke-linejoin='round'/>",
                        IntStream.range(0, line.xs.size())
                                .mapToObj(i -> format("%.1f,%.1f", line.xs.get(i), line.ys.get(i)))
                                .collect(Collectors.joining(" ")),
                        line.ink.light);
            case Text text ->
                format(
                        "<text x='%.1f' y='%.1f' font-size='%.0f' text-anchor='%s' fill='%s'>%s</text>",
                        text.x,
                        text.y,
                        text.size,
                        text.anchor.name().toLowerCase(Locale.ROOT),
                        text.ink.light,
                        text.text.replace("&", "&amp;").replace("<", "&lt;"));
        };
    }

    @SuppressWarnings("AnnotateFormatMethod") // the annotation's library is not a dependency
    private static String format(String pattern, Object... values) {
        return String.format(Locale.ROOT, pattern, values);
    }
}
