package dev.stationmaster.desktop.boot;

import dev.stationmaster.desktop.preferences.Preferences;
import java.util.List;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.geometry.Rectangle2D;
import javafx.stage.Screen;
import javafx.stage.Stage;

/// Shows and hides the window, and keeps its placement in the preferences. Confined to the FX thread.
final class ConsoleStage {
    private static final String PLACEMENT = "window";

    private final Stage stage;
    private final Preferences preferences;
    private Rectangle2D restoredBounds = Rectangle2D.EMPTY;

    ConsoleStage(Stage stage, Preferences preferences) {
        this.stage = stage;
        this.preferences = preferences;
    }

    boolean isVisible() {
        return stage.isShowing() && !stage.isIconified();
    }

    /// Fits the window to the screens of now, which may have changed since it was last shown.
    void show() {
        if (stage.isShowing()) {
            return;
        }
        List<Rectangle2D> screens = Stream.concat(Stream.of(Screen.getPrimary()), Screen.getScreens().stream())
                .map(Screen::getVisualBounds)
                .toList();
        WindowPlacement placement = WindowPlacement.restore(preferences.get(PLACEMENT, ""), screens);
        restoredBounds = placement.bounds();
        stage.setMaximized(false);
        stage.setMinWidth(Math.min(WindowPlacement.WIDTH_MIN, restoredBounds.getWidth()));
        stage.setMinHeight(Math.min(WindowPlacement.HEIGHT_MIN, restoredBounds.getHeight()));
        stage.setX(restoredBounds.getMinX());
        stage.setY(restoredBounds.getMinY());
        stage.setWidth(restoredBounds.getWidth());
        stage.setHeight(restoredBounds.getHeight());
        stage.show();
        // Only now, so that it is maximized on its own screen and has a size to return to.
        stage.setMaximized(placement.isMaximized());
        Platform.setImplicitExit(true);
    }

    void showMinimized() {
        if (!stage.isShowing()) {
            show();
            stage.setIconified(true);
        }
    }

    /// Window managers let a window come over that of another program only when it asks to stay there.
    void toFront() {
        stage.setIconified(false);
        show();
        stage.setAlwaysOnTop(true);
        stage.toFront();
        stage.requestFocus();
        stage.setAlwaysOnTop(false);
    }

    /// Hides the window without ending the console.
    void hide() {
        savePlacement();
        Platform.setImplicitExit(false);
        stage.hide();
    }

    /// Called periodically and not by listeners, which see the size of a maximized window before its state.
    void savePlacement() {
        if (!isVisible() || stage.isFullScreen()) {
            return;
        }
        if (!stage.isMaximized()) {
            restoredBounds = new Rectangle2D(stage.getX(), stage.getY(), stage.getWidth(), stage.getHeight());
        }
        preferences.put(PLACEMENT, new WindowPlacement(restoredBounds, stage.isMaximized()).format());
    }
}
