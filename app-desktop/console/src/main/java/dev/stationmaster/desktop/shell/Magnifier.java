package dev.stationmaster.desktop.shell;

import dev.stationmaster.desktop.theme.Theme;
import javafx.beans.InvalidationListener;
import javafx.beans.WeakInvalidationListener;
import javafx.scene.layout.Region;
import javafx.stage.PopupWindow;
import javafx.stage.Window;

/// Shows the window's content and its menus at the size of text that the user chose. Where the window is too small for
/// that, the content is scrolled instead of squeezed, and the view follows the focus. Confined to the FX thread.
public final class Magnifier extends OverflowPane {
    private static final double WIDTH_MIN = 940;
    /// Pages and dialogs scroll by themselves down to this height.
    private static final double HEIGHT_MIN = 300;

    /// Held here, since the list of all windows must not hold a closed one.
    private final InvalidationListener windows = _ -> magnifyPopups();

    public Magnifier(Theme theme, Region content) {
        super(content, WIDTH_MIN);
        content.setMinHeight(HEIGHT_MIN);
        setPrefSize(WIDTH_MIN, 700);
        theme.sizeProperty().subscribe(size -> {
            scale().setX(theme.scale());
            scale().setY(theme.scale());
            requestLayout();
        });
        Window.getWindows().addListener(new WeakInvalidationListener(windows));
    }

    private void magnifyPopups() {
        for (Window window : Window.getWindows()) {
            if (window instanceof PopupWindow && isOurs(window)) {
                window.getScene()
                        .getRoot()
                        .getChildrenUnmodifiable()
                        .forEach(shown -> shown.getTransforms().setAll(scale().clone()));
            }
        }
    }

    private boolean isOurs(Window window) {
        return window instanceof PopupWindow popup
                ? isOurs(popup.getOwnerWindow())
                : getScene() != null && getScene().equals(window.getScene());
    }
}
