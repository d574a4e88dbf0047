package dev.stationmaster.desktop.control;

import java.nio.IntBuffer;
import java.util.function.Consumer;
import javafx.geometry.Rectangle2D;
import javafx.scene.image.ImageView;
import javafx.scene.image.PixelBuffer;
import javafx.scene.image.PixelFormat;
import javafx.scene.image.WritableImage;
import javafx.stage.Screen;

/// Shows the pixels of a [Plot] as they are. Confined to the FX thread.
final class PlotView extends ImageView {
    private Plot plot = new Plot(1, 1);
    private PixelBuffer<IntBuffer> buffer = buffer(plot);

    /// Pixels for each unit of length, as a canvas has them: enough for any screen that the window is moved to.
    static double finestScreen() {
        double finest = 1;
        for (Screen screen : Screen.getScreens()) {
            finest = Math.max(finest, screen.getOutputScaleX());
        }
        return Math.ceil(finest);
    }

    /// @param scale pixels for each unit of `place`
    /// @param draw gets an empty plot
    void show(Rectangle2D place, double scale, Consumer<Plot> draw) {
        int width = (int) Math.ceil(place.getWidth() * scale);
        int height = (int) Math.ceil(place.getHeight() * scale);
        if (plot.width() != width || plot.height() != height) {
            plot = new Plot(width, height);
            buffer = buffer(plot);
            setImage(new WritableImage(buffer));
        }
        setX(place.getMinX());
        setY(place.getMinY());
        setFitWidth(width / scale);
        setFitHeight(height / scale);
        buffer.updateBuffer(_ -> {
            plot.clear();
            draw.accept(plot);
            // All of it has changed.
            return null;
        });
    }

    private static PixelBuffer<IntBuffer> buffer(Plot plot) {
        return new PixelBuffer<>(
                plot.width(), plot.height(), IntBuffer.wrap(plot.pixels()), PixelFormat.getIntArgbPreInstance());
    }
}
