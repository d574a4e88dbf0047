package dev.stationmaster.desktop.control;

import java.util.Optional;
import javafx.animation.PauseTransition;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.canvas.Canvas;
import javafx.scene.control.Control;
import javafx.scene.control.Labeled;
import javafx.scene.control.PasswordField;
import javafx.scene.control.TextField;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.stage.PopupWindow.AnchorLocation;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;

/// Shows the full text of any truncated label, button, cell, field or [CanvasText] under the pointer.
///
/// One instance serves a whole window. It looks the text up by position, so it also works for disabled controls and
/// for nodes that are replaced while the pointer rests.
public final class OverflowTooltip {
    private static final Duration DELAY = Duration.millis(350);
    private static final double WIDTH_MAX = 560;
    private static final int CHARACTERS_MAX = 2_000;
    private static final double POINTER_GAP = 18;

    /// @param area in scene coordinates
    /// @param hasOwnTooltip whether another tooltip opens below the pointer
    private record Overflow(String text, Bounds area, boolean hasOwnTooltip) {}

    private final Parent root;
    private final PauseTransition delay = new PauseTransition(DELAY);
    private Point2D pointer = Point2D.ZERO;
    private @Nullable Tooltip tooltip;
    private @Nullable Bounds shownFor;

    private OverflowTooltip(Parent root) {
        this.root = root;
    }

    /// Serves everything below `root`.
    public static void install(Parent root) {
        OverflowTooltip overflow = new OverflowTooltip(root);
        overflow.delay.setOnFinished(_ -> overflow.show());
        root.addEventFilter(MouseEvent.MOUSE_MOVED, overflow::onMove);
        root.addEventHandler(MouseEvent.MOUSE_EXITED, _ -> overflow.hide());
        root.addEventFilter(MouseEvent.MOUSE_PRESSED, _ -> overflow.hide());
        root.addEventFilter(ScrollEvent.SCROLL, _ -> overflow.hide());
        root.addEventFilter(KeyEvent.KEY_PRESSED, _ -> overflow.hide());
    }

    /// The text of the tooltip for a point of the scene; empty if nothing is truncated there.
    public static Optional<String> textAt(Parent root, Point2D point) {
        return overflowAt(root, point).map(Overflow::text);
    }

    private void onMove(MouseEvent event) {
        pointer = new Point2D(event.getSceneX(), event.getSceneY());
        if (shownFor == null || !shownFor.contains(pointer)) {
            hide();
            delay.playFromStart();
        }
    }

    private void show() {
        Point2D onScreen = root.localToScreen(root.sceneToLocal(pointer));
        Overflow overflow = overflowAt(root, pointer).orElse(null);
        if (overflow == null || onScreen == null || !root.getScene().getWindow().isShowing()) {
            return;
        }
        String text = overflow.text();
        tooltip = new Tooltip(text.length() > CHARACTERS_MAX ? text.substring(0, CHARACTERS_MAX) + "…" : text);
        tooltip.setWrapText(true);
        tooltip.setMaxWidth(WIDTH_MAX);
        tooltip.setHideOnEscape(false);
        boolean isAbove = overflow.hasOwnTooltip();
        tooltip.setAnchorLocation(isAbove ? AnchorLocation.CONTENT_BOTTOM_LEFT : AnchorLocation.CONTENT_TOP_LEFT);
        tooltip.show(
                root.getScene().getWindow(), onScreen.getX(), onScreen.getY() + (isAbove ? -POINTER_GAP : POINTER_GAP));
        shownFor = overflow.area();
    }

    private void hide() {
        delay.stop();
        shownFor = null;
        if (tooltip != null) {
            tooltip.hide();
            tooltip = null;
        }
    }

    private static Optional<Overflow> overflowAt(Parent root, Point2D point) {
        for (Node node = topmostAt(root, point); node != null; node = node.getParent()) {
            Optional<Overflow> overflow = switch (node) {
                case Labeled label when label.isTextTruncated() -> Optional.of(overflow(label, label.getText()));
                case PasswordField _ -> Optional.empty();
                case TextField field -> overflow(field);
                case CanvasControl chart -> overflow(chart, point);
                default -> Optional.empty();
            };
            if (overflow.isPresent()) {
                return overflow;
            }
        }
        return Optional.empty();
    }

    private static @Nullable Node topmostAt(Node node, Point2D point) {
        Point2D local = node.isVisible() ? node.sceneToLocal(point) : null;
        if (local == null || !node.getBoundsInLocal().contains(local)) {
            return null;
        }
        if (node instanceof Parent parent) {
            for (Node child : parent.getChildrenUnmodifiable().reversed()) {
                Node found = topmostAt(child, point);
                if (found != null) {
                    return found;
                }
            }
        }
        return node.contains(local) ? node : null;
    }

    private static Overflow overflow(Control control, String text) {
        return new Overflow(text, control.localToScene(control.getLayoutBounds()), control.getTooltip() != null);
    }

    private static Optional<Overflow> overflow(TextField field) {
        String text = field.getLength() == 0 ? field.getPromptText() : field.getText();
        double available = field.getWidth() - field.snappedLeftInset() - field.snappedRightInset();
        return text != null && Ellipsis.width(text, field.getFont()) > available
                ? Optional.of(overflow(field, VisibleText.line(text)))
                : Optional.empty();
    }

    private static Optional<Overflow> overflow(CanvasControl chart, Point2D point) {
        return chart.getChildrenUnmodifiable().stream()
                .filter(Canvas.class::isInstance)
                .flatMap(canvas -> CanvasText.on((Canvas) canvas).stream()
                        .filter(CanvasText::isTruncated)
                        .map(text -> new Overflow(text.text(), canvas.localToScene(text.bounds()), false)))
                .filter(overflow -> overflow.area().contains(point))
                .findFirst();
    }
}
