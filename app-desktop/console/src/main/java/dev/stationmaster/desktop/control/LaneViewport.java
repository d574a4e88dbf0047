package dev.stationmaster.desktop.control;

import dev.stationmaster.desktop.control.LanesChart.Axis;

/// The visible part of a [LaneLayout], and the mapping between its ages and pixels.
final class LaneViewport {
    private static final double COLUMN_PIXELS = 20;
    private static final double COLUMN_PIXELS_MIN = 0.04;
    private static final double COLUMN_PIXELS_MAX = 160;
    private static final double MILLI_PIXELS = 0.04;
    private static final double MILLI_PIXELS_MIN = 1e-5;
    private static final double MILLI_PIXELS_MAX = 40;

    private final Axis axis;
    private double scale;

    /// The age at the right edge.
    private double offset;

    private double left;
    private double right = 1;
    private double span;

    LaneViewport(Axis axis) {
        this.axis = axis;
        scale = axis == Axis.TIME ? MILLI_PIXELS : COLUMN_PIXELS;
    }

    void setEdges(double leftX, double rightX) {
        left = leftX;
        right = Math.max(leftX + 1, rightX);
    }

    void setSpan(double oldestAge) {
        span = oldestAge;
        moveTo(offset);
    }

    double left() {
        return left;
    }

    double right() {
        return right;
    }

    /// Pixels for one column or millisecond.
    double scale() {
        return scale;
    }

    double x(double age) {
        return right - (age - offset) * scale;
    }

    double age(double x) {
        return offset + (right - x) / scale;
    }

    /// Positive values scroll back in time.
    void scroll(double pixels) {
        moveTo(offset + pixels / scale);
    }

    void moveTo(double ageAtRight) {
        offset = Math.clamp(ageAtRight, 0, Math.max(0, span - (right - left) / scale));
    }

    /// Keeps the age at `x` in place. Zooming out stops once everything is visible.
    void zoom(double factor, double x) {
        if (factor < 1 && span * scale <= right - left) {
            return;
        }
        double anchor = age(x);
        scale = axis == Axis.TIME
                ? Math.clamp(scale * factor, MILLI_PIXELS_MIN, MILLI_PIXELS_MAX)
                : Math.clamp(scale * factor, COLUMN_PIXELS_MIN, COLUMN_PIXELS_MAX);
        moveTo(anchor - (right - x) / scale);
    }

    void reveal(double age) {
        double x = x(age);
        scroll(Math.clamp(x, left, right) - x);
    }

    boolean isAtNewest() {
        return offset * scale < 0.5;
    }

    /// Whether the oldest delivery is less than half a page beyond the left edge.
    boolean isNearOldest() {
        return x(span) > left - (right - left) / 2;
    }
}
