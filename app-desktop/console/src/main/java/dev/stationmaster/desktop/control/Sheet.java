package dev.stationmaster.desktop.control;

import java.util.ArrayList;
import java.util.List;
import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.transform.Scale;

/// A canvas that has as many pixels as it covers once the window has magnified it.
final class Sheet extends Canvas {
    private final Scale back = new Scale();
    private final List<CanvasText> texts = new ArrayList<>();

    Sheet() {
        setManaged(false);
        getTransforms().add(back);
    }

    /// Makes it empty and so large.
    GraphicsContext begin(double width, double height, double scale) {
        texts.clear();
        setWidth(width * scale);
        setHeight(height * scale);
        back.setX(1 / scale);
        back.setY(1 / scale);
        GraphicsContext graphics = getGraphicsContext2D();
        graphics.setTransform(1, 0, 0, 1, 0, 0);
        graphics.clearRect(0, 0, getWidth(), getHeight());
        graphics.scale(scale, scale);
        return graphics;
    }

    /// The texts drawn since [#begin].
    List<CanvasText> texts() {
        return texts;
    }
}
