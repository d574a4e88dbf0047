package dev.stationmaster.desktop.control;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Plot.Point;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.theme.Palette;
import dev.stationmaster.desktop.theme.Theme;
import java.util.ArrayList;
import java.util.List;
import javafx.geometry.Rectangle2D;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.control.Label;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/// A live time chart with a crosshair for mouse and keyboard. Gaps stay open.
public final class LineChart extends CanvasControl {
    private static final double THICKNESS = 1.8;

    /// Room for the thickness of a line that runs along an axis.
    private static final double EDGE = 2;

    /// How often a [ChartData.Style#PART] is shaded.
    private static final int PART_SHADES = 2;

    private static final double READOUT_WIDTH_MIN = 140;
    private static final double READOUT_WIDTH_MAX = 320;
    private static final double READOUT_OFFSET = 10;
    private static final double EVENT_PIXELS = 3;

    private final Crosshair crosshair;
    private final boolean hasTimeLabels;
    private final PlotView picture = new PlotView();
    private final Region hairline = new Region();
    private final Label readout = Labels.paragraph("", "chart-readout");
    private ChartData data = ChartData.NONE;
    private String summary = "";
    private boolean isMain;
    private @Nullable ChartFrame frame;
    private @Nullable ChartFrame plotted;

    /// @param crosshair shared with the charts that have the same times
    /// @param hasTimeLabels false if the chart below it has them
    public LineChart(Lifetime life, Theme theme, Crosshair crosshair, boolean hasTimeLabels) {
        super(life, theme);
        this.crosshair = crosshair;
        this.hasTimeLabels = hasTimeLabels;
        crosshair.add(this);
        getStyleClass().add("line-chart");
        hairline.getStyleClass().add("chart-hairline");
        hairline.setMouseTransparent(true);
        readout.setMouseTransparent(true);
        picture.setMouseTransparent(true);
        overlay(picture);
        overlay(hairline);
        overlay(readout);
        setMinHeight(60);
        setPrefHeight(100);
        setAccessibleHelp(t("chart.keys"));
        focusTraversableProperty().bind(tabularProperty().not());
        setOnMouseMoved(this::onMouse);
        setOnMouseClicked(_ -> {
            if (!tabularProperty().get()) {
                requestFocus();
            }
        });
        setOnMouseExited(_ -> crosshair.release(this));
        setOnKeyPressed(this::onKey);
        life.follow(focusedProperty(), isFocused -> {
            if (!isFocused) {
                crosshair.release(this);
            }
        });
        life.follow(crosshair.positionProperty(), _ -> requestLayout());
        show(ChartData.NONE);
    }

    public void show(ChartData next) {
        boolean isChanged = !next.equals(data);
        data = next;
        if (isMain) {
            setMinHeight(ChartFrame.top(!next.hasBars()) + MAIN_PLOT_HEIGHT + ChartFrame.footer(hasTimeLabels));
        }
        summary = next.summary();
        setAccessibleText(summary);
        if (isChanged) {
            // The charts of a crosshair share the width of their value axis.
            crosshair.charts().forEach(chart -> chart.redraw());
        }
    }

    /// Makes this the main chart of its screen, whose plot keeps its height in a low window.
    public void setMain() {
        isMain = true;
        show(data);
    }

    @Override
    Rectangle2D plotArea() {
        return frame == null ? Rectangle2D.EMPTY : frame.plot();
    }

    public ChartData data() {
        return data;
    }

    @Override
    public Facts facts() {
        return data.facts();
    }

    private void onMouse(MouseEvent event) {
        if (frame != null && !tabularProperty().get()) {
            crosshair.point(this, frame, event.getX() - getInsets().getLeft());
        }
    }

    private void onKey(KeyEvent event) {
        if (frame != null && !tabularProperty().get()) {
            crosshair.handleKey(this, frame, event);
        }
    }

    @Override
    protected void draw(GraphicsContext graphics, Palette palette, double width, double height) {
        double gutter = crosshair.charts().stream()
                .mapToDouble(chart -> ChartFrame.gutter(chart.data))
                .max()
                .orElse(0);
        frame = new ChartFrame(data, width, height, gutter, hasTimeLabels);
        frame.draw(graphics, palette);
        if (data.hasBars()) {
            StackedBars.draw(graphics, palette, data, frame);
        }
    }

    @Override
    void layOver(Theme theme, double width, double height) {
        ChartFrame now = frame;
        if (now == null) {
            return;
        }
        picture.setVisible(!data.hasBars());
        if (!data.hasBars() && !now.equals(plotted)) {
            plotted = now;
            double scale = theme.scale() * PlotView.finestScreen();
            Rectangle2D area = now.plot();
            Rectangle2D place = new Rectangle2D(
                    area.getMinX() - EDGE,
                    area.getMinY() - EDGE,
                    area.getWidth() + 2 * EDGE,
                    area.getHeight() + 2 * EDGE);
            picture.show(place, scale, plot -> plot(plot, theme.palette(), now, place, scale));
        }
        placeCrosshair(now, width, height);
    }

    private void plot(Plot plot, Palette palette, ChartFrame frame, Rectangle2D place, double scale) {
        double floor = (frame.y(0) - place.getMinY()) * scale;
        for (ChartData.Series series : data.series()) {
            List<List<Point>> runs = runs(series, frame, place, scale);
            boolean isPart = series.style() == ChartData.Style.PART;
            for (int pass = 0; pass < (isPart ? PART_SHADES : 1); pass++) {
                for (List<Point> run : runs) {
                    if (!isPart) {
                        // A single sample between two gaps is a dot.
                        plot.line(run.size() == 1 ? List.of(run.getFirst(), run.getFirst()) : run, THICKNESS * scale);
                    }
                    if (series.style() != ChartData.Style.LINE) {
                        plot.shade(run, floor);
                    }
                }
                plot.paint(palette.get(series.color()));
            }
        }
    }

    /// The stretches of a series between its gaps, in the pixels of the plot.
    private List<List<Point>> runs(ChartData.Series series, ChartFrame frame, Rectangle2D place, double scale) {
        List<List<Point>> runs = new ArrayList<>();
        List<Point> run = new ArrayList<>();
        for (int stepsAgo = series.values().size() - 1; stepsAgo >= 0; stepsAgo--) {
            Double value = series.value(stepsAgo);
            if (value != null) {
                run.add(new Point(
                        (frame.x(data.timeOf(stepsAgo)) - place.getMinX()) * scale,
                        (frame.y(value) - place.getMinY()) * scale));
            } else if (!run.isEmpty()) {
                runs.add(run);
                run = new ArrayList<>();
            }
        }
        runs.add(run);
        return runs;
    }

    private void placeCrosshair(ChartFrame frame, double width, double height) {
        Crosshair.Position at = crosshair.positionProperty().get().orElse(null);
        hairline.setVisible(at != null && data.samples() > 0);
        readout.setVisible(at != null && hairline.isVisible() && equals(at.owner()));
        if (at == null || !hairline.isVisible()) {
            setAccessibleText(summary);
            return;
        }
        Rectangle2D area = frame.plot();
        double x = Math.floor(frame.x(data.centerOf(data.stepsAgo(at.atMillis()))));
        hairline.resizeRelocate(x, area.getMinY(), 1, area.getHeight());
        if (!readout.isVisible()) {
            return;
        }
        readout.setText(crosshair.readout(at, frame.samplesIn(EVENT_PIXELS)));
        setAccessibleText(at.byKeyboard() ? readout.getText() : summary);
        readout.applyCss();
        double room = Math.clamp(Math.max(x, width - x) - READOUT_OFFSET, READOUT_WIDTH_MIN, READOUT_WIDTH_MAX);
        double boxWidth = Math.min(Math.ceil(readout.prefWidth(-1)), Math.floor(room));
        double boxHeight = Math.ceil(readout.prefHeight(boxWidth));
        double left = x + READOUT_OFFSET + boxWidth <= width ? x + READOUT_OFFSET : x - READOUT_OFFSET - boxWidth;
        // It grows upward, because what is below the chart would be painted over it.
        readout.resizeRelocate(Math.max(0, left), Math.min(area.getMinY(), height - boxHeight), boxWidth, boxHeight);
    }
}
