package dev.stationmaster.desktop.boot;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javafx.geometry.Rectangle2D;

/// The size and position of the window, frame included.
///
/// @param bounds those of the restored window, also while it is maximized
record WindowPlacement(Rectangle2D bounds, boolean isMaximized) {
    static final double WIDTH_MIN = 960;
    static final double HEIGHT_MIN = 480;
    static final double WIDTH_DEFAULT = 1280;
    static final double HEIGHT_DEFAULT = 800;

    private static final Pattern FORMAT =
            Pattern.compile("(-?\\d{1,6}) (-?\\d{1,6}) (\\d{1,6}) (\\d{1,6})( maximized)?");

    /// The saved placement, moved and shrunk to fit the screen that shows most of it. If there is none, or its screen
    /// is gone, the window is centered on the first screen.
    ///
    /// @param saved a result of [#format]; anything else is ignored
    /// @param screens the visual bounds of each screen, the primary one first
    static WindowPlacement restore(String saved, List<Rectangle2D> screens) {
        Optional<WindowPlacement> parsed = parse(saved);
        Rectangle2D wanted = parsed.map(WindowPlacement::bounds)
                .orElseGet(() -> new Rectangle2D(0, 0, WIDTH_DEFAULT, HEIGHT_DEFAULT));
        Optional<Rectangle2D> former = screens.stream()
                .filter(screen -> parsed.isPresent() && screen.intersects(wanted))
                .max(Comparator.comparingDouble(screen -> overlap(screen, wanted)));
        Rectangle2D screen = former.orElseGet(screens::getFirst);
        double width = Math.min(Math.max(wanted.getWidth(), WIDTH_MIN), screen.getWidth());
        double height = Math.min(Math.max(wanted.getHeight(), HEIGHT_MIN), screen.getHeight());
        double spareWidth = screen.getWidth() - width;
        double spareHeight = screen.getHeight() - height;
        double left = former.isPresent() ? wanted.getMinX() - screen.getMinX() : Math.floor(spareWidth / 2);
        double top = former.isPresent() ? wanted.getMinY() - screen.getMinY() : Math.floor(spareHeight / 2);
        return new WindowPlacement(
                new Rectangle2D(
                        screen.getMinX() + Math.clamp(left, 0, spareWidth),
                        screen.getMinY() + Math.clamp(top, 0, spareHeight),
                        width,
                        height),
                parsed.filter(WindowPlacement::isMaximized).isPresent());
    }

    String format() {
        return Math.round(bounds.getMinX()) + " " + Math.round(bounds.getMinY()) + " " + Math.round(bounds.getWidth())
                + " " + Math.round(bounds.getHeight()) + (isMaximized ? " maximized" : "");
    }

    private static Optional<WindowPlacement> parse(String text) {
        Matcher fields = FORMAT.matcher(text);
        if (!fields.matches()) {
            return Optional.empty();
        }
        return Optional.of(new WindowPlacement(
                new Rectangle2D(
                        Integer.parseInt(fields.group(1)),
                        Integer.parseInt(fields.group(2)),
                        Integer.parseInt(fields.group(3)),
                        Integer.parseInt(fields.group(4))),
                fields.group(5) != null));
    }

    private static double overlap(Rectangle2D one, Rectangle2D other) {
        return (Math.min(one.getMaxX(), other.getMaxX()) - Math.max(one.getMinX(), other.getMinX()))
                * (Math.min(one.getMaxY(), other.getMaxY()) - Math.max(one.getMinY(), other.getMinY()));
    }
}
