package dev.stationmaster.desktop.shell;

import java.util.Objects;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Control;
import javafx.scene.control.ScrollBar;
import javafx.scene.layout.Region;
import javafx.scene.shape.Rectangle;
import javafx.scene.transform.Scale;
import org.jspecify.annotations.Nullable;

/// Resizes its content to fill it, but not below the content's minimum height: beyond that it scrolls, and the view
/// follows the focus. Unlike a `ScrollPane`, it never takes the focus or keys, and clips only while it scrolls.
/// Confined to the FX thread.
public class OverflowPane extends Region {
    private static final double BAR = 12;

    private final Region content;
    private final double widthMin;
    private final Scale scale = new Scale();
    private final ScrollBar across = new ScrollBar();
    private final ScrollBar down = new ScrollBar();
    private final Rectangle clip = new Rectangle();
    private @Nullable Node toReveal;

    /// Scrolls vertically only. The scroll bar covers the right padding of the content, which so keeps its width.
    OverflowPane(Region content) {
        this(content, 0);
    }

    /// @param widthMin below this width the content is scrolled horizontally
    OverflowPane(Region content, double widthMin) {
        this.content = content;
        this.widthMin = widthMin;
        setMinSize(0, 0);
        down.setOrientation(Orientation.VERTICAL);
        across.setVisible(false);
        down.setVisible(false);
        content.getTransforms().add(scale);
        content.translateXProperty().bind(across.valueProperty().map(at -> -Math.rint(at.doubleValue())));
        content.translateYProperty().bind(down.valueProperty().map(at -> -Math.rint(at.doubleValue())));
        getChildren().addAll(content, across, down);
        setOnScroll(event -> {
            boolean movedAcross = tryMove(across, -event.getDeltaX());
            if (tryMove(down, -event.getDeltaY()) || movedAcross) {
                event.consume();
            }
        });
        sceneProperty().flatMap(Scene::focusOwnerProperty).subscribe(this::maybeReveal);
    }

    /// Applies to the content.
    final Scale scale() {
        return scale;
    }

    final void scrollToTop() {
        down.setValue(0);
    }

    /// Scrolls to a descendant once the next layout has placed it.
    final void revealAfterLayout(Node node) {
        toReveal = node;
        requestLayout();
    }

    @Override
    public @Nullable Orientation getContentBias() {
        return content.getContentBias();
    }

    @Override
    protected double computePrefWidth(double height) {
        return limit(content.minWidth(-1), content.prefWidth(-1), content.maxWidth(-1));
    }

    @Override
    protected double computePrefHeight(double width) {
        double shown = width < 0 ? width : Math.min(width, content.maxWidth(-1));
        return limit(content.minHeight(shown), content.prefHeight(shown), content.maxHeight(shown));
    }

    private static double limit(double min, double preferred, double max) {
        return Math.max(min, Math.min(preferred, max));
    }

    @Override
    protected void layoutChildren() {
        double factor = scale.getX();
        down.setVisible(isTooLow(getWidth(), getHeight()));
        across.setVisible(visibleWidth() < widthMin * factor);
        double height = getHeight() - (across.isVisible() ? BAR : 0);
        down.setVisible(isTooLow(getWidth(), height));
        double width = visibleWidth();
        double contentWidth = contentWidth(width);
        content.resize(contentWidth, Math.max(Math.ceil(content.minHeight(contentWidth)), height / factor));
        across.resizeRelocate(0, height, width, BAR);
        down.resizeRelocate(getWidth() - BAR, 0, BAR, height);
        fit(across, width, content.getWidth() * factor);
        fit(down, height, content.getHeight() * factor);
        clip.setWidth(getWidth());
        clip.setHeight(getHeight());
        setClip(isScrolling() ? clip : null);
        if (toReveal != null) {
            content.layout();
            reveal(toReveal);
            toReveal = null;
        }
    }

    private double visibleWidth() {
        return getWidth() - (down.isVisible() && widthMin > 0 ? BAR : 0);
    }

    private double contentWidth(double width) {
        return Math.min(content.maxWidth(-1), Math.max(widthMin, width / scale.getX()));
    }

    /// Less than a pixel is a rounding error.
    private boolean isTooLow(double width, double height) {
        return content.minHeight(contentWidth(width)) * scale.getY() - height >= 1;
    }

    private boolean isScrolling() {
        return across.isVisible() || down.isVisible();
    }

    private static void fit(ScrollBar bar, double seen, double whole) {
        bar.setMax(bar.isVisible() ? Math.max(0, whole - seen) : 0);
        bar.setVisibleAmount(bar.getMax() * seen / Math.max(1, whole));
        bar.setBlockIncrement(seen / 2);
        tryMove(bar, 0);
    }

    private static boolean tryMove(ScrollBar bar, double pixels) {
        double before = bar.getValue();
        bar.setValue(Math.clamp(before + pixels, 0, bar.getMax()));
        return bar.getValue() != before;
    }

    /// Of a control that is larger than the pane, shows the upper left corner. What is being clicked must stay under
    /// the pointer.
    private void maybeReveal(@Nullable Node focused) {
        if (isScrolling()
                && focused instanceof Control
                && !focused.isPressed()
                && Stream.iterate(focused, Objects::nonNull, Node::getParent).anyMatch(content::equals)) {
            reveal(focused);
        }
    }

    /// From the inside out, because scrolling one pane moves the control within the panes around it.
    private static void reveal(Node node) {
        for (Node parent = node.getParent(); parent != null; parent = parent.getParent()) {
            if (parent instanceof OverflowPane pane) {
                Bounds at = pane.sceneToLocal(node.localToScene(node.getLayoutBounds()));
                tryMove(pane.across, Math.min(at.getMinX(), Math.max(0, at.getMaxX() - pane.across.getWidth())));
                tryMove(pane.down, Math.min(at.getMinY(), Math.max(0, at.getMaxY() - pane.down.getHeight())));
            }
        }
    }
}
