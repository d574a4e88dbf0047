package dev.stationmaster.desktop.shots;

import dev.stationmaster.desktop.control.CanvasText;
import dev.stationmaster.desktop.control.OverflowTooltip;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.shell.OverflowPane;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.Orientation;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.canvas.Canvas;
import javafx.scene.control.Cell;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListView;
import javafx.scene.control.ScrollBar;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TableView;
import javafx.scene.control.TextInputControl;
import javafx.scene.text.Text;

/// Finds text that cannot be read in a scene that has been laid out. Runs on the FX thread and renders nothing.
public final class TextAudit {
    private static final double TOLERANCE = 1.5;

    /// Truncated text that is narrower than this shows only a few letters.
    private static final double READABLE_WIDTH = 36;

    /// The share of a line's height, at its top and at its bottom, that has no ink.
    private static final double LEADING = 0.2;

    /// @param bounds in the scene
    private record Piece(Node node, String text, boolean isTruncated, Bounds bounds) {}

    private final Parent window;
    private final List<String> faults = new ArrayList<>();

    private TextAudit(Parent window) {
        this.window = window;
    }

    /// @param window the whole content of the window
    /// @param part what to check: the window, or the dialog that covers it
    public static List<String> faults(Parent window, Node part) {
        TextAudit audit = new TextAudit(window);
        List<Piece> visible =
                pieces(part).flatMap(piece -> audit.check(piece).stream()).toList();
        audit.checkOverlaps(visible);
        return audit.faults;
    }

    /// A node and its descendants, as far as they are visible.
    public static Stream<Node> visibleNodes(Node node) {
        if (!node.isVisible() || node.getOpacity() == 0) {
            return Stream.empty();
        }
        return node instanceof Parent parent
                ? Stream.concat(
                        Stream.of(node),
                        parent.getChildrenUnmodifiable().stream().flatMap(TextAudit::visibleNodes))
                : Stream.of(node);
    }

    private static Stream<Piece> pieces(Node part) {
        return visibleNodes(part)
                .flatMap(node -> switch (node) {
                    case Canvas canvas ->
                        CanvasText.on(canvas).stream()
                                .map(text -> new Piece(
                                        canvas, text.text(), text.isTruncated(), canvas.localToScene(text.bounds())));
                    case Text text when ancestors(text).noneMatch(TextAudit::isEditor) -> Stream.of(piece(text));
                    default -> Stream.empty();
                })
                .filter(piece -> piece.text() != null && !piece.text().isBlank());
    }

    /// Editors scroll by themselves.
    private static boolean isEditor(Node node) {
        return node instanceof TextInputControl || node.getStyleClass().contains("rich-text-area");
    }

    private static Piece piece(Text text) {
        Bounds line = text.localToScene(text.getLayoutBounds());
        double leading = text.getFont().getSize() * LEADING;
        Bounds ink = new BoundingBox(
                line.getMinX(), line.getMinY() + leading, line.getWidth(), line.getHeight() - 2 * leading);
        return text.getParent() instanceof Labeled label && !text.equals(label.getGraphic())
                ? new Piece(text, label.getText(), label.isTextTruncated(), ink)
                : new Piece(text, text.getText(), false, ink);
    }

    /// Returns the part of the text that is in view.
    private Optional<Piece> check(Piece piece) {
        Optional<Bounds> inView = clip(piece);
        if (piece.isTruncated()) {
            if (Figures.isFigure(piece.text())
                    || piece.node().getParent().getStyleClass().contains("figure")) {
                report("truncated figure", piece);
            } else if (piece.bounds().getWidth() < READABLE_WIDTH) {
                report("truncated to a few letters", piece);
            } else if (inView.isPresent() && !hasTooltip(piece, inView.get())) {
                report("truncated without a tooltip", piece);
            }
        }
        return inView.map(bounds -> new Piece(piece.node(), piece.text(), piece.isTruncated(), bounds));
    }

    private boolean hasTooltip(Piece piece, Bounds at) {
        return OverflowTooltip.textAt(window, new Point2D(at.getCenterX(), at.getCenterY()))
                .filter(piece.text()::equals)
                .isPresent();
    }

    /// Text may leave a frame only in a direction in which it can be scrolled into view.
    private Optional<Bounds> clip(Piece piece) {
        Bounds bounds = piece.bounds();
        for (Node frame : ancestors(piece.node()).filter(this::isFrame).toList()) {
            Bounds edge = frame.localToScene(
                    frame.getClip() == null
                            ? frame.getLayoutBounds()
                            : frame.getClip().getBoundsInParent());
            boolean leavesSide =
                    bounds.getMinX() < edge.getMinX() - TOLERANCE || bounds.getMaxX() > edge.getMaxX() + TOLERANCE;
            boolean leavesEnd =
                    bounds.getMinY() < edge.getMinY() - TOLERANCE || bounds.getMaxY() > edge.getMaxY() + TOLERANCE;
            if (isSpareRow(frame, bounds, edge)) {
                return Optional.empty();
            }
            if ((leavesSide && !scrolls(frame, Orientation.HORIZONTAL))
                    || (leavesEnd && !scrolls(frame, Orientation.VERTICAL))) {
                report("clipped at the " + (leavesSide ? "side" : "top or bottom") + " by " + name(frame), piece);
                return Optional.empty();
            }
            bounds = intersection(bounds, edge);
            if (bounds.getWidth() < 0 || bounds.getHeight() <= 0) {
                return Optional.empty();
            }
        }
        return Optional.of(bounds);
    }

    /// Lists keep cells outside their viewport for reuse.
    private static boolean isSpareRow(Node frame, Bounds bounds, Bounds edge) {
        return frame.getStyleClass().contains("clipped-container") && bounds.getMaxY() < edge.getMinY();
    }

    private boolean isFrame(Node node) {
        return node.equals(window)
                || node instanceof Canvas
                || (node.getClip() != null && !(node instanceof Text))
                || node.getStyleClass().contains("card")
                || node.getStyleClass().contains("dialog");
    }

    private static boolean scrolls(Node frame, Orientation direction) {
        if (frame instanceof Cell
                || frame instanceof Canvas
                || frame.getStyleClass().contains("card")) {
            return false;
        }
        return ancestors(frame)
                .filter(TextAudit::isScroller)
                .limit(1)
                .anyMatch(scroller -> visibleNodes(scroller)
                        .anyMatch(node -> node instanceof ScrollBar bar
                                && bar.getOrientation() == direction
                                && ancestors(bar)
                                        .filter(TextAudit::isScroller)
                                        .findFirst()
                                        .orElseThrow()
                                        .equals(scroller)));
    }

    private static boolean isScroller(Node node) {
        return node instanceof ScrollPane
                || node instanceof OverflowPane
                || node instanceof TableView
                || node instanceof ListView;
    }

    /// The parts of a text flow share their lines, so their bounds overlap.
    private void checkOverlaps(List<Piece> pieces) {
        for (int i = 0; i < pieces.size(); i++) {
            Piece one = pieces.get(i);
            for (Piece other : pieces.subList(0, i)) {
                Bounds both = intersection(one.bounds(), other.bounds());
                boolean isSameFlow = one.node() instanceof Text
                        && one.node().getParent().equals(other.node().getParent());
                if (both.getWidth() > TOLERANCE && both.getHeight() > 2 * TOLERANCE && !isSameFlow) {
                    report("overlaps \"" + other.text() + "\"", one);
                }
            }
        }
    }

    private static Bounds intersection(Bounds one, Bounds other) {
        double left = Math.max(one.getMinX(), other.getMinX());
        double top = Math.max(one.getMinY(), other.getMinY());
        return new BoundingBox(
                left,
                top,
                Math.min(one.getMaxX(), other.getMaxX()) - left,
                Math.min(one.getMaxY(), other.getMaxY()) - top);
    }

    private void report(String fault, Piece piece) {
        String place = ancestors(piece.node())
                .filter(node -> node.getId() != null && !node.getId().equals("virtual-flow"))
                .findFirst()
                .map(node -> " in #" + node.getId())
                .orElse("");
        faults.add("\"" + piece.text() + "\"" + place + ": " + fault);
    }

    private static String name(Node node) {
        return node.getClass().getSimpleName();
    }

    private static Stream<Node> ancestors(Node node) {
        return Stream.iterate(node, one -> one != null, Node::getParent);
    }
}
