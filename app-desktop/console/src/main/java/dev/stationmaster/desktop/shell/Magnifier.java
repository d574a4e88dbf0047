package dev.stationmaster.desktop.shell;

import dev.stationmaster.desktop.theme.Theme;
import javafx.beans.InvalidationListener;
import javafx.beans.WeakInvalidationListener;
import javafx.geometry.Bounds;
import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Control;
import javafx.scene.control.ScrollBar;
import javafx.scene.layout.Region;
import javafx.scene.transform.Scale;
import javafx.stage.PopupWindow;
import javafx.stage.Window;

/// Shows the window's content and its menus at the size of text that the user chose. Where the window is too small for
/// that, the content is scrolled instead of squeezed, and the view follows the focus. Confined to the FX thread.
public final class Magnifier extends Region {
    private static final double WIDTH_MIN = 940;
    private static final double HEIGHT_MIN = 700;
    private static final double BAR = 12;

    private final Region content;
    private final Scale scale = new Scale();
    private final ScrollBar across = new ScrollBar();
    private final ScrollBar down = new ScrollBar();
    /// Held here, since the list of all windows must not hold a closed one.
    private final InvalidationListener windows = _ -> magnifyPopups();

    public Magnifier(Theme theme, Region content) {
        this.content = content;
        setMinSize(0, 0);
        setPrefSize(WIDTH_MIN, HEIGHT_MIN);
        down.setOrientation(Orientation.VERTICAL);
        content.getTransforms().add(scale);
        content.translateXProperty().bind(across.valueProperty().map(at -> -Math.rint(at.doubleValue())));
        content.translateYProperty().bind(down.valueProperty().map(at -> -Math.rint(at.doubleValue())));
        getChildren().addAll(content, across, down);
        theme.sizeProperty().subscribe(size -> {
            scale.setX(theme.scale());
            scale.setY(theme.scale());
            requestLayout();
        });
        setOnScroll(event -> {
            move(across, -event.getDeltaX());
            move(down, -event.getDeltaY());
        });
        sceneProperty().flatMap(Scene::focusOwnerProperty).subscribe(focused -> {
            // What is being clicked must stay under the pointer.
            if (focused instanceof Control && !focused.isPressed()) {
                reveal(focused);
            }
        });
        Window.getWindows().addListener(new WeakInvalidationListener(windows));
    }

    @Override
    protected void layoutChildren() {
        double factor = scale.getX();
        boolean isLarger = factor > 1;
        across.setVisible(isLarger && getWidth() - BAR < WIDTH_MIN * factor);
        down.setVisible(isLarger && getHeight() - BAR < HEIGHT_MIN * factor);
        double width = getWidth() - (down.isVisible() ? BAR : 0);
        double height = getHeight() - (across.isVisible() ? BAR : 0);
        content.resize(
                Math.max(isLarger ? WIDTH_MIN : 0, width / factor),
                Math.max(isLarger ? HEIGHT_MIN : 0, height / factor));
        across.resizeRelocate(0, height, width, BAR);
        down.resizeRelocate(width, 0, BAR, height);
        fit(across, width, content.getWidth() * factor);
        fit(down, height, content.getHeight() * factor);
    }

    private static void fit(ScrollBar bar, double seen, double whole) {
        bar.setMax(Math.max(0, whole - seen));
        bar.setVisibleAmount(bar.getMax() * seen / Math.max(1, whole));
        bar.setBlockIncrement(seen / 2);
        move(bar, 0);
    }

    private static void move(ScrollBar bar, double pixels) {
        bar.setValue(Math.clamp(bar.getValue() + pixels, 0, bar.getMax()));
    }

    /// Of what is larger than the window, the upper left corner.
    private void reveal(Node node) {
        if (across.isVisible() || down.isVisible()) {
            Bounds at = sceneToLocal(node.localToScene(node.getLayoutBounds()));
            move(across, Math.min(at.getMinX(), Math.max(0, at.getMaxX() - across.getWidth())));
            move(down, Math.min(at.getMinY(), Math.max(0, at.getMaxY() - down.getHeight())));
        }
    }

    private void magnifyPopups() {
        for (Window window : Window.getWindows()) {
            if (window instanceof PopupWindow && isOurs(window)) {
                window.getScene()
                        .getRoot()
                        .getChildrenUnmodifiable()
                        .forEach(shown -> shown.getTransforms().setAll(scale.clone()));
            }
        }
    }

    private boolean isOurs(Window window) {
        return window instanceof PopupWindow popup
                ? isOurs(popup.getOwnerWindow())
                : getScene() != null && getScene().equals(window.getScene());
    }
}
