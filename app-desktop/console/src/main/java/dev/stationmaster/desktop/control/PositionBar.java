package dev.stationmaster.desktop.control;

import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;

/// Messages of a partition from old to new, in three parts: acknowledged, unacknowledged and undelivered.
public final class PositionBar extends Pane {
    private static final double THICKNESS = 9;

    private final Region acknowledged = part("bar-settled");
    private final Region unacknowledged = part("bar-in-hand");
    private final Region undelivered = part("bar-new");
    private final double acknowledgedEnd;
    private final double deliveredEnd;
    private final double end;

    /// A bar that the three parts fill.
    public PositionBar(long acknowledgedCount, long unacknowledgedCount, long undeliveredCount) {
        this(acknowledgedCount, unacknowledgedCount, undeliveredCount, 0);
    }

    /// @param scale the number of messages that fills the width, so that several bars can be compared
    public PositionBar(long acknowledgedCount, long unacknowledgedCount, long undeliveredCount, long scale) {
        long count = acknowledgedCount + unacknowledgedCount + undeliveredCount;
        double total = (double) Math.max(1, Math.max(scale, count));
        acknowledgedEnd = acknowledgedCount / total;
        deliveredEnd = (acknowledgedCount + unacknowledgedCount) / total;
        end = count / total;
        undelivered.setVisible(undeliveredCount > 0);
        getChildren().setAll(acknowledged, unacknowledged, undelivered);
        setMouseTransparent(true);
    }

    private static Region part(String style) {
        Region part = new Region();
        part.getStyleClass().add(style);
        return part;
    }

    @Override
    protected void layoutChildren() {
        double y = Math.floor((getHeight() - THICKNESS) / 2);
        double first = Math.rint(getWidth() * acknowledgedEnd);
        double second = Math.rint(getWidth() * deliveredEnd);
        acknowledged.resizeRelocate(0, y, first, THICKNESS);
        unacknowledged.resizeRelocate(first, y, second - first, THICKNESS);
        undelivered.resizeRelocate(second, y, Math.ceil(getWidth() * end) - second, THICKNESS);
    }
}
