package dev.stationmaster.desktop.control;

import java.util.Arrays;
import java.util.List;
import javafx.scene.paint.Color;

/// The lines of a chart as pixels, with smooth edges.
///
/// A live chart moves each second, and JavaFX takes ten times as long for a line of hundreds of steep pieces: it
/// knows nothing of a line that only goes from left to right. Lengths are in pixels, from the upper left corner.
final class Plot {
    private static final double SHADE = 0.18;
    private static final int FULL = 255;
    private static final int PAIR = 0x00ff00ff;

    /// A place on a line.
    record Point(double x, double y) {}

    private final int width;
    private final int height;
    private final int[] pixels;
    /// How much of each pixel the line that is being drawn covers, of [#FULL].
    private final int[] cover;

    private int top;
    private int bottom;

    Plot(int width, int height) {
        this.width = width;
        this.height = height;
        this.pixels = new int[width * height];
        this.cover = new int[width * height];
        this.top = height;
    }

    int width() {
        return width;
    }

    int height() {
        return height;
    }

    /// Row after row, as ARGB with the colours multiplied by their alpha.
    int[] pixels() {
        return pixels;
    }

    void clear() {
        Arrays.fill(pixels, 0);
    }

    /// Adds a line with round ends and joins to what is painted next.
    void line(List<Point> points, double thickness) {
        for (int i = 1; i < points.size(); i++) {
            piece(points.get(i - 1), points.get(i), thickness / 2 + 0.5);
        }
    }

    /// Adds what lies between a line and the height `floor` below it, faintly.
    void shade(List<Point> points, double floor) {
        for (int i = 1; i < points.size(); i++) {
            Point from = points.get(i - 1);
            Point to = points.get(i);
            int end = column(to.x + 0.5);
            for (int x = column(from.x + 0.5); x < end; x++) {
                double y = from.y + (to.y - from.y) * (x + 0.5 - from.x) / (to.x - from.x);
                shade(x, row(y + 0.5), row(floor + 0.5));
            }
        }
    }

    /// Lays what was added over what is there.
    void paint(Color colour) {
        int solid = FULL << 24 | part(colour.getRed()) << 16 | part(colour.getGreen()) << 8 | part(colour.getBlue());
        int end = bottom * width;
        for (int at = top * width; at < end; at++) {
            int alpha = cover[at];
            if (alpha != 0) {
                pixels[at] = times(solid, alpha) + times(pixels[at], FULL - alpha);
                cover[at] = 0;
            }
        }
        top = height;
        bottom = 0;
    }

    private void shade(int x, int from, int to) {
        reach(from, to);
        int faint = part(SHADE);
        for (int at = from * width + x; at < to * width; at += width) {
            if (cover[at] < faint) {
                cover[at] = faint;
            }
        }
    }

    /// @param radius from the middle of the piece to the middle of the nearest pixel that it leaves alone
    private void piece(Point from, Point to, double radius) {
        double across = to.x - from.x;
        double down = to.y - from.y;
        double inverse = 1 / Math.max(1e-9, across * across + down * down);
        int left = column(from.x - radius + 0.5);
        int right = column(to.x + radius + 0.5);
        int first = row(Math.min(from.y, to.y) - radius + 0.5);
        int last = row(Math.max(from.y, to.y) + radius + 0.5);
        reach(first, last);
        for (int y = first; y < last; y++) {
            double dy = y + 0.5 - from.y;
            for (int x = left; x < right; x++) {
                double dx = x + 0.5 - from.x;
                double along = (dx * across + dy * down) * inverse;
                along = along < 0 ? 0 : along > 1 ? 1 : along;
                double offX = dx - along * across;
                double offY = dy - along * down;
                double inside = radius - Math.sqrt(offX * offX + offY * offY);
                int alpha = inside >= 1 ? FULL : (int) (inside * FULL);
                if (alpha > cover[y * width + x]) {
                    cover[y * width + x] = alpha;
                }
            }
        }
    }

    private void reach(int first, int last) {
        top = Math.min(top, first);
        bottom = Math.max(bottom, last);
    }

    private int column(double x) {
        return Math.clamp((long) x, 0, width);
    }

    private int row(double y) {
        return Math.clamp((long) y, 0, height);
    }

    private static int part(double share) {
        return (int) Math.round(share * FULL);
    }

    /// All four channels of a pixel by `alpha` of [#FULL], two at a time; rounded down, so that no sum runs over.
    private static int times(int pixel, int alpha) {
        int factor = alpha + (alpha >> 7);
        int redAndBlue = (pixel & PAIR) * factor;
        int alphaAndGreen = ((pixel >>> 8) & PAIR) * factor;
        return ((redAndBlue >>> 8) & PAIR) | (alphaAndGreen & ~PAIR);
    }
}
