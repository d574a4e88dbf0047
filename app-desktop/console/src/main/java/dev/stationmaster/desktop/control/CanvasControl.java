package dev.stationmaster.desktop.control;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.theme.Palette;
import dev.stationmaster.desktop.theme.Theme;
import java.util.ArrayList;
import java.util.List;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.geometry.Rectangle2D;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/// A chart that draws itself on a canvas: at most once a frame, and only after [#redraw] or a change of size.
/// Turned over, it is a table with the same figures in the same place.
///
/// Drawing happens inside layout, which JavaFX runs once a pulse and only for nodes in a showing scene.
public abstract class CanvasControl extends Region {
    /// The least height of the plot of a screen's main chart.
    static final double MAIN_PLOT_HEIGHT = 220;

    private final Sheet canvas = new Sheet();
    private final List<Node> layers = new ArrayList<>(List.of(canvas));
    private final Theme theme;
    private final Lifetime life;
    private final BooleanProperty tabular = new SimpleBooleanProperty(this, "tabular");
    private final Drawing drawing = new Drawing();
    private @Nullable FactsTable table;
    private boolean dirty = true;
    private double drawnWidth;
    private double drawnHeight;

    CanvasControl(Lifetime life, Theme theme) {
        this.theme = theme;
        this.life = life;
        getStyleClass().add("chart-canvas");
        setAccessibleRole(AccessibleRole.IMAGE_VIEW);
        life.follow(theme.sizeProperty(), size -> redraw());
        life.follow(theme.toneProperty(), tone -> redraw());
        life.follow(tabular, this::turn);
    }

    /// Whether it is seen as a table.
    public final BooleanProperty tabularProperty() {
        return tabular;
    }

    /// A button that turns this chart over, for the head of its card.
    public final ToggleButton tableToggle(String id) {
        ToggleButton toggle = new ToggleButton("", new Icon(Glyph.TABLE, 13));
        toggle.setId(id);
        toggle.getStyleClass().add("quiet-toggle");
        toggle.setContentDisplay(ContentDisplay.GRAPHIC_ONLY);
        toggle.setTooltip(new Tooltip(t("chart.table.key")));
        toggle.selectedProperty().bindBidirectional(tabular);
        life.follow(tabular, isTable -> toggle.setText(t(isTable ? "chart.picture" : "chart.table")));
        return toggle;
    }

    private void turn(boolean isTable) {
        if (isTable && table == null) {
            table = new FactsTable();
            table.node().setManaged(false);
            table.node().accessibleTextProperty().bind(accessibleTextProperty());
        }
        // The content of an image is not read aloud.
        setAccessibleRole(isTable ? AccessibleRole.PARENT : AccessibleRole.IMAGE_VIEW);
        getChildren().setAll(isTable && table != null ? List.of(table.node()) : layers);
        redraw();
    }

    /// Asks for a drawing in the next frame; many calls before it cost one drawing.
    protected final void redraw() {
        dirty = true;
        requestLayout();
    }

    /// @param content all that the drawing shows, compared with that of the previous call
    protected final void redrawIfChanged(Object content) {
        drawing.of(content, this::redraw);
    }

    protected abstract void draw(GraphicsContext graphics, Palette palette, double width, double height);

    /// Lays something over the drawing that may change without it, at its coordinates.
    final void overlay(Node node) {
        node.setManaged(false);
        layers.add(node);
        turn(tabular.get());
    }

    /// Brings that up to date; called at each layout of the drawing.
    void layOver(Theme theme, double width, double height) {}

    /// The part that shows data, without titles and axes.
    Rectangle2D plotArea() {
        return new Rectangle2D(0, 0, drawnWidth, drawnHeight);
    }

    /// What is drawn, for those who do not see it or want the figures.
    public abstract Facts facts();

    @Override
    protected void layoutChildren() {
        double width =
                Math.max(0, getWidth() - getInsets().getLeft() - getInsets().getRight());
        double height =
                Math.max(0, getHeight() - getInsets().getTop() - getInsets().getBottom());
        if (tabular.get() && table != null) {
            table.node().resizeRelocate(getInsets().getLeft(), getInsets().getTop(), width, height);
            if (dirty) {
                dirty = false;
                table.show(facts());
            }
            return;
        }
        if (width == 0 || height == 0) {
            return;
        }
        for (Node layer : getChildren()) {
            layer.setLayoutX(getInsets().getLeft());
            layer.setLayoutY(getInsets().getTop());
        }
        if (dirty || drawnWidth != width || drawnHeight != height) {
            dirty = false;
            drawnWidth = width;
            drawnHeight = height;
            draw(canvas.begin(width, height, theme.scale()), theme.palette(), width, height);
        }
        layOver(theme, width, height);
    }
}
