package dev.stationmaster.desktop.control;

import java.util.ArrayList;
import java.util.List;
import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.layout.Pane;
import org.jspecify.annotations.Nullable;

/// A row that continues on the next line when it is full. Unlike a `FlowPane`, it narrows a child that is wider than
/// the row.
public final class WrappingRow extends Pane {
    private static final double LINE_GAP = 4;

    private final double gap;
    private @Nullable Node trailing;

    public WrappingRow(double gap, Node... children) {
        super(children);
        this.gap = gap;
    }

    /// Adds the last child, which is aligned to the right.
    public void addTrailing(Node child) {
        trailing = child;
        getChildren().add(child);
    }

    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    @Override
    protected double computeMinWidth(double height) {
        double widest = getManagedChildren().stream()
                .mapToDouble(child -> child.minWidth(-1))
                .max()
                .orElse(0);
        return snappedLeftInset() + widest + snappedRightInset();
    }

    @Override
    protected double computePrefWidth(double height) {
        double all = getManagedChildren().stream()
                .mapToDouble(child -> snapSizeX(child.prefWidth(-1)) + gap)
                .sum();
        return snappedLeftInset() + Math.max(0, all - gap) + snappedRightInset();
    }

    @Override
    protected double computeMinHeight(double width) {
        return computePrefHeight(width);
    }

    @Override
    protected double computePrefHeight(double width) {
        double inner = inner(width < 0 ? computePrefWidth(-1) : width);
        double all = lines(inner).stream()
                .mapToDouble(line -> height(line, inner) + LINE_GAP)
                .sum();
        return snappedTopInset() + Math.max(0, all - LINE_GAP) + snappedBottomInset();
    }

    @Override
    protected void layoutChildren() {
        double inner = inner(getWidth());
        double y = snappedTopInset();
        for (List<Node> line : lines(inner)) {
            double x = snappedLeftInset();
            double lineHeight = height(line, inner);
            for (Node child : line) {
                double width = width(child, inner);
                double height = snapSizeY(child.prefHeight(width));
                if (child.equals(trailing)) {
                    x = snappedLeftInset() + inner - width;
                }
                child.resizeRelocate(x, snapPositionY(y + (lineHeight - height) / 2), width, height);
                x += width + gap;
            }
            y += lineHeight + LINE_GAP;
        }
    }

    private List<List<Node>> lines(double inner) {
        List<List<Node>> lines = new ArrayList<>();
        double x = 0;
        for (Node child : getManagedChildren()) {
            double width = width(child, inner);
            if (lines.isEmpty() || x + width > inner + 1) {
                lines.add(new ArrayList<>());
                x = 0;
            }
            lines.getLast().add(child);
            x += width + gap;
        }
        return lines;
    }

    private double inner(double width) {
        return width - snappedLeftInset() - snappedRightInset();
    }

    private double width(Node child, double inner) {
        return Math.min(snapSizeX(child.prefWidth(-1)), inner);
    }

    private double height(List<Node> line, double inner) {
        return line.stream()
                .mapToDouble(child -> snapSizeY(child.prefHeight(width(child, inner))))
                .max()
                .orElse(0);
    }
}
