package dev.stationmaster.desktop.control;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.theme.Fonts;
import dev.stationmaster.desktop.theme.Palette;
import dev.stationmaster.desktop.theme.Theme;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.geometry.VPos;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.control.Button;
import javafx.scene.shape.StrokeLineCap;
import javafx.scene.text.TextAlignment;

/// A number of messages as a line that runs down and branches to a stop for each outcome. The width of a branch is its
/// share; an empty one is dotted.
public final class FlowChart extends CanvasControl {
    /// @param tone token of its color
    /// @param parts what the count consists of, listed below it
    /// @param target passed to [#setOnOpen] when its row is clicked; `""` for a row that opens nothing
    public record Branch(String name, long count, String tone, List<Part> parts, String target) {
        public Branch {
            parts = List.copyOf(parts);
        }
    }

    /// @param target as of a [Branch]
    public record Part(String name, long count, String target) {}

    private static final double MARGIN = 14;
    private static final double TOP = 38;
    private static final double TRUNK = 22;
    private static final double WIDTH_MIN = 2;
    private static final double STOP_X = 68;
    private static final double RADIUS = 6;
    private static final double TEXT_X = STOP_X + 18;
    private static final double PITCH_MIN = 26;
    private static final double PITCH_MAX = 56;
    private static final double PART_PITCH = 19;

    /// By row name. A button is reused, because it may have the focus.
    private final Map<String, Button> links = new HashMap<>();

    private Consumer<String> onOpen = _ -> {};
    private String source = "";
    private String prefix = "";
    private List<Branch> branches = List.of();

    public FlowChart(Lifetime life, Theme theme) {
        super(life, theme);
    }

    public void setOnOpen(Consumer<String> action) {
        onOpen = action;
    }

    /// @param isLowerBound whether the counts are marked with ≥
    public void show(String sourceName, List<Branch> outcomes, boolean isLowerBound) {
        source = sourceName;
        prefix = isLowerBound ? "≥ " : "";
        branches = List.copyOf(outcomes);
        setAccessibleText(facts().rows().stream()
                .map(row -> row.get(1) + " " + row.get(0))
                .collect(Collectors.joining(", ")));
        Set<String> linked = new HashSet<>();
        for (Branch branch : branches) {
            link(branch.name(), branch.count(), branch.target(), linked);
            branch.parts().forEach(part -> link(part.name(), part.count(), part.target(), linked));
        }
        links.forEach((name, button) -> button.setVisible(linked.contains(name)));
        setMinHeight(height(PITCH_MIN));
        setPrefHeight(height(PITCH_MAX));
        redrawIfChanged(List.of(source, prefix, branches));
    }

    private void link(String name, long count, String target, Set<String> linked) {
        if (count == 0 || target.isEmpty()) {
            return;
        }
        Button button = links.computeIfAbsent(name, _ -> {
            Button created = new Button();
            created.getStyleClass().setAll("chart-link");
            created.setAccessibleText(t("flow.open", name));
            overlay(created);
            return created;
        });
        button.setOnAction(_ -> onOpen.accept(target));
        linked.add(name);
    }

    private double height(double pitch) {
        return TOP
                + MARGIN
                + pitch * branches.size()
                + PART_PITCH
                        * branches.stream()
                                .mapToInt(branch -> branch.parts().size())
                                .sum();
    }

    private long total() {
        return branches.stream().mapToLong(Branch::count).sum();
    }

    private String figure(long count) {
        return prefix + Figures.count(count);
    }

    @Override
    public Facts facts() {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of(source, figure(total())));
        for (Branch branch : branches) {
            rows.add(List.of(branch.name(), figure(branch.count())));
            branch.parts().forEach(part -> rows.add(List.of("– " + part.name(), figure(part.count()))));
        }
        return Facts.of(
                List.of(Facts.Column.text(t("flow.outcome"), 160), Facts.Column.figure(t("flow.messages"), 90)), rows);
    }

    @Override
    protected void draw(GraphicsContext graphics, Palette palette, double width, double height) {
        if (branches.isEmpty()) {
            return;
        }
        double pitch = Math.clamp((height - height(0)) / branches.size(), PITCH_MIN, PITCH_MAX);
        graphics.setTextBaseline(VPos.CENTER);
        graphics.setLineCap(StrokeLineCap.BUTT);
        graphics.setFont(Fonts.strong(13));
        graphics.setFill(palette.get("text"));
        row(graphics, source, total(), MARGIN, TOP - 16, width);
        // The first branch leaves from the right side of the trunk, so that no branches cross.
        double edge = MARGIN + branches.stream().mapToDouble(this::thickness).sum();
        double y = TOP;
        for (Branch branch : branches) {
            double thickness = thickness(branch);
            y += pitch;
            double stopY = y - pitch / 4;
            line(graphics, palette, branch, edge - thickness / 2, stopY);
            edge -= thickness;
            graphics.setFont(Fonts.medium(12));
            graphics.setFill(palette.get(branch.count() == 0 ? "muted" : "text"));
            row(graphics, branch.name(), branch.count(), TEXT_X, stopY, width);
            graphics.setFont(Fonts.text(11));
            graphics.setFill(palette.get("muted"));
            for (Part part : branch.parts()) {
                y += PART_PITCH;
                row(graphics, part.name(), part.count(), TEXT_X, y - pitch / 4, width);
            }
        }
    }

    private double thickness(Branch branch) {
        return Math.max(WIDTH_MIN, TRUNK * branch.count() / Math.max(1, total()));
    }

    private void line(GraphicsContext graphics, Palette palette, Branch branch, double x, double y) {
        boolean isEmpty = branch.count() == 0;
        double thickness = thickness(branch);
        graphics.setStroke(palette.get(isEmpty ? "faint" : branch.tone()));
        graphics.setLineWidth(isEmpty ? 1 : thickness);
        graphics.setLineDashes(isEmpty ? new double[] {2, 3} : new double[0]);
        graphics.beginPath();
        graphics.moveTo(x, TOP);
        graphics.arcTo(x, y, STOP_X, y, Math.min(y - TOP, 8 + thickness / 2));
        graphics.lineTo(STOP_X, y);
        graphics.stroke();
        double radius = Math.max(RADIUS, thickness / 2);
        graphics.setLineDashes();
        graphics.setLineWidth(isEmpty ? 1.5 : 3);
        graphics.setFill(palette.get("surface"));
        graphics.fillOval(STOP_X - radius, y - radius, 2 * radius, 2 * radius);
        graphics.strokeOval(STOP_X - radius, y - radius, 2 * radius, 2 * radius);
    }

    private void row(GraphicsContext graphics, String name, long count, double x, double y, double width) {
        Button link = links.get(name);
        if (link != null) {
            link.resize(width - x - MARGIN + 12, PART_PITCH);
            link.setTranslateX(x - 6);
            link.setTranslateY(y - PART_PITCH / 2);
        }
        String figure = figure(count);
        graphics.setTextAlign(TextAlignment.RIGHT);
        CanvasText.draw(graphics, figure, width - MARGIN, y);
        graphics.setTextAlign(TextAlignment.LEFT);
        CanvasText.draw(graphics, name, x, y, width - MARGIN - x - Ellipsis.width(figure, graphics.getFont()) - 8);
    }
}
